package dial

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
)

// currentFailures returns the failures of one service that belong to its outage at the end of the logs. Of the
// failures in its last periods, it selects those after the last success of their client, and after the last new
// terminator if they found none. Isolated bursts are left out, unless there is nothing else.
func (n *Network) currentFailures(failures, successes []*observation) []*observation {
	type key struct {
		client string // "" is any client
		clock  *nodes.Node
	}
	lastSuccess := map[key]time.Time{}
	for _, o := range successes {
		for _, client := range []string{o.clientKey, ""} {
			k := key{client, o.log.ownClock()}
			lastSuccess[k] = event.Later(lastSuccess[k], o.lastTime())
		}
	}

	hosted := n.lastHostedBefore(failures)
	var since []*observation
	for _, o := range failures {
		from := lastSuccess[key{o.route().client, o.log.ownClock()}]
		if isServiceWide(o.reason) && !o.log.node.IsUnplaced {
			from = event.Later(from, hosted)
		}
		if t := o.firstTime(); t.IsZero() || !t.Before(from) {
			since = append(since, o)
		} else if rest := o.between(from, o.lastTime()); rest != nil { // the later part of a folded run
			since = append(since, rest)
		}
	}
	if len(since) == 0 {
		return nil
	}

	sortByTime(since)
	unhosted := slices.Clone(n.unhostedRun(since))
	if recent := n.lastOutageAmong(since, failures); len(recent) >= len(unhosted) {
		return recent
	}
	return unhosted
}

// lastOutageAmong returns those of the ordered failures in since that belong to the last outage among all failures.
func (n *Network) lastOutageAmong(since, failures []*observation) []*observation {
	// A rarely dialed service may have too few failures of its own to tell a stray one from an outage of many services.
	bursts := []health.Periods{n.isolatedAmong(failures), n.isolatedInNetwork()}
	isIsolated := func(o *observation) bool {
		return n.isWaking(o) ||
			slices.ContainsFunc(bursts, func(p health.Periods) bool { return p.Contain(o.firstTime(), o.lastTime()) })
	}
	if rest := slices.DeleteFunc(slices.Clone(since), isIsolated); len(rest) > 0 {
		since = rest
	}

	start := n.outageStart(since[0].service, latest(since).lastTime())
	if spans := n.spansOf(since[0].service); len(spans) > 0 {
		if opens := spans[len(spans)-1].opens; latest(since).lastTime().After(opens) && !opens.IsZero() {
			since = failedDials(since, opens, latest(since).lastTime())
		}
	}
	return slices.DeleteFunc(since, func(o *observation) bool {
		return o.lastTime().Before(start) && !o.isEvent // circuit events would show a success
	})
}

// isolatedAmong returns the periods of the isolated bursts among the failures of some dials.
func (n *Network) isolatedAmong(dials []*observation) health.Periods {
	failures := slices.DeleteFunc(slices.Clone(dials), func(o *observation) bool { return o.ok || n.isWaking(o) })
	return n.seriesOf(failures).Isolated()
}

// isWaking reports whether a laptop logged the failure o as it woke from sleep.
func (n *Network) isWaking(o *observation) bool {
	return len(n.around.Wakings) > 0 && n.around.Wakings[o.log.node.Name].Contain(o.firstTime(), o.lastTime())
}

// seriesOf converts some failed dials to the series in which package health looks for bursts.
func (n *Network) seriesOf(failures []*observation) *health.Series {
	type failureAt struct {
		*observation
		at time.Time
	}

	size := 0
	for _, o := range failures {
		size += 1 + len(o.repeats)
	}
	all := make([]failureAt, 0, size)
	series := &health.Series{
		Source: health.Requests, End: event.Later(n.around.End, n.lastLine), OneUser: true,
		Successes: n.Successes,
	}
	for _, o := range failures {
		series.OneUser = series.OneUser && o.log == failures[0].log && o.loggedBy != dialstep.Controller &&
			o.clientKey == failures[0].clientKey
		if first := o.firstTime(); !first.IsZero() {
			all = append(all, failureAt{o, first})
			for _, after := range o.repeats {
				all = append(all, failureAt{o, first.Add(after)})
			}
		}
	}

	slices.SortFunc(all, func(a, b failureAt) int { return a.at.Compare(b.at) })
	series.Attempts = health.AttemptsAt(generic.Map(all, func(f failureAt) time.Time { return f.at }))

	series.Sample = func(o health.Outage) (sample []health.Failure) {
		i := sort.Search(len(all), func(i int) bool { return !all[i].at.Before(o.From) })
		for ; i < len(all) && !all[i].at.After(o.Last); i++ {
			sample = append(sample, health.Failure{Service: all[i].service, Error: all[i].reason})
		}
		return sample
	}
	return series
}
