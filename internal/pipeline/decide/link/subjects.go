package link

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/inventory"
	"zlog/internal/model/cluster"
	"zlog/internal/model/dial"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/internal/model/status"
	"zlog/internal/model/subject"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// subjectsOf names what failed in g, each with its record.
func (n *network) subjectsOf(g *group) *health.Incident {
	lead, members := g.Lead(), datedMembers(g.Members)
	services, isMixed := n.servicesOf(g)
	in := &health.Incident{
		From: g.start, Last: g.last, WatchedUntil: n.witnessedUntil(g), NetworkEnd: n.to, Services: services,
	}
	in.IsCutShort = n.endsItsLogs(lead) && n.endsItsLogs(slices.MaxFunc(members, byLast))
	if in.IsCutShort && !lead.OnDemand {
		in.WatchedUntil = event.Later(in.WatchedUntil, n.to)
	}

	connections, others := n.connectionsOf(g, in)
	in.Effects = append(others, n.reunion(g)...)
	for _, list := range [][]health.Subject{n.processesOf(g), n.membersOf(g), connections, n.hostsOf(g)} {
		if len(in.Cause) == 0 {
			in.Cause = list
		} else {
			in.Effects = append(in.Effects, list...)
		}
	}
	n.completeCause(g, in)

	// The history of the cluster has weighed the logs of all controllers. A repeated error can still fall silent.
	own := lead.LastOccurrence().Status
	if lead.IsFromHistory() && (own == diagnosis.Resolved || own == diagnosis.Ongoing && !n.repeats(lead)) {
		in.States, in.Effects = []health.Subject{stateOf(lead)}, nil
		for i := range in.Services {
			in.Services[i].IsNeeded = false
		}
		return in
	}

	isLasting := func(claim diagnosis.Claim) bool { return status.IsLasting(n.History, claim) }
	if members[0] != lead { // it is displaced
		members = slices.Insert(members, 0, lead)
	}
	for _, f := range members {
		isClaimed := f == lead && (slices.ContainsFunc(f.Of.OpenClaims, isLasting) || f.Of.Process.Line != nil)
		isState := isClaimed || f.Of.Process.Condition == subject.Failing || n.awaitsSuccess(g, f)
		if isState && f.LastOccurrence().Status != diagnosis.Resolved {
			in.States = append(in.States, stateOf(f))
		}

		s := health.Symptom{Occurrence: f.LastOccurrence(), Lines: f.Lines, Repeats: n.repeats(f)}
		s.OnDemand = n.isRequested(f) || f.Vague && f != lead
		s.FellSilent = s.FellSilent || isMixed && f.OnDemand && s.Status == diagnosis.Resolved
		in.Symptoms = append(in.Symptoms, s)
	}
	return in
}

// stateOf returns f as a subject whose record is its own last occurrence.
func stateOf(f *finding.Failure) health.Subject {
	o := f.LastOccurrence()
	sign := subject.Sign{At: o.End(), Line: f.Lines[len(f.Lines)-1]}
	switch o.Status {
	case diagnosis.Resolved:
		sign.Condition = subject.Working
	case diagnosis.Ongoing:
		sign.Condition = subject.Failing
	}
	return health.Subject{Record: subject.NewRecord(sign), Lasts: true}
}

// isRequested reports whether f needs a request. The operation of a user's rule has the layer of dials by default.
func (n *network) isRequested(f *finding.Failure) bool {
	isOwnRetry := f.Of.Kind == finding.Signature && !f.Of.Signature.IsBuiltin() && !n.Rules.IsOnDemand(f.Of.Operation())
	return f.OnDemand && !isOwnRetry
}

// repeats reports whether f is logged again and again for as long as it lasts.
func (n *network) repeats(f *finding.Failure) bool {
	switch c := f.Of; {
	case c.Unconfirmed && n.needsSuccess(f): // an excerpt may lack the success line, but silence is no recovery
		return false
	case c.Kind == finding.Rule && f.Layer == diagnosis.TrustLayer:
		return c.Rule.Retried != nil && !c.Rule.Retried.Once
	default:
		return c.Retried && c.Pattern != diagnosis.Periodic || n.dialOf(c) != nil
	}
}

