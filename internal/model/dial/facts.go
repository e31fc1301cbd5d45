package dial

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/health"
)

// The limits of package health, as they apply to dials and links.
const (
	minIncidentDuration = health.DefaultLimit
	maxIncidentAge      = health.DemandPatience
	maxBurst            = health.RetryGap
)

// Conclusions are the facts that a Network gives the rules, together with that Network.
type Conclusions struct {
	*Network
	Facts []*event.Match

	incidents   map[*event.Match]*diagnosis.DialIncident // for each dial-fails fact
	provisional []*event.Match                           // see IsProvisional
}

// Conclude returns a fact for each service whose dials keep failing, and the facts about access and router links.
// Services that fail for the same reason at the same place share one fact.
func (n *Network) Conclude() *Conclusions {
	out := n.WithoutFacts()
	if n.failed {
		groups := map[string][]*Dial{}
		var order []string
		for _, d := range n.AnalyzeAllServices() {
			isOutage, row := alarms.Decide(serviceAnalysis{n, d})
			if !isOutage || !d.hasKnownReason() {
				continue
			}
			d.reportedBy = row

			c := n.captures(d)
			place := []string{
				d.Why, c[capture.Server], c[capture.From], c[capture.To], c[capture.Host],
				c[capture.Check], c[capture.Cause],
			}
			key := strings.Join(place, "\x00")
			if d.Step == dialstep.Egress {
				key += c[capture.Egress]
			}

			if groups[key] == nil {
				order = append(order, key)
			}
			groups[key] = append(groups[key], d)
		}

		for _, key := range order {
			out.addDialFailsFact(groups[key])
		}
	}

	out.Facts = slices.Concat(out.Facts, n.inaccessibleServiceFacts(), n.routerlessFacts(), n.linkFacts())
	return out
}

// ConcludeFrom returns the dial-fails fact for d, however few of its dials failed, or no fact if their reason is
// unknown. It serves to describe the trace, and is never part of a diagnosis.
func (n *Network) ConcludeFrom(d *Dial) *Conclusions {
	out := n.WithoutFacts()
	if d.hasKnownReason() {
		out.addDialFailsFact([]*Dial{d})
	}
	return out
}

// WithoutFacts returns Conclusions that have no facts, for a scope whose facts belong to its parts.
func (n *Network) WithoutFacts() *Conclusions {
	return &Conclusions{Network: n, incidents: map[*event.Match]*diagnosis.DialIncident{}}
}

// hasKnownReason reports whether dials fail for a reason that can be named, even if the step is undetermined.
func (d *Dial) hasKnownReason() bool {
	if d.Step != "" {
		return d.Step != dialstep.None
	}
	fromEvents := len(d.decisive) > 0 && d.decisive[0].isEvent || d.captures[capture.Cause] != ""
	return d.Why == dialreason.NobodyHosts || d.Why == dialreason.HostLeft || fromEvents
}

// maxNamedServices is how many services a fact names before it counts the rest.
const maxNamedServices = 5

// addDialFailsFact adds the dial-fails fact for some services that fail in the same way. The commands in the next steps
// use the first service.
func (c *Conclusions) addDialFailsFact(group []*Dial) {
	n := c.Network
	dialFails := n.newFact(fact.DialFails, func(yield func(*event.Match)) {
		for _, d := range group {
			for _, m := range d.originLines {
				yield(m)
			}
			for _, o := range slices.Concat(d.decisive, d.failing, n.unnamedFailuresAround(d)) {
				yield(o.match)
			}
		}
	})

	first := group[0]
	about := diagnosis.DialIncident{
		Service: first.Service, Path: n.path(first), Missing: first.Missing, OneClient: first.oneClient,
		DecidedBy: first.decidedBy.AddTo(first.reportedBy.AddTo(nil)),
	}

	var services []string
	dials := 0
	for _, d := range group {
		services = append(services, d.Service)
		tally := n.currentTally(d)
		about.Failed += tally.Failed
		about.Dials += max(tally.Dials, tally.Failed)
		dials += d.Dials
	}
	about.Services = services

	captures := n.captures(first)
	captures[capture.Services] = textutil.AndAtMost(services, maxNamedServices, "other services")
	captures[capture.ServiceCount] = strconv.Itoa(len(group))
	captures[capture.Subject] = textutil.Plural(len(group), "service ", "services ") + captures[capture.Services]
	captures[capture.Failed] = strconv.Itoa(about.Failed)
	captures[capture.Dials] = strconv.Itoa(dials)
	if address := n.unansweredLogin(first); address != "" {
		captures[capture.Unanswered] = address
	}
	dialFails.Captures = sortedFields(captures)

	c.Facts = append(c.Facts, dialFails)
	c.incidents[dialFails] = &about
	if a := (serviceAnalysis{n, first}); a.hangsAtBackend() && !a.persists() {
		c.provisional = append(c.provisional, dialFails)
	}
}

