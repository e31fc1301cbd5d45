package analysis

import (
	"maps"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/model/history"
)

// findQuietNodes returns the nodes whose logs have only warnings and errors, as packaged tunnelers before 1.6.0 write
// them. A missing success proves nothing there.
func (sess *Session) findQuietNodes(hist *history.History) map[string]bool {
	quiet := map[string]bool{}
	for _, p := range hist.Plan.Pieces {
		node := hist.NodeOf(p.Source, p.ID)
		if soFar, seen := quiet[node]; p.Records > 0 {
			quiet[node] = (soFar || !seen) && sess.warnings[p.Key] >= p.Records
		}
	}
	maps.DeleteFunc(quiet, func(_ string, is bool) bool { return !is })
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
