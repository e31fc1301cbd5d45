package dial

import (
	"maps"
	"slices"
	"strings"
	"time"

	"zlog/internal/event"
)

// Steps are the stages of a dial, in order.
var Steps = []string{
	"intercept", "client-login", "client-session", "ingress-router", "controller", "path", "egress-router", "host",
	"server",
}

const (
	none   = "none"   // no step fails
	unsure = "unsure" // the line cannot tell which step failed
)

// maxGap is the longest pause between the failures of one incident. Many clients log no successes, so a longer pause
// is the only sign that an incident ended.
const maxGap = 2 * time.Hour

// Dial is the analysis of the dials of one service.
type Dial struct {
	Service string
	Dials   int
	Failed  int
	Step    string // the step that currently fails: none if dials succeed, "" if the logs cannot tell
	Why     string
	Missing []string // logs that would narrow down the cause

	all     []*mark           // in time order
	works   []*mark           // successes
	failing []*mark           // failures in the current incident
	tells   []*mark           // the failures that show Step and Why
	proof   []*event.Match    // other lines that show them
	changes []*change         // between the last success and the first failure
	whom    string            // a sentence on who is affected, if not everyone is
	among   int               // dials since the incident began, including successes
	client  *log              // the client's log, if no dial reached the network
	known   map[string]string // values for the diagnosis, in addition to the captures of tells
}

// Dial analyzes the dials of a service, given by name or ID.
func (n *Network) Dial(service string) *Dial {
	n.join()
	d := &Dial{Service: n.names.services.name(service), known: map[string]string{}}
	d.all = n.about[d.Service]
	var failures []*mark
	overruled := overruled(d.all)
	for _, k := range d.all {
		switch {
		case overruled[k]:
		case k.ok:
			d.works = append(d.works, k)
		default:
			failures = append(failures, k)
		}
	}
	d.Failed = countDials(failures)
	d.Dials = d.Failed + countDials(d.works)
	d.failing = currentFailures(failures, d.works)
	if len(d.failing) == 0 {
		n.judgeQuiet(d)
		return d
	}
	n.judge(d)
	return d
}

// Services analyzes every service that was dialed, in order of name.
func (n *Network) Services() []*Dial {
	n.join()
	var out []*Dial
	for _, service := range slices.Sorted(maps.Keys(n.about)) {
		out = append(out, n.Dial(service))
	}
	return out
}

// knownServices returns the name of every service that the input mentions, or its ID if the name is unknown.
func (n *Network) knownServices() []string {
	n.join()
	all := slices.Collect(maps.Keys(n.about))
	all = slices.AppendSeq(all, maps.Keys(n.names.services.idOf))
	for _, l := range n.order {
		all = slices.AppendSeq(all, maps.Keys(l.sees))
		all = slices.AppendSeq(all, maps.Keys(l.hosts))
		all = slices.AppendSeq(all, maps.Keys(l.barred))
	}
	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(name string) bool { return name == "" })
}

// place is where a mark was observed. Circuit events repeat the controller's log, so they are a place of their own.
func (k *mark) place() string {
	if k.event {
		return "events"
	}
	return k.at
}

// countDials returns the number of dials behind marks. Each place sees some or all of them, so the highest count is
// the best. A host sees every retry, and is used only if no other place saw a dial.
func countDials(marks []*mark) int {
	counts, seen := map[string]int{}, map[[2]string]bool{}
	for _, k := range marks {
		if k.circuit != "" {
			key := [2]string{k.place(), k.circuit}
			if seen[key] {
				continue
			}
			seen[key] = true
		}
		counts[k.place()] += k.dials
	}
	n := max(counts["client"], counts["ingress-router"], counts["controller"], counts["events"],
		counts["egress-router"])
	if n == 0 {
		return max(counts["host"], counts["server"])
	}
	return n
}

// overruled returns the marks that do not show the final outcome of their dial: failed attempts whose retry succeeded,
// and lines that report progress for a dial that then failed. The marks of each log must be in order.
func overruled(marks []*mark) map[*mark]bool {
	established, failed := map[string]bool{}, map[string]bool{}
	for _, k := range marks {
		switch {
		case k.circuit == "":
		case !k.ok:
			failed[k.circuit] = true
		case rank(k.at) <= rank("controller"): // these report success only for a complete circuit
			established[k.circuit] = true
		}
	}
	type caller struct {
		in              *log
		service, client string
	}
	out, next := map[*mark]bool{}, map[caller]*mark{}
	for _, k := range slices.Backward(marks) {
		if failed[k.circuit] && k.ok != established[k.circuit] {
			out[k] = true
		}
		if k.at == "host" && !k.folded { // a host logs no circuit IDs
			c := caller{k.in, k.service, k.client}
			if after := next[c]; k.ok && after != nil && !after.ok && after.time.Sub(k.time) < patience {
				out[k] = true
			}
			next[c] = k
		}
	}
	return out
}

