package dial

import (
	"maps"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
)

// currentFailures returns the incident at the end of the logs: the failures after each client's last success, and
// after the last outage that was resolved.
func (n *Network) currentFailures(failures, successes []*observation, resolved time.Time) []*observation {
	lastSuccess := map[string]time.Time{} // by client; "" is any client
	for _, k := range successes {
		for _, client := range []string{k.clientKey, ""} {
			if t := k.lastTime(); t.After(lastSuccess[client]) {
				lastSuccess[client] = t
			}
		}
	}
	var since []*observation
	for _, k := range failures {
		client := k.clientKey
		if isServiceWide(k.reason) {
			client = ""
		}
		from := event.Later(lastSuccess[client], resolved)
		if t := k.firstTime(); t.IsZero() || !t.Before(from) {
			since = append(since, k)
		} else if rest := k.between(from, k.lastTime()); rest != nil { // of a folded run
			since = append(since, rest)
		}
	}
	if rest := slices.DeleteFunc(slices.Clone(since), n.isWaking); len(rest) > 0 {
		since = rest
	}
	sortByTime(since)
	var current []*observation
	runs := splitAtPauses(since)
	for i, r := range runs {
		if i > 0 && !r.continues(runs[i-1]) {
			current = nil
		}
		current = append(current, r.failures...)
	}
	return n.withoutIsolated(current)
}

// isWaking reports whether a client logged a failure as it woke.
func (n *Network) isWaking(k *observation) bool {
	return len(n.Wakings) > 0 && k.loggedBy == "client" &&
		n.Wakings[n.nodeOf(k.log.source, k.log.stream)].Contain(k.nodeTime(), k.nodeTime().Add(k.span))
}

// withoutIsolated drops the bursts that are no part of the outage that some failures of a service show.
func (n *Network) withoutIsolated(failures []*observation) []*observation {
	s := health.Series{
		Attempts: health.AttemptsAt(timesOf(failures, false, (*observation).firstTime)), Source: health.Requests,
		OneUser: !slices.ContainsFunc(failures, func(k *observation) bool {
			return k.log != failures[0].log || k.loggedBy == "controller"
		}),
		Sample: func(o health.Outage) (sample []health.Failure) {
			for _, k := range selectDials(failures, false, o.From, o.Last) {
				for range 1 + len(k.repeats) {
					sample = append(sample, health.Failure{Service: k.service, Error: k.reason})
				}
			}
			return sample
		},
		Successes: n.Successes,
	}
	for _, l := range n.orderedLogs {
		s.End = event.Later(s.End, n.commonTime(l, l.latest))
	}
	isolated := s.Isolated()
	return slices.DeleteFunc(failures, func(k *observation) bool {
		return isolated.Contain(k.firstTime(), k.lastTime())
	})
}

// isServiceWide reports whether a failure reason affects every client alike, so that the success of any ends it.
func isServiceWide(reason string) bool { return reason == "nobody-hosts" || reason == "router-gone" }

// A run is some failures, in order, without a long pause.
type run struct {
	failures   []*observation
	from, last time.Time
}

func splitAtPauses(failures []*observation) (runs []run) {
	for _, k := range failures {
		if len(runs) == 0 || k.firstTime().Sub(runs[len(runs)-1].last) > event.Settled {
			runs = append(runs, run{from: k.firstTime()})
		}
		r := &runs[len(runs)-1]
		r.failures = append(r.failures, k)
		r.last = event.Later(r.last, k.lastTime())
	}
	return runs
}

// continues reports whether r belongs to the same incident as the previous run.
func (r run) continues(previous run) bool {
	switch {
	case r.failures[0].event && previous.failures[0].event: // circuit events would show a success
		return true
	case r.from.Sub(previous.last) > health.MaxLull:
		return false
	}
	// A burst that fails in another way neither begins nor extends an outage.
	return !r.isBurst() && !previous.isBurst() || textutil.Intersect(r.usualReasons(), previous.usualReasons())
}

func (r run) isBurst() bool { return r.last.Sub(r.from) <= maxBurst }

// usualReasons returns the most frequent reason at each kind of log.
func (r run) usualReasons() []string {
	type reasonAt struct{ place, reason string }
	counts := map[reasonAt]int{}
	usual := map[string]string{}
	for _, k := range r.failures {
		key := reasonAt{k.loggedBy, k.reason}
		counts[key] += k.dials
		if counts[key] > counts[reasonAt{key.place, usual[key.place]}] {
			usual[key.place] = key.reason
		}
	}
	return slices.Collect(maps.Values(usual))
}

// isInterlude reports whether the failures with one reason are a burst, before and after which the same logs gave
// another. A restart during an outage has that effect, and does not explain the outage.
func isInterlude(some, all []*observation) bool {
	runs := splitAtPauses(some)
	if len(runs) != 1 || !runs[0].isBurst() {
		return false
	}
	logs := map[*processLog]bool{}
	for _, k := range some {
		logs[k.log] = true
	}
	var before, after bool
	for _, k := range all {
		if logs[k.log] {
			before = before || runs[0].from.Sub(k.firstTime()) > event.Nearby
			after = after || k.lastTime().Sub(runs[0].last) > event.Nearby
		}
	}
	return before && after
}
