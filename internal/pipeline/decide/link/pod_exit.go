package link

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/inventory"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// linkPodExits makes the end of a container the cause of the incident that it is part of, and gives it those times.
func linkPodExits(all []*finding.Linked) {
	for _, cause := range all {
		for _, effect := range all {
			if effect.Origin == nil && endsPeerOf(cause, effect) {
				explain(cause, effect, all, false)
				dateCheck(cause, all)
			}
		}
	}
}

// endsPeerOf holds if cause is kubectl's reason why a container ended, and a node lost its connection to that
// kind of program in the same seconds, in the incident that effect leads. In a crash loop, the node may not have
// reconnected by then, so it is enough if the only such program had been accepting and refusing it in turn.
func endsPeerOf(cause, effect *finding.Linked) bool {
	if cause.Kind != finding.Signature || cause == effect || !cause.IsProblem() || cause.Origin != nil {
		return false
	}
	if effect.Incident == nil || cause.Signature.Program != "deployment" {
		return false
	}

	// If the peer has recovered, the pod may be waiting to restart all the same. If the pod has, something else fails.
	if effect.Status() == diagnosis.Resolved || cause.Status() == diagnosis.Resolved {
		return false
	}

	exit := cause.LastLine()
	ended := exit.At
	kind := inventory.Kind(cause.Scope.Rules.ProgramIn(exit.Capture(capture.Pod)))
	if ended.IsZero() || kind == "" {
		return false
	}

	return slices.ContainsFunc(effect.Incident.Members, func(f *finding.Failure) bool {
		if len(f.Targets) == 1 && f.Targets.HasOnly(kind) && isRefusedInTurns(f, ended) {
			return true
		}
		return slices.ContainsFunc(f.Edges, func(e finding.Edge) bool {
			return e.Target.Kind == kind && e.Line.At.Sub(ended).Abs() <= event.Simultaneous &&
				lostConnectionAt(cause.Scope.History.Node(e.Line.Node), ended)
		})
	})
}

// isRefusedInTurns reports whether the connections of f were refused before and after a time, although they had come
// back since f began.
func isRefusedInTurns(f *finding.Failure, at time.Time) bool {
	cameBack := func(name string) bool {
		isUp := func(s *health.Span) bool { return s.State == connection.Up }
		return slices.ContainsFunc(f.Of.Scope.History.Connected(name, f.Start, at), isUp)
	}
	return f.Class == rules.Refused && f.Last.After(at) && slices.ContainsFunc(f.Observers.Names(), cameBack)
}

// lostConnectionAt reports whether a connection of n went down at a time. A mere retry would coincide with anything.
func lostConnectionAt(n *nodes.Node, at time.Time) bool {
	return n != nil && slices.ContainsFunc(n.Connections, func(s *health.Span) bool {
		return s.State != connection.Up && s.Time.Sub(at).Abs() <= event.Simultaneous
	})
}
