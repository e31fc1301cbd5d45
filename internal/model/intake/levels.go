package intake

import (
	"slices"
	"strings"

	"zlog/internal/data/event"
	"zlog/internal/input/streams"
)

// searchWords are what operators search a log for, as in grep -iE 'error|warn'.
var searchWords = []string{"error", "warn", "fail", "fatal", "panic"}

// CountLevel notes the level of a record, whether or not a rule matches it.
//
// A search for errors also finds lower levels, such as the info line "listener closed, exiting" with its error field. A
// stream counts as searched if it has such records, and no others below the warning level. Only the first record of
// each kind is examined, because the prefilter lets just that one pass for certain.
func (c *Collector) CountLevel(e *event.Event) {
	key := streams.Key{Source: e.Source, Stream: e.Stream}
	switch {
	case e.Loose:
	case e.Level >= event.LevelWarning || e.Level == event.LevelUnknown:
		c.Warnings[key]++
	case e.Novel != 0:
		if isSearched, isKnown := c.searched[key]; isSearched || !isKnown {
			c.noteSearched(key, hasSearchWord(e.Text))
		}
	}
}

// CountWarnings returns how many of a stream's records are warnings, errors or crashes. All records of a searched
// stream count.
func (c *Collector) CountWarnings(key streams.Key, records int) int {
	if c.searched[key] {
		return max(records, c.Warnings[key])
	}
	return c.Warnings[key]
}

// noteSearched records whether a search would find some records of a stream. One that it would miss decides.
func (c *Collector) noteSearched(key streams.Key, isHit bool) {
	isSearched, isKnown := c.searched[key]
	c.searched[key] = isHit && (isSearched || !isKnown)
}

func hasSearchWord(record string) bool {
	lower := strings.ToLower(record)
	return slices.ContainsFunc(searchWords, func(word string) bool { return strings.Contains(lower, word) })
}
