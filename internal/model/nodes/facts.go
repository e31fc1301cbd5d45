package nodes

import (
	"slices"
	"strconv"
	"time"

	"zlog/internal/data/event"
)

// AddSkewFacts adds the facts about nodes that differ from the others: versions-differ and clock-skew. Gaps must
// already be set.
func (s *Set) AddSkewFacts() {
	s.addVersionFacts()
	s.addClockSkewFacts()
}

// AddFact adds and returns a fact. because lists the supporting matches, most important first; nil entries are ignored.
func (s *Set) AddFact(name, node string, at time.Time, captures []event.Field, because ...*event.Match) *event.Match {
	f := &event.Match{Signature: "fact:" + name, Node: node, Time: at, At: at, Last: at, LastAt: at, Count: 1,
		Captures: captures}
	for _, m := range because {
		if m != nil {
			f.Because = append(f.Because, m)
		}
	}
	if len(f.Because) > 0 {
		f.Time = f.Because[0].Time
		f.Source, f.Line = f.Because[0].Source, f.Because[0].Line
		f.Seq = f.Because[0].Seq
	}
	s.Facts = append(s.Facts, f)
	return f
}

// Fields returns the captures for a fact, given alternating keys and values.
func Fields(keysAndValues ...string) []event.Field {
	out := make([]event.Field, 0, len(keysAndValues)/2)
	for pair := range slices.Chunk(keysAndValues, 2) {
		out = append(out, event.Field{Key: pair[0], Value: pair[1]})
	}
	return out
}

// ExtendFact extends a fact's duration to until.
func ExtendFact(f *event.Match, until time.Time) {
	if until.After(f.LastAt) {
		f.Last = f.Last.Add(until.Sub(f.LastAt))
		f.LastAt = until
	}
}

// addClockSkewFacts adds the fact clock-skew: a node's clock jumped while it ran, or is off by more than two seconds. A
// multiple of 15 minutes is a time zone and does not count.
func (s *Set) addClockSkewFacts() {
	for _, n := range s.Nodes {
		if n.Jump.By != 0 {
			captures := Fields("offset", n.Jump.By.Round(100*time.Millisecond).String(),
				"pairs", strconv.Itoa(n.Pairs), "line", strconv.Itoa(n.Jump.Line))
			s.AddFact("clock-skew", n.Name, n.First, captures, n.Jump.Before)
			continue
		}
		if n.IsSkewed() {
			captures := Fields("offset", n.Offset.Round(100*time.Millisecond).String(), "pairs", strconv.Itoa(n.Pairs))
			s.AddFact("clock-skew", n.Name, n.First, captures, n.FirstStartup())
		}
	}
}
