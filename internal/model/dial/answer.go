package dial

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

const (
	maxEvidence       = 3
	maxListedServices = 10
)

// ServiceReport returns the answer of "zlog dial" for a service, given by name or ID. r is the diagnosis of the same
// input.
func (n *Network) ServiceReport(service string, r *diagnosis.Result) *diagnosis.Dial {
	d, resolved := n.analyzeWithResult(service, r)
	suggestion, known := n.suggestOrResetIfUnknown(d)
	out := &diagnosis.Dial{
		Schema: diagnosis.DialSchema, Service: d.Service, ServiceID: n.names.Services.IDOf[d.Service],
		Unknown: !known, Suggestion: suggestion, Resolved: resolved,
		Dials: d.Dials, Failed: d.Failed, Others: n.others[d.Service], UntracedDials: n.countUnnamedFailures(),
		Step: d.Step, Why: d.Why, Affected: d.scope, Path: n.path(d),
		Missing: append([]string{}, d.Missing...), Evidence: []diagnosis.Evidence{}, Changed: n.PrecedingChanges(d),
	}
	for _, m := range d.evidence() {
		out.Evidence = append(out.Evidence, n.evidence(m))
	}
	for _, o := range d.all {
		out.First.Time = cmp.Or(out.First.Time, o.firstTime())
		out.Last.Time = event.Later(out.Last.Time, o.lastTime())
	}
	if out.LastAttempt = out.Last; len(d.failing) > 0 {
		out.Count(n.currentTally(d))
	}
	if n.onlyClient != nil {
		out.Client = n.onlyClient.Name
	}
	nodes := n.nodesByStep(d)
	for _, step := range Steps {
		s := diagnosis.DialStep{Step: step, State: d.stateAtStep(step), Node: nodes[step],
			Evidence: []diagnosis.Evidence{}}
		if s.State == diagnosis.StepFailed {
			s.Evidence = out.Evidence
		}
		out.Steps = append(out.Steps, s)
	}
	if suggestion == "" {
		out.Explain(r)
	}
	return out
}

// countUnnamedFailures counts the failed dials of clients whose service no log names.
func (n *Network) countUnnamedFailures() int {
	return countDials(slices.DeleteFunc(slices.Clone(n.outcomes("")),
		func(o *observation) bool { return o.ok || o.service != "" || o.loggedBy != "client" }))
}

// PrecedingChanges returns the last changes before the dials of d began to fail.
func (n *Network) PrecedingChanges(d *Dial) []diagnosis.Evidence {
	out := []diagnosis.Evidence{}
	for _, c := range d.changes[max(0, len(d.changes)-maxEvidence):] {
		e := n.evidence(c.match)
		e.Label = c.description
		out = append(out, e)
	}
	return out
}

// suggestOrResetIfUnknown reports whether the input mentions the service of d. If it mentions only a similar name, the
// user probably meant that service. The name is then returned as suggestion, and d is reset, because its conclusions
// were drawn from the absence of the service.
func (n *Network) suggestOrResetIfUnknown(d *Dial) (suggestion string, known bool) {
	services := n.knownServices()
	if slices.Contains(services, d.Service) {
		return "", true
	}
	suggestion = textutil.ClosestSpelling(d.Service, slices.Values(services))
	if i := slices.IndexFunc(services, func(s string) bool { return strings.EqualFold(s, d.Service) }); i >= 0 {
		suggestion = services[i]
	}
	if suggestion != "" {
		*d = Dial{Service: d.Service, Missing: []string{"a log that mentions " + d.Service}}
	}
	if more := len(services) - maxListedServices; more > 0 {
		services = append(services[:maxListedServices], textutil.Thousands(more)+" more")
	}
	if len(services) > 0 {
		d.scope = "The logs mention " + textutil.And(services) + "."
	}
	return suggestion, false
}

// analyzeWithResult analyzes a service so that the answer agrees with the diagnosis r. If r has no current outage of
// the service, a later success of any client shows the recovery, because many clients do not dial again. If there is no
// such success, the failures keep their analysis, and resolved says whether r found that their outage ended.
func (n *Network) analyzeWithResult(service string, r *diagnosis.Result) (d *Dial, resolved bool) {
	d = n.AnalyzeService(service)
	if len(d.failing) == 0 || r.CurrentOutage(d.Service) != nil {
		return d, false
	}
	past, failure := r.ResolvedOutage(d.Service), d.lastFailure()
	last := failure.lastTime()
	until := last.Add(1)
	if past != nil {
		until = past.Until.Add(routerWait)
	}
	// If the clocks cannot be compared, the failure's own log must show that it is old.
	isOld := failure.log.node.Last.Sub(last) > maxIncidentAge
	follows := func(o *observation) bool {
		return (isOld || failure.isComparableWith(o.log)) && o.lastTime().After(event.Earlier(last, until))
	}
	if !last.IsZero() && slices.ContainsFunc(d.successes, follows) {
		return n.analyzeSince(service, until), false
	}
	return d, past != nil && !last.IsZero() && last.Before(until)
}

// ServiceSummaries returns a row for each service that was dialed. r is the result of the same input.
func (n *Network) ServiceSummaries(r *diagnosis.Result) []diagnosis.DialSummary {
	out := []diagnosis.DialSummary{}
	for _, service := range textutil.SortedKeys(n.byService) {
		out = append(out, n.ServiceReport(service, r).Summary())
	}
	return out
}

