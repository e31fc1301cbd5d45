package nodes

import (
	"cmp"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/connection"
	"zlog/internal/model/raftlog"
)

// RunIDs returns the IDs of n that lasted for only one run, in order.
func (n *Node) RunIDs() (ids []string) {
	for m := range n.Lines() {
		if m.Effect == effect.Started && diagnosis.IsRunID(m.Capture(capture.ID)) {
			ids = append(ids, m.Capture(capture.ID))
		}
	}
	return slices.Compact(ids)
}

// hasLastingID reports whether n has an ID that can serve as its name.
func (n *Node) hasLastingID() bool { return n.ID != "" && !diagnosis.IsRunID(n.ID) }

// IdentifiersOf returns what tells n from its namesakes, if it may be a controller without a lasting ID.
func (s *Set) IdentifiersOf(n *Node) (found diagnosis.Identifiers) {
	if n.hasLastingID() || !n.mayBeController() {
		return found
	}

	if diagnosis.IsRunID(n.ID) {
		found = n.networkIDs()
	}
	for _, p := range n.Pieces() {
		namesHost := diagnosis.WrapperNamesHost(p.Wrapper) && p.Envelope != diagnosis.ContainerField
		if source := s.Source(p.Source); namesHost && source != nil && !source.Copy { // a copy has aliases
			found.Host = cmp.Or(found.Host, p.Host)
		}
	}
	return found
}

// networkIDs returns the first trust domains and routers in the log of a controller.
func (n *Node) networkIDs() (found diagnosis.Identifiers) {
	for m := range n.Lines() {
		if len(found.TrustDomains) < raftlog.MaxClues {
			textutil.AppendUnique(&found.TrustDomains, m.Capture(capture.GeneratedDomain))
		}
		if m.Capture(capture.ConnectionType) == string(connection.FromRouter) && len(found.Routers) < raftlog.MaxClues {
			textutil.AppendUnique(&found.Routers, m.Capture(capture.Remote))
		}
	}
	return found
}
