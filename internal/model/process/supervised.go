package process

import (
	"math"
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
)

// maxStopTime is how long a normal stop takes. ziti-edge-tunnel then exits with status 1, and may log nothing.
const maxStopTime = 10 * time.Second

// Supervision is what the supervisor of a process, such as systemd, logs about it.
type Supervision struct {
	Launch      *event.Match // its start, if the process logged no startup; see Split
	StopRequest *event.Match // the last request to stop it, or nil

	exitReport *event.Match  // the last report of an exit, or nil
	launches   int           // how many starts the lifetime stands for
	loggedOn   bool          // the process kept logging after StopRequest
	silentRun  time.Duration // how long it has run since Launch; see TimeLastLaunch
}

// TimeLastLaunch notes for how long the last process has run, if only its supervisor's start shows it. The exits must
// already be dated. end is that of all logs, and lastActive that of the logs that go on while all is well.
//
// A supervisor's log ends with the last start however long ago that was. The process is therefore taken to have stayed
// up, unless an active log goes on to within one run of that start. The shorter the runs of a loop, the less likely it
// is that a log was collected during one.
func TimeLastLaunch(all []*Lifetime, end, lastActive time.Time) {
	i := len(all) - 1
	if i < 0 || all[i].Launch == nil || all[i].Ended.State != "" {
		return
	}
	if slices.ContainsFunc(all, func(l *Lifetime) bool { return l.StartLine() != nil }) {
		return // the program logs its startup, so its log ends as this process begins
	}

	all[i].silentRun = math.MaxInt64
	if all[i].From.Sub(lastActive) <= all[i-1].runTime() {
		all[i].silentRun = end.Sub(all[i].From)
	}
}

// firstAfterStartups returns the index of the first match that follows all startup lines, including the repeats that a
// match counts.
func firstAfterStartups(matches []*event.Match, hasController bool) (first int) {
	var last time.Time
	for i, m := range matches {
		if IsStartup(m, hasController) {
			last = event.Later(last, m.LastAt)
			first = i + 1
		} else if m.At.Before(last) {
			first = i + 1
		}
	}
	return first
}

// noteSupervision updates the Supervision of the lifetime with one of its lines.
func (l *Lifetime) noteSupervision(m *event.Match) {
	switch {
	case m.Capture(capture.StopRequested) != "":
		l.StopRequest = m
		l.loggedOn = false
	case m.Effect == effect.ServiceExited:
		l.exitReport = m
	case m.Effect == effect.ServiceStarted:
		l.launches += m.Count
	case m.Level != event.LevelUnknown && l.StopRequest != nil:
		l.loggedOn = m.LastAt.Sub(l.StopRequest.LastAt) > maxStopTime || effect.IsStartup(m.Effect) || l.loggedOn
	}
}

// runTime returns how long the process ran. Repeated lines are counted together, so in a long loop a lifetime may stand
// for many turns, and the result is their mean.
func (l *Lifetime) runTime() time.Duration {
	if l.Launch == nil || l.exitReport == nil {
		return l.Ended.At.Sub(l.From)
	}
	return l.exitReport.LastAt.Sub(l.From) / time.Duration(max(1, l.launches, l.exitReport.Count))
}

// isReplacedAt reports whether m is a supervisor's start of the next process. That line may also follow the first lines
// of the process that it starts, so something must show that l has ended.
func (l *Lifetime) isReplacedAt(m *event.Match) bool {
	return m.Effect == effect.ServiceStarted && (l.Exit != "" || l.StopRequest != nil || l.exitReport != nil)
}

// endAtStopRequest takes the request to stop for the shutdown of a process that logged no exit. It does not if the
// process went on logging, had to be killed, or had run and crashed. A request between two turns of a loop ends that
// loop.
func (l *Lifetime) endAtStopRequest() {
	if l.Exit != "" || l.StopRequest == nil || l.loggedOn {
		return
	}
	if l.exitReport != nil {
		took := l.exitReport.LastAt.Sub(l.StopRequest.LastAt)
		if took > maxStopTime || took < 0 && l.Launch == nil {
			return
		}
	}

	l.Exit = ExitClean
	l.End = l.StopRequest
	l.Shutdown = l.StopRequest
}
