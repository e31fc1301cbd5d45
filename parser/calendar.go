package parser

import (
	"cmp"
	"context"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// Limits on the search for a year. A client's journal shows the year within its first lines; other logs show it on
// every line or never. An archive or a concatenation may have its first such log anywhere.
const (
	maxSourcesSearched = 20
	maxRecordsSearched = 100_000 // in all of them
)

// A Calendar supplies what a log leaves out of its timestamps: the year, as in syslog and journalctl, the zone, or the
// start of the process. Every reader of the same input must use the same Calendar. It is safe for concurrent use.
type Calendar struct {
	mu      sync.Mutex
	sources []*Source
	known   map[string]time.Time // by directory
	learned time.Time
	starts  map[[2]string]time.Time // by source and stream
	latest  time.Time

	zones    map[string]zonesByOrigin      // by source
	prefixes map[string][]diagnosis.Stream // by source
}

// An Origin identifies the lines of a source that have the same "==> FILE <==" header and name the same host. Unlike
// the ID of a stream, it does not depend on their times.
type Origin struct{ File, Host string }

type zonesByOrigin map[Origin]*time.Location

// NewCalendar returns a Calendar that, if no log shows a year, assumes that the logs began in the year up to latest.
func NewCalendar(latest time.Time) *Calendar {
	return &Calendar{
		known:  map[string]time.Time{},
		starts: map[[2]string]time.Time{},
		zones:  map[string]zonesByOrigin{},
		latest: latest,

		prefixes: map[string][]diagnosis.Stream{},
	}
}

// LearnYear provides a time from a log that the Calendar could not search, such as a pipe.
func (c *Calendar) LearnYear(at time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.learned = at
}

// LearnStart provides the time from which the timestamps at the beginning of a stream count.
func (c *Calendar) LearnStart(source, stream string, start time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.starts[[2]string{source, stream}] = start
}

// LearnZone provides the zone of some lines of a source, and reports whether the Calendar had a different zone or none.
func (c *Calendar) LearnZone(source string, origin Origin, zone *time.Location) bool {
	c.mu.Lock()
	defer c.mu.Unlock()

	if c.zones[source] == nil {
		c.zones[source] = zonesByOrigin{}
	}
	isNew := c.zones[source][origin] != zone
	c.zones[source][origin] = zone
	return isNew
}

// LearnPrefixClocks provides the clocks of a source that has been read, if some of its lines were dated without them.
// It reports whether they were.
func (c *Calendar) LearnPrefixClocks(source *diagnosis.Source) bool {
	isLate := func(s diagnosis.Stream) bool { return s.Prefix != nil && s.Prefix.IsLate }
	if !slices.ContainsFunc(source.Streams, isLate) {
		return false
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	c.prefixes[source.Name] = slices.Clone(source.Streams)
	return true
}

// prefixClocksOf returns the streams that LearnPrefixClocks provided for a source. c may be nil.
func (c *Calendar) prefixClocksOf(source string) []diagnosis.Stream {
	if c == nil {
		return nil
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	return c.prefixes[source]
}

// HasZones reports whether LearnZone has been called.
func (c *Calendar) HasZones() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.zones) > 0
}

// zonesOf returns what LearnZone provided for a source. c may be nil.
func (c *Calendar) zonesOf(source string) zonesByOrigin {
	if c == nil {
		return nil
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	return maps.Clone(c.zones[source])
}

// HasLearned reports whether c has been provided with anything. c may be nil.
func (c *Calendar) HasLearned() bool {
	if c == nil {
		return false
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	return !c.learned.IsZero() || len(c.starts) > 0 || len(c.zones) > 0 || len(c.prefixes) > 0
}

// startOf returns what LearnStart provided. c may be nil.
func (c *Calendar) startOf(source, stream string) (start time.Time, known bool) {
	if c == nil {
		return start, false
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	start, known = c.starts[[2]string{source, stream}]
	return start, known
}

// AddYear returns a time of a source that was read without its year, and so fell in 1970, in the right year.
func (c *Calendar) AddYear(source string, at time.Time) time.Time {
	if c == nil || at.Year() != 1970 {
		return at
	}

	clock := streamClock{wall: fromTime(cmp.Or(c.near(source), c.assumed()))}
	yearless := fromTime(at)
	yearless.clock = event.ClockDay
	return clock.withYear(yearless).time()
}

// addSources adds the sources among which a year is sought. c may be nil.
func (c *Calendar) addSources(sources []*Source) {
	if c == nil || len(sources) == 1 && sources[0].info == nil {
		return
	}

	c.mu.Lock()
	defer c.mu.Unlock()

	have := map[string]bool{}
	for _, s := range c.sources {
		have[s.Name] = true
	}

	for _, s := range sources {
		if s.info != nil && !have[s.Name] { // a pipe can be read only once
			c.sources = append(c.sources, s)
		}
	}
}

// assumed returns the middle of the year in which the logs are assumed to begin. It allows for time zones.
func (c *Calendar) assumed() time.Time { return c.latest.AddDate(0, 0, 2-365/2) }

// near returns a time within half a year of a source's lines, or the zero time if no log shows a year. The logs of one
// incident cover about the same time, and those in the closest directory are likeliest to belong to it.
func (c *Calendar) near(source string) time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()

	var previous int
	for dir := filepath.Dir(source); ; dir = filepath.Dir(dir) {
		isRoot := dir == filepath.Dir(dir)
		at, searched := c.known[dir]
		if !searched {
			within := slices.DeleteFunc(slices.Clone(c.sources), func(s *Source) bool {
				return !isRoot && !strings.HasPrefix(filepath.Clean(s.Name), dir+string(filepath.Separator))
			})
			if len(within) > previous {
				at = firstTimestampWithYear(within)
			}
			c.known[dir] = at
			previous = len(within)
		}

		if !at.IsZero() {
			return at
		}
		if isRoot {
			return c.learned
		}
	}
}

// firstTimestampWithYear returns the first timestamp with a year in any of the sources.
func firstTimestampWithYear(sources []*Source) (at time.Time) {
	sources = sources[:min(len(sources), maxSourcesSearched)]
	for _, src := range sources {
		again := &Source{Name: src.Name, limit: src.limit}
		again.limit.Calendar = nil

		head, stop := context.WithCancel(context.Background())
		records := 0
		again.Read(head, Options{ReuseBuffers: true}, func(e *event.Event) {
			records++
			if at.IsZero() && e.Clock >= event.ClockLocal {
				at = e.Time
			}
			if !at.IsZero() || records == maxRecordsSearched/len(sources) {
				stop()
			}
		})
		stop()

		if !at.IsZero() {
			break
		}
	}
	return at
}

// inferYear settles the year of a stream at its first line that omits it: from the source's earlier lines, from the
// other logs, or else by assumption.
func (a *recordAssembler) inferYear(st *stream, own, wrapperTime timestamp) {
	switch {
	case own.hasDate():
		a.statedDate = own
		return
	case wrapperTime.hasDate():
		a.statedDate = wrapperTime
		return
	}

	if wrapperTime.clock != event.ClockDay || st.clock.wall.hasDate() || st.clock.last.hasDate() {
		return
	}
	if a.statedDate.hasDate() || a.calendar == nil {
		st.clock.wall = a.statedDate
		return
	}

	near := a.calendar.near(a.source.Name)
	st.yearAssumed = near.IsZero()
	if st.yearAssumed {
		near = a.calendar.assumed()
		a.source.YearAssumed = true
	}
	st.clock.wall = fromTime(near)
}