// currentFailures returns the incident at the end of the logs: the failures after each client's last success.
func currentFailures(failures, successes []*mark) []*mark {
	lastSuccess := map[string]time.Time{} // by client; "" is any client
	for _, k := range successes {
		for _, client := range []string{k.by, ""} {
			if t := k.until(); t.After(lastSuccess[client]) {
				lastSuccess[client] = t
			}
		}
	}
	var current []*mark
	var latest time.Time
	for _, k := range failures {
		t := k.when()
		if !t.IsZero() && t.Before(lastSuccess[k.by]) {
			continue
		}
		// Circuit events include every success, so a pause between them does not end an incident.
		if len(current) > 0 && t.Sub(latest) > maxGap && (!k.event || !current[0].event) {
			current = nil
		}
		if k.until().After(latest) {
			latest = k.until()
		}
		current = append(current, k)
	}
	return current
}

// until returns the time of the last dial that a mark stands for, on the common clock.
func (k *mark) until() time.Time {
	if k.when().IsZero() {
		return time.Time{}
	}
	return k.when().Add(k.span)
}

// minFailedCircuits is how many circuits in a row must fail with one cause for circuit events to show an incident.
const minFailedCircuits = 3

// failedCircuits returns the last attempts of the latest circuits, newest first, if enough of them have one cause.
func (d *Dial) failedCircuits() []*mark {
	var run []*mark
	seen := map[string]bool{}
	for _, k := range slices.Backward(d.failing) {
		if !k.event || k.circuit != "" && seen[k.circuit] {
			continue
		}
		if len(run) > 0 && k.capture("cause") != run[0].capture("cause") {
			break
		}
		seen[k.circuit], run = true, append(run, k)
	}
	if countDials(run) < minFailedCircuits {
		return nil
	}
	return run
}

// judge determines the failing step and the reason.
func (n *Network) judge(d *Dial) {
	recent := d.failing
	if run := d.failedCircuits(); run != nil {
		d.known["cause"] = run[0].capture("cause")
		first := run[len(run)-1]
		recent = slices.DeleteFunc(slices.Clone(recent), func(k *mark) bool {
			if k.event {
				return k.capture("cause") != d.known["cause"]
			}
			return k.until().Before(first.when().Add(-patience))
		})
	}
	votes, best := map[string]int{}, ""
	for _, k := range recent {
		reason := k.step + " " + k.why
		votes[reason] += max(k.match.Count, 1)
		tied := votes[reason] == votes[best] && rank(k.step) > rank(best)
		if k.step != unsure && (best == "" || votes[reason] > votes[best] || tied) {
			best = reason
		}
	}
	if best == "" {
		n.judgeUnsure(d, recent)
	} else {
		d.Step, d.Why, _ = strings.Cut(best, " ")
		d.tells = slices.DeleteFunc(slices.Clone(recent), func(k *mark) bool {
			return k.step != d.Step || k.why != d.Why
		})
	}
	n.traceOrigin(d)
	n.changed(d)
	n.describeScope(d)
}

// rank returns the position of a step in Steps. The step may be followed by a reason.
func rank(step string) int {
	step, _, _ = strings.Cut(step, " ")
	return slices.Index(Steps, step)
}

// judgeUnsure handles failures of which no line names the step.
func (n *Network) judgeUnsure(d *Dial, failures []*mark) {
	vagueness := map[string]int{"unanswered": 3, "unknown": 2, "route-error": 1, "route-timeout": 1}
	last := failures[0] // the latest of the most specific ones
	for _, k := range failures {
		if vagueness[k.why] <= vagueness[last.why] {
			last = k
		}
	}
	d.Why = last.why
	d.tells = slices.DeleteFunc(slices.Clone(failures), func(k *mark) bool { return k.why != d.Why })
	host := n.hostOf(d.Service)
	switch {
	case d.Why == "host-refused" && host != nil:
		d.Step = "host"
	case d.Why == "host-silent" && host != nil:
		d.Step = "host"
		for _, k := range d.all {
			if k.in == host && k.ok && !k.when().Before(d.Since().Add(-patience)) {
				d.Step, d.Why, d.known["server"] = "server", "no-answer", k.server
			}
		}
	case d.Why == "host-refused", d.Why == "host-silent":
		d.Missing = append(d.Missing, hostLog(d))
	case d.Why == "route-error", d.Why == "route-timeout":
		d.Missing = append(d.Missing, routerLog(n.names.routers.name(last.capture("egress")), "the terminating router"))
	default:
		router := routerLog(last.in.ingress, "the client's edge router")
		d.Missing = append(d.Missing, router+", at the time of the dial")
		if !slices.ContainsFunc(n.order, func(l *log) bool { return l.places["controller"] }) {
			d.Missing = append(d.Missing, "the log from each controller")
		}
	}
}