// needsSuccess reports whether only a success line can show that f ended: the failure is logged once, and the log of
// some observer records successes.
func (n *network) needsSuccess(f *finding.Failure) bool {
	if f.Of.Signature == nil {
		return false
	}
	retry := n.Rules.RetrySettings(f.Of.Signature)
	return retry != nil && retry.Once && !generic.Every(f.Observers.Names(), n.HidesSuccesses)
}

// awaitsSuccess reports whether f is like the lead of g, is about no known connection, and lacks the success line that
// alone can end it. A host that has served its services since has bound them.
func (n *network) awaitsSuccess(g *group, f *finding.Failure) bool {
	if len(f.Edges) > 0 || f.LastOccurrence().Status != diagnosis.Ongoing || !n.needsSuccess(f) {
		return false
	}

	services := f.Targets.OfKind(inventory.Service).Names()
	servesAll := func(host string) bool {
		return generic.Every(services, func(service string) bool {
			return n.Dials.ProofOf(service, dial.Failed{From: f.Start, Last: f.Last, Host: host}).Holds()
		})
	}
	hasServed := f.Layer == diagnosis.BindLayer && len(services) > 0 && generic.Every(f.Observers.Names(), servesAll)

	// Turning an identity off silences its failed logins, and repairs nothing.
	keepsFromAPI := g.Lead().Layer == diagnosis.APILayer && n.Rules.NeedsLogin(f.Of.Signature)
	return (f.Layer == g.Lead().Layer || keepsFromAPI) && !hasServed
}

// endsItsLogs reports whether the logs of all observers of f end during f, although those logs would continue after a
// recovery. They may have been collected before the other logs, so their end says nothing about the incident.
func (n *network) endsItsLogs(f *finding.Failure) bool {
	return f.LastOccurrence().Status == diagnosis.Ongoing && generic.Every(f.Observers.Names(), func(name string) bool {
		_, end := n.Span(name)
		return end.Sub(f.Last) <= together && !n.HidesSuccesses(name)
	})
}

func byLast(a, b *finding.Failure) int { return a.Last.Compare(b.Last) }

// lastLines returns the last of some lines for each key, in the order of the keys.
func lastLines(lines []*event.Match, key func(*event.Match) string) []*event.Match {
	last := map[string]*event.Match{}
	for _, m := range event.Logged(lines...) {
		if k := key(m); last[k] == nil || !m.LastAt.Before(last[k].LastAt) {
			last[k] = m
		}
	}
	return generic.Map(textutil.SortedKeys(last), func(k string) *event.Match { return last[k] })
}

func nodeOf(m *event.Match) string { return m.Node }

func isClient(node *nodes.Node) bool {
	return node.Kind() != diagnosis.Router && node.Kind() != diagnosis.Controller
}

// processesOf returns the processes that exited, or that ran out of a resource, which a new one gets back.
func (n *network) processesOf(g *group) (all []health.Subject) {
	lead := g.Lead()
	isExit := lead.Of.IsExit() || lead.Layer == diagnosis.ProcessLayer
	isExhausted := lead.Class == rules.Resource && len(lead.Observers) == 1
	ended := lead.LastOccurrence()
	for _, last := range lastLines(lead.Lines, nodeOf) {
		node := n.History.Node(last.Node)
		if node == nil || !isExit && !isExhausted || !slices.Contains(lead.Observers.Names(), node.Name) {
			continue
		}

		failed := last.LastAt.Add(1)
		if isExit { // a rule also quotes later lines
			failed = event.Earlier(last.LastAt, ended.End()).Add(-event.Simultaneous)
		}
		sign := node.Process.After(failed)
		isRenewed := isExhausted && sign.Condition == subject.Working
		if !isExit && !isRenewed {
			continue
		}

		success := n.laterSuccess(g, last)
		if sign.Condition == subject.Working {
			sign.Line = cmp.Or(success, sign.Line)
		}
		record := n.withAbsences(node.Name, sign, cmp.Or(sign.Line, last).At)
		if sign.Line == nil && success != nil { // the process never exited
			record = subject.NewRecord(subject.Works(success, ""))
		}
		all = append(all, n.unlessRetired(health.Subject{
			Name: node.Name, Record: record, Failed: failed,
			IsNeeded: !isClient(node), ShowsReturn: sign.Condition == subject.Failing, IsPrerequisite: isRenewed,
		}, node.Name))
	}
	return all
}

