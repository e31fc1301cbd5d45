package compare

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/rules"
	"zlog/rules/solve"
)

// repairProof cites the line that ends the incident's claims, or the one that its rule asks for. It may return nil.
func (in *incident) repairProof() *fate {
	if r := in.refutation(); r != nil {
		return &fate{Status: diagnosis.Fixed, Line: in.cite(r.Lines[0], diagnosis.CapitalizeThisNode(r.Says))}
	}
	outlastsSuccess := func(c diagnosis.Claim) bool { return !c.Kind.EndsWithSuccess() }
	isSignature := in.rules.Diagnosis(in.was.ID) == nil
	if in.isSuccessAmbiguous() || isSignature && slices.ContainsFunc(in.claims, outlastsSuccess) {
		return nil
	}
	if line := in.declaredRecovery(); line != nil {
		return &fate{Status: diagnosis.Fixed, Line: in.cite(line, rules.Capitalize(in.recoveryLabel()))}
	}
	return nil
}

// lastShownAt returns the time after which a line can prove a repair.
func (in *incident) lastShownAt() time.Time {
	if in.repeat != nil {
		return event.Later(in.since, in.repeat.LastAt)
	}
	return in.since
}

// declaredRecovery returns the line that the rule of the incident asks for, on all of its nodes, or nil. That is the
// only proof for a failed command, and for a subject that the history does not know, such as that of a user's rule.
func (in *incident) declaredRecovery() *event.Match {
	since := in.lastShownAt()
	if sig := in.rules.Signature(in.was.ID); sig != nil && in.rules.IsFollowedBySuccess(sig) {
		since = since.Add(event.Nearby) // the failed attempt itself ends with the success line
	}

	var successes []*event.Match
	for _, part := range in.current.History.Parts() {
		v := part.View()
		successes = append(successes, solve.FindRecoveryEvidence(in.rules,
			&solve.Input{
				Matches: v.Matches, Facts: v.Facts, Nodes: v.Nodes,
				NodeName: part.Inventory.ControllerName, IsShared: part.Inventory.IsShared,
			},
			solve.PriorFinding{ID: in.was.ID, Nodes: in.nodes, Since: since, Mentions: in.mentions})...)
	}
	if len(successes) == 0 {
		return nil
	}
	if in.canResolveFromAnyNode() {
		return successes[0]
	}

	last := successes[0]
	for _, node := range in.was.Nodes {
		i := slices.IndexFunc(successes, func(m *event.Match) bool { return m.Node == in.nodeNames[node] })
		if i < 0 {
			return nil
		}
		if successes[i].At.After(last.At) {
			last = successes[i]
		}
	}
	return last
}

// canResolveFromAnyNode reports whether the rule lets one line from any node resolve its finding, instead of requiring
// a line from each affected node.
func (in *incident) canResolveFromAnyNode() bool {
	if slices.ContainsFunc(in.claims, func(c diagnosis.Claim) bool { return c.Kind == diagnosis.SeparateData }) {
		return true
	}
	rule := in.rules.Diagnosis(in.was.ID)
	return rule != nil && slices.ContainsFunc(rule.ResolvedBy, func(s rules.Clause) bool { return s.At == "" })
}

// recoveryLabel returns what the rule of the incident says that its proof shows, or "".
func (in *incident) recoveryLabel() string {
	if rule := in.rules.Diagnosis(in.was.ID); rule != nil {
		return rule.RecoveryLabel
	}
	return ""
}

// mentions reports whether a value identifies a node of the incident or appears in its evidence.
func (in *incident) mentions(value string) bool {
	isNode := func(n diagnosis.Node) bool {
		identifies := value == n.Name || value == n.ID || value == n.Address
		return identifies && slices.Contains(in.was.Nodes, n.Name)
	}
	inLine := func(e diagnosis.Evidence) bool { return strings.Contains(e.Text, value) }
	if value == "" {
		return false
	}
	return slices.ContainsFunc(in.earlier.Nodes, isNode) || slices.ContainsFunc(in.was.Evidence, inLine)
}
