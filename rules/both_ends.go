package rules

import (
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// Of what a client or a router attempts a controller knows more, and says so in its own log:
//
//	client      09:12:04.611  enrolment failed: not valid          what it sees
//	controller  09:12:04.598  no authority fits the certificate    the reason
//
// By itself the controller's line is ordinary, for clients ask for much. Beside the other end's it is the cause.

// answered gives the finding that a controller's line makes, if the failures of another program came with it each time.
func (s *Set) answered(sv *solver, all []*telling, says map[line]*Signature) []*telling {
	var out []*telling
	for _, id := range sortedKeys(sv.byID) {
		sig := s.byID[id]
		if sig == nil || sig.Vague || sig.Program != string(diagnosis.Controller) || sig.Severity.Rank() < diagnosis.Warning.Rank() ||
			slices.ContainsFunc(all, func(t *telling) bool { return t.Signature == sig }) {
			continue
		}
		answer := &telling{Signature: sig, set: s, nodes: map[string][]*event.Match{}, asked: true}
		for _, m := range sv.byID[id] {
			if says[lineOf(m)] == sig && slices.ContainsFunc(all, func(t *telling) bool {
				return t.Vague && sig.answers(t.Signature) && slices.ContainsFunc(t.all, func(x *event.Match) bool { return atOnce(x, m) })
			}) {
				answer.nodes[m.Node] = append(answer.nodes[m.Node], m)
			}
		}
		if answer.judge(sv); slices.ContainsFunc(all, func(t *telling) bool { return t.causeAmong([]*telling{answer}) != nil }) {
			out = append(out, answer)
		}
	}
	return out
}

// answers says whether a line is a controller's about what another program attempts, or a kind of that.
func (sig *Signature) answers(of *Signature) bool {
	return sig.Program == string(diagnosis.Controller) && of.Program != sig.Program && of.Attempt != "" && sig.Attempt != "" &&
		(strings.HasPrefix(sig.Attempt, of.Attempt) || strings.HasPrefix(of.Attempt, sig.Attempt))
}

// bothEnds shows beside what a controller wrote what the other end saw.
func bothEnds(controller, other *diagnosis.Diagnosis) {
	controller.Evidence = append(controller.Evidence, other.Evidence...)
	slices.SortStableFunc(controller.Evidence, func(a, b diagnosis.Evidence) int { return a.Time.Compare(b.Time.Time) })
	controller.Nodes = append(controller.Nodes, other.Nodes...)
	slices.Sort(controller.Nodes)
	controller.Nodes = slices.Compact(controller.Nodes)
}
