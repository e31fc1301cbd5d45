package link

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
)

// statesCause reports whether the lines of f state why something fails. They do if they name a bug or a fault of their
// own node, or if their rule declares it.
func statesCause(f *finding.Failure) bool {
	switch c := f.Of; {
	case c.IsConclusiveBug():
		return true
	case c.Symptom || c.Unconfirmed:
		return false
	case c.Kind == finding.Rule:
		return c.Rule.StatesCause
	default:
		return c.Kind == finding.Signature && (f.Own || c.Signature.StatesCause)
	}
}

// isRejection reports whether f is an account of why one end of a connection does not accept the other.
func isRejection(f *finding.Failure) bool { return f.StatesCause && !f.Own && !f.Of.IsConclusiveBug() }

// involves reports whether a rejection is about all of some nodes, which have failed since a time. A controller is a
// party to too many connections to count. If it does not log which router it rejects, only the onset can tell.
func involves(rejection *finding.Failure, nodes inventory.Set, since time.Time) bool {
	parties := inventory.Union(rejection.Observers, rejection.Targets).OfKind(inventory.Router, inventory.Tunneler)
	if len(parties) == 0 {
		return nodes.HasOnly(inventory.Router) && since.Sub(rejection.Start).Abs() <= together
	}
	return len(nodes.Without(parties)) == 0
}

// rejectsExitingRouter reports whether f says why a router has no control channel, and exit says only that this router
// exited. A router that no controller accepts at startup exits.
func rejectsExitingRouter(f, exit *finding.Failure) bool {
	if !isRejection(f) || f.Layer != diagnosis.ControlLayer || !exit.Own || !exit.Of.Symptom {
		return false
	}
	return involves(f, exit.Observers, exit.Start) && f.Start.Sub(exit.Start) <= event.Nearby
}

// keepStatedCause drops a fault that was inferred from failing connections, if the lead of g states why they fail. By
// then the fault has grouped and dated the incident. It leaves only its place.
func (g *group) keepStatedCause() {
	lead := g.Lead()
	fault := g.Fault
	if !lead.StatesCause || fault == nil || fault.Reason != nil || len(fault.Edges) == 0 {
		return
	}

	if isRejection(lead) {
		isAtPlace := accountsFor(lead, fault)
		if !isAtPlace && !explainsAllEdges(lead, fault) {
			return
		}
		if !fault.Observation && (isAtPlace || !isFaultOfClient(lead)) {
			g.Place = fault.Place
		}
	}

	g.Fault = nil
	g.Arguments = nil
}

// isFaultOfClient reports whether only tunnelers logged the lines that state the cause.
func isFaultOfClient(account *finding.Failure) bool {
	return account.Observers.HasOnly(inventory.Tunneler)
}

// explainsAllEdges reports whether a fault was inferred only from lines that the diagnosis of f accounts for. A
// client's own fault also accounts for its other connections, if they fail in the same way.
func explainsAllEdges(f *finding.Failure, fault *finding.Fault) bool {
	if f.Of.Kind != finding.Rule {
		return false
	}

	isQuoted := map[*event.Match]bool{}
	for _, m := range slices.Concat(f.Of.Lines, f.Of.Supporting) {
		isQuoted[m] = true
	}

	quoted := slices.IndexFunc(fault.Edges, func(e finding.Edge) bool { return isQuoted[e.Line] })
	return quoted >= 0 && generic.Every(fault.Edges, func(e finding.Edge) bool {
		if isQuoted[e.Line] {
			return true
		}
		failsAlike := e.Class == "" || e.Class == fault.Edges[quoted].Class
		return failsAlike && isFaultOfClient(f) && f.Observers[e.Observer]
	})
}

// accountsFor reports whether a rejection is about the place of a fault, and lasted as long. A router that has been
// rejecting one client all day can still go down.
func accountsFor(rejection *finding.Failure, fault *finding.Fault) bool {
	first, last := fault.Edges[0].Line.At, fault.Edges[0].Line.LastAt
	for _, e := range fault.Edges {
		first = event.Earlier(first, e.Line.At)
		last = event.Later(last, e.Line.LastAt)
	}

	end := event.Later(rejection.Last, rejection.LastOccurrence().Until.Time)
	if !involves(rejection, fault.Place, first) || last.Sub(end) > together {
		return false
	}

	isDuring := func(m *event.Match) bool { return m.LastAt.After(first) && m.At.Before(last) }
	isBrief := last.Sub(first) <= event.Nearby
	return isBrief || first.Sub(rejection.Start) <= together || slices.ContainsFunc(rejection.Lines, isDuring)
}
