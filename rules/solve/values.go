package solve

import (
	"cmp"
	"strings"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
)

// Value returns what a placeholder such as {joiner.id} or {gone.peer.address} stands for in a solution, or "".
func (l *Logs) Value(name string, a *Solution) string {
	return cmp.Or(l.resolve(name, nil, a), l.peerProperty(name, a))
}

// List returns the nodes behind a placeholder such as {loss.members}, or nil if it is not a list.
func (a *Solution) List(name string) []string {
	clause, capture, _ := strings.Cut(name, ".")
	if m, ok := a.named.get(clause); ok {
		return m.Lists[capture]
	}
	return nil
}

// BindsNode reports whether a placeholder stands for a node that one of the clauses is `at`.
func (a *Solution) BindsNode(name string) bool {
	_, ok := a.nodes.get(name)
	return ok
}

// Blamed returns the nodes that a solution's variant blames, as far as they are known.
func (l *Logs) Blamed(a *Solution) []string {
	var names []string
	for _, v := range a.Variant.Blame {
		n, bound := a.nodes.get(v)
		if !bound {
			n = l.NodeName(l.resolvePeer(v, a))
		}
		if n != "" {
			names = append(names, n)
		}
	}
	return names
}

// resolve returns the value of a reference: node.id, match.capture, a variable or a node's name. "self" refers to m,
// and "node" to the node of m unless a clause has bound it.
func (l *Logs) resolve(ref string, m *event.Match, a *Solution) string {
	head, part, _ := strings.Cut(ref, ".")
	if node, ok := a.nodes.get(head); ok || head == "node" {
		if !ok && m != nil {
			node = m.Node
		}
		n := l.nodes[node]
		switch part {
		case "id":
			return n.ID
		case "address":
			return n.Address
		case "version":
			return n.Version
		case "cluster":
			return n.ClusterID
		case "kind":
			return string(n.Kind)
		case "", "name":
			return n.Name
		}
		return ""
	}

	if nm, ok := a.named.get(head); ok {
		return nm.Capture(part)
	}
	if head == "self" && m != nil {
		return m.Capture(part)
	}
	v, _ := a.vars.get(ref)
	return v
}

// resolvePeer returns the ID or address that a reference stands for. In place of a line's address that identifies
// nobody, it returns the ID of the peer in that line, if there is one.
func (l *Logs) resolvePeer(ref string, a *Solution) string {
	peer := l.resolve(ref, nil, a)
	clause, part, _ := strings.Cut(ref, ".")
	if m, ok := a.named.get(clause); ok && part == capture.Address && l.IsShared(peer) {
		return cmp.Or(m.Capture(capture.Peer), peer)
	}
	return peer
}

// peerProperty resolves a placeholder such as {gone.peer.address}: the ID, address or name of the node that a capture
// identifies by ID or address.
func (l *Logs) peerProperty(name string, a *Solution) string {
	owner, part, ok := strings.CutLast(name, ".")
	if _, isNode := a.nodes.get(owner); isNode || !ok {
		return ""
	}

	peer := l.resolvePeer(owner, a)
	if peer == "" {
		return ""
	}

	isShared := l.IsShared(peer)
	for _, n := range l.Nodes {
		if n.ID != peer && (n.Address != peer || isShared) {
			continue
		}
		switch part {
		case "id":
			return n.ID
		case "address":
			return n.Address
		case "name":
			return n.Name
		}
	}

	known := "id"
	if strings.Contains(peer, ":") {
		known = "address"
	}
	if part == known {
		return peer
	}
	return ""
}
