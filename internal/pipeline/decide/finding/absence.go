package finding

import (
	"cmp"
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/capture"
	"zlog/internal/model/nodes"
	"zlog/rules"
	"zlog/rules/solve"
)

// UncoveredAbsence returns why the logs may lack a line that would rule out the diagnosis c. It returns "" if they
// cover every absent clause of the reported solution, or of another that shows the same occurrence.
func (c *Judged) UncoveredAbsence() string {
	if c.Kind != Rule {
		return ""
	}
	why := c.uncoveredIn(c.Best)
	if why == "" {
		return ""
	}

	from, to := c.Best.Span()
	reported := diagnosis.Overlapping(c.Occurrences, from, to)
	confirms := func(other *solve.Solution) bool {
		from, to := other.Span()
		isSame := len(c.Occurrences) == 0 || len(diagnosis.Overlapping(reported, from, to)) > 0
		return isSame && other.Variant.Confidence != diagnosis.Possible && c.uncoveredIn(other) == ""
	}
	for _, subject := range c.Subjects {
		if slices.Contains(subject.Solutions, c.Best) && slices.ContainsFunc(subject.Solutions, confirms) {
			return ""
		}
	}
	return why
}

// uncoveredIn returns why a log does not cover one of the absent clauses of a solution, or "".
func (c *Judged) uncoveredIn(a *solve.Solution) string {
	h := c.Scope.History
	for _, absence := range a.Absences() {
		sig := c.Scope.Rules.Signature(absence.ID) // nil for a fact
		isAboutRaft := sig != nil && c.Scope.Rules.LayerOf(sig) == diagnosis.RaftLayer
		witnesses := generic.Filter(h.Nodes, func(n *nodes.Node) bool {
			mayShow := absence.Node == "" && !slices.Contains(absence.NotAt, n.Name) && c.mayLog(n, sig)
			return n.Name == absence.Node || mayShow
		})

		if peer := peerIn(a); len(witnesses) == 0 && peer != "" {
			return "no log is known to be from " + peer
		}
		for _, n := range witnesses {
			if why := h.Coverage.UncoveredReason(n, absence.From, isAboutRaft); why != "" {
				return why
			}
		}
	}
	return ""
}

// peerIn returns the first other node that the lines of a solution name, by ID or address, or "".
func peerIn(a *solve.Solution) (peer string) {
	for _, m := range a.Required {
		peer = cmp.Or(peer, m.Capture(capture.Peer), m.Capture(capture.Address))
	}
	return peer
}

// mayLog reports whether n can be the source of a signature's line or, if sig is nil, of a fact that c's rule uses.
func (c *Judged) mayLog(n *nodes.Node, sig *rules.Signature) bool {
	kind := n.Kind()
	switch {
	case kind == diagnosis.UnknownKind:
		return true
	case sig == nil:
		return kind == diagnosis.Controller || !c.IsClusterRule()
	case sig.Program == string(diagnosis.Controller), sig.Program == string(diagnosis.Router):
		return sig.Program == string(kind)
	}
	return true
}
