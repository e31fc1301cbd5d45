package judge

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules/solve"
)

// suppress removes the solutions of each rule that another rule lists under suppresses, if both occurred at the same
// time on the same nodes.
func (j *judge) suppress(all []*finding.Judged) {
	when := map[*finding.Judged][]diagnosis.Occurrence{}
	for _, c := range all {
		if len(c.Rule.Suppresses) > 0 {
			var d health.Course
			d.SetOutages(ruleOutages(c)...)
			when[c] = d.Occurrences
		}
	}

	for _, c := range all {
		for _, other := range all {
			if slices.Contains(c.Rule.Suppresses, other.ID) {
				removeSolutions(other, j.isSymptomAt(when[c], j.involvedNodes(c), other))
			}
		}
	}
}

// isSymptomAt returns a function that reports whether a solution of other belongs to one of some occurrences of a
// fault, on one of some nodes.
func (j *judge) isSymptomAt(
	times []diagnosis.Occurrence, nodes map[string]bool, other *finding.Judged,
) func(*solve.Solution) bool {
	onset := onsets(other.Solutions())

	return func(a *solve.Solution) bool {
		there := func(m *event.Match) bool { return nodes[m.Node] }
		if len(a.Evidence) > 0 && !slices.ContainsFunc(a.Evidence, there) {
			return false
		}
		from, to := a.Span()
		if from.IsZero() {
			return true
		}

		near := diagnosis.Overlapping(times, from.Add(-event.Related), to.Add(event.Related))
		return slices.ContainsFunc(near, func(o diagnosis.Occurrence) bool {
			if o.Status == diagnosis.Ongoing {
				return j.followsOpenFault(other, a, event.Earlier(from, onset[a]), o)
			}
			return other.Rule.Kind == "transient" || !o.EndedBefore(from, other.IsExit())
		})
	}
}

// followsOpenFault reports whether the solution a of other, whose lines have recurred since onset, can be a symptom of
// a fault that has not been repaired.
func (j *judge) followsOpenFault(
	other *finding.Judged, a *solve.Solution, onset time.Time, fault diagnosis.Occurrence,
) bool {
	from, _ := a.Span()
	if len(a.Required) == 0 {
		return onset.Sub(fault.Last.Time) <= event.Unrelated
	}

	first := a.Required[0]
	switch {
	case other.Rule.EffectiveLayer() == diagnosis.RaftLayer: // damage to a cluster can show until it is started over
		return !j.History.UsedNewNetworkBy(first.Node, fault.From.Time, from.Add(-event.Nearby))
	case other.IsExit(): // the fault would have logged its own line again
		return from.Sub(fault.Last.Time) <= event.Related
	}

	isFormerRouter := j.History.HadRouter(first.Node, first.Capture(capture.Router), fault.From.Time)
	return isFormerRouter || onset.Sub(fault.Last.Time) <= event.Unrelated
}

// onsets returns, for each solution, since when lines like its first have recurred without a long pause. Each router's
// lines count apart.
func onsets(all []*solve.Solution) map[*solve.Solution]time.Time {
	all = slices.DeleteFunc(all, func(a *solve.Solution) bool { return len(a.Required) == 0 })
	slices.SortStableFunc(all, func(a, b *solve.Solution) int { return event.ByTime(a.Required[0], b.Required[0]) })

	onset := map[*solve.Solution]time.Time{}
	runs := map[string]interval{}
	for _, a := range all {
		first := a.Required[0]
		router := first.Capture(capture.Router)
		run := runs[router]
		if first.At.Sub(run.to) > event.Unrelated {
			run.from = first.At
		}
		runs[router] = interval{run.from, event.Later(run.to, first.LastAt)}
		onset[a] = run.from
	}
	return onset
}

// involvedNodes returns the names of the nodes that logged the lines of c, or that those lines name.
func (j *judge) involvedNodes(c *finding.Judged) map[string]bool {
	out := map[string]bool{}
	for _, a := range c.Solutions() {
		for _, n := range a.Nodes() {
			out[n] = true
		}
		for _, m := range a.Evidence {
			out[m.Node] = true
			for _, k := range []string{capture.Peer, capture.Address, capture.Member, capture.Leader} {
				if v := m.Capture(k); v != "" {
					out[j.NodeName(v)] = true
				}
			}
		}
	}

	ids := map[string]bool{}
	for name := range out {
		ids[j.Node(name).ID] = true
	}
	for i := range j.Nodes { // two processes with the same ID are one controller
		if n := &j.Nodes[i]; n.ID != "" && ids[n.ID] {
			out[n.Name] = true
		}
	}
	return out
}
