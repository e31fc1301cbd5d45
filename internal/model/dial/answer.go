package dial

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
	"zlog/internal/model/change"
)

const (
	maxEvidence       = 3
	maxListedServices = 10
)

// Report returns the answer of "zlog dial" for the service of a state.
func (n *Network) Report(state *ServiceState) *diagnosis.Dial {
	d := state.Trace
	suggestion, known := n.suggestOrResetIfUnknown(d)
	out := &diagnosis.Dial{
		Schema: diagnosis.DialSchema, DialSummary: n.Summary(state), ServiceID: n.names.Services.IDOf[d.Service],
		Unknown: !known, Suggestion: suggestion, Why: d.Why, Affected: d.scope, Path: n.path(d),
		Missing: append([]string{}, d.Missing...), Evidence: []diagnosis.Evidence{}, Changed: n.PrecedingChanges(d),
	}
	if !known {
		out.Status = diagnosis.NoDials
	}
	for _, m := range d.evidence() {
		out.Evidence = append(out.Evidence, n.evidence(m))
	}

	out.First, out.Last = state.Tally.First, state.Tally.Last
	out.Among = out.IncidentDials
	if out.IncidentFailures == 0 {
		for _, o := range d.all {
			out.First.Time = cmp.Or(out.First.Time, o.firstTime())
		}
		out.Last = out.LastAttempt
	}
	if n.onlyClient != nil {
		out.Client = n.onlyClient.Name
		out.Others = n.others.lastOutcome(d.Service)
	}

	nodes := n.nodesByStep(d)
	for _, step := range dialstep.All {
		s := diagnosis.DialStep{Step: step, State: d.stateAtStep(step), Node: nodes[step],
			Evidence: []diagnosis.Evidence{}}
		if s.State == diagnosis.StepFailed {
			s.Evidence = out.Evidence
		}
		out.Steps = append(out.Steps, s)
	}

	if known {
		out.Incident = state.Incident
	}
	return out
}

// Summary returns the row of a state in the list of services.
func (n *Network) Summary(state *ServiceState) diagnosis.DialSummary {
	d := state.Trace
	tally := state.Tally
	row := diagnosis.DialSummary{
		Service: d.Service, Status: state.Status, Dials: d.Dials, Failed: d.Failed, Step: d.Step,
		IncidentFailures: tally.Failed, IncidentDials: max(tally.Dials, tally.Failed), Tally: tally,
		Resolved: state.Status == diagnosis.DialsResolved, Outdated: state.Status == diagnosis.DialsOutdated,
		LastAttempt: diagnosis.Time{Time: d.lastAttempt()}, UntracedDials: n.unnamedFailures(),
		Offline: state.Offline,
	}
	if d.client != nil && d.isBlocked() {
		row.Blocked = d.client.node.Label()
	}
	return row
}

// lastOutcome returns whether the dials of a service last failed, and since when. It returns nil if there are none.
func (n *Network) lastOutcome(service string) *diagnosis.DialState {
	switch p := n.lastPeriod(service); {
	case p.Last.IsZero():
		return nil
	case p.endsFailing():
		return &diagnosis.DialState{Failing: true, At: diagnosis.Time{Time: p.From}}
	default:
		return &diagnosis.DialState{At: diagnosis.Time{Time: p.Last}}
	}
}

