// Package settle runs after link. It confirms or refutes open causes by the output of the ziti CLI.
package settle

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/logic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/evidence"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// Run decides the open causes of each current incident by the output of the ziti CLI. It returns the findings
// without the failed checks that only repeat such a cause. If the output decides nothing, the report notes why.
func Run(found []*finding.Linked, report *evidence.Report) []*finding.Linked {
	state := report.State
	if state == nil || state.IsEmpty() {
		return found
	}

	told := map[string]bool{"": true} // the identities and services whose policies a finding now describes
	staysOpen := false
	routersTold := false
	for _, c := range found {
		if c.Incident == nil || c.Incident.Fault != nil || c.Status() == diagnosis.Resolved {
			continue
		}

		q := newCauseQuery(c, state)
		c.Settled = q.settle()
		if len(c.Settled) > 0 && c.Settled[0].Confirmed {
			routersTold = routersTold || c.Settled[0].Cause == rules.RouterOffline
			for _, name := range slices.Concat(q.services, q.names, q.blamed) {
				told[name] = true
			}
		} else if now := q.findRecovery(); now != nil {
			c.Settled = slices.Insert(c.Settled, 0, *now)
		} else if len(c.Settled) == 0 {
			staysOpen = staysOpen || q.asked
		}
	}

	if staysOpen {
		report.SkipUnproven()
	}

	isTold := func(o *evidence.Outcome) bool {
		if o.Check == evidence.AllRoutersOffline {
			return routersTold
		}
		return o.Cited[0].Kind == evidence.KindAdvice &&
			generic.Every(o.Mentions, func(s string) bool { return told[s] })
	}
	return slices.DeleteFunc(slices.Clone(found), func(c *finding.Linked) bool {
		return c.Kind == finding.Check && len(c.Explains) == 0 && generic.Every(c.Outcomes(), isTold)
	})
}

// A listTest asks the output whether one thing is in order. If not, its cause is confirmed, and fault has the text.
type listTest struct {
	cause rules.SharedCause
	fault string
	ask   func(q *causeQuery, service string) reply
}

// listTests are in the order in which the controller needs these things. The first test of a cause that fails confirms
// it. It is refuted if its last test passes.
var listTests = []listTest{
	{rules.NoServicePolicy, "bind-policy-missing", (*causeQuery).hasAnyHost},
	{rules.NoServicePolicy, "service-policy-missing", (*causeQuery).hasAccess},
	{rules.NoRouterPolicy, "edge-router-policy-missing", ofIdentity((*evidence.LiveNetwork).IdentityHasRouter)},
	{rules.NoRouterPolicy, "service-router-policy-missing", func(q *causeQuery, service string) reply {
		return reply{Answer: q.state.ServiceHasRouter(service)}
	}},
	{rules.NoRouterPolicy, "router-policies-disjoint", ofPair((*evidence.LiveNetwork).ShareRouter)},
	{rules.RouterOffline, "", (*causeQuery).areNamedRoutersOnline},
	{rules.RouterOffline, "allowed-routers-offline", (*causeQuery).hasOnlineRouter},
	{rules.NoHostConfig, "host-config-missing", (*causeQuery).hasHostConfig},
	{rules.PortNotAllowed, portFault, (*causeQuery).allowsRejectedPorts},
	{rules.NoTerminator, "instance-id-unused", (*causeQuery).usesInstances},
	{rules.NoTerminator, "instance-not-bound", (*causeQuery).hasInstance},
	{rules.NoTerminator, "terminator-missing", func(q *causeQuery, service string) reply {
		return reply{Answer: q.state.HasTerminator(service)}
	}},
	{rules.NoLink, "link-missing", (*causeQuery).areLinked},
}

// A reply is an answer, and the identities, instance IDs or ports that it is about.
type reply struct {
	evidence.Answer
	about []string
}

// A causeQuery puts the questions of one finding to the output.
type causeQuery struct {
	c     *finding.Linked
	state *evidence.LiveNetwork

	services  []string
	aboutHost bool     // the questions are about the identity that hosts the services, and not about a client
	names     []string // the identities in that role, as the logs name them
	routers   []string // the routers that the finding is about
	instance  *string  // the instance ID that clients dial, if the finding is about one
	blamed    []string // the identities of the confirmed causes, as the output names them
	asked     bool     // the finding has a cause that the output could decide
}

// The faults whose symptoms say what a rule is about.
const (
	hostsFault    = "bind-policy-missing"          // the hosting side, whoever logs it
	instanceFault = "instance-not-bound"           // an instance ID
	portFault     = "intercepted-port-not-allowed" // a rejected port
)

func isSymptomOfFault(c *finding.Linked, fault string) bool {
	text := c.Scope.Rules.FaultText(fault)
	return text != nil && slices.Contains(text.Symptoms, c.ID)
}