func hostLog(d *Dial) string {
	return "the log from the tunneler or application that hosts " + d.Service
}

func routerLog(name, role string) string {
	if name == "" {
		return "the log from " + role
	}
	return "the log from " + name + ", " + role
}

// hostsOf returns the logs of the processes that host a service.
func (n *Network) hostsOf(service string) []*log {
	var hosts []*log
	for _, l := range n.order {
		if _, ok := l.hosts[service]; ok {
			hosts = append(hosts, l)
		}
	}
	for _, k := range n.about[service] {
		if rank(k.at) >= rank("host") && !slices.Contains(hosts, k.in) {
			hosts = append(hosts, k.in)
		}
	}
	return hosts
}

// hostOf returns the first of hostsOf, or nil.
func (n *Network) hostOf(service string) *log {
	if hosts := n.hostsOf(service); len(hosts) > 0 {
		return hosts[0]
	}
	return nil
}

// judgeQuiet handles a service without current failures. Either it works, or its dials never leave the client.
func (n *Network) judgeQuiet(d *Dial) {
	if n.judgeClient(d) {
		return
	}
	succeeded, attributed := map[string]bool{}, false // by client
	for _, k := range d.works {
		succeeded[k.by] = true
		attributed = attributed || k.by != ""
	}
	for _, l := range n.order {
		if (l.intercepts || l.places["client"]) && (d.client == nil || !succeeded[n.names.clients.find(l.self())]) {
			d.client = l
		}
	}
	switch {
	case d.client == nil && len(d.works) > 0 && d.works[len(d.works)-1].event:
		d.Step = none
	case d.client == nil:
		d.Missing = append(d.Missing, "the log from the client that cannot dial "+d.Service)
	case len(d.works) == 0:
		d.Missing = append(d.Missing, "logs that cover a dial of "+d.Service)
	case succeeded[n.names.clients.find(d.client.self())]:
		d.Step = none
	case attributed && d.client.offered[d.Service] != nil:
		d.Step, d.Why, d.proof = "intercept", "not-caught", append(d.proof, d.client.offered[d.Service])
		d.known["client"] = n.nameOf(d.client)
	default:
		d.Missing = append(d.Missing, hostLog(d)+" or from the client's edge router, to show whose dials succeeded")
	}
}

// judgeClient reports whether a client cannot dial because it is not authenticated or has no access to the service.
func (n *Network) judgeClient(d *Dial) bool {
	for _, l := range n.order {
		if _, hosts := l.hosts[d.Service]; l.refused != nil && !hosts {
			d.Step, d.Why, d.client, d.proof = "client-login", "not-logged-in", l, append(d.proof, l.refused)
			d.known["client"] = n.nameOf(l)
			return true
		}
	}
	for _, l := range n.order {
		if sees, known := l.sees[d.Service]; l.intercepts && (l.started && !known || known && !sees) {
			d.Step, d.Why, d.client = "intercept", "not-offered", l
			d.known["client"] = n.nameOf(l)
			if m := l.withdrawn[d.Service]; m != nil && known {
				d.proof, d.known["withdrawn"] = append(d.proof, m), n.timeOfDay(m)
			}
			return true
		}
	}
	return false
}

// timeOfDay formats the time of a line, on the common clock.
func (n *Network) timeOfDay(m *event.Match) string {
	if l := n.logOf(m); m.Time.IsZero() || !l.dated && !l.compared {
		return ""
	}
	return n.at(n.logOf(m), m.Time).UTC().Format("15:04")
}

// Since returns when the current incident began, or the zero time if that is unknown.
func (d *Dial) Since() time.Time {
	for _, k := range d.failing {
		if t := k.when(); !t.IsZero() {
			return t
		}
	}
	return time.Time{}
}

// lastFailure returns the latest failure of the current incident, which must not be empty.
func (d *Dial) lastFailure() *mark {
	return slices.MaxFunc(d.failing, func(a, b *mark) int { return a.until().Compare(b.until()) })
}