// unnamedFailuresAround returns the failures before and after those of d that name no service, but fail for the same
// reason toward the same router. They show how long the fault lasts, although nobody is known to have dialed the
// service of d then. The earlier ones go back no further than a pause or a successful dial of that service.
func (n *Network) unnamedFailuresAround(d *Dial) []*observation {
	if len(d.decisive) == 0 || len(d.failing) == 0 || d.decisive[0].capture(capture.To) == "" {
		return nil
	}

	like := d.decisive[0]
	onset := d.Since()
	last := d.lastFailure().lastTime()
	alike := generic.Filter(n.outcomes(""), func(o *observation) bool {
		return o.service == "" && !o.ok && o.reason == like.reason && o.capture(capture.To) == like.capture(capture.To)
	})
	slices.SortStableFunc(alike, func(a, b *observation) int { return a.lastTime().Compare(b.lastTime()) })

	var worked time.Time
	for _, at := range n.Successes(d.Service, onset, onset) {
		if at.Before(onset) {
			worked = at
		}
	}
	for _, o := range slices.Backward(alike) {
		if onset.Sub(o.lastTime()) <= event.Related && o.firstTime().After(worked) {
			onset = event.Earlier(onset, o.firstTime())
		}
	}

	return generic.Filter(alike, func(o *observation) bool {
		leadsUp := !o.firstTime().Before(onset) && o.firstTime().Before(d.Since())
		return leadsUp || o.lastTime().After(last)
	})
}

// Incident returns the traced dials behind a dial-fails fact, or nil for any other match.
func (c *Conclusions) Incident(fact *event.Match) *diagnosis.DialIncident { return c.incidents[fact] }

// inaccessibleServiceFacts returns a fact for the services that other identities use and that the only client has no
// access to.
func (n *Network) inaccessibleServiceFacts() []*event.Match {
	client := n.soleClient()
	lacks := n.inaccessibleServices(client)
	if len(lacks) == 0 {
		return nil
	}

	offered := slices.Sorted(maps.Keys(client.intercepted))
	f := n.newFact(fact.ServiceNotOffered, func(yield func(*event.Match)) {
		for _, service := range offered {
			yield(client.intercepted[service])
		}
	})
	f.Captures = sortedFields(map[string]string{
		"client": client.node.Label(), "service": strings.Join(lacks, ", "), "one": lacks[0],
		"gets": strings.Join(offered, ", "),
	})
	return []*event.Match{f}
}

// newFact returns a fact that rests on the lines that evidence yields. The fact has the position of the first line, and
// spans the times of all.
func (n *Network) newFact(kind *fact.Fact, evidence func(yield func(*event.Match))) *event.Match {
	f := &event.Match{Signature: kind.ID, Count: 1}
	seen := map[*event.Match]bool{}
	evidence(func(m *event.Match) {
		if seen[m] {
			return
		}
		seen[m] = true

		m = n.cite(m)
		f.Because = append(f.Because, m)
		if len(f.Because) == 1 {
			f.Node = m.Node
			f.Source, f.Line = m.Source, m.Line
			f.LoggedAt = m.LoggedAt
			f.At = m.At
			f.LastLoggedAt = m.LastLoggedAt
			f.LastAt = m.LastAt
		}

		if m.At.Before(f.At) {
			f.LoggedAt = m.LoggedAt
			f.At = m.At
		}
		if m.LastAt.After(f.LastAt) {
			f.LastLoggedAt = m.LastLoggedAt
			f.LastAt = m.LastAt
		}
	})
	return f
}

