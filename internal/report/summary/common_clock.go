package summary

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
)

// A result has the times of evidence, sources and unrecognized messages as they were logged, and all others on the
// common clock. Reports show every time on the common clock.

// clockOffset returns how far the clock of a node is ahead of the common clock. If no node has that name, it returns
// the offset that the writers of the source share, or 0.
func clockOffset(r *diagnosis.Result, node, source string) time.Duration {
	if !slices.ContainsFunc(r.Nodes, func(n diagnosis.Node) bool { return n.ClockOffsetMS != 0 }) {
		return 0
	}

	var offsets []time.Duration
	for i := range r.Nodes {
		n := &r.Nodes[i]
		offset := time.Duration(n.ClockOffsetMS) * time.Millisecond
		if n.Name == node {
			return offset
		}
		if slices.Contains(n.Sources, source) && !slices.Contains(offsets, offset) {
			offsets = append(offsets, offset)
		}
	}

	if len(offsets) != 1 {
		return 0
	}
	return offsets[0]
}

// onCommonClock returns a time that a node, which may be "", logged in a source.
func onCommonClock(r *diagnosis.Result, node, source string, t diagnosis.Time) diagnosis.Time {
	if t.IsZero() || source == "" {
		return t
	}
	return diagnosis.Time{Time: t.Add(-clockOffset(r, node, source))}
}

// LineTime returns the time of a line on the common clock.
func LineTime(r *diagnosis.Result, e *diagnosis.Evidence) diagnosis.Time {
	return onCommonClock(r, e.Node, e.Source, e.Time)
}

// sourceSpan returns the first and last time of a source on the common clock.
func sourceSpan(r *diagnosis.Result, s *diagnosis.Source) (first, last diagnosis.Time) {
	return onCommonClock(r, "", s.Name, s.First), onCommonClock(r, "", s.Name, s.Last)
}

// corrected returns l with its times on the common clock. A line that has been corrected stays as it is.
func (l EvidenceLine) corrected(r *diagnosis.Result) EvidenceLine {
	if at := LineTime(r, &l.Evidence); l.Logged.IsZero() && !at.Equal(l.Time.Time) {
		l.Logged = l.Time
		l.Time = at
		l.Last = onCommonClock(r, l.Node, l.Source, l.Last)
	}
	return l
}