// PrecedingChanges returns the last changes before the dials of d began to fail.
func (n *Network) PrecedingChanges(d *Dial) []diagnosis.Evidence {
	out := []diagnosis.Evidence{}
	// A connection that goes down is a symptom.
	changes := slices.DeleteFunc(slices.Clone(d.changes), func(c change.Change) bool {
		return c.Line.Capture(capture.ConnectionType) != "" && c.Line.Capture(capture.State) == "down"
	})
	for _, c := range changes[max(0, len(changes)-maxEvidence):] {
		e := n.evidence(c.Line)
		e.Label = c.Description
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

// evidence converts a line to its form in the report.
func (n *Network) evidence(m *event.Match) diagnosis.Evidence {
	l := n.logOf(m)
	return diagnosis.Evidence{
		Source: m.Source, Line: m.Quotable().Line,
		Node: l.node.Label(), Signature: m.Signature, Text: m.Text, Count: m.Count,
		Time: diagnosis.Time{Time: m.Quotable().LoggedAt}, Last: diagnosis.Time{Time: m.LastLoggedAt},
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
		return cmp.Compare(b.loggedBy.Index(), a.loggedBy.Index())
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
func (d *Dial) stateAtStep(step dialstep.Step) diagnosis.StepState {
	passed := d.Step.Index() - 1
	switch {
	case step == d.Step:
		return diagnosis.StepFailed
	case d.Step == dialstep.None:
		return diagnosis.StepOK
	case d.Step == "":
		passed = map[string]dialstep.Step{
			dialreason.Unanswered:   dialstep.ClientSession,
			dialreason.NobodyHosts:  dialstep.Controller,
			dialreason.RouteError:   dialstep.Controller,
			dialreason.RouteTimeout: dialstep.Controller,
			dialreason.HostLeft:     dialstep.Path,
			dialreason.HostRefused:  dialstep.Egress,
			dialreason.HostSilent:   dialstep.Egress,
		}[d.Why].Index()
	// Without a terminator there is no path to try.
	case d.Why == dialreason.NoInstance || len(d.decisive) > 0 && d.decisive[0].reason == dialreason.NobodyHosts:
		passed = min(passed, dialstep.Controller.Index())
	}

	if step.Index() <= passed {
		return diagnosis.StepOK
	}
	return diagnosis.StepNotSeen
}

// nodesByStep returns the name of the node at each step, where it is known.
func (n *Network) nodesByStep(d *Dial) map[dialstep.Step]string {
	out := map[dialstep.Step]string{}
	set := func(step dialstep.Step, name string) { out[step] = cmp.Or(out[step], name) }

	observations := d.failing
	if len(observations) == 0 {
		observations = d.successes
	}
	if d.client != nil {
		set(dialstep.Intercept, d.client.node.Label())
		observations = slices.DeleteFunc(slices.Clone(observations), func(o *observation) bool {
			return o.clientKey != n.names.Clients.Find(d.client.clientKey())
		})
	}

	captures := n.captures(d)
	set(dialstep.Egress, cmp.Or(captures[capture.Egress], captures[capture.To]))
	set(dialstep.Host, captures[capture.Host])
	set(dialstep.Server, captures[capture.Server])

	for _, o := range slices.Backward(slices.Concat(observations, lastDialOfClient(observations))) {
		switch o.loggedBy {
		case dialstep.Client:
			set(dialstep.Intercept, o.log.node.Label())
			set(dialstep.Ingress, o.log.onlyRouter())
		case dialstep.Host, dialstep.Server:
			set(dialstep.Host, o.log.node.Label())
			set(dialstep.Server, o.server)
		default:
			set(o.loggedBy, o.log.node.Label())
		}
	}

	set(dialstep.Intercept, n.failingClient(d))
	set(dialstep.Ingress, captures[capture.Router])
	// The host that was dialed is missing, and the dials reached none of the known ones.
	if d.Why == dialreason.NoInstance {
		out[dialstep.Egress], out[dialstep.Host] = "", ""
	}
	out[dialstep.ClientLogin] = out[dialstep.Intercept]
	out[dialstep.ClientSession] = out[dialstep.Intercept]
	return out
}

// lastDialOfClient returns the observations from the moment of the last dial that a client logged. Their nodes take
// precedence, so that a path shows one dial and not a mixture of several.
func lastDialOfClient(all []*observation) []*observation {
	for _, last := range slices.Backward(all) {
		if last.loggedBy == dialstep.Client {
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

	roles := map[dialstep.Step]string{
		dialstep.Intercept:     "client",
		dialstep.ClientLogin:   "client",
		dialstep.ClientSession: "client",
		dialstep.Ingress:       "router",
		dialstep.Controller:    "controller",
		dialstep.Path:          "link",
		dialstep.Egress:        "router",
		dialstep.Host:          "host",
		dialstep.Server:        "server",
	}
	nodes := n.nodesByStep(d)

	for _, step := range dialstep.All {
		hop := diagnosis.Hop{Role: roles[step], Node: nodes[step], State: d.stateAtStep(step)}
		hop.Nameless = slices.ContainsFunc(n.orderedLogs,
			func(l *processLog) bool { return l.node.Nameless && l.node.Name == hop.Node })
		if hop.State == diagnosis.StepFailed {
			if hop.Role == "client" {
				hops = hops[:0]
			}
			hops = append(hops, hop)
			if next := nodes[dialstep.Egress]; step == dialstep.Path && next != "" {
				hops = append(hops, diagnosis.Hop{Role: "router", Node: next, State: diagnosis.StepNotSeen})
			}
			break
		}

		optionalHost := step == dialstep.Host && d.Step != ""
		optional := step == dialstep.Egress || step == dialstep.Server || optionalHost
		uninformative := hop.Node == "" || hop.State != diagnosis.StepOK && d.Step != ""
		switch {
		case step == dialstep.ClientLogin, step == dialstep.ClientSession, step == dialstep.Path:
		case optional && uninformative:
		case step == dialstep.Host && hop.Node != "" && hop.Node == nodes[dialstep.Egress]: // the router is the host
		default:
			hops = append(hops, hop)
		}
	}
	return hops
}

// Services returns the services that were dialed, in order of name.
func (n *Network) Services() []string { return textutil.SortedKeys(n.byService) }

// HasDials reports whether the logs show a dial of a service.
func (n *Network) HasDials(service string) bool { return len(n.outcomes(service)) > 0 }