// cite returns a copy of the line m with its node and its times on the common clock.
func (n *Network) cite(m *event.Match) *event.Match {
	line := *m
	line.Node = n.logOf(m).node.Name
	line.At = n.timeOf(m)
	line.LastAt = line.At.Add(m.LastLoggedAt.Sub(m.LoggedAt))
	return &line
}

// captures returns the values that a diagnosis of d can refer to.
func (n *Network) captures(d *Dial) map[string]string {
	all := map[string]string{}
	for _, o := range slices.Backward(d.decisive) {
		all[capture.Server] = cmp.Or(all[capture.Server], cmp.Or(o.arrival, o).server)
		for _, c := range o.match.Captures {
			if all[c.Key] == "" && !slices.Contains(fact.PerDial, c.Key) {
				all[c.Key] = c.Value
			}
		}
	}

	maps.Copy(all, d.captures)
	for _, key := range []string{capture.Router, capture.Egress, capture.From, capture.To} {
		all[key] = n.routers.Label(all[key])
	}

	for _, o := range d.failing {
		switch {
		case o.loggedBy == dialstep.Client:
			all[capture.Client] = cmp.Or(all[capture.Client], o.log.clientName())
			all[capture.Ingress] = cmp.Or(all[capture.Ingress], o.log.onlyRouter())
		case o.loggedBy == dialstep.Ingress && all[capture.Router] == "":
			all[capture.Router] = o.log.node.Label()
		}
	}

	all[capture.Host] = cmp.Or(all[capture.Host], n.hostName(d, all[capture.Egress]))
	all[capture.Service] = d.Service
	all[capture.Step] = string(d.Step)
	all[capture.Why] = d.Why
	if since := d.Since(); event.HasDate(since) {
		all[capture.Since] = timefmt.UTC.Format(since, timefmt.Minute)
	}

	cause := ""
	if all[capture.Cause] != "" {
		cause = "Circuit events report " + all[capture.Cause] + "."
	}
	if slices.ContainsFunc(d.decisive, (*observation).isAbortedAtBackend) {
		cause += " The source ports of the aborted connections match incoming connections in the host's log."
	}
	// A single space instead of "", so that a summary can end with this capture unconditionally.
	all[capture.Whom] = cmp.Or(strings.Join(strings.Fields(cause+" "+d.scope+" "+all[capture.Changed]), " "), " ")
	return all
}

// hostName returns the name of the process that connects to the backend server. That is the terminating router if no
// tunneler is known and the router logged the server's error.
func (n *Network) hostName(d *Dial, egress string) string {
	for _, o := range d.decisive {
		if seen := cmp.Or(o.arrival, o); seen.loggedBy == dialstep.Host {
			return seen.log.node.Label()
		}
	}

	if host := n.firstHostLog(d.Service); host != nil {
		return host.node.Label()
	}
	if d.Step != dialstep.Server {
		return ""
	}
	for _, o := range d.decisive { // with the binding "edge", the router only relays the error of an SDK
		if o.loggedBy == dialstep.Egress && o.capture("binding") != "edge" {
			return cmp.Or(egress, o.log.node.Label())
		}
	}
	return egress
}

// sortedFields converts the values that are not empty to captures, in order of key.
func sortedFields(values map[string]string) []event.Field {
	var out []event.Field
	for _, key := range slices.Sorted(maps.Keys(values)) {
		if values[key] != "" {
			out = append(out, event.Field{Key: key, Value: values[key]})
		}
	}
	return out
}