// membersOf returns the members that a cluster missed. None is needed, because a quorum can be back without them.
func (n *network) membersOf(g *group) (all []health.Subject) {
	if disruption := g.Lead().Of.Disruption(); disruption != nil {
		ended := g.Lead().LastOccurrence()
		for _, name := range cluster.Names(disruption.Members) {
			sign := status.Member{Name: name}.SignAfter(n.History, g.start, g.Lead().Start)
			all = append(all, health.Subject{Name: name, Record: n.withAbsences(name, sign, ended.End())})
		}
	}
	return all
}

// reunion returns one subject for the controllers that briefly failed to reach each other, if all have worked since. A
// dial to a former address can time out after the reconnect.
func (n *network) reunion(g *group) []health.Subject {
	lead := g.Lead()
	isBrief := lead.Of.Retried && !lead.Of.ProvisionalAt.IsZero()
	if lead.Layer != diagnosis.RaftLayer || !isBrief || len(lead.Targets) == 0 {
		return nil
	}

	members := generic.Map(inventory.Union(lead.Observers, lead.Targets).Names(),
		func(name string) status.Subject { return status.Member{Name: name} })
	if states := status.OfAll(n.History, members, g.last); states.AllWork() {
		return []health.Subject{{Record: subject.NewRecord(states.Working[0]), IsPrerequisite: true}}
	}
	return nil
}

// withAbsences returns a record with a sign of a node and, if that shows it to be back at a time, with the times at
// which it was soon away again without an orderly stop.
func (n *network) withAbsences(node string, back subject.Sign, at time.Time) subject.Record {
	signs := []subject.Sign{back}
	for _, p := range n.History.PeriodsOf(node) {
		isUnplanned := p.State.IsAway() && p.State != diagnosis.MemberStopped && p.State != diagnosis.MemberExited
		isSoonAfter := p.AwaySince.After(at) && p.AwaySince.Sub(at) <= event.Unrelated
		if isUnplanned && isSoonAfter && back.Condition == subject.Working {
			signs[0].At = event.Earlier(back.At, at)
			signs = append(signs, subject.Fails(&event.Match{LastAt: p.AwaySince}, node+" was lost again"))
		}
	}
	return subject.NewRecord(signs...)
}

// unlessRetired returns s, or else that one of the nodes without which it cannot return is gone for good: a router that
// was deleted well after the failure, or a client that was shut down. Stopping a host brings no service back. A router
// is also deleted only to be created again, so the logs must go on for a while.
func (n *network) unlessRetired(s health.Subject, names ...string) health.Subject {
	for _, name := range names {
		if s.IsBack() || name == "" {
			continue
		}

		router := n.Inventory.Find(inventory.Router, name)
		for _, m := range n.OfEffect(effect.RouterDeleted) {
			isOwn := router != nil && router == n.Inventory.Find(inventory.Router, m.Capture(capture.RouterIDField))
			if isOwn && m.At.Sub(s.Failed) > event.Simultaneous && n.History.End().Sub(m.At) >= event.Settled {
				s.Record = subject.NewRecord(subject.Retires(m, diagnosis.WithRole("Router", name)+" was deleted"))
				s.IsNeeded = true
			}
		}
		if stop := status.ShutdownAfter(n.History, name, s.Failed); stop.Line != nil {
			if isClient(n.History.Node(name)) && !n.Dials.IsHost(name) {
				s.Record, s.IsNeeded = subject.NewRecord(stop), false
			}
		}
	}
	return s
}

// completeCause gives an incident without a process, a member, a connection or a host at its cause the services or the
// operations that failed. If none is seen to return, the line with which its rule ended it stands for them.
func (n *network) completeCause(g *group, in *health.Incident) {
	dialed := generic.Filter(in.Services, func(s health.Subject) bool { return s.Name != "" })
	needsDial := g.Lead().Layer == diagnosis.BackendLayer && len(dialed) > 0
	hasDial := g.Lead().Layer == diagnosis.DialLayer && slices.ContainsFunc(dialed, health.Subject.IsBack)
	if len(in.Cause) == 0 && !needsDial && !hasDial {
		in.Cause = n.operationsOf(g)
	}

	isKnown := func(s health.Subject) bool { return s.ShowsReturn || !s.IsOpen() }
	if slices.ContainsFunc(in.Cause, isKnown) {
		return
	}
	if line := n.recoveryByRule(g); line != nil && !needsDial && !hasDial {
		in.Cause = []health.Subject{{Name: line.Node, Record: subject.NewRecord(subject.Works(line, ""))}}
	} else if len(in.Cause) == 0 || len(dialed) > 0 && generic.Every(dialed, health.Subject.IsBack) {
		in.Cause = dialed
	}
}