// evidence converts a line to its form in the report.
func (n *Network) evidence(m *event.Match) diagnosis.Evidence {
	l := n.logOf(m)
	return diagnosis.Evidence{
		Source: m.Source, Line: m.Quotable().Line,
		Node: l.node.Label(), Signature: m.Signature, Text: m.Text, Count: m.Count,
		Time: diagnosis.Time{Time: m.Quotable().Time}, Last: diagnosis.Time{Time: m.Last},
	}
}

// evidence returns the lines that show why dials fail: the lines of the origin, and then the first failure in each log,
// starting with the log closest to the backend server. If the origin is known, only one failure is included, because
// the other logs only pass the error on.
func (d *Dial) evidence() []*event.Match {
	out := slices.Clone(d.originLines)
	limit := maxEvidence
	if len(out) > 0 {
		limit = len(out) + 1
	}
	decisive := slices.Clone(d.decisive)
	slices.SortStableFunc(decisive, func(a, b *observation) int {
		return cmp.Compare(stepIndex(b.loggedBy), stepIndex(a.loggedBy))
	})
	seen := map[string]bool{}
	for _, o := range decisive {
		if !seen[o.match.Source] && len(out) < limit {
			seen[o.match.Source] = true
			out = append(out, o.match)
		}
	}
	return out
}

// stateAtStep returns whether the dials passed a step, failed at it, or were not seen there.
func (d *Dial) stateAtStep(step string) diagnosis.StepState {
	passed := stepIndex(d.Step) - 1
	switch {
	case step == d.Step:
		return diagnosis.StepFailed
	case d.Step == stepNone:
		return diagnosis.StepOK
	case d.Step == "":
		passed = stepIndex(map[string]string{
			"unanswered": "client-session", "nobody-hosts": "controller", "route-error": "controller",
			"route-timeout": "controller", "host-left": "path", "host-refused": "egress-router",
			"host-silent": "egress-router",
		}[d.Why])
	case len(d.decisive) > 0 && d.decisive[0].reason == "nobody-hosts": // without a terminator there is no path to try
		passed = min(passed, stepIndex("controller"))
	}
	if stepIndex(step) <= passed {
		return diagnosis.StepOK
	}
	return diagnosis.StepNotSeen
}

// nodesByStep returns the name of the node at each step, where it is known.
func (n *Network) nodesByStep(d *Dial) map[string]string {
	out := map[string]string{}
	set := func(step, name string) { out[step] = cmp.Or(out[step], name) }
	observations := d.failing
	if len(observations) == 0 {
		observations = d.successes
	}
	if d.client != nil {
		set("intercept", d.client.node.Label())
		observations = slices.DeleteFunc(slices.Clone(observations), func(o *observation) bool {
			return o.clientKey != n.names.Clients.Find(d.client.clientKey())
		})
	}
	c := n.captures(d)
	set("egress-router", cmp.Or(c["egress"], c["to"]))
	set("host", c["host"])
	set("server", c["server"])
	for _, o := range slices.Backward(slices.Concat(observations, lastDialOfClient(observations))) {
		switch o.loggedBy {
		case "client":
			set("intercept", o.log.node.Label())
			set("ingress-router", o.log.ingress)
		case "host", "server":
			set("host", o.log.node.Label())
			set("server", o.server)
		default:
			set(o.loggedBy, o.log.node.Label())
		}
	}
	set("intercept", n.failingClient(d))
	set("ingress-router", c["router"])
	out["client-login"] = out["intercept"]
	out["client-session"] = out["intercept"]
	return out
}

// lastDialOfClient returns the observations from the moment of the last dial that a client logged. Their nodes take
// precedence, so that a path shows one dial and not a mixture of several.
func lastDialOfClient(all []*observation) []*observation {
	for _, last := range slices.Backward(all) {
		if last.loggedBy == "client" {
			return slices.DeleteFunc(slices.Clone(all),
				func(o *observation) bool { return o.timeDistance(last) > maxLogDelay })
		}
	}
	return nil
}

// path returns the hops of a dial up to the failing hop. If that hop is undetermined, the path continues to the host.
func (n *Network) path(d *Dial) []diagnosis.Hop {
	hops := []diagnosis.Hop{}
	if d.Step == "" && len(d.failing) == 0 {
		return hops
	}
	roles := map[string]string{
		"intercept": "client", "client-login": "client", "client-session": "client", "ingress-router": "router",
		"controller": "controller", "path": "link", "egress-router": "router", "host": "host", "server": "server",
	}
	nodes := n.nodesByStep(d)
	for _, step := range Steps {
		hop := diagnosis.Hop{Role: roles[step], Node: nodes[step], State: d.stateAtStep(step)}
		if hop.State == diagnosis.StepFailed {
			if hop.Role == "client" {
				hops = hops[:0]
			}
			hops = append(hops, hop)
			if next := nodes["egress-router"]; step == "path" && next != "" {
				hops = append(hops, diagnosis.Hop{Role: "router", Node: next, State: diagnosis.StepNotSeen})
			}
			break
		}
		optionalHost := step == "host" && d.Step != ""
		optional := step == "egress-router" || step == "server" || optionalHost
		uninformative := hop.Node == "" || hop.State != diagnosis.StepOK && d.Step != ""
		switch {
		case step == "client-login", step == "client-session", step == "path":
		case optional && uninformative:
		case step == "host" && hop.Node != "" && hop.Node == nodes["egress-router"]: // the router is the host
		default:
			hops = append(hops, hop)
		}
	}
	return hops
}

// HasDials reports whether the logs show a dial of a service.
func (n *Network) HasDials(service string) bool { return len(n.outcomes(service)) > 0 }
