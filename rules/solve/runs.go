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

type stepOnNode struct {
	step *rules.Step
	node string
}

// runsOf returns the runs that satisfy a step with thresholds. If they depend only on the node, every choice for the
// earlier steps has the same runs. Only the first then gets all of a long one, or the cost would be quadratic.
func (s *solver) runsOf(st *rules.Step, a *Solution) [][]*event.Match {
	from, to := s.window(st, a)
	if conditions := len(st.NotAt) + len(st.Bind) + len(st.Where); conditions > 0 || !cmp.Or(from, to).IsZero() {
		return s.runsMeetingThresholds(st, a)
	}
	key := stepOnNode{st, a.node(st.At)}
	if runs, known := s.runs[key]; known {
		return runs
	}
	runs := s.runsMeetingThresholds(st, a)
	s.runs[key] = slices.Clone(runs)
	for i, run := range runs {
		if len(run) > maxRepeatedRun {
			s.runs[key][i] = event.Sample(run)
		}
	}
	return runs
}

// runsMeetingThresholds returns the runs of matches with at least st.Times lines from at least st.Nodes nodes within
// the duration st.In. Matches are counted separately for each node, if st.At is set, and for each value that st binds.
func (s *solver) runsMeetingThresholds(st *rules.Step, a *Solution) [][]*event.Match {
	all := s.candidates(st, st.See, a)
	groups := map[string][]*event.Match{}
	var order []string
	for _, m := range all {
		k := ""
		if st.At != "" {
			k = m.Node
		}
		for _, t := range st.Bind {
			k += "\x00" + m.Capture(t.Name)
		}
		if groups[k] == nil {
			order = append(order, k)
		}
		groups[k] = append(groups[k], m)
	}
	var out [][]*event.Match
	for _, k := range order {
		out = append(out, denseRuns(groups[k], st)...)
	}
	return out
}

// denseRuns returns the maximal runs in which every match lies in a window of length st.In with enough matches and
// nodes. If st.In is zero, it uses splitAtPauses. The matches must be in time order.
func denseRuns(ms []*event.Match, st *rules.Step) [][]*event.Match {
	if st.In.Duration == 0 {
		return splitAtPauses(ms, st)
	}
	var out [][]*event.Match
	// count and nodes are the totals for ms[i:end].
	count := 0
	nodes := map[string]int{}
	end := 0
	begin, until := 0, 0 // bounds of the current run
	for i, first := range ms {
		for end < len(ms) && ms[end].At.Sub(first.At) <= st.In.Duration {
			count += ms[end].CountWithin(st.In.Duration)
			nodes[ms[end].Node]++
			end++
		}
		if count >= st.Times && len(nodes) >= st.Nodes {
			if i >= until {
				if until > begin {
					out = append(out, ms[begin:until])
				}
				begin = i
			}
			until = end
		}
		count -= first.CountWithin(st.In.Duration)
		nodes[first.Node]--
		if nodes[first.Node] == 0 {
			delete(nodes, first.Node)
		}
	}
	if until > begin {
		out = append(out, ms[begin:until])
	}
	return out
}

// splitAtPauses splits the matches at long pauses. It returns nil unless they total at least st.Times lines from at
// least st.Nodes nodes.
func splitAtPauses(ms []*event.Match, st *rules.Step) [][]*event.Match {
	count := 0
	nodes := map[string]bool{}
	var out [][]*event.Match
	begin := 0
	var last time.Time
	for i, m := range ms {
		count += m.Count
		nodes[m.Node] = true
		if i > begin && m.At.Sub(last) > event.Unrelated {
			out = append(out, ms[begin:i])
			begin = i
		}
		if m.LastAt.After(last) {
			last = m.LastAt
		}
	}
	if count < st.Times || len(nodes) < st.Nodes || len(ms) == 0 {
		return nil
	}
	return append(out, ms[begin:])
}
