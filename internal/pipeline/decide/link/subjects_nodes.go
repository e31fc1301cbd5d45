package link

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/inventory"
	"zlog/internal/model/cluster"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/internal/model/status"
	"zlog/internal/model/subject"
	"zlog/rules"
)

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
// was deleted well after the failure, a removed member, or a client that was shut down. Stopping a host brings no
// service back. A router is also deleted only to be created again, so the logs must go on for a while.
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
		member, _, _ := strings.Cut(name, ".") // a router may know only the hostname of a controller
		if m := n.History.Removal(member); m != nil && m.At.After(s.Failed) {
			s.Record = subject.NewRecord(subject.Retires(m, member+" was removed from the cluster"))
		}
		if stop := status.ShutdownAfter(n.History, name, s.Failed); stop.Line != nil {
			if isClient(n.History.Node(name)) && !n.Dials.IsHost(name) {
				s.Record, s.IsNeeded = subject.NewRecord(stop), false
			}
		}
	}
	return s
}
