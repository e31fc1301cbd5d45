package link

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
)

// failsStartAfterReload holds if a node cannot start for the error with which it had failed to reload its certificates
// while it ran. The lines must not name different files.
func failsStartAfterReload(start, reload *finding.Linked) bool {
	if reload.Kind != finding.Signature || reload.Reason == nil || reload.Status() == diagnosis.Resolved {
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
