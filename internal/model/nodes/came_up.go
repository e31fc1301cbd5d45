package nodes

import (
	"zlog/internal/data/event"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
)

// CameUp reports whether a process of a controller completed its startup. line shows that, or is nil if the process
// merely ran for long enough.
func (n *Node) CameUp(l *process.Lifetime) (line *event.Match, cameUp bool) {
	if l.Start == nil || l.Failed {
		return nil, false
	}

	for _, m := range n.MatchesBetween(l.From, l.To) {
		if raftlog.ShowsStartupComplete(m) {
			return m, true
		}
	}

	until := l.To
	if l.End != nil { // the lines after an exit are a supervisor's, or the first of the next process
		until = l.End.At
	}
	return nil, until.Sub(l.From) >= process.AssumeStartedAfter
}
