package history

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/input/streams"
	"zlog/internal/model/intake"
	"zlog/internal/model/nodes"
)

// markQuietNodes marks the nodes whose logs have only warnings and errors, and returns the marks by name.
func markQuietNodes(set *nodes.Set, c *intake.Collector) map[string]bool {
	quiet := map[string]bool{}
	for _, n := range set.Nodes {
		pieces := slices.DeleteFunc(n.Pieces(), func(p *streams.Piece) bool { return p.Records == 0 })
		hasOnlyWarnings := func(p *streams.Piece) bool { return c.CountWarnings(p.Key, p.Records) >= p.Records }
		n.Quiet = len(pieces) > 0 && generic.Every(pieces, hasOnlyWarnings)
		quiet[n.Name] = n.Quiet
	}
	return quiet
}

// ObservedUntil returns a function that tells until when the log of a node would show a failure. A quiet log has no
// lines while all is well, so it is taken to end with the logs that were collected with it.
func (hist *History) ObservedUntil() func(node string) time.Time {
	from, to := hist.Period()
	return func(node string) time.Time {
		end := hist.EndOf(node)
		if hist.Quiet[node] && end.After(from) && to.Sub(from) > time.Hour {
			return event.Later(end, to)
		}
		return end
	}
}

// hostingShown returns the period at the end of the logs in which they would show every new terminator, or zero. Any
// controller may create one, so that takes the info lines of all, with no file missing. end is when most logs end.
func (hist *History) hostingShown(end time.Time) (from, to time.Time) {
	if len(hist.Raft.MissingMembers()) > 0 {
		return from, to
	}

	for _, n := range hist.Controllers() {
		if hist.Quiet[n.Name] {
			return time.Time{}, time.Time{}
		}
		from = event.Later(from, unbrokenSince(n))
		to = event.Earlier(cmp.Or(to, n.Last), n.Last)
		end = event.Later(end, n.Last)
	}
	if end.Sub(to) > event.Unrelated {
		return time.Time{}, time.Time{}
	}
	return from, to
}

// unbrokenSince returns from when on neither a hole nor a pause between its files suggests that a log lacks lines.
func unbrokenSince(n *nodes.Node) (since time.Time) {
	var last time.Time
	byStart := func(a, b *intake.Stream) int { return a.First.Compare(b.First) }
	for _, st := range slices.SortedFunc(slices.Values(n.Streams), byStart) {
		if st.First.Sub(last) > event.Related {
			since = st.First.Add(-n.Offset)
		}
		last = event.Later(last, st.Last)
	}
	for _, gap := range n.Gaps {
		if gap.Kind == nodes.GapHole {
			since = event.Later(since, gap.To)
		}
	}
	return since
}

// appliedCreations returns when the controllers applied a Raft entry that creates a terminator. commands names the
// kinds of entries.
func (hist *History) appliedCreations(commands []string) (times []time.Time) {
	creates := generic.Map(commands, func(name string) bool {
		return strings.Contains(name, "Create") && strings.Contains(name, "Terminator")
	})
	for _, n := range hist.Controllers() {
		for _, st := range n.Streams {
			for _, e := range st.Applied {
				if int(e.Kind) < len(creates) && creates[e.Kind] {
					times = append(times, e.At().Add(-n.Offset))
				}
			}
		}
	}
	return times
}
