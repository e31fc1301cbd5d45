package summary

import (
	"time"

	"zlog/internal/data/diagnosis"
)

// A result has the times of evidence, sources and unrecognized messages as they were logged, and all others on the
// common clock. Reports show every time on the common clock.

// clockOffset returns how far the clock of a node is ahead of the common clock. If no node has that name, it returns
// the offset that the writers of the source share, or 0. It visits every node; for many sources, use sourceClocksOf.
func clockOffset(r *diagnosis.Result, node, source string) time.Duration {
	for i := range r.Nodes {
		if r.Nodes[i].Name == node {
			return offsetOf(&r.Nodes[i])
		}
	}
	return sourceClocksOf(r)[source]
}

func offsetOf(n *diagnosis.Node) time.Duration {
	return time.Duration(n.ClockOffsetMS) * time.Millisecond
}

// sourceClocks holds the offset from the common clock that the writers of a source share, unless it is 0.
type sourceClocks map[string]time.Duration

func sourceClocksOf(r *diagnosis.Result) sourceClocks {
	clocks := sourceClocks{}
	for i := range r.Nodes {
		if n := &r.Nodes[i]; n.ClockOffsetMS != 0 {
			for _, source := range n.Sources {
				clocks[source] = offsetOf(n)
			}
		}
	}

	for i := 0; i < len(r.Nodes) && len(clocks) > 0; i++ {
		for _, source := range r.Nodes[i].Sources {
			if clocks[source] != offsetOf(&r.Nodes[i]) {
				delete(clocks, source)
			}
		}
	}
	return clocks
}

// span returns the first and last time of a source on the common clock.
func (c sourceClocks) span(s *diagnosis.Source) (first, last diagnosis.Time) {
	return c.correct(s, s.First), c.correct(s, s.Last)
}

// correct returns a time that was logged in a source on the common clock.
func (c sourceClocks) correct(s *diagnosis.Source, t diagnosis.Time) diagnosis.Time {
	if t.IsZero() {
		return t
	}
	return diagnosis.Time{Time: t.Add(-c[s.Name])}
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

// corrected returns l with its times on the common clock. A line that has been corrected stays as it is.
func (l EvidenceLine) corrected(r *diagnosis.Result) EvidenceLine {
	if at := LineTime(r, &l.Evidence); l.Logged.IsZero() && !at.Equal(l.Time.Time) {
		l.Logged = l.Time
		l.Time = at
		l.Last = onCommonClock(r, l.Node, l.Source, l.Last)
	}
	return l
}
