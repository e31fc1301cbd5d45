package parser

import (
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// timeRange holds the earliest and latest times of some records. Times with a date replace those without one.
type timeRange struct{ first, last timestamp }

func (t *timeRange) add(at timestamp) {
	switch {
	case t.last.clock == event.ClockNone || at.hasDate() && !t.last.hasDate():
		t.first, t.last = at, at
	case at.clock == event.ClockNone || !at.hasDate() && t.last.hasDate():
	case at.before(t.first):
		t.first = at
	case t.last.before(at):
		t.last = at
	}
}

// extend advances the end of the time range for lines that are not parsed as records.
func (t *timeRange) extend(at timestamp) {
	bothDated := at.hasDate() && t.last.hasDate()
	isComparable := bothDated || at.clock == t.last.clock
	if isComparable && t.last.before(at) {
		t.last.sec, t.last.nsec = at.sec, at.nsec
	}
}

// writeTo stores the time range in s.
func (t *timeRange) writeTo(s *diagnosis.Source) {
	s.First.Time, s.Last.Time = t.first.time(), t.last.time()
	s.Uptime = t.first.clock == event.ClockStart
}
