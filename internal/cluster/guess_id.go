package cluster

import (
	"slices"
	"time"

	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// In a long-running cluster, most logs do not identify their writer: the startup line has been rotated away, and the
// file has the same name on every host. The ID can be inferred from the peers that a log mentions, because a controller
// never lists itself as a peer.
//
//	host1/ziti.log    lost ctrl2, lost ctrl3          so it is ctrl1's
//	host2/ziti.log    connected to ctrl1, to ctrl3    so it is ctrl2's
//	host3/ziti.log    started as ctrl3

// peerEffects are the effects whose peer capture names another controller.
var ofPeers = map[effect.Effect]bool{effect.PeerConnected: true, effect.PeerDisconnected: true, effect.ContactMissed: true, effect.Unreachable: true,
	effect.Replicating: true, effect.AppendRejected: true}

// leaderEffects are the effects that only a leader logs.
var ofLeaders = map[effect.Effect]bool{effect.BecameLeader: true, effect.MembersChanged: true, effect.Replicating: true, effect.ContactMissed: true}

// idClues holds the evidence in one node's log from which its ID is inferred.
type heard struct {
	peers   map[string]bool // IDs that cannot be the node's own
	members map[string]bool // IDs in member lists
	led     bool            // the node logged something that only a leader does
	leads   []*event.Match  // lines in which it became leader
	follows []*event.Match  // lines in which it followed a named leader
	met     []*event.Match  // peer connects and disconnects
}

// inferIDs assigns IDs to nodes whose logs do not state one. A candidate is an ID that some log mentions, that no node
// has, and that the node does not log as a peer. inferIDs picks the candidate that others follow as soon as the node
// becomes leader. Otherwise it picks the only candidate, if a peer's log confirms it or the node is a leader that lists
// it. An ID that fits two nodes is assigned to neither.
func supposeIDs(ns []*Node) {
	if len(ns) > mostWriters || !slices.ContainsFunc(ns, func(n *Node) bool { return n.ID == "" }) {
		return
	}
	all, taken := map[string]bool{}, map[string]bool{}
	by := make([]heard, len(ns))
	for i, n := range ns {
		if n.ID != "" {
			all[n.ID], taken[n.ID] = true, true
		}
		by[i] = n.hears()
		for _, ids := range []map[string]bool{by[i].peers, by[i].members} {
			for id := range ids {
				all[id] = true
			}
		}
	}
	supposed, claims := make([]string, len(ns)), map[string]int{}
	for i, n := range ns {
		// named after its file or container; see adoptNamesAsIDs
		if n.ID != "" || all[fileName(n)] || all[n.streams[0].key.name] {
			continue
		}
		var free []string
		for id := range all {
			if !taken[id] && !by[i].peers[id] {
				free = append(free, id)
			}
		}
		id := followedAtOnce(by, i)
		switch {
		case id != "" && slices.Contains(free, id):
		// with more logs than IDs, some writer is never mentioned
		case len(free) == 1 && (by[i].lists(free[0]) || len(all) >= len(ns) && vouched(ns, by, i, free[0])):
			id = free[0]
		default:
			continue
		}
		supposed[i] = id
		claims[id]++
	}
	for i, id := range supposed {
		if claims[id] == 1 {
			ns[i].ID = id
		}
	}
}

// isOnlyNonPeerMember reports whether the node is a leader and id is the only one of its members that it does not log
// as a peer.
func (h *heard) lists(id string) bool {
	for x := range h.members {
		if x != id && !h.peers[x] {
			return false
		}
	}
	return h.led && h.members[id] && len(h.peers) > 0
}

// leaderIDFollowed returns the ID that the other nodes follow when node i becomes leader, or "" if there is none or
// they disagree.
func followedAtOnce(by []heard, i int) string {
	id := ""
	for _, lead := range by[i].leads {
		for k := range by {
			for _, m := range by[k].follows {
				if d := m.Time.Sub(lead.Time); k == i || d < -atOnce/2 || d > 2*atOnce {
					continue
				}
				if id != "" && m.Capture("leader") != id {
					return ""
				}
				id = m.Capture("leader")
			}
		}
	}
	return id
}

// confirmedByPeer reports whether another node's connects and disconnects with id exactly mirror those of node i with
// that node.
func vouched(ns []*Node, by []heard, i int, id string) bool {
	n := ns[i]
	for k, o := range ns {
		if k == i || !by[k].peers[id] {
			continue
		}
		theirs := by[k].ends(id, n)
		for _, m := range by[i].met {
			p := m.Capture("peer")
			if o.ID != "" && p != o.ID || len(theirs) == 0 {
				continue
			}
			if own := by[i].ends(p, o); len(own) > 1 && answered(own, theirs) && answered(theirs, own) {
				return true
			}
		}
	}
	return false
}

// allMirrored reports whether each of events has a simultaneous counterpart with the same effect in others.
func answered(ends, others []*event.Match) bool {
	for _, a := range ends {
		if !slices.ContainsFunc(others, func(b *event.Match) bool {
			return a.Effect == b.Effect && a.Time.Sub(b.Time).Abs() <= atOnce
		}) {
			return false
		}
	}
	return true
}

// connectionsDuring returns the connects and disconnects with peer that fall within the time range of o's logs.
func (h *heard) ends(peer string, o *Node) []*event.Match {
	var out []*event.Match
	for _, m := range h.met {
		for _, st := range o.streams {
			if m.Capture("peer") == peer && m.Time.After(st.first.Add(-atOnce)) && m.Time.Before(st.last.Add(atOnce)) {
				out = append(out, m)
				break
			}
		}
	}
	return out
}

// simultaneousWithin is how far apart both ends of a connection log it, given typical clocks.
const atOnce = time.Second

// maxNodesToIdentify limits the number of nodes that are compared pairwise to identify them. Real clusters have only a
// few.
const mostWriters = 40

// maxClues limits the connection, election and leader events examined per log.
const mostMet = 60

func (n *Node) hears() heard {
	h := heard{peers: map[string]bool{}, members: map[string]bool{}}
	lists := map[string]bool{}
	for _, st := range n.streams {
		for _, m := range st.matches {
			h.led = h.led || ofLeaders[m.Effect]
			switch {
			case ofPeers[m.Effect]:
				h.peer(m, "peer")
				if (m.Effect == effect.PeerConnected || m.Effect == effect.PeerDisconnected) && len(h.met) < mostMet {
					h.met = append(h.met, m)
				}
			case m.Effect == effect.BecameFollower:
				if h.peer(m, "leader") && len(h.follows) < mostMet {
					h.follows = append(h.follows, m)
				}
			case m.Effect == effect.BecameLeader && len(h.leads) < mostMet:
				h.leads = append(h.leads, m)
			}
			if list := m.Capture("servers"); list != "" && !lists[list] {
				lists[list] = true
				for _, sv := range servers(list) {
					h.members[sv.id] = true
				}
			}
		}
	}
	return h
}

// addPeer records the ID in the given capture as a peer, and reports whether there was one.
func (h *heard) peer(m *event.Match, capture string) bool {
	id := m.Capture(capture)
	if id != "" {
		h.peers[id] = true
	}
	return id != ""
}
