package history

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/input/streams"
	"zlog/internal/model/intake"
	"zlog/internal/model/nodes"
)

// markQuietNodes marks the nodes whose logs have only warnings and errors, and returns the marks by name.
func markQuietNodes(set *nodes.Set, c *intake.Collector) map[string]bool {
	quiet := map[string]bool{}
	for _, n := range set.Nodes {
		pieces := slices.DeleteFunc(n.Pieces(), func(p *streams.Piece) bool { return p.Records == 0 })
		hasOnlyWarnings := func(p *streams.Piece) bool { return c.CountWarnings(p.Key, p.Records) >= p.Records }
		n.Quiet = len(pieces) > 0 && generic.Every(pieces, hasOnlyWarnings)
		quiet[n.Name] = n.Quiet
	}
	return quiet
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
