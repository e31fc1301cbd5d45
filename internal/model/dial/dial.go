package dial

import (
	"maps"
	"slices"
	"time"

	"zlog/internal/base/table"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/change"
)

// Dial is the analysis of the dials of one service.
type Dial struct {
	Service string
	Dials   int
	Failed  int
	Step    dialstep.Step // the step that currently fails: dialstep.None if dials succeed, "" if the logs cannot tell
	Why     string
	Missing []string // logs that would narrow down the cause

	all         []*observation    // every observation of the service, in order
	successes   []*observation    // the observations of dials that succeeded
	failing     []*observation    // the failures of the current outage
	decisive    []*observation    // the failures that show Step and Why
	originLines []*event.Match    // the lines that show the origin
	reportedBy  table.Rule        // the row of alarms by which the failures are an outage
	decidedBy   table.Rule        // the row of origins that found the root cause
	changes     change.List       // the changes between the last success and the first failure
	scope       string            // a sentence on who is affected, if not everyone is
	oneClient   bool              // scope says that only one client fails
	client      *processLog       // the client's log, if no dial reached the network
	captures    map[string]string // values for the diagnosis, in addition to the captures of decisive
}

// AnalyzeService traces the dials of a service, given by name or ID, that fail at the end of the logs.
func (n *Network) AnalyzeService(service string) *Dial {
	d, failures := n.newDial(service)
	n.trace(d, n.currentFailures(failures, d.successes))
	return d
}

// newDial returns the dials of a service before they are traced, and all of their failures.
func (n *Network) newDial(service string) (d *Dial, failures []*observation) {
	d = &Dial{Service: n.names.Services.Name(service), captures: map[string]string{}}
	d.all = n.byService[d.Service]
	for _, o := range d.all {
		switch {
		case o.superseded:
		case o.ok:
			d.successes = append(d.successes, o)
		default:
			failures = append(failures, o)
		}
	}

	d.Failed = countDials(failures)
	d.Dials = d.Failed + countDials(d.successes)
	return d, failures
}

// trace finds the step at which some of the dials of d fail or, if there are none, what keeps a client from dialing.
func (n *Network) trace(d *Dial, failing []*observation) {
	d.failing = failing
	if len(failing) == 0 {
		n.classifyWithoutFailures(d)
	} else {
		n.classifyFailures(d)
	}
}

// AnalyzeAllServices analyzes every service that was dialed, in order of name.
func (n *Network) AnalyzeAllServices() []*Dial {
	var out []*Dial
	for _, service := range slices.Sorted(maps.Keys(n.byService)) {
		out = append(out, n.AnalyzeService(service))
	}
	return out
}

// knownServices returns the name of every service that the input mentions, or its ID if the name is unknown.
func (n *Network) knownServices() []string {
	all := slices.Collect(maps.Keys(n.byService))
	all = slices.AppendSeq(all, maps.Keys(n.names.Services.IDOf))
	for _, l := range n.orderedLogs {
		all = slices.AppendSeq(all, maps.Keys(l.hasAccess))
		all = slices.AppendSeq(all, maps.Keys(l.hosts))
		all = slices.AppendSeq(all, maps.Keys(l.bindRejected))
	}

	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(name string) bool { return name == "" })
}

// lastTime returns the time of the last dial that an observation stands for, on the common clock.
func (o *observation) lastTime() time.Time {
	if o.firstTime().IsZero() {
		return time.Time{}
	}
	return o.firstTime().Add(o.span)
}

// minFailedCircuits is how many circuits in a row must fail with one cause for circuit events to show an outage.
const minFailedCircuits = 3

// latestFailureRun returns the final failure event of each of the latest consecutive circuits that failed with the same
// cause, newest first. It returns nil if there are fewer than minFailedCircuits.
func (d *Dial) latestFailureRun() []*observation {
	var run []*observation
	seen := map[uint64]bool{}
	for _, o := range slices.Backward(d.failing) {
		if !o.isEvent || o.circuit != 0 && seen[o.circuit] {
			continue
		}
		if len(run) > 0 && o.capture(capture.Cause) != run[0].capture(capture.Cause) {
			break
		}
		seen[o.circuit] = true
		run = append(run, o)
	}

	if countDials(run) < minFailedCircuits {
		return nil
	}
	return run
}