func newCauseQuery(c *finding.Linked, state *evidence.LiveNetwork) *causeQuery {
	lead := c.Incident.Lead()
	services := inventory.Union(lead.Targets.OfKind(inventory.Service), c.Incident.Services)
	hosts := services.WithProviders().OfKind(inventory.Tunneler)
	observers := lead.Observers.OfKind(inventory.Tunneler)

	q := &causeQuery{c: c, state: state, services: services.Names()}
	q.routers = lead.Targets.OfKind(inventory.Router).Names()
	q.aboutHost = isSymptomOfFault(c, hostsFault) || len(observers) > 0 && len(observers.Without(hosts)) == 0
	q.names = inventory.Union(observers, c.Incident.Dialers).Names()
	if q.aboutHost {
		q.names = hosts.Names()
	}
	if isSymptomOfFault(c, instanceFault) {
		q.instance = new(q.value(capture.InstanceID))
	}
	if from, to := q.value(capture.From), q.value(capture.To); from != "" && to != "" {
		q.routers = []string{from, to}
	}
	return q
}

// value returns a capture of the finding's last line or, for a diagnosis, of the fact that it rests on.
func (q *causeQuery) value(name string) string {
	if facts := q.c.Facts(); len(facts) > 0 {
		return facts[len(facts)-1].Capture(name)
	}
	if len(q.c.Lines) == 0 {
		return ""
	}
	return q.c.LastLine().Capture(name)
}

// settle runs the tests of the causes to which the finding's steps refer. Only the first confirmed cause is told.
func (q *causeQuery) settle() (all []finding.Settlement) {
	var steps []rules.RemediationStep
	if q.c.Kind == finding.Rule {
		steps = q.c.Rule.Remedy.Get()
	} else if q.c.Signature != nil {
		steps = q.c.Signature.Steps.Get()
	}

	for _, cause := range rules.ListedCauses {
		if !rules.RefersTo(steps, cause) {
			continue
		}

		var last *finding.Settlement
		for _, t := range listTests {
			if t.cause != cause {
				continue
			}
			last = q.run(t)
			q.asked = true
			if last != nil && last.Confirmed {
				break
			}
		}
		if last != nil {
			all = append(all, *last)
		}
	}

	slices.SortStableFunc(all, func(a, b finding.Settlement) int {
		return generic.Btoi(b.Confirmed) - generic.Btoi(a.Confirmed)
	})
	return all
}

// run returns the result of a test for the first service that fails it, or else for the first that passes, or nil. The
// services of an incident fail for one reason, so the user need not ask about them all.
func (q *causeQuery) run(t listTest) (result *finding.Settlement) {
	services := q.services
	if len(services) == 0 {
		services = []string{""} // some tests need only the identity
	}

	for _, service := range services {
		r := t.ask(q, service)
		if r.Truth == logic.Unknown || r.Truth == logic.Yes && result != nil {
			continue
		}

		result = &finding.Settlement{Cause: t.cause, Confirmed: r.Truth == logic.No, Fault: t.fault,
			Cited: r.Cited, Values: q.values(service, r.about)}
		if result.Confirmed {
			q.blamed = append(q.blamed, r.about...)
			break
		}
	}
	return result
}

// values returns the placeholders of a fault's text.
func (q *causeQuery) values(service string, about []string) map[string]string {
	values := map[string]string{
		"service": q.state.ServiceName(service), "names": textutil.AndAtMost(about, maxBlamed, "others"),
		"access": "Dial", "verb": "dial", "routers": textutil.And(q.routers),
	}

	if len(about) > 0 {
		values["name"] = about[0]
		values["roles"] = "@" + strings.Join(about, ",@")
	}
	if q.aboutHost {
		values["access"] = "Bind"
		values["verb"] = "host"
		values["host"] = values["name"]
	}
	if q.instance != nil {
		values["instance"] = *q.instance
	}

	values["router"] = q.value(capture.Router)
	return values
}

// maxBlamed is how many identities a sentence names before it counts the rest.
const maxBlamed = 3

// namedIdentities returns the identities that both the logs and the output name.
func (q *causeQuery) namedIdentities(service string) []string {
	return generic.Filter(q.names, func(name string) bool {
		return q.state.IdentityHasRouter(name).Truth != logic.Unknown ||
			q.state.CanDial(name, service).Truth != logic.Unknown
	})
}

// identities returns those that the questions about a service concern: the ones that the logs name, or else the
// service's hosts. mayLackHosts reports that the service may have hosts that the output does not show.
func (q *causeQuery) identities(service string) (names []string, mayLackHosts bool) {
	names = q.namedIdentities(service)
	if len(names) > 0 || !q.aboutHost {
		return names, false
	}

	for _, row := range q.state.Advice(service) {
		if row.Bind {
			names = append(names, row.Identity)
		}
	}
	slices.Sort(names)
	return names, !q.state.HasAllAdvice(service)
}

// askEach puts a question about each identity. It fails if all of them fail. One host is enough for it to pass, but a
// client's success says nothing about the other clients.
func (q *causeQuery) askEach(service string, ask func(identity string) evidence.Answer) reply {
	by := map[logic.Truth]reply{}
	identities, mayLackHosts := q.identities(service)
	for _, identity := range identities {
		a := ask(identity)
		r := by[a.Truth]
		r.Truth = a.Truth
		r.Cited = append(r.Cited, a.Cited...)
		r.about = append(r.about, identity)
		by[a.Truth] = r
	}

	passed, failed := by[logic.Yes], by[logic.No]
	switch {
	case passed.about == nil && !mayLackHosts:
		return failed
	case failed.about == nil || q.aboutHost:
		return passed
	}
	return reply{}
}

