package judge

import (
	"cmp"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/health"
)

// minSleep is how long the log of a tunneler must pause before its host is assumed to have been asleep. Other clients
// are often servers, which log nothing while all is well.
const minSleep = 15 * time.Minute

// logOf returns what is known about the log of a node.
func (j *judge) logOf(node string) *health.Log {
	if j.logs == nil {
		j.logs = map[string]*health.Log{}
		j.findStartsAndPauses()
	}
	if j.logs[node] == nil {
		l := &health.Log{
			NetworkEnd: j.networkEnd, Wakings: j.Wakings[node],
			HidesSuccesses: j.HidesSuccesses(node), SilentWhenWell: j.Node(node).Kind == diagnosis.Tunneler,
		}
		l.Begin, l.End = j.Span(node)
		j.logs[node] = l
	}
	return j.logs[node]
}

// findStartsAndPauses records when the program of each node started, and when it was stopped or asleep.
func (j *judge) findStartsAndPauses() {
	stopped := map[string]time.Time{}
	for _, m := range j.Matches {
		if m.At.IsZero() {
			continue
		}
		switch m.Effect {
		case effect.Stopping, effect.Stopped, effect.RouterStopping:
			stopped[m.Node] = cmp.Or(stopped[m.Node], m.At)
		case effect.Starting, effect.Started, effect.RouterStarting, effect.Launched:
			l := j.logOf(m.Node)
			l.Starts = append(l.Starts, m.At)
			l.AddIdle(cmp.Or(stopped[m.Node], m.At.Add(-m.Silence)), m.At)
			delete(stopped, m.Node)
		default:
			if m.Silence < minSleep {
				continue
			}
			if l := j.logOf(m.Node); l.SilentWhenWell && !l.HidesSuccesses {
				l.AddIdle(m.At.Add(-m.Silence), m.At)
			}
		}
	}
}
