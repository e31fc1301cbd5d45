package link

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/dial"
	"zlog/internal/model/health"
	"zlog/internal/model/status"
	"zlog/internal/model/subject"
	"zlog/internal/pipeline/decide/finding"
)

// subjectsOf names what failed in g, each with its record.
func (n *network) subjectsOf(g *group) *health.Incident {
	lead, members := g.Lead(), datedMembers(g.Members)
	services, isMixed := n.servicesOf(g)
	in := &health.Incident{
		From: g.start, Last: g.last, WatchedUntil: n.witnessedUntil(g), NetworkEnd: n.to, Services: services,
	}
	in.IsCutShort = n.endsItsLogs(lead) && n.endsItsLogs(slices.MaxFunc(members, byLast))
	wasWatched := func(name string) bool { return n.History.Observed(name, g.start.Add(-event.Nearby)) }
	in.BeginsLogs = !slices.ContainsFunc(lead.Observers.Names(), wasWatched)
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
