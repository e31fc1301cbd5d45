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
func (s *solver) runsOf(step *rules.Step, a *Solution) [][]*event.Match {
	from, to := s.window(step, a)
	if conditions := len(step.NotAt) + len(step.Bind) + len(step.Where); conditions > 0 || !cmp.Or(from, to).IsZero() {
		return s.runsMeetingThresholds(step, a)
	}
	key := stepOnNode{step, a.node(step.At)}
	if runs, known := s.runs[key]; known {
		return runs
	}
	runs := s.runsMeetingThresholds(step, a)
	s.runs[key] = slices.Clone(runs)
	for i, run := range runs {
		if len(run) > maxRepeatedRun {
			s.runs[key][i] = event.Sample(run)
		}
	}
	return runs
}

// runsMeetingThresholds returns the runs of matches with at least step.Times lines from at least step.Nodes nodes
// within the duration step.In. Matches are counted separately for each node, if step.At is set, and for each value that
// the step binds.
func (s *solver) runsMeetingThresholds(step *rules.Step, a *Solution) [][]*event.Match {
	all := s.candidates(step, step.See, a)
	groups := map[string][]*event.Match{}
	var order []string
	for _, m := range all {
		key := ""
		if step.At != "" {
			key = m.Node
		}
		for _, t := range step.Bind {
			key += "\x00" + m.Capture(t.Name)
		}
		if groups[key] == nil {
			order = append(order, key)
		}
		groups[key] = append(groups[key], m)
	}

	var out [][]*event.Match
	for _, key := range order {
		out = append(out, denseRuns(groups[key], step)...)
	}
	return out
}

// denseRuns returns the maximal runs in which every match lies in a window of length step.In with enough matches and
// nodes. If step.In is zero, it uses splitAtPauses. The matches must be in time order.
func denseRuns(matches []*event.Match, step *rules.Step) [][]*event.Match {
	if step.In.Duration == 0 {
		return splitAtPauses(matches, step)
	}
	var out [][]*event.Match

	// count and nodes are the totals for matches[i:end].
	count := 0
	nodes := map[string]int{}
	end := 0
	begin, until := 0, 0 // bounds of the current run

	for i, first := range matches {
		for end < len(matches) && matches[end].At.Sub(first.At) <= step.In.Duration {
			count += matches[end].CountWithin(step.In.Duration)
			nodes[matches[end].Node]++
			end++
		}
		if count >= step.Times && len(nodes) >= step.Nodes {
			if i >= until {
				if until > begin {
					out = append(out, matches[begin:until])
				}
				begin = i
			}
			until = end
		}

		count -= first.CountWithin(step.In.Duration)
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

// splitAtPauses splits the matches at long pauses. It returns nil unless they total at least step.Times lines from at
// least step.Nodes nodes.
func splitAtPauses(matches []*event.Match, step *rules.Step) [][]*event.Match {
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

	if count < step.Times || len(nodes) < step.Nodes || len(matches) == 0 {
		return nil
	}
	return append(out, matches[begin:])
}
