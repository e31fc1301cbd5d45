package status

import (
	"net/netip"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/inventory"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
)

// A peerKey is one way to identify the other end of a span. A span leads to a node if they have a key in common.
type peerKey struct {
	name      string
	entity    *inventory.Entity
	label     string // the first label of a hostname
	host      string // with label, the hostname that was logged; "" if none was
	isImplied bool   // the node that dialed has only one peer
}

// peerKinds are the kinds of entity that accept connections.
var peerKinds = []inventory.Kind{inventory.Router, inventory.Controller}

// keysOfSpan returns the keys of the other end of a span.
func keysOfSpan(inv *inventory.Inventory, span *health.Span) []peerKey {
	keys := []peerKey{{name: span.Peer}}
	if label, ok := firstLabel(span.Peer); ok {
		keys = append(keys, peerKey{name: label})
	}
	if key, ok := hostKeyOfSpan(span); ok {
		keys = append(keys, key)
	}
	for _, kind := range peerKinds {
		if e := inv.Find(kind, span.Peer); e != nil {
			keys = append(keys, peerKey{entity: e}, peerKey{name: e.Name})
		}
	}

	// A client has one API session for all controllers, and a router with one controller does not name it.
	if span.Kind == diagnosis.Authentication || (span.Kind == diagnosis.ControlChannel && span.Peer == "") {
		keys = append(keys, peerKey{isImplied: true})
	}
	return keys
}

// keysOfNode returns the keys of a node, given by its name, its ID or its hostname.
func keysOfNode(inv *inventory.Inventory, node string) []peerKey {
	keys := append(hostKeys(node), peerKey{name: node})
	for _, kind := range peerKinds {
		if e := inv.Find(kind, node); e != nil {
			keys = append(keys, peerKey{entity: e})
		}
	}
	return keys
}

// isHostOfPeer reports whether the other end of a span runs on a host.
func isHostOfPeer(hostname string, span *health.Span) bool {
	key, ok := hostKeyOfSpan(span)
	return ok && slices.Contains(hostKeys(hostname), key)
}

// hostKeyOfSpan returns the key by which the host of the other end of a span is found, if it can be. Failures log the
// hostname, and many successes only the ID. A logged address must agree, because ctrl.a.example and ctrl.b.example are
// named alike.
func hostKeyOfSpan(span *health.Span) (peerKey, bool) {
	address := span.Instance
	if span.Kind == diagnosis.RaftPeer {
		address = span.Match.Capture(capture.Address)
	}

	host, _, hasPort := strings.Cut(strings.TrimPrefix(address, "tls:"), ":")
	if !hasPort {
		return peerKey{label: span.Peer}, span.Peer != ""
	}
	return peerKey{label: span.Peer, host: host}, host != ""
}

// hostKeys returns the keys of the node that a host is named after, as ctrl1.example.com is after ctrl1.
func hostKeys(hostname string) []peerKey {
	label, ok := firstLabel(hostname)
	if !ok {
		return nil
	}
	return []peerKey{{label: label}, {label: label, host: hostname}}
}

// firstLabel returns the first label of a hostname, and whether it has more than one and is not an IP address.
func firstLabel(hostname string) (string, bool) {
	host, _, _ := strings.Cut(hostname, ":")
	label, _, isQualified := strings.Cut(host, ".")
	if !isQualified {
		return "", false
	}

	_, err := netip.ParseAddr(host)
	return label, err != nil
}

// A peerIndex finds the last span of one kind between a node and a peer. It reads the spans backward, each at most once
// and only as far as it must. It is valid until the inventory changes.
type peerIndex struct {
	spans  []*health.Span
	kind   diagnosis.LinkKind
	unread int             // how many of the first spans are not in last
	last   map[peerKey]int // the position of the last span with each key
}

// lastSpan returns the last span that has one of the keys, or nil.
func (index *peerIndex) lastSpan(inv *inventory.Inventory, keys []peerKey) *health.Span {
	found := -1
	for _, key := range keys {
		if at, ok := index.last[key]; ok {
			found = max(found, at)
		}
	}

	for found < 0 && index.unread > 0 {
		index.unread--
		span := index.spans[index.unread]
		if span.Kind != index.kind {
			continue
		}

		for _, key := range keysOfSpan(inv, span) {
			index.last[key] = max(index.last[key], index.unread)
			if slices.Contains(keys, key) {
				found = index.unread
			}
		}
	}

	if found < 0 {
		return nil
	}
	return index.spans[found]
}

// peerIndexes holds an index for each node and kind of connection.
type peerIndexes map[spansOf]*peerIndex

type spansOf struct {
	node *nodes.Node
	kind diagnosis.LinkKind
}

func (all peerIndexes) of(node *nodes.Node, kind diagnosis.LinkKind) *peerIndex {
	key := spansOf{node, kind}
	if all[key] == nil {
		spans := node.Connections
		all[key] = &peerIndex{spans: spans, kind: kind, unread: len(spans), last: map[peerKey]int{}}
	}
	return all[key]
}
