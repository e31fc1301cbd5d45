// Package change keeps the restarts, reloads and edits that the logs report, and finds those that precede a failure.
//
// It owns which of them are routine. Others read them from dial.Network.Changes.
package change

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/event"
)

// A change is routine if its kind occurred in more than maxPeriodsPerDay ten-minute periods of the preceding day.
const (
	maxPeriodsPerDay = 12
	day              = 24 * time.Hour
)

// A Change is a line that reports something after which operations can fail.
type Change struct {
	Line        *event.Match // with its node, and its time on the common clock
	Description string       // a sentence without its period; empty if the line has to speak for itself
	// Affects lists what can fail afterward: the steps and reasons of dials.
	Affects []string
	Service string // the service that changed, if any
	Router  string // the ID of the router that changed, if any
	IsLocal bool   // the change concerns only the node that logged it
	Edit    *Edit  // set if the line is an event about an entity
	// IsNewHost is set if the node that logged the change began to host Service.
	IsNewHost bool

	// The following are set by List.Between.
	IsRoutine bool // such changes were made throughout the preceding day, so this one explains nothing
	IsRepeat  bool // it directly follows one of its kind, as do the lines of several controllers about one write
}

// A List is some changes in order of time.
type List []Change

// NewList returns the changes of some lists, which need not be in order, as one list.
func NewList(lists ...[]Change) List {
	all := slices.Concat(lists...)
	slices.SortStableFunc(all, func(a, b Change) int { return event.ByTime(a.Line, b.Line) })
	return all
}

// Between returns a copy of the changes in [from, to], and marks those that are routine or repeats.
func (l List) Between(from, to time.Time) List {
	found := slices.Clone(l.within(from, to))
	if len(found) == 0 {
		return nil
	}

	earlier := l.within(from.Add(-day), from.Add(-1)).periodsByKind(from)
	last := map[string]time.Time{}
	for i := range found {
		c := &found[i]
		kind := c.kind()
		c.IsRoutine = len(earlier[kind]) > maxPeriodsPerDay
		c.IsRepeat = c.Line.At.Sub(last[kind]) < event.Nearby
		last[kind] = c.Line.At
	}
	return found
}

// CanBreak reports whether c affects one of some steps or reasons.
func (c *Change) CanBreak(failing ...string) bool {
	return slices.ContainsFunc(failing, func(word string) bool { return slices.Contains(c.Affects, word) })
}

// IsNews reports whether c belongs in a list of changes for a reader.
func (c *Change) IsNews() bool { return c.Description != "" && !c.IsRoutine && !c.IsRepeat }

// kind returns what is the same whenever such a change is made.
func (c *Change) kind() string { return cmp.Or(c.Description, c.Line.Signature+" "+c.Line.Node) }

// within returns the part of l in [from, to].
func (l List) within(from, to time.Time) List {
	start := sort.Search(len(l), func(i int) bool { return !l[i].Line.At.Before(from) })
	end := sort.Search(len(l), func(i int) bool { return l[i].Line.At.After(to) })
	return l[start:max(start, end)]
}

// periodsByKind returns the ten-minute periods before a time in which each kind of change was made. The repeats that
// were folded into a line count as spread over its duration.
func (l List) periodsByKind(before time.Time) map[string]map[time.Time]bool {
	all := map[string]map[time.Time]bool{}
	for i := range l {
		m, kind := l[i].Line, l[i].kind()
		if all[kind] == nil {
			all[kind] = map[time.Time]bool{}
		}

		all[kind][m.At.Truncate(event.Related)] = true
		for k := 1; k < min(m.Count, maxPeriodsPerDay+1); k++ {
			if at := m.At.Add(time.Duration(k) * event.Related); !at.After(m.LastAt) && at.Before(before) {
				all[kind][at.Truncate(event.Related)] = true
			}
		}
	}
	return all
}
