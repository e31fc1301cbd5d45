package judge

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// interval is a closed span of time.
type interval struct{ from, to time.Time }

// lifecycle records when a node's program was running.
type lifecycle struct {
	starts []time.Time // in order
	idle   []interval  // when it was stopped or its host was asleep; in order and disjoint
}

// minSleep is how long the log of a tunneler must pause before its host is assumed to have been asleep. Other clients
// are often servers, which log nothing while all is well.
const minSleep = 15 * time.Minute

// lifecycle returns the starts and pauses of a node.
func (j *judge) lifecycle(node string) *lifecycle {
	if j.lifecycles == nil {
		j.lifecycles = j.findLifecycles()
	}
	return cmp.Or(j.lifecycles[node], &lifecycle{})
}

func (j *judge) findLifecycles() map[string]*lifecycle {
	all := map[string]*lifecycle{}
	stopped := map[string]time.Time{}
	for _, m := range j.Matches {
		if m.At.IsZero() || m.Effect == "" && m.Silence < minSleep {
			continue
		}
		l := all[m.Node]
		if l == nil {
			l = &lifecycle{}
			all[m.Node] = l
		}
		switch m.Effect {
		case effect.Stopping, effect.Stopped, effect.RouterStopping:
			stopped[m.Node] = cmp.Or(stopped[m.Node], m.At)
		case effect.Starting, effect.Started, effect.RouterStarting, effect.Launched:
			l.starts = append(l.starts, m.At)
			l.addIdle(cmp.Or(stopped[m.Node], m.At.Add(-m.Silence)), m.At)
			delete(stopped, m.Node)
		default:
			if m.Silence >= minSleep && j.Node(m.Node).Kind == diagnosis.Tunneler && !j.HidesSuccesses(m.Node) {
				l.addIdle(m.At.Add(-m.Silence), m.At)
			}
		}
	}
	return all
}

func (l *lifecycle) addIdle(from, to time.Time) {
	if n := len(l.idle); n > 0 {
		from = event.Later(from, l.idle[n-1].to)
	}
	if to.After(from) {
		l.idle = append(l.idle, interval{from, to})
	}
}

// idleBetween returns how long the program did not run between two times.
func (l *lifecycle) idleBetween(from, to time.Time) time.Duration {
	var total time.Duration
	i, _ := slices.BinarySearchFunc(l.idle, from, func(v interval, t time.Time) int { return v.to.Compare(t) })
	for _, v := range l.idle[i:] {
		if !v.from.Before(to) {
			break
		}
		total += min(v.to.Sub(from), to.Sub(from)) - max(0, v.from.Sub(from))
	}
	return total
}

// splitAtIdle returns the parts of an episode in which the program ran. The time in which a client logged nothing does
// not count toward a problem, so it must not count toward an interruption either.
func (l *lifecycle) splitAtIdle(e health.Outage) []health.Outage {
	var parts []health.Outage
	i, _ := slices.BinarySearchFunc(l.idle, e.From, func(v interval, t time.Time) int { return v.from.Compare(t) })
	for _, v := range l.idle[i:] {
		if !v.from.Before(event.Later(e.Last, e.Until)) {
			break
		}
		part := health.Outage{From: e.From, Last: e.From, End: health.Silence}
		for len(e.Lines) > 0 && e.Lines[0].At.Before(v.to) {
			if m := e.Lines[0]; !m.LastAt.After(v.from) {
				part.Last = event.Later(part.Last, m.LastAt)
			}
			part.Lines = append(part.Lines, e.Lines[0])
			e.Lines = e.Lines[1:]
		}
		parts = append(parts, part)
		if len(e.Lines) == 0 {
			return parts
		}
		e.From = e.Lines[0].At
	}
	return append(parts, e)
}

// expectedEventWindows are the times at which failures are side effects of an expected event.
type expectedEventWindows struct {
	sv       *judge
	events   []interval            // short transient events, which explain any retried failure
	restarts map[string][]interval // by node; they explain failures to reach that node
}

// maxSideEffect is how long a transient event may last and still explain failures that do not name its node.
const maxSideEffect = 30 * time.Minute

func newExpectedEventWindows(sv *judge, found []*finding.Judged) *expectedEventWindows {
	x := &expectedEventWindows{sv: sv, restarts: map[string][]interval{}}
	around := func(from, to time.Time) interval { return interval{from.Add(-event.Nearby), to.Add(event.Nearby)} }
	for _, d := range found {
		for _, o := range d.Occurrences {
			switch {
			case !d.Transient:
			case d.Rule.Layer == rules.LinkLayer: // the failures while a link stays down may be what keeps it down
				x.events = append(x.events, around(o.From.Time, o.From.Time))
			case o.End().Sub(o.From.Time) <= maxSideEffect && sv.isTolerable(o.From.Time, o.End()):
				x.events = append(x.events, around(o.From.Time, o.End()))
			}
		}
	}
	slices.SortFunc(x.events, func(a, b interval) int { return a.from.Compare(b.from) })
	for _, f := range sv.Of("fact:restart") {
		if !sv.isTolerable(f.At, f.LastAt) {
			continue
		}
		all := x.restarts[f.Node]
		v := around(f.At, f.LastAt)
		if n := len(all); n > 0 && !v.from.After(all[n-1].to) { // such as a second restart to install a snapshot
			v.from = all[n-1].from
			all = all[:n-1]
		}
		x.restarts[f.Node] = append(all, v)
	}
	return x
}

// isTolerable reports whether a planned event excuses the failures during it: it is brief, or dials keep working.
func (j *judge) isTolerable(from, to time.Time) bool {
	const minFailedDials = 3
	if j.Dials == nil || to.Sub(from) <= defaultLimit {
		return true
	}
	dials := j.Dials.Tally("", from, to)
	return dials.Failed < minFailedDials || dials.Last.Sub(dials.First.Time) <= health.RetryGap
}

// explains reports whether e lies entirely within an expected event.
func (w *expectedEventWindows) explains(e *health.Outage) bool {
	contains := func(v interval) bool { return !e.From.Before(v.from) && !event.Later(e.Last, e.Until).After(v.to) }
	after := func(t time.Time) int {
		return sort.Search(len(w.events), func(i int) bool { return w.events[i].from.After(t) })
	}
	if slices.ContainsFunc(w.events[after(e.From.Add(-2*maxSideEffect)):after(e.From)], contains) {
		return true
	}
	if len(w.restarts) == 0 {
		return false
	}
	peer := ""
	for _, m := range event.Sample(e.Lines) {
		peer = cmp.Or(peer, w.sv.Peer(m))
	}
	return peer != "" && slices.ContainsFunc(w.restarts[peer], contains)
}
