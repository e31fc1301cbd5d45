package link

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/logic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/inventory"
	"zlog/internal/model/dial"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// relate reports whether a line is about what fails, is about something else, or may be either.
func (s *signSearch) relate(cause rules.SignedCause, sign *rules.Sign, m *event.Match) logic.Truth {
	switch {
	case sign.By == rules.BySuspect:
		return logic.Of(s.isProducedBy(cause.Producer, m))
	case sign.By == rules.ByAffected:
		return logic.Of(slices.Contains(s.g.finding().Nodes, m.Node))
	case sign.By == rules.ByHost:
		return s.hostsFailingService(m.Node)
	case sign.About == rules.AffectedPeer:
		return s.isAffected(m.Capture(capture.Peer))
	case sign.About == rules.RunningPeer:
		peer := m.Capture(capture.Peer)
		return logic.Of(s.wasRunningAt(peer, m.At) && s.wasRunningAt(peer, m.LastAt))
	}
	return s.namesService(m)
}

// isProducedBy reports whether a suspect logged m, and the incident is a failure that its signature produces: a process
// that is down, or rejected requests at some layer. An error of the network or the host has a different cause.
func (s *signSearch) isProducedBy(sig *rules.Signature, m *event.Match) bool {
	g := s.g
	if g.Fault != nil && slices.Contains(sig.Explains, s.Rules.FaultText(g.Fault.ID).Label()) {
		return true // a site's own line may come from any host
	}

	lead := g.Lead()
	isSelfEvident := lead.Of.IsConclusiveBug() || lead.Of.Signature == sig || lead.Of.Disruption() != nil
	isOwnEvidence := lead.Of.Kind == finding.Rule && slices.Contains(lead.Of.Rule.Evidence, sig.ID)
	if isSelfEvident || isOwnEvidence || lead.Displaced || !slices.Contains(s.suspectsOf(g), m.Node) {
		return false
	}

	breaks := func(layer diagnosis.Layer) bool { return slices.Contains(sig.Produces, layer) && s.concerns(m, g) }
	isDown := g.Fault != nil && slices.Contains([]string{"refusing", "down", "stopped"}, g.Fault.ID)
	if isDown {
		return breaks(diagnosis.ProcessLayer)
	}
	if g.Fault != nil && !g.Fault.IsShared {
		return false
	}

	isRejection := lead.Class == "" && !lead.Own
	return isRejection && breaks(lead.Layer)
}

// wasRunningAt reports whether the log of a member shows a process that ran at a time, and had had time to listen.
func (s *signSearch) wasRunningAt(id string, at time.Time) bool {
	node := s.logs.History.Node(s.logs.History.MemberName(id))
	if id == "" || node == nil || node.Last.Before(at) || node.First.After(at.Add(-event.Nearby)) {
		return false
	}

	l := node.LifetimeAt(at)
	return l != nil && at.Sub(l.From()) >= event.Nearby && l.Ended().At.After(at)
}

// isAffected reports whether a Raft ID is that of a node of the finding.
func (s *signSearch) isAffected(id string) logic.Truth {
	related := logic.No
	for _, name := range s.g.finding().Nodes {
		switch node := s.logs.History.Node(name); {
		case node != nil && node.ID == id:
			return logic.Yes
		case node == nil || node.ID == "":
			related = logic.Unknown
		}
	}
	return related
}

// hostsFailingService reports whether a node hosts one of the failing services.
func (s *signSearch) hostsFailingService(node string) logic.Truth {
	hosted, isClient := s.logs.Dials.HostedBy(node)
	kind := s.logs.Node(node).Kind
	isServer := kind == diagnosis.Controller || kind == diagnosis.Router
	if isServer || len(hosted) == 0 && isClient {
		return logic.No
	}
	return s.hasFailing(hosted, false)
}

// namesService reports whether a line is about a failing service, by its ID, its name or one of its terminators.
func (s *signSearch) namesService(m *event.Match) logic.Truth {
	if id := m.Capture(capture.ServiceID); id != "" {
		return s.hasFailing([]string{id}, true)
	}
	if name := m.Capture(capture.Service); name != "" {
		return s.hasFailing([]string{name}, false)
	}
	return s.hasFailing(generic.Map(dial.TerminatorsIn(m), s.ownerOf), true)
}

// hasFailing reports whether one of some services fails. A name cannot be compared with a bare ID, or "" with anything.
func (s *signSearch) hasFailing(services []string, areIDs bool) logic.Truth {
	if len(services) == 0 || len(s.services) == 0 {
		return logic.Unknown
	}

	related := logic.No
	for _, word := range services {
		if e := s.logs.Inventory.Find(inventory.Service, word); e != nil && s.services[e] {
			return logic.Yes
		}

		isComparable := func(failing string) bool { return areIDs || s.logs.Dials.CanTellApart(word, failing) }
		if word == "" || !generic.Every(s.services.Names(), isComparable) {
			related = logic.Unknown
		}
	}
	return related
}
