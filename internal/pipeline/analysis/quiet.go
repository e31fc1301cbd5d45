package analysis

import (
	"time"

	"zlog/internal/data/event"
	"zlog/internal/model/history"
)

// markQuietNodes sets nodes.Node.Quiet, and returns it by name.
func (sess *Session) markQuietNodes(hist *history.History) map[string]bool {
	quiet := map[string]bool{}
	for _, p := range hist.Plan.Pieces {
		node := hist.NodeOf(p.Source, p.ID)
		if soFar, seen := quiet[node]; p.Records > 0 {
			quiet[node] = (soFar || !seen) && sess.History.Warnings[p.Key] >= p.Records
		}
	}
	for _, n := range hist.Nodes {
		n.Quiet = quiet[n.Name]
	}
	return quiet
}

// observedUntil returns a function that tells until when the log of a node would show a failure. A quiet log has no
// lines while all is well, so it is taken to end with the logs that were collected with it.
func (sess *Session) observedUntil(hist *history.History) func(node string) time.Time {
	from, to := hist.Period()
	return func(node string) time.Time {
		end := hist.EndOf(node)
		if sess.quiet[node] && end.After(from) && to.Sub(from) > time.Hour {
			return event.Later(end, to)
		}
		return end
	}
}
