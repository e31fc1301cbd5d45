package dial

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/textutil"
)

// Facts lists the facts that a Network provides to the rules.
var Facts = []string{"dial-fails", "link-unsteady", "link-lost", "service-not-offered"}

// A failed dial usually succeeds when it is retried. So unless the user asks about a service, its failures are reported
// only if they persist and are recent.
const (
	minFailures = 2
	aWhile      = 5 * time.Minute
	longAgo     = time.Hour
	maxBurst    = 2 * time.Minute
	settleTime  = 15 * time.Minute // of silence, after which brief failures are over
)

// maxLacking is how many services a client may lack before its restricted access is taken to be intentional.
const maxLacking = 3

// Logs provides what a Network does not know about its logs.
type Logs struct {
	Node func(source, stream string) string // the node that wrote a log
	End  func(node string) time.Time        // when a node's log ends
}

// persists reports whether the failures of a service are worth reporting unasked.
func (d *Dial) persists(logs Logs) bool {
	if d.known["cause"] != "" { // circuit events show every dial, so there is no need to wait
		return true
	}
	if countDials(d.failing) < minFailures || !slices.ContainsFunc(d.failing, func(k *mark) bool { return !k.event }) {
		return false
	}
	last := d.lastFailure()
	lasted := last.until().Sub(d.Since())
	end := logs.End(logs.Node(last.in.source, last.in.stream))
	if end.Sub(last.until()) >= settleTime && d.twoBriefBursts() {
		return false
	}
	return lasted >= aWhile && end.Sub(last.until()) <= max(longAgo, lasted)
}

// twoBriefBursts reports whether all failures are close to either the first or the last one. Two short interruptions
// explain that as well as one outage does.
func (d *Dial) twoBriefBursts() bool {
	from, to := d.Since().Add(maxBurst), d.lastFailure().until().Add(-maxBurst)
	return !slices.ContainsFunc(d.failing, func(k *mark) bool { return k.until().After(from) && k.when().Before(to) })
}

// Facts returns a fact for each service whose dials keep failing, and the facts about access and links. Services that
// fail for the same reason at the same place share one fact.
func (n *Network) Facts(logs Logs) []*event.Match {
	n.incidents = nil
	var out []*event.Match
	if n.failed { // skip correlating the logs of a healthy network
		groups := map[string][]*Dial{}
		var order []string
		for _, d := range n.Services() {
			if !d.persists(logs) || !d.explained() {
				continue
			}
			c := n.captures(d)
			place := []string{d.Why, c["server"], c["from"], c["to"], c["host"], c["check"], c["cause"]}
			key := strings.Join(place, "\x00")
			if d.Step == "egress-router" {
				key += c["egress"]
			}
			if groups[key] == nil {
				order = append(order, key)
			}
			groups[key] = append(groups[key], d)
		}
		for _, key := range order {
			out = append(out, n.fact(groups[key], logs))
		}
	}
	return slices.Concat(out, n.notOffered(logs), n.LostLinks(logs))
}

// Fact returns the fact for one service, or nil if its dials succeed or the logs do not show why they fail.
func (n *Network) Fact(d *Dial, logs Logs) *event.Match {
	n.incidents = nil
	if !d.explained() {
		return nil
	}
	return n.fact([]*Dial{d}, logs)
}

// explained reports whether dials fail for a reason that can be named, even if the step is undetermined.
func (d *Dial) explained() bool {
	if d.Step != "" {
		return d.Step != none
	}
	fromEvents := len(d.tells) > 0 && d.tells[0].event || d.known["cause"] != ""
	return d.Why == "nobody-hosts" || d.Why == "host-left" || fromEvents
}

// maxNamedServices is how many services a fact names before it counts the rest.
const maxNamedServices = 5

// fact returns the dial-fails fact for services that fail in the same way. Commands use the first of them.
func (n *Network) fact(group []*Dial, logs Logs) *event.Match {
	f := n.rest("dial-fails", logs, func(yield func(*event.Match)) {
		for _, d := range group {
			for _, m := range d.proof {
				yield(m)
			}
			for _, k := range slices.Concat(d.tells, d.failing) {
				yield(k.match)
			}
		}
	})
	first := group[0]
	about := diagnosis.DialIncident{Service: first.Service, Path: n.path(first), Missing: first.Missing}
	var services []string
	dials := 0
	for _, d := range group {
		services = append(services, d.Service)
		about.Failed += countDials(d.failing)
		about.Dials += d.among
		dials += d.Dials
	}
	if more := len(services) - maxNamedServices; more > 1 {
		services = append(services[:maxNamedServices], textutil.Thousands(more)+" other services")
	}
	captures := n.captures(first)
	captures["services"], captures["service-count"] = textutil.And(services), strconv.Itoa(len(group))
	captures["subject"] = textutil.Plural(len(group), "service ", "services ") + captures["services"]
	captures["failed"], captures["dials"] = strconv.Itoa(about.Failed), strconv.Itoa(dials)
	f.Captures = fields(captures)
	n.incidents = append(n.incidents, incident{f, about})
	return f
}

