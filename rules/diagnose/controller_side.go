package diagnose

import (
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/rules"
)

// When a client or a router fails to do something, the controller often logs the reason:
//
//	client      09:12:04.611  enrollment failed: not valid      the symptom
//	controller  09:12:04.598  no CA matches the certificate     the reason
//
// On its own the controller's line is routine, since clients send many invalid requests. Together with the client's
// line it is the cause.

// controllerFindings returns findings for controller lines that accompany every occurrence of another program's
// failure.
func (s engine) controllerFindings(
	sv *solver,
	all []*findingBuilder,
	best map[lineKey]*rules.Signature,
) []*findingBuilder {
	var out []*findingBuilder
	for _, id := range sortedKeys(sv.byID) {
		sig := s.Signature(id)
		if sig == nil || sig.Symptom || sig.Program != string(diagnosis.Controller) ||
			sig.Severity.Rank() < diagnosis.Warning.Rank() ||
			slices.ContainsFunc(all, func(t *findingBuilder) bool { return t.Signature == sig }) {
			continue
		}
		candidate := &findingBuilder{Signature: sig, set: s, byNode: map[string][]*event.Match{}, controllerSide: true}
		for _, m := range sv.byID[id] {
			if best[lineOf(m)] == sig && slices.ContainsFunc(all, func(t *findingBuilder) bool {
				return t.Symptom && explainsClientFailure(sig, t.Signature) &&
					slices.ContainsFunc(t.matches, func(x *event.Match) bool { return coincide(x, m) })
			}) {
				candidate.byNode[m.Node] = append(candidate.byNode[m.Node], m)
			}
		}
		candidate.keepProblemMatches(sv)
		causes := func(t *findingBuilder) bool { return t.findCause([]*findingBuilder{candidate}) != nil }
		if slices.ContainsFunc(all, causes) {
			out = append(out, candidate)
		}
	}
	return out
}

// explainsClientFailure reports whether sig is a controller's message about the operation that fails in another
// program's signature, of, or about a more general or more specific form of that operation.
func explainsClientFailure(sig, of *rules.Signature) bool {
	return sig.Program == string(diagnosis.Controller) && of.Program != sig.Program &&
		of.Operation != "" && sig.Operation != "" &&
		(strings.HasPrefix(sig.Operation, of.Operation) || strings.HasPrefix(of.Operation, sig.Operation))
}

// mergeEvidence adds the evidence and nodes of the other program's finding to the controller's.
func mergeEvidence(controller, other *diagnosis.Diagnosis) {
	controller.Evidence = append(controller.Evidence, other.Evidence...)
	slices.SortStableFunc(controller.Evidence, func(a, b diagnosis.Evidence) int { return a.Time.Compare(b.Time.Time) })
	controller.Nodes = append(controller.Nodes, other.Nodes...)
	slices.Sort(controller.Nodes)
	controller.Nodes = slices.Compact(controller.Nodes)
}
