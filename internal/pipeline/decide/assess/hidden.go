package assess

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
)

// Hidden holds the problems that the user has accepted or excluded. Each excuses the failures of its own subjects
// while it lasts, and nothing else.
type Hidden []hiddenProblem

type hiddenProblem struct {
	*diagnosis.Diagnosis
	about    diagnosis.Identity
	messages map[message]bool
	lines    map[event.Position]bool
}

// A message stands for the lines of one signature on one node.
type message struct{ node, signature string }

// Add records a hidden finding and its lines. Information excuses nothing, whether or not it is shown.
func (h *Hidden) Add(d *diagnosis.Diagnosis, lines []*event.Match) {
	if d.Severity == diagnosis.Info {
		return
	}

	p := hiddenProblem{d, d.Identity(), map[message]bool{}, map[event.Position]bool{}}
	for _, m := range lines {
		p.messages[message{m.Node, m.Signature}] = true
		p.lines[m.Position()] = true
	}
	*h = append(*h, p)
}

// HasLine reports whether a line belongs to a hidden problem.
func (h Hidden) HasLine(line event.Position) bool {
	return slices.ContainsFunc(h, func(p hiddenProblem) bool { return p.lines[line] })
}

// Excuses reports whether the failure m in the logs of s is part of a hidden problem. Sharing a node is not enough: a
// tunneler with an accepted DNS error may also fail to authenticate.
func (h Hidden) Excuses(s *finding.Scope, m *event.Match) bool {
	return h.anyAt(m.LastAt, func(p hiddenProblem) bool {
		isOwn := p.lines[m.Position()] || p.messages[message{m.Node, m.Signature}]
		return isOwn || p.disconnects(m.Node) || p.blames(s.Peer(m)) || p.hasSymptom(s, m)
	})
}

// ExcusesLoss reports whether a hidden problem accounts for a connection that has not returned.
func (h Hidden) ExcusesLoss(loss diagnosis.Disconnection) bool {
	return h.anyAt(loss.Since.Time, func(p hiddenProblem) bool {
		return p.blames(loss.Peer) || p.disconnects(loss.Peer) || slices.ContainsFunc(loss.Nodes, p.disconnects)
	})
}

// excusesDials reports whether a hidden problem accounts for the last failed dial of a service.
func (h Hidden) excusesDials(t diagnosis.DialTally) bool {
	return h.anyAt(t.Last.Time, func(p hiddenProblem) bool { return slices.Contains(p.about.Services, t.Service) })
}

// anyAt reports whether a problem that had not ended by a time meets a condition. The zero time is any time.
func (h Hidden) anyAt(at time.Time, holds func(hiddenProblem) bool) bool {
	return slices.ContainsFunc(h, func(p hiddenProblem) bool { return holds(p) && p.Reaches(at.Add(-event.Nearby)) })
}

func (p hiddenProblem) blames(node string) bool { return slices.Contains(p.about.Places, node) }

// hasSymptom reports whether m is a bare symptom, such as a timeout, on a node whose dials fail in p. The dials
// of other services are assessed separately.
func (p hiddenProblem) hasSymptom(s *finding.Scope, m *event.Match) bool {
	sig := s.Rules.Signature(m.Signature)
	if sig == nil || !sig.Symptom {
		return false
	}

	loggedFailedDials := len(p.about.Services) > 0 && slices.Contains(p.Nodes, m.Node)
	return loggedFailedDials || slices.Contains(p.about.Clients, m.Node)
}

// disconnects reports whether p cuts a node off from a peer or from its cluster.
func (p hiddenProblem) disconnects(node string) bool {
	isOwn := func(c diagnosis.FailedConnection) bool { return c.From == node }
	return slices.Contains(p.about.Members, node) || slices.ContainsFunc(p.about.Connections, isOwn)
}
