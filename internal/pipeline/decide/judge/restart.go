package judge

import (
	"slices"
	"time"

	"zlog/internal/data/event"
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
		next, _ := slices.BinarySearchFunc(failures, start,
			func(m *event.Match, at time.Time) int { return m.LastAt.Compare(at) })
		return next < len(failures) && failures[next].At.Sub(start) <= event.Related
	})
}
