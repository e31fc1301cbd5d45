package judge

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/model/status"
)

// precedesCrash reports whether a line is the crash of its process, or its last words.
func (j *judge) precedesCrash(m *event.Match) bool {
	node := j.History.Node(m.Node)
	if node == nil {
		return false
	}

	l := node.LifetimeAt(m.LastAt)
	return l != nil && l.CrashLine() != nil && l.Ended.At.Sub(m.LastAt) <= event.Simultaneous
}

// goodStartsBetween returns the starts that end some failures of one node, which must be in order: the process ran
// well, and did not log the failure again as it started.
func (j *judge) goodStartsBetween(failures []*event.Match) []time.Time {
	return slices.DeleteFunc(status.GoodStarts(j.History, failures[0].Node), func(start time.Time) bool {
		return recursWithin(failures, start, event.Related)
	})
}

// isOnlyAtStartup reports whether each of some lines of one node was logged in the first minute of its process.
func (j *judge) isOnlyAtStartup(ms []*event.Match) bool {
	node := j.History.Node(ms[0].Node)
	return node != nil && generic.Every(ms, func(m *event.Match) bool {
		l := node.LifetimeAt(m.LastAt)
		return l != nil && l.StartLine() != nil && m.LastAt.Sub(l.From) <= event.Nearby
	})
}

// isStartupFault reports whether e is a fault that the last process of a node logged as it started, that it does not
// retry, and that nothing ended. A failed connection is none, because its peer may be starting too.
func (j *judge) isStartupFault(e *health.Outage) bool {
	if e.End != health.Open || len(e.Lines) == 0 {
		return false
	}

	m := e.Lines[len(e.Lines)-1]
	sig := j.Rules.Signature(m.Signature)
	node := j.History.Node(m.Node)
	if sig == nil || node == nil || node.LastLifetime() == nil || m.InShutdown {
		return false
	}

	retry := j.Rules.RetrySettings(sig)
	layer := j.Rules.LayerOf(sig)
	if retry == nil || !retry.Once || layer.IsConnection() || layer == diagnosis.RaftLayer {
		return false
	}

	start := node.LastLifetime().StartLine()
	return start != nil && !m.LastAt.Before(start.At) && m.LastAt.Sub(start.At) <= event.Nearby
}

// precedesOwnRestart reports whether a tunneler was restarted during e, after more than a minute of failures.
// That restart is an attempt at a repair, even if it soon follows a planned one.
func (j *judge) precedesOwnRestart(e *health.Outage) bool {
	if len(e.Lines) == 0 {
		return false
	}

	m := e.Lines[0]
	return j.Node(m.Node).Kind == diagnosis.Tunneler &&
		anyBetween(j.logOf(m.Node).Starts, e.From.Add(event.Nearby), event.Later(e.Last, e.Until))
}
