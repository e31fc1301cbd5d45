package describe

import (
	"slices"
	"sync"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/logic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// A question asks about a shared cause of a finding. hosts are where a step for that cause is run, if known.
type question struct {
	*finding.Linked
	hosts []string

	// These search many lines or dials, so the causes of a finding share their results.
	dialedHost     func() string
	serverAccepted func() (fromAny bool, workingHost string)
}

// A test says when the logs confirm a shared cause, and when they refute it. Either may be nil.
type test struct{ confirms, refutes func(question) bool }

// tests has the shared causes that the history decides. All others stay open.
var tests = map[rules.SharedCause]test{
	rules.Resolved:         {question.isOver, always},
	rules.JustBegan:        {nil, question.hasLasted},
	rules.PeerErrorUnknown: {nil, question.hasErrorOfPeer},
	rules.Stopped:          {question.isHostDown, question.isHostRunning},
	rules.Restarted:        {nil, question.followsNoStart},
	rules.ClockWrong:       {question.isMisdated, question.isRejectedByOthers},
	rules.Loopback:         {question.dialsLoopback, always},
	rules.Intercepted:      {nil, question.hasNoIntercept},
	rules.Proxied:          {nil, question.wasAnsweredByTarget},
	rules.OwnRouterDown:    {nil, question.doOthersKeepRouters},
	rules.AddressWrong:     {nil, question.hasKeptAddress},
	rules.ServerDown:       {nil, question.isServerUp},
	rules.OthersSucceed:    {question.doOtherHostsSucceed, always},
	rules.Clustered:        {nil, question.isStandalone},
	rules.NeverUsed:        {nil, question.hasServedRouters},
}

// sharedCauses returns what the output of the ziti CLI, or else the history, shows about each shared cause of c.
func sharedCauses(c *finding.Linked) func(rules.SharedCause, []string) logic.Truth {
	dialedHost := sync.OnceValue(func() string { return dialedHost(c) })
	serverAccepted := sync.OnceValues(func() (bool, string) { return serverAccepted(c) })
	return func(cause rules.SharedCause, hosts []string) logic.Truth {
		listed := slices.IndexFunc(c.Settled, func(s finding.Settlement) bool { return s.Cause == cause })
		t := tests[cause]
		q := question{c, hosts, dialedHost, serverAccepted}

		switch {
		case listed >= 0 && c.Settled[listed].Confirmed:
			return logic.Yes
		case listed >= 0:
			return logic.No
		case t.confirms != nil && t.confirms(q):
			return logic.Yes
		case t.refutes != nil && t.refutes(q):
			return logic.No
		}
		return logic.Unknown
	}
}

func (q question) isOver() bool { return q.HasCeased() }

// hasLasted reports whether the failures have outlasted the minute for which a step may advise waiting.
func (q question) hasLasted() bool { return !q.From.IsZero() && q.Last.Sub(q.From.Time) > time.Minute }

// hasErrorOfPeer reports whether the other side's error is part of the incident.
func (q question) hasErrorOfPeer() bool {
	if q.Incident == nil {
		return false
	}

	peers := inventory.Union(q.Incident.Lead().Targets)
	for service := range peers.OfKind(inventory.Service) {
		peers.Add(service.Providers().OfKind(inventory.Tunneler).Sorted()...)
	}

	atPeer := func(f *finding.Failure) bool { return !f.Of.Symptom && f.Observers.Intersects(peers) }
	return slices.ContainsFunc(q.Incident.Members[1:], atPeer) || slices.ContainsFunc(q.Lines, isErrorOfHost)
}

// holdsForEachHost reports whether the step has hosts, and all of them pass a test.
func (q question) holdsForEachHost(passes func(name string) bool) bool {
	return len(q.hosts) > 0 && generic.Every(q.hosts, passes)
}

// isListedAsRunning reports whether the finding's member table shows a host as running, by its own log.
func (q question) isListedAsRunning(name string) bool {
	if q.Disruption() == nil {
		return false
	}
	st := q.Disruption().Snapshot.Find(name)
	return st != nil && st.HasLog && st.State == diagnosis.MemberRunning
}

// isHostDown reports whether the log of each host ends with a shutdown that can explain the failures.
func (q question) isHostDown() bool {
	return q.holdsForEachHost(func(name string) bool {
		return q.hasShutDown(name) && !q.isListedAsRunning(name) && !q.ranUntilAllStopped(name)
	})
}

func (q question) hasShutDown(name string) bool {
	return q.Scope.History.PeriodsOf(name).Last().State == diagnosis.MemberStopped
}

// isHostRunning reports whether the failures occurred while each host was running.
func (q question) isHostRunning() bool {
	return !q.Last.IsZero() && q.holdsForEachHost(func(name string) bool {
		return q.isListedAsRunning(name) || q.keptLogging(name) || q.ranUntilAllStopped(name) || q.isLooping(name)
	})
}

// isLooping reports whether a supervisor is still starting a host again and again, so that nobody needs to.
func (q question) isLooping(name string) bool {
	n := q.Scope.History.Node(name)
	if n == nil || n.LastLifetime() == nil {
		return false
	}
	l := n.LastLifetime()
	staysDown := l.IsGivenUp() || l.FinalStop() != nil || l.Shutdown() != nil ||
		l.CrashLine() != nil && n.WatchedUntil.Sub(l.CrashLine().LastAt) > event.Nearby
	return (l.Loop() != nil || l.OpenLoop() != nil) && !staysDown
}

// keptLogging reports whether a host logged no exit, and logged until the last failure or long into a single outage.
func (q question) keptLogging(name string) bool {
	periods := q.Scope.History.PeriodsOf(name)
	lasted := q.Last.Sub(q.From.Time)
	if periods.Last().State != diagnosis.MemberRunning || lasted <= event.Nearby {
		return false
	}
	if periods.At(q.Last.Add(-event.Nearby)).IsProven() {
		return true
	}
	return lasted > event.Related && q.ranFromOnset(name, q.From.Add(event.Related))
}

// ranUntilAllStopped reports whether a host ran during the failures, and then shut down, as did their observers.
func (q question) ranUntilAllStopped(name string) bool {
	if slices.Contains(q.Nodes, name) || len(q.Nodes) == 0 {
		return false
	}
	return q.hasShutDown(name) && generic.Every(q.Nodes, q.hasShutDown) && q.ranFromOnset(name, q.Last.Time)
}

// ranFromOnset reports whether there is a single outage, and one process ran on a host from its start until a time.
func (q question) ranFromOnset(name string, until time.Time) bool {
	h := q.Scope.History
	return len(q.Occurrences) <= 1 && h.NextStart(name, q.From.Time).IsZero() && h.PeriodsOf(name).At(until).IsProven()
}

// followsNoStart reports whether the failures went on for longer than a restart disturbs, and no node started then.
func (q question) followsNoStart() bool {
	since := q.Last.Add(-event.Related)
	return !q.From.IsZero() && q.From.Before(since) && generic.Every(q.Nodes, func(name string) bool {
		return q.Scope.History.NextStart(name, since).IsZero()
	})
}

func (q question) wasAnsweredByTarget() bool {
	return q.Incident != nil && (q.Incident.OwnHandshake != nil || q.Incident.RulesOutProxy)
}

func (q question) isMisdated() bool { return q.Incident != nil && q.Incident.Lead().Displaced }

// isRejectedByOthers reports whether several nodes find the same certificate invalid, each by its own clock.
func (q question) isRejectedByOthers() bool {
	observers := inventory.Set{}
	for i := 0; q.Incident != nil && i < len(q.Incident.Members); i++ {
		if f := q.Incident.Members[i]; f.Class == rules.Trust || f.Class == rules.TLS || i == 0 {
			observers = inventory.Union(observers, f.Observers)
		}
	}
	return len(observers) > 1
}

// isServerUp reports whether the fault is the host's own, or the server accepted other dials. A server that refuses
// connections is down at times, whatever else it accepts from the same host.
func (q question) isServerUp() bool {
	fromAny, workingHost := q.serverAccepted()
	if workingHost != "" {
		return true
	}
	if q.Incident == nil || q.Incident.Lead().Class == rules.Refused {
		return false
	}
	return q.Incident.Lead().Own || fromAny
}

// doOtherHostsSucceed reports whether the backend server accepted the connections of a host without failures.
func (q question) doOtherHostsSucceed() bool {
	_, workingHost := q.serverAccepted()
	return workingHost != ""
}

// hostThatSucceeds returns the name of such a host, or "".
func hostThatSucceeds(c *finding.Linked) string {
	_, workingHost := serverAccepted(c)
	return workingHost
}

func serverAccepted(c *finding.Linked) (fromAny bool, workingHost string) {
	if inc := c.Incident; inc != nil {
		return c.Scope.Dials.ServerAccepted(inc.Services.Names(), inc.From.Time, inc.Last.Time)
	}
	return false, ""
}

// always is the refutation of a cause that is worth mentioning only if it is confirmed.
func always(question) bool { return true }
