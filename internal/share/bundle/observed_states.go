package bundle

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

const (
	maxObservedStates = 6
	maxObservedLinks  = 3 // of one node
)

// observeStates returns the final states of the nodes that a finding or one of the other observations names.
func (s *ranking) observeStates(o *diagnosis.Observations) diagnosis.ObservationList {
	var involved []string
	for _, d := range summary.Findings(s.outcome.Result) {
		involved = append(append(involved, d.Place...), d.Nodes...)
	}
	for _, e := range slices.Concat(o.Changes.Entries, o.Messages.Entries) {
		involved = append(involved, strings.Split(e.Node, ", ")...)
	}

	states := map[string]diagnosis.NodeState{}
	for _, st := range s.outcome.Views.StatesAt(s.outcome.History.End()) {
		states[st.Node] = st
	}

	var all []diagnosis.Observation
	asked := s.outcome.Result.Filters.Node
	for _, name := range involved {
		st, isNew := states[name]
		delete(states, name)
		if n := s.outcome.History.Node(name); isNew && n != nil && !n.Last.IsZero() && cmp.Or(asked, name) == name {
			end := diagnosis.Time{Time: n.Last}
			all = append(all, diagnosis.Observation{Time: end, Node: name, What: s.describeState(&st)})
		}
	}
	return firstOf(all, maxObservedStates)
}

// describeState returns the role of a node and the state of its connections, the lost ones first.
func (s *ranking) describeState(st *diagnosis.NodeState) string {
	if st.Role == "gone" || st.Role == "stopped" {
		return st.Why
	}
	role := st.RoleName()
	if st.Role != "running" || st.CrashLoop != nil { // otherwise it says only that the node started or logged
		role += " (" + st.Why + ")"
	}

	var lost, up []string
	for _, l := range st.Links {
		// Redaction finds a name more surely in its log line than in a sentence, so only nodes are named.
		if l.Kind == diagnosis.HostedService {
			l.Peer = "a service"
		} else if s.outcome.History.Node(l.Peer) == nil {
			l.Peer = ""
		}

		what := strings.Join(strings.Fields(l.Describe()), " ")
		switch {
		case l.Up == "yes":
			up = append(up, what+" "+l.Why)
		case l.Up == "no":
			lost = append(lost, what+" "+l.Why)
		case !l.Lost.IsZero():
			lost = append(lost, what+": "+l.Why)
		}
	}

	parts := slices.Compact(slices.Concat([]string{role}, lost, up))
	if more := len(parts) - 1 - maxObservedLinks; more > 0 {
		parts = append(parts[:1+maxObservedLinks], textutil.Count(more, "more connection", "more connections"))
	}
	return strings.Join(parts, "; ")
}