func ofIdentity(ask func(*evidence.LiveNetwork, string) evidence.Answer) func(*causeQuery, string) reply {
	return func(q *causeQuery, service string) reply {
		return q.askEach(service, func(identity string) evidence.Answer { return ask(q.state, identity) })
	}
}

func ofPair(
	ask func(n *evidence.LiveNetwork, identity, service string) evidence.Answer,
) func(*causeQuery, string) reply {
	return func(q *causeQuery, service string) reply {
		return q.askEach(service, func(identity string) evidence.Answer { return ask(q.state, identity, service) })
	}
}

func (q *causeQuery) hasAnyHost(service string) reply {
	if hosts, _ := q.identities(service); !q.aboutHost || len(hosts) > 0 {
		return reply{}
	}
	return reply{q.state.HasBinder(service), q.names}
}

func (q *causeQuery) hasAccess(service string) reply {
	if q.aboutHost {
		return ofPair((*evidence.LiveNetwork).CanBind)(q, service)
	}
	return ofPair((*evidence.LiveNetwork).CanDial)(q, service)
}

func (q *causeQuery) areNamedRoutersOnline(string) (r reply) {
	for _, router := range q.routers {
		a := q.state.RouterOnline(router)
		if a.Truth != logic.No {
			return reply{}
		}
		r.Truth = logic.No
		r.Cited = append(r.Cited, a.Cited...)
	}
	return r
}

// hasOnlineRouter leaves an identity without routers to the tests of its policies.
func (q *causeQuery) hasOnlineRouter(service string) reply {
	if ofPair((*evidence.LiveNetwork).ShareRouter)(q, service).Truth == logic.No {
		return reply{}
	}
	if r := ofPair((*evidence.LiveNetwork).ShareOnlineRouter)(q, service); r.Truth != logic.Unknown {
		return r
	}
	if a := q.state.AnyRouterOnline(); a.Truth == logic.No && len(q.routers) == 0 {
		return reply{a, q.names}
	}
	if len(q.routers) == 1 && q.state.RouterOnline(q.routers[0]).Truth == logic.Yes {
		return reply{q.state.RouterOnline(q.routers[0]), q.names}
	}
	return reply{}
}

// hasHostConfig does not fail for a service with a terminator, whose host may be an application that needs no config.
func (q *causeQuery) hasHostConfig(service string) reply {
	a := q.state.HasHostConfig(service)
	if a.Truth == logic.No && q.state.HasTerminator(service).Truth == logic.Yes {
		return reply{}
	}
	return reply{Answer: a}
}

// allowsRejectedPorts asks only about the ports that the failing lines name for the service.
func (q *causeQuery) allowsRejectedPorts(service string) reply {
	if q.state.HasHostConfig(service).Truth != logic.Yes {
		return reply{}
	}

	by := map[logic.Truth]reply{}
	for _, port := range q.rejectedPorts(service) {
		a := q.state.AllowsPort(service, port)
		by[a.Truth] = reply{a, append(by[a.Truth].about, strconv.Itoa(port))}
	}

	if rejected, ok := by[logic.No]; ok {
		return rejected
	}
	return by[logic.Yes]
}

// rejectedPorts returns the ports that the hosts of a service rejected during the incident, in order.
func (q *causeQuery) rejectedPorts(service string) []int {
	text := q.c.Scope.Rules.FaultText(portFault)
	if text == nil {
		return nil
	}

	ports := map[int]bool{}
	since := q.c.From.Add(-event.Nearby)
	for _, id := range text.Symptoms {
		for _, m := range q.c.Scope.Of(id) {
			port, err := strconv.Atoi(m.Capture(capture.RejectedPort))
			named := q.state.ServiceName(cmp.Or(m.Capture(capture.Service), m.Capture(capture.ServiceIDField)))
			if err == nil && named == q.state.ServiceName(service) && !m.At.Before(since) {
				ports[port] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(ports))
}

func (q *causeQuery) hasInstance(service string) reply {
	if q.instance == nil {
		return reply{}
	}
	a, others := q.state.HasInstance(service, *q.instance)
	return reply{a, slices.DeleteFunc(others, func(id string) bool { return id == "" })}
}

// usesInstances fails if only one of the two sides uses instance IDs at all.
func (q *causeQuery) usesInstances(service string) reply {
	if r := q.hasInstance(service); r.Truth == logic.No && (*q.instance == "" || len(r.about) == 0) {
		return r
	}
	return reply{}
}

func (q *causeQuery) areLinked(string) reply {
	ends := q.routers
	if observers := q.c.Incident.Lead().Observers.OfKind(inventory.Router); len(ends) == 1 && len(observers) == 1 {
		ends = append(observers.Names(), ends...)
	}

	if len(ends) != 2 {
		return reply{}
	}
	return reply{q.state.Linked(ends[0], ends[1]), ends}
}
