// Package logtest builds the logs, histories and rules for tests of the model and the decision stages.
//
// A test log is a list of entries, separated by semicolons or passed as separate arguments:
//
//	ID[+ID][@NODE] [TIME [UNTIL EVERY]] [KEY=VALUE...][ | TEXT]
//
//	started@ctrl1 12s id=ctrl1              ctrl1 logs one line, 12 seconds after the start
//	refused@r1 0 10 2 peer=c1 | dial error  r1 logs a line every two minutes, from minute 0 to minute 10
//
// ID is the signature that matches the line, and several IDs match the same line. The default NODE is c1. A time is a
// Go duration, or a number of minutes if it has no unit. Each KEY=VALUE is a capture, with "~" for a space. The keys
// "effect" and "silence" also set those fields of the match.
//
// The entries bypass the parser and the built-in rules. To test those, add real lines to testdata/logs.
package logtest

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// Start is the time from which entries count.
var Start = time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)

// Minute returns the time n minutes after Start, rounded to a second.
func Minute(n float64) time.Time {
	return Start.Add(time.Duration(n * float64(time.Minute)).Round(time.Second))
}

// ParseLog returns the matches of a log as the decision stages receive them: assigned to nodes and sorted by time.
func ParseLog(log string) []*event.Match {
	matches := parseEntries(log)
	slices.SortStableFunc(matches, event.ByTime)
	return matches
}

// Add passes the matches of entries to add as intake receives them: in the order written, from the file NODE.log, and
// not yet assigned to a node. The effect of a match defaults to its ID.
func Add(add func(...*event.Match), entries ...string) {
	for _, m := range parseEntries(strings.Join(entries, ";")) {
		if !slices.ContainsFunc(m.Captures, func(c event.Field) bool { return c.Key == "effect" }) {
			m.Effect = effect.Effect(m.Signature)
		}
		m.Node = ""
		m.Seq = 0
		m.At = time.Time{}
		m.LastAt = time.Time{}
		add(m)
	}
}

// parseEntries returns the matches of a log in the order written. It panics if an entry is malformed.
func parseEntries(log string) (matches []*event.Match) {
	line := 0
	for _, entry := range strings.FieldsFunc(log, func(r rune) bool { return r == ';' }) {
		entry, text, _ := strings.Cut(entry, " | ")
		fields := strings.Fields(entry)
		ids, node, _ := strings.Cut(fields[0], "@")
		node = cmp.Or(node, "c1")
		base := event.Match{Node: node, Source: node + ".log", Text: text, Count: 1}

		var offsets []time.Duration
		for _, f := range fields[1:] {
			if key, value, ok := strings.Cut(f, "="); ok {
				base.Captures = append(base.Captures, event.Field{Key: key, Value: strings.ReplaceAll(value, "~", " ")})
			} else {
				offsets = append(offsets, parseOffset(f))
			}
		}
		base.Effect = effect.Effect(base.Capture("effect"))
		base.Silence = must(time.ParseDuration(cmp.Or(base.Capture("silence"), "0")))

		for _, at := range expandTimes(offsets) {
			line++
			for id := range strings.SplitSeq(ids, "+") {
				m := base
				m.Signature = id
				m.Line = line
				m.Seq = line
				m.LoggedAt = at
				m.At = at
				m.LastLoggedAt = at
				m.LastAt = at
				matches = append(matches, &m)
			}
		}
	}
	return matches
}

// parseOffset parses a duration, or a number of minutes.
func parseOffset(text string) time.Duration {
	if minutes, err := strconv.ParseFloat(text, 64); err == nil {
		return Minute(minutes).Sub(Start)
	}
	return must(time.ParseDuration(text))
}

// expandTimes returns the time of each line of an entry. An entry without a time has one line, at the zero time.
func expandTimes(offsets []time.Duration) []time.Time {
	switch {
	case len(offsets) == 0:
		return []time.Time{{}}
	case len(offsets) == 1:
		return []time.Time{Start.Add(offsets[0])}
	case len(offsets) != 3 || offsets[2] <= 0:
		panic("logtest: want TIME, or TIME UNTIL EVERY with a positive EVERY")
	}

	times := []time.Time{Start.Add(offsets[0])}
	for at := offsets[0] + offsets[2]; at <= offsets[1]; at += offsets[2] {
		times = append(times, Start.Add(at))
	}
	return times
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
