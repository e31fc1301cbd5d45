package history

import (
	"time"

	"zlog/internal/data/event"
	"zlog/internal/input/streams"
)

// markQuietNodes marks the nodes whose logs have only warnings and errors. warnings counts those by stream.
func (hist *History) markQuietNodes(warnings map[streams.Key]int) {
	hist.Quiet = map[string]bool{}
	for _, p := range hist.Plan.Pieces {
		node := hist.NodeOf(p.Source, p.ID)
		if soFar, seen := hist.Quiet[node]; p.Records > 0 {
			hist.Quiet[node] = (soFar || !seen) && warnings[p.Key] >= p.Records
		}
	}
	for _, n := range hist.Nodes {
		n.Quiet = hist.Quiet[n.Name]
	}
	for _, p := range hist.parts {
		p.Quiet = hist.Quiet
	}
}

// ObservedUntil returns a function that tells until when the log of a node would show a failure. A quiet log has no
// lines while all is well, so it is taken to end with the logs that were collected with it.
func (hist *History) ObservedUntil() func(node string) time.Time {
	from, to := hist.Period()
	return func(node string) time.Time {
		end := hist.EndOf(node)
		if hist.Quiet[node] && end.After(from) && to.Sub(from) > time.Hour {
			return event.Later(end, to)
		}
		return end
	}
}
