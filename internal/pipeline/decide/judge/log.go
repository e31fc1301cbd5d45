package judge

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/health"
	"zlog/internal/model/process"
)

// minSleep is how long the log of a tunneler must pause before its host is assumed to have been asleep. Other clients
// are often servers, which log nothing while all is well.
const minSleep = 15 * time.Minute

// logOf returns what is known about the log of a node.
func (j *judge) logOf(node string) *health.Log {
	if j.logs == nil {
		j.logs = map[string]*health.Log{}
		j.silences = longSilences(j.Matches)
	}

	if j.logs[node] == nil {
		l := &health.Log{
			NetworkEnd: j.networkEnd, Wakings: j.Wakings[node], IsController: j.Node(node).Kind == diagnosis.Controller,
			HidesSuccesses: j.HidesSuccesses(node), SilentWhenWell: j.Node(node).Kind == diagnosis.Tunneler,
		}
		l.Begin, l.End = j.Span(node)
		j.addStartsAndPauses(l, node)
		j.logs[node] = l
	}
	return j.logs[node]
}

// addStartsAndPauses adds to l when the processes of a node started, and when it was stopped or asleep.
func (j *judge) addStartsAndPauses(l *health.Log, node string) {
	var pauses []health.Outage
	if n := j.History.Node(node); n != nil {
		l.Starts, pauses = startsAndDowntimes(n.Lifetimes)
	}
	if l.SilentWhenWell && !l.HidesSuccesses {
		pauses = append(pauses, j.silences[node]...)
	}

	slices.SortStableFunc(pauses, health.ByStart)
	for _, p := range pauses {
		l.AddIdle(p.From, p.Last)
	}
}

// startsAndDowntimes returns when some processes began and finished starting, and the period before each in which none
// was running.
func startsAndDowntimes(all []*process.Lifetime) (starts []time.Time, downtimes []health.Outage) {
	var shutdown *event.Match // the first since the last start
	for _, l := range all {
		if first := cmp.Or(l.FirstLine(), l.StartLine()); isDatedStart(first) {
			down := health.Outage{From: first.At.Add(-first.Silence), Last: first.At}
			if shutdown != nil {
				down.From = shutdown.At
			}

			starts = append(starts, first.At)
			downtimes = append(downtimes, down)
			shutdown = nil

			// The end of the startup also clears a failure that was logged during it.
			if last := l.LastStartupLine(); last != first && isDatedStart(last) {
				starts = append(starts, last.At)
			}
		}

		if shutdown == nil && l.Shutdown() != nil && !l.Shutdown().At.IsZero() {
			shutdown = l.Shutdown()
		}
	}
	return starts, downtimes
}

// isDatedStart reports whether a startup line, which may be nil, shows when a process started.
func isDatedStart(m *event.Match) bool {
	return m != nil && !m.At.IsZero() && m.Effect != effect.StartFailed
}

// longSilences returns, by node, the pauses in its log that are long enough for its host to have been asleep.
func longSilences(matches []*event.Match) map[string][]health.Outage {
	silences := map[string][]health.Outage{}
	for _, m := range matches {
		if m.Silence < minSleep || m.At.IsZero() {
			continue
		}
		switch m.Effect {
		case effect.Stopping, effect.Stopped, effect.RouterStopping: // an idle process was stopped
		default:
			silences[m.Node] = append(silences[m.Node], health.Outage{From: m.At.Add(-m.Silence), Last: m.At})
		}
	}
	return silences
}
