package bundle

import (
	"net/netip"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// isFromScanners reports whether every line of g is a stranger's failed handshake that has no part in the incident. A
// peer or a client would retry, so no address may have failed more than a few times.
func (s *ranking) isFromScanners(g *messageGroup) bool {
	if len(s.periods) == 0 || len(g.handshakes) < g.matches {
		return false
	}

	attempts := map[netip.Addr]int{}
	for _, m := range g.handshakes {
		client := clientOf(m.Quotable().Text)
		attempts[client] += m.Count
		mayBeClient := attempts[client] > rareCount || s.isCertificateError(m.Quotable().Text)
		if !s.isStranger(client) || mayBeClient || m.At.Sub(s.incident).Abs() <= event.Nearby {
			return false
		}
	}
	return !slices.ContainsFunc(s.outcome.Result.Diagnoses, s.isAboutHandshakes)
}

// inboundHandshakes returns the lines with which a listener logged a failed handshake.
func (s *ranking) inboundHandshakes() map[event.Position]bool {
	lines := map[event.Position]bool{}
	for _, m := range s.outcome.History.Matches {
		if s.isLoggedByListener(m.Signature) {
			lines[m.Position()] = true
		}
	}
	return lines
}

func (s *ranking) isLoggedByListener(signature string) bool {
	sig := s.outcome.Rules.Signature(signature)
	return sig != nil && sig.LoggedBy == rules.Listener
}

// isAboutHandshakes reports whether d is a problem that quotes a failed handshake or a certificate error.
func (s *ranking) isAboutHandshakes(d diagnosis.Diagnosis) bool {
	return d.Alarming() && slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool {
		return s.isLoggedByListener(e.Signature) || s.isCertificateError(e.Text)
	})
}

func (s *ranking) isCertificateError(text string) bool {
	reason := s.outcome.Rules.InnermostReason(text)
	return reason != nil && reason.Class == rules.Trust
}

// isStranger reports whether an address is public and belongs to no known node.
func (s *ranking) isStranger(address netip.Addr) bool {
	isKnown := func(k inventory.Kind) bool { return s.outcome.History.Inventory.Find(k, address.String()) != nil }
	return address.IsGlobalUnicast() && !address.IsPrivate() && !slices.ContainsFunc(inventory.ZitiKinds, isKnown)
}

// clientOf returns the client's address in the record of a failed handshake, or the zero address.
func clientOf(record string) netip.Addr {
	e := finding.Parse(record)
	remote, _ := e.Field("remote")
	for word := range strings.FieldsSeq(remote + " " + e.Msg) {
		if client, err := netip.ParseAddrPort(strings.TrimSuffix(word, ":")); err == nil {
			return client.Addr()
		}
	}
	return netip.Addr{}
}
