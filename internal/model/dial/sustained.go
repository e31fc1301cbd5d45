package dial

import (
	"slices"
	"sync"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/health"
)

// SustainedOutages returns the periods in which dials kept failing for minutes, for one service, one terminating
// router, one client or the whole network. observed is the time that the logs cover.
func (n *Network) SustainedOutages(observed time.Duration) (all []health.Outage) {
	if !n.failed {
		return nil
	}

	for _, p := range n.subjectPools() {
		all = append(all, p.Outages()...)
	}
	all = append(all, n.networkPool().Surges(observed)...)
	slices.SortStableFunc(all, health.ByStart)
	return all
}

// subjectPools returns a pool of failed dials for each service. It adds a pool for each log with dials that found no
// edge router, or that got no answer and name no service. Dials without a service that name their terminating router
// are pooled by that router.
func (n *Network) subjectPools() (pools []health.Pool) {
	add := func(failures []*observation, successes func(from, to time.Time) []time.Time) {
		p := poolOf(failures)
		p.Successes = successes
		pools = append(pools, p)
	}

	for _, service := range textutil.SortedKeys(n.byService) {
		add(n.outcomes(service), func(from, to time.Time) []time.Time { return n.Successes(service, from, to) })
	}

	byClient := sync.OnceValue(func() map[string][]*observation {
		all := map[string][]*observation{}
		for _, o := range n.outcomes("") {
			all[o.clientKey] = append(all[o.clientKey], o)
		}
		return all
	})
	byRouter := map[string][]*observation{}
	for _, l := range n.orderedLogs {
		var stranded []*observation
		for _, o := range l.observations {
			if o.ok || o.firstTime().IsZero() {
				continue
			}
			if router := o.capture(capture.To); router != "" && o.service == "" {
				byRouter[router] = append(byRouter[router], o)
			}
			if o.isStranded() {
				stranded = append(stranded, o)
			}
		}
		add(stranded, func(_, _ time.Time) []time.Time {
			return timesOf(byClient()[stranded[0].clientKey], true)
		})
	}

	for _, router := range textutil.SortedKeys(byRouter) {
		add(byRouter[router], nil)
	}
	return pools
}

// isStranded reports whether the failed dial o counts against its client's access to the network: it found no edge
// router, or it got no answer and either names no service or was aborted.
func (o *observation) isStranded() bool {
	switch o.reason {
	case dialreason.NoRouter:
		return true
	case dialreason.Unanswered:
		return o.service == "" || o.isAbort
	}
	return false
}

// networkPool returns one pool of all dials that finally failed. No single service may have enough failed dials, and
// many lines name no service.
func (n *Network) networkPool() health.Pool {
	var failures []*observation
	for _, l := range n.orderedLogs {
		for _, o := range l.observations {
			if !o.ok && !o.firstTime().IsZero() && o.isFinal() {
				failures = append(failures, o)
			}
		}
	}
	return poolOf(failures)
}

// poolOf returns the pool of the failures among some dials.
func poolOf(dials []*observation) health.Pool {
	index := sync.OnceValue(func() *timeIndex { return newTimeIndex(dials) })
	return health.Pool{
		Failures: timesOf(dials, false),
		Dials:    func(from, to time.Time) int { return countDials(index().failedDials(from, to)) },
	}
}

// isFinal reports whether a failure ends its dial. A line from or about the terminating router is about one attempt,
// which may be retried.
func (o *observation) isFinal() bool {
	return o.loggedBy == dialstep.Controller && o.capture(capture.Egress) == "" ||
		o.loggedBy.Index() < dialstep.Controller.Index()
}
