package solve

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/rules"
)

// maxRepeatedRun is the most matches of a run that every solution has as its evidence.
const maxRepeatedRun = 200

type clauseOnNode struct {
	clause *rules.Clause
	node   string
}

// runsOf returns the runs that satisfy a clause with thresholds. If they depend only on the node, every choice for the
// earlier clauses has the same runs. Only the first then gets all of a long one, or the cost would be quadratic.
func (s *solver) runsOf(clause *rules.Clause, a *Solution) [][]*event.Match {
	from, to := a.window(clause)
	conditions := len(clause.NotAt) + len(clause.Bind) + len(clause.Where)
	if conditions > 0 || !cmp.Or(from, to).IsZero() {
		return s.runsMeetingThresholds(clause, a)
	}
	key := clauseOnNode{clause, a.node(clause.At)}
	if runs, known := s.runs[key]; known {
		return runs
	}
	runs := s.runsMeetingThresholds(clause, a)
	s.runs[key] = slices.Clone(runs)
	for i, run := range runs {
		if len(run) > maxRepeatedRun {
			s.runs[key][i] = event.Sample(run)
		}
	}
	return runs
}

// runsMeetingThresholds returns the runs of matches with at least clause.Times lines from at least clause.Nodes nodes
// within the duration clause.In. Matches are counted separately for each node, if clause.At is set, and for each value
// that the clause binds.
func (s *solver) runsMeetingThresholds(clause *rules.Clause, a *Solution) [][]*event.Match {
	all := s.candidates(clause, clause.See, a)
	groups := map[string][]*event.Match{}
	var order []string
	for _, m := range all {
		key := ""
		if clause.At != "" {
			key = m.Node
		}
		for _, t := range clause.Bind {
			key += "\x00" + m.Capture(t.Name)
		}
		if groups[key] == nil {
			order = append(order, key)
		}
		groups[key] = append(groups[key], m)
	}

	var out [][]*event.Match
	for _, key := range order {
		out = append(out, denseRuns(groups[key], clause)...)
	}
	return out
}

// denseRuns returns the maximal runs in which every match lies in a window of length clause.In with enough matches and
// nodes. If clause.In is zero, it uses splitAtPauses. The matches must be in time order.
func denseRuns(matches []*event.Match, clause *rules.Clause) [][]*event.Match {
	if clause.In.Duration == 0 {
		return splitAtPauses(matches, clause)
	}
	var out [][]*event.Match

	// count and nodes are the totals for matches[i:end].
	count := 0
	nodes := map[string]int{}
	end := 0
	begin, until := 0, 0 // bounds of the current run

	for i, first := range matches {
		for end < len(matches) && matches[end].At.Sub(first.At) <= clause.In.Duration {
			count += matches[end].CountWithin(clause.In.Duration)
			nodes[matches[end].Node]++
			end++
		}
		if count >= clause.Times && len(nodes) >= clause.Nodes {
			if i >= until {
				if until > begin {
					out = append(out, matches[begin:until])
				}
				begin = i
			}
			until = end
		}

		count -= first.CountWithin(clause.In.Duration)
		nodes[first.Node]--
		if nodes[first.Node] == 0 {
			delete(nodes, first.Node)
		}
	}

	if until > begin {
		out = append(out, matches[begin:until])
	}
	return out
}

// splitAtPauses splits the matches at long pauses. It returns nil unless they total at least clause.Times lines from at
// least clause.Nodes nodes.
func splitAtPauses(matches []*event.Match, clause *rules.Clause) [][]*event.Match {
	count := 0
	nodes := map[string]bool{}
	var out [][]*event.Match
	begin := 0
	var last time.Time
	for i, m := range matches {
		count += m.Count
		nodes[m.Node] = true
		if i > begin && m.At.Sub(last) > event.Unrelated {
			out = append(out, matches[begin:i])
			begin = i
		}
		if m.LastAt.After(last) {
			last = m.LastAt
		}
	}

	if count < clause.Times || len(nodes) < clause.Nodes || len(matches) == 0 {
		return nil
	}
	return append(out, matches[begin:])
}
