package nodes

import (
	"slices"
	"sort"
	"strconv"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
)

// An agreement says how well the log of a node fits the failure of some process.
type agreement int

const (
	contradicts agreement = iota // it logs on through an exit without a startup, or had shut down before a kill
	isOpen                       // it shows nothing either way
	fallsSilent                  // its last record comes within ten minutes before the failure
	restarts                     // it starts again just afterward
	endsThere                    // its last record comes with the failure, and is a shutdown or its journal goes on
	reportsIt                    // its own unit's lines have that exit too
)

// maxRestart is how soon after an exit, or after the start of its unit, a process logs its startup.
const maxRestart = 2 * time.Minute

// activity is what the log of a node shows about its processes, on its own clock. The matches are in order.
type activity struct {
	records, startups, exits []*event.Match
	first, last              time.Time // of its records
	watchedUntil, stopped    time.Time
}

func newActivity(n *Node) *activity {
	a := &activity{first: n.Streams[0].First, last: n.lastRecord()}
	for _, st := range n.Streams {
		a.watchedUntil = event.Later(a.watchedUntil, st.WatchedUntil)
		for _, m := range st.Matches {
			switch {
			case effect.IsStartup(m.Effect):
				a.startups = append(a.startups, m)
			case m.Effect == effect.Stopping || m.Effect == effect.Stopped || m.Effect == effect.RouterStopping:
				a.stopped = event.Later(a.stopped, m.LoggedAt)
			case m.Level != event.LevelUnknown:
				a.records = append(a.records, m)
			case isExit(m):
				a.exits = append(a.exits, m)
			}
		}
	}

	for _, matches := range [][]*event.Match{a.records, a.startups, a.exits} {
		slices.SortStableFunc(matches, func(x, y *event.Match) int { return x.LoggedAt.Compare(y.LoggedAt) })
	}
	return a
}

// isExit reports whether m is the report of a platform that a process has ended.
func isExit(m *event.Match) bool {
	return m.Effect == effect.ServiceExited || m.Effect == effect.Crashed ||
		m.Capture(capture.OOMKill)+m.Capture(capture.Pod) != ""
}

// agreementWith returns the best agreement with any of some failures, unless the log contradicts one of them.
func (a *activity) agreementWith(failures []*event.Match) agreement {
	best := isOpen
	for _, m := range failures {
		agrees := a.agreementAt(m)
		if agrees == contradicts {
			return contradicts
		}
		best = max(best, agrees)
	}
	return best
}

func (a *activity) agreementAt(m *event.Match) agreement {
	blocked, _ := strconv.Atoi(m.Capture(capture.Blocked))
	at := m.LoggedAt.Add(-time.Duration(blocked) * time.Second)
	isDated := event.HasDate(m.LoggedAt)

	start, silence := firstAfter(a.startups, at.Add(-event.Simultaneous)), at.Sub(a.last)
	hasSameExit := firstAfter(a.exits, at.Add(-event.Nearby)).Sub(at) <= event.Nearby
	endsStopped := !a.stopped.IsZero() && a.last.Sub(a.stopped) <= event.Nearby
	switch {
	case isExit(m) && len(a.exits) > 0 && (!isDated || hasSameExit):
		return reportsIt
	case m.LoggedAt.IsZero() || a.last.IsZero() || isDated != event.HasDate(a.last) || at.Before(a.first):
		return isOpen
	case silence.Abs() <= event.Simultaneous && (endsStopped || a.watchedUntil.Sub(at) >= event.Related):
		return endsThere
	case blocked == 0 && start.Sub(at) <= maxRestart:
		return restarts
	case endsStopped && silence > 0 && m.Capture(capture.Killed) != "":
		return contradicts
	case silence > -event.Simultaneous && silence <= event.Related:
		return fallsSilent
	case blocked > 0:
		return isOpen
	}

	next := event.Earlier(firstAfter(a.records, at.Add(event.Simultaneous)), a.last)
	if next.Sub(at) > event.Simultaneous && start.Sub(next) > event.Nearby {
		return contradicts
	}
	return isOpen
}

// mayStartAt reports whether the start of a unit precedes the records of the node, or comes with one of its startups.
func (a *activity) mayStartAt(m *event.Match) bool {
	startup := firstAfter(a.startups, m.LoggedAt.Add(-event.Simultaneous))
	return a.last.IsZero() || m.LoggedAt.Before(a.first) || startup.Sub(m.LoggedAt) <= maxRestart
}

// firstAfter returns when the first of some matches after a time was logged, or Never.
func firstAfter(sorted []*event.Match, after time.Time) time.Time {
	if i := sort.Search(len(sorted), func(i int) bool { return sorted[i].LoggedAt.After(after) }); i < len(sorted) {
		return sorted[i].LoggedAt
	}
	return Never
}
