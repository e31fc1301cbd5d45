package nodes

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/fact"
)

// AddSkewFacts adds the facts about versions and clocks. Gaps must already be set.
func (s *Set) AddSkewFacts() {
	s.addVersionFacts()
	s.addVersionChangeFacts()
	s.addClockSkewFacts()
}

// AddFact adds and returns a fact. because lists the supporting matches, most important first; nil entries are ignored.
func (s *Set) AddFact(
	kind *fact.Fact, node string, at time.Time, captures []event.Field, because ...*event.Match,
) *event.Match {
	f := &event.Match{Signature: kind.ID, Node: node, LoggedAt: at, At: at, LastLoggedAt: at, LastAt: at, Count: 1,
		Captures: captures}
	for _, m := range because {
		if m != nil {
			f.Because = append(f.Because, m)
		}
	}

	if len(f.Because) > 0 {
		f.LoggedAt = f.Because[0].LoggedAt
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
		f.LastLoggedAt = f.LastLoggedAt.Add(until.Sub(f.LastAt))
		f.LastAt = until
	}
}

// formatOffset omits the units that are zero, as in "-1h". time.ParseDuration can read the result.
func formatOffset(offset time.Duration) string {
	return strings.NewReplacer("h0m0s", "h", "m0s", "m").Replace(offset.Round(100 * time.Millisecond).String())
}

// addClockSkewFacts adds the fact clock-skew: a node's clock jumped while it ran, or is off by more than two seconds. A
// multiple of 15 minutes is a time zone and does not count. The fact lasts for as long as Raft entries measure it.
func (s *Set) addClockSkewFacts() {
	for _, n := range s.Nodes {
		offset := cmp.Or(n.Jump.By, n.Skew.By, n.Offset)
		line := n.FirstStartup()
		captures := Fields("offset", formatOffset(offset), "pairs", strconv.Itoa(n.Pairs))
		if n.Jump.By != 0 {
			captures = append(captures, Fields("line", strconv.Itoa(n.Jump.Line))...)
			line = n.Jump.Before
		}

		switch {
		case n.Skew.By != 0 && event.HasDate(n.Skew.From.Add(n.Skew.By)):
			if n.Jump.By == 0 { // the first line that was written with the wrong time
				line = n.firstMatchFrom(n.Skew.From.Add(n.Skew.By))
			}
			ExtendFact(s.AddFact(fact.ClockSkew, n.Name, n.Skew.From, captures, line), n.Skew.Until)
		case n.Jump.By != 0 || n.IsSkewed():
			s.AddFact(fact.ClockSkew, n.Name, n.First, captures, line)
		}
	}
}

// firstMatchFrom returns the node's first match at or after a time on its own clock, or nil.
func (n *Node) firstMatchFrom(at time.Time) *event.Match {
	if i := slices.IndexFunc(n.Matches, func(m *event.Match) bool { return !m.LastLoggedAt.Before(at) }); i >= 0 {
		return n.Matches[i]
	}
	return nil
}