// recoveryByRule returns the line with which the rule or the claim of the lead ended g, or nil. A start is no proof,
// because every turn of a restart loop logs one.
func (n *network) recoveryByRule(g *group) *event.Match {
	lead := g.Lead()
	ended := lead.LastOccurrence()
	for _, m := range slices.Backward(event.Logged(lead.Of.Recoveries...)) {
		isAtEnd := !m.At.Before(ended.From.Time) && m.At.Sub(ended.Until.Time) <= event.Nearby
		if isAtEnd && !finding.IsBareStart(m.Effect) && !slices.Contains(lead.Lines, m) {
			return m
		}
	}
	return nil
}

// operationsOf returns the nodes of the lead, if one of them later connected or succeeded in the same operation. It
// leaves out those that only relayed the failure of another's dial, bind or handshake.
func (n *network) operationsOf(g *group) (all []health.Subject) {
	lead, lines := g.Lead(), g.Lead().Lines
	for _, f := range g.Members[1:] {
		if len(lead.Alerts) > 0 && f.Layer.IsConnection() { // the peers that rejected a certificate
			lines = slices.Concat(lines, f.Lines)
		}
	}
	ended := lead.LastOccurrence()
	connectsAtEnd := func(s *health.Span) bool {
		isAtEnd := s.Time.Sub(event.Later(g.last, ended.End())) <= event.Nearby
		isLikeLead := isAtEnd && slices.Contains(connectionsOfLayer[lead.Layer], s.Kind)
		return isLikeLead && (s.Kind != diagnosis.HostedService || g.mayConcern(s.Peer))
	}

	isAnyBack := false
	for _, last := range lastLines(lines, nodeOf) {
		node := cmp.Or(n.History.Node(last.Node), &nodes.Node{})
		line := cmp.Or(n.laterSuccess(g, last), leaderAfter(lead, node, last))
		if node.Kind() != diagnosis.Controller {
			later := node.Connections.After(last.LastAt.Add(-1))
			line = cmp.Or(status.FirstUp(n.History, node, later, connectsAtEnd), line)
		}

		switch {
		case line != nil:
			isAnyBack = true
			all = append(all, health.Subject{Name: last.Node, Record: subject.NewRecord(subject.Works(line, ""))})
		case lead.Layer == diagnosis.BindLayer && !n.Dials.IsHost(last.Node):
		case lead.Layer == diagnosis.DialLayer && !isClient(node):
		case len(lead.Alerts) == 0 || last.Node != lead.Alerts[0].Node:
			all = append(all, health.Subject{Name: last.Node})
		}
	}
	if !isAnyBack { // the logs may not show such returns
		return nil
	}
	return all
}

// laterSuccess returns the first line after a failure in which its node succeeded in the same operation, with the same
// peer or service, or nil.
func (n *network) laterSuccess(g *group, failure *event.Match) (first *event.Match) {
	for _, m := range n.SuccessesFor(failure) {
		isEarliest := first == nil || m.At.Before(first.At)
		if m.Text != "" && m.At.After(failure.LastAt) && isEarliest && g.mayConcern(m.Capture(capture.Service)) {
			first = m
		}
	}

	// A resolver listens again, and then fails its self-test.
	beginsLater := func(f *finding.Failure) bool { return f.Start.After(first.At) }
	needsSpan := g.Lead().Layer.IsConnection() && len(g.Lead().Alerts) == 0
	if first == nil || needsSpan || slices.ContainsFunc(g.Members, beginsLater) {
		return nil
	}
	return first
}

// mayConcern reports whether a service, which may be "", can be one of those of g.
func (g *group) mayConcern(service string) bool {
	return service == "" || len(g.Services) == 0 || slices.Contains(g.Services.Names(), service)
}
