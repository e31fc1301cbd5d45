package link

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/pipeline/decide/finding"
)

// missedBy returns the nodes that f fails to reach, with the logged node in place of one that is known only by address.
func (n *network) missedBy(f *finding.Failure) inventory.Set {
	missed := inventory.Union(f.Targets)
	for _, e := range f.Edges {
		if !e.Target.Logged && n.loggedTarget(e) != nil {
			missed.Add(n.loggedTarget(e))
		}
	}
	return missed
}

// keepsAway reports whether f is the reason why a node that was lost earlier has not come back: its log resumes with a
// start that fails. The log of a crashing pod has only its last starts, so f seems to begin long after the loss.
func keepsAway(f, loss *finding.Failure) bool {
	namesCause := f.Own && !f.Of.Symptom || f.Class.NamesCause()
	if !namesCause || f.Displaced || len(f.Observers) != 1 || !loss.Missed.Intersects(f.Observers) {
		return false
	}
	// A peer that rejects the node, or cannot resolve its name, has a fault of its own.
	if loss.Own || loss.Class.NamesCause() || loss.IsFromHistory() {
		return false
	}
	if loss.LastOccurrence().Status != diagnosis.Ongoing || f.LastOccurrence().Status == diagnosis.Resolved {
		return false
	}

	node := f.Of.Scope.History.Node(f.Observers.Names()[0])
	if node == nil || loggedPastLoss(node, loss.Start) {
		return false
	}
	resumed := node.First
	if next := f.Of.Scope.History.NextStart(node.Name, loss.Start); resumed.Before(loss.Start) {
		resumed = next
	}
	return resumed.After(loss.Start) && f.Start.Sub(resumed).Abs() <= event.Nearby
}

// loggedPastLoss reports whether the process that peers lost at a time went on logging. Then no exit explains the loss.
func loggedPastLoss(node *nodes.Node, lostAt time.Time) bool {
	return slices.ContainsFunc(node.Lifetimes, func(l *process.Lifetime) bool {
		return l.From.Before(lostAt) && l.To.Sub(lostAt) > event.Nearby
	})
}

// keepsAwayFrom reports whether the lead of g is the reason why a node that another group misses has not come back.
func (g *group) keepsAwayFrom(losses *group) bool {
	if lead := losses.Lead(); lead.Own || lead.Class.NamesCause() {
		return false
	}
	return slices.ContainsFunc(losses.Members, func(loss *finding.Failure) bool { return keepsAway(g.Lead(), loss) })
}

// failsStartAfterReload holds if a node cannot start for the error with which it had failed to reload its certificates
// while it ran. The lines must not name different files.
func failsStartAfterReload(start, reload *finding.Linked) bool {
	if reload.Kind != finding.Signature || reload.Reason == nil || reload.Status == diagnosis.Resolved {
		return false
	}
	set := reload.Scope.Rules
	if set.LayerOf(reload.Signature) != diagnosis.TrustLayer || !start.IsExit() {
		return false
	}

	lines := event.Logged(start.Lines...)
	if len(lines) == 0 || !slices.Equal(start.Nodes, reload.Nodes) || !lines[0].At.After(reload.Last.Time) {
		return false
	}

	first := lines[0].Text
	hasSameFile := set.ValueIn("file", first) == set.ValueIn("file", reload.LastLine().Text)
	return hasSameFile && set.InnermostReason(first) == reload.Reason
}