// classifyFailures sets the failing step and the reason of d to those with the most lines, and then looks for their
// origin, the preceding changes and who is affected.
func (n *Network) classifyFailures(d *Dial) {
	recent := d.failing
	if run := d.latestFailureRun(); run != nil {
		d.captures[capture.Cause] = run[0].capture(capture.Cause)
		first := run[len(run)-1]
		recent = slices.DeleteFunc(slices.Clone(recent), func(o *observation) bool {
			if o.isEvent {
				return o.capture(capture.Cause) != d.captures[capture.Cause]
			}
			return o.lastTime().Before(first.firstTime().Add(-routerWait))
		})
	}

	type failure struct {
		step dialstep.Step
		why  string
	}
	votes := map[failure]int{}
	var best failure
	hasBest := false
	for _, o := range recent {
		reason := failure{o.step, o.reason}
		votes[reason] += max(o.match.Count, 1)
		tied := votes[reason] == votes[best] && o.step.Index() > best.step.Index()
		leads := !hasBest || votes[reason] > votes[best] || tied
		if o.step != dialstep.Unsure && leads {
			best = reason
			hasBest = true
		}
	}

	d.Step, d.Why = best.step, best.why
	d.decisive = slices.DeleteFunc(slices.Clone(recent), func(o *observation) bool {
		return o.step != d.Step || o.reason != d.Why
	})
	if !hasBest {
		n.classifyWithoutKnownStep(d, recent)
	}

	n.traceRootCause(d)
	n.selectChanges(d)
	n.recordAffectedScope(d)
}

// classifyWithoutKnownStep sets the reason of d if no line names the failing step, and asks for the logs that would.
func (n *Network) classifyWithoutKnownStep(d *Dial, failures []*observation) {
	vagueness := map[string]int{
		dialreason.Unanswered: 3, dialreason.Unknown: 2, dialreason.RouteError: 1, dialreason.RouteTimeout: 1,
	}
	last := failures[0] // the latest failure with the most specific reason
	for _, o := range failures {
		if vagueness[o.reason] <= vagueness[last.reason] {
			last = o
		}
	}
	d.Why = last.reason
	d.decisive = slices.DeleteFunc(slices.Clone(failures), func(o *observation) bool { return o.reason != d.Why })

	host := n.firstHostLog(d.Service)
	switch {
	case d.Why == dialreason.HostRefused && host != nil:
		d.Step = dialstep.Host
	case d.Why == dialreason.HostSilent && host != nil:
		d.Step = dialstep.Host
		for _, o := range d.all {
			if o.log == host && o.ok && !o.firstTime().Before(d.Since().Add(-routerWait)) {
				d.Step = dialstep.Server
				d.Why = dialreason.NoAnswer
				d.captures[capture.Server] = o.server
			}
		}
	case d.Why == dialreason.HostRefused, d.Why == dialreason.HostSilent:
		d.Missing = append(d.Missing, hostLogRequest(d))
	case d.Why == dialreason.RouteError, d.Why == dialreason.RouteTimeout:
		d.Missing = append(
			d.Missing,
			routerLogRequest(n.routers.Name(last.capture(capture.Egress)), "the terminating router"),
		)
	default:
		router := routerLogRequest(last.log.onlyRouter(), "the client's edge router")
		d.Missing = append(d.Missing, router+", at the time of the dial")
		if !slices.ContainsFunc(n.orderedLogs, func(l *processLog) bool { return l.steps[dialstep.Controller] }) {
			d.Missing = append(d.Missing, "the log from each controller")
		}
	}
}

func hostLogRequest(d *Dial) string {
	return "the log from the tunneler or application that hosts " + d.Service
}

func routerLogRequest(name, role string) string {
	if name == "" {
		return "the log from " + role
	}
	return "the log from " + name + ", " + role
}

// hostLogs returns the logs of the processes that host a service.
func (n *Network) hostLogs(service string) []*processLog {
	var hosts []*processLog
	for _, l := range n.orderedLogs {
		if _, ok := l.hosts[service]; ok {
			hosts = append(hosts, l)
		}
	}

	for _, o := range n.byService[service] {
		if o.isAtHost() && !slices.Contains(hosts, o.log) {
			hosts = append(hosts, o.log)
		}
	}
	return hosts
}

// firstHostLog returns the log of the first process that hosts a service, or nil.
func (n *Network) firstHostLog(service string) *processLog {
	if hosts := n.hostLogs(service); len(hosts) > 0 {
		return hosts[0]
	}
	return nil
}

// timeOfDay formats the time of a line on the common clock. It returns "" if that time has no date, because it may then
// count from a startup.
func (n *Network) timeOfDay(m *event.Match) string {
	if at := n.timeOf(m); !m.LoggedAt.IsZero() && event.HasDate(at) {
		return timefmt.UTC.Format(at, timefmt.Minute)
	}
	return ""
}

// Since returns when the current outage began, or the zero time if that is unknown.
func (d *Dial) Since() time.Time {
	for _, o := range d.failing {
		if t := o.firstTime(); !t.IsZero() {
			return t
		}
	}
	return time.Time{}
}

// lastFailure returns the latest failure of the current outage. d must have one.
func (d *Dial) lastFailure() *observation { return latest(d.failing) }

// latest returns the observation with the last dial among some, of which there must be at least one.
func latest(all []*observation) *observation {
	return slices.MaxFunc(all, func(a, b *observation) int { return a.lastTime().Compare(b.lastTime()) })
}