// Incident returns the failing dials that a finding rests on, or nil if there are none. It refers to the facts that
// Facts or Fact returned last.
func (n *Network) Incident(finding *diagnosis.Diagnosis) *diagnosis.DialIncident {
	type position struct {
		source string
		line   int
	}
	cited := map[position]bool{}
	for _, e := range finding.Evidence {
		cited[position{e.Source, e.Line}] = true
	}
	var found *diagnosis.DialIncident
	for i := range n.incidents {
		c := &n.incidents[i]
		isCited := func(m *event.Match) bool { return cited[position{m.Source, m.Line}] }
		if len(c.fact.Because) > 0 && !slices.ContainsFunc(c.fact.Because, isCited) {
			continue
		}
		if strings.Contains(finding.Headline+" "+finding.Summary, c.fact.Capture("services")) {
			return &c.DialIncident
		}
		found = cmp.Or(found, &c.DialIncident)
	}
	return found
}

// notOffered returns a fact for the services that other identities use and a client has no access to. No line shows
// that the client wants them, so this applies only if the logs include exactly one client.
func (n *Network) notOffered(logs Logs) []*event.Match {
	var client *log
	for _, l := range n.order {
		if l.intercepts && len(l.hosts) == 0 {
			if client != nil {
				return nil
			}
			client = l
		}
	}
	if client == nil || !client.started {
		return nil
	}
	n.join()
	var lacks []string
	for _, service := range slices.Sorted(maps.Keys(n.about)) {
		if client.sees[service] {
			continue
		}
		if d := n.Dial(service); d.Why == "not-offered" && len(d.works) > 0 {
			lacks = append(lacks, service)
		}
	}
	if len(lacks) == 0 || len(lacks) > maxLacking {
		return nil
	}
	offered := slices.Sorted(maps.Keys(client.offered))
	f := n.rest("service-not-offered", logs, func(yield func(*event.Match)) {
		for _, service := range offered {
			yield(client.offered[service])
		}
	})
	f.Captures = fields(map[string]string{
		"client": n.nameOf(client), "service": strings.Join(lacks, ", "), "one": lacks[0],
		"gets": strings.Join(offered, ", "),
	})
	return []*event.Match{f}
}

// rest returns a fact that rests on some lines. The first of them gives it its position.
func (n *Network) rest(name string, logs Logs, on func(yield func(*event.Match))) *event.Match {
	f := &event.Match{Signature: "fact:" + name, Count: 1}
	seen := map[*event.Match]bool{}
	on(func(m *event.Match) {
		if seen[m] {
			return
		}
		seen[m] = true
		m.Node, m.At = logs.Node(m.Source, m.Stream), n.at(n.logOf(m), m.Time)
		m.LastAt = m.At.Add(m.Last.Sub(m.Time))
		f.Because = append(f.Because, m)
		if len(f.Because) == 1 {
			f.Node, f.Source, f.Line = m.Node, m.Source, m.Line
			f.Time, f.At, f.Last, f.LastAt = m.Time, m.At, m.Last, m.LastAt
		}
		if m.At.Before(f.At) {
			f.Time, f.At = m.Time, m.At
		}
		if m.LastAt.After(f.LastAt) {
			f.Last, f.LastAt = m.Last, m.LastAt
		}
	})
	return f
}

// captures returns the values that a diagnosis of d can refer to.
func (n *Network) captures(d *Dial) map[string]string {
	internal := []string{"at", "went", "circuit", "conn", "service-id", "client-id", "peer", "event"}
	all := map[string]string{}
	for _, k := range slices.Backward(d.tells) {
		for _, c := range k.match.Captures {
			if all[c.Key] == "" && !slices.Contains(internal, c.Key) {
				all[c.Key] = c.Value
			}
		}
	}
	maps.Copy(all, d.known)
	for _, key := range []string{"router", "egress", "from", "to"} {
		all[key] = n.routerName(all[key])
	}
	for _, k := range d.failing {
		switch {
		case k.at == "client":
			all["client"], all["ingress"] = cmp.Or(all["client"], k.in.client), cmp.Or(all["ingress"], k.in.ingress)
		case k.at == "ingress-router" && all["router"] == "":
			all["router"] = n.nameOf(k.in)
		}
	}
	all["host"] = cmp.Or(all["host"], n.hostName(d, all["egress"]))
	all["service"], all["step"], all["why"] = d.Service, d.Step, d.Why
	if since := d.Since(); !since.IsZero() {
		all["since"] = since.UTC().Format("15:04")
	}
	cause := ""
	if all["cause"] != "" {
		cause = "Circuit events report " + all["cause"] + "."
	}
	// A single space instead of "", so that a summary can end with this capture unconditionally.
	all["whom"] = cmp.Or(strings.Join(strings.Fields(cause+" "+d.whom+" "+all["changed"]), " "), " ")
	return all
}

// hostName returns the name of the process that connects to the backend server. That is the terminating router if no
// tunneler is known and the router logged the server's error.
func (n *Network) hostName(d *Dial, egress string) string {
	for _, k := range d.tells {
		if k.at == "host" {
			return n.nameOf(k.in)
		}
	}
	if host := n.hostOf(d.Service); host != nil {
		return n.nameOf(host)
	}
	if d.Step == "server" {
		return egress
	}
	return ""
}

// fields converts the values that are not empty to captures, in order of key.
func fields(values map[string]string) []event.Field {
	var out []event.Field
	for _, key := range slices.Sorted(maps.Keys(values)) {
		if values[key] != "" {
			out = append(out, event.Field{Key: key, Value: values[key]})
		}
	}
	return out
}
