package nodes

import (
	"cmp"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/raftlog"
)

// An address that several members have at the same time identifies none of them. Usually someone replaced every host by
// one placeholder before sharing the logs. A member that takes over the address of a removed one does not share it.

// blankedHost matches an address whose host is a placeholder for any host, even if the logs show only one member there.
//
//	tls:x.x.x.x:6262
//	tls:[REDACTED]:6262
var blankedHost = textutil.LazyRegexp(`(?i)(?:^|:)(?:[x*#]+(?:\.[x*#]+){3}|\W?redacted\W?)(?::\d+)?$`)

// minAlternations is how often the lines about an address must switch between members to show that both are there. A
// late failure to reach a replaced member makes two switches.
const minAlternations = 3

// sharedAddresses returns the Raft addresses that identify no member.
func sharedAddresses(all []*Node) map[string]bool {
	shared := map[string]bool{}
	owners := map[string][]*Node{}
	for _, n := range all {
		use := &addressUse{shared: shared, byAddress: map[string]*addressState{}}
		for m := range n.Lines() {
			use.add(m)
		}

		for address, state := range use.byAddress {
			isOtherMember := func(id string) bool { return id != n.ID }
			hasPeerThere := state.isOwn && slices.ContainsFunc(state.reached, isOtherMember)
			runsBesideOwner := state.isOwn && slices.ContainsFunc(owners[address], n.ranBesideOtherMember)
			if hasPeerThere || runsBesideOwner || blankedHost().MatchString(address) {
				shared[address] = true
			}
			if state.isOwn {
				owners[address] = addClue(owners[address], n)
			}
		}
	}
	return shared
}

// ranBesideOtherMember reports whether o has another ID than n, and their logs overlap by more than a handover.
func (n *Node) ranBesideOtherMember(o *Node) bool {
	from := event.Later(n.Streams[0].First, o.Streams[0].First)
	to := event.Earlier(n.lastStream().Last, o.lastStream().Last)
	return n.hasLastingID() && o.hasLastingID() && n.ID != o.ID && to.Sub(from) > event.Nearby
}

// An addressUse follows which members one log places at each address.
type addressUse struct {
	shared    map[string]bool
	byAddress map[string]*addressState
	starts    int
	lastList  string
}

// An addressState is what one process has logged about an address.
type addressState struct {
	start     int      // of the process; see addressUse.starts
	isOwn     bool     // it is the writer's
	reached   []string // the members to which the writer had a connection there
	connected string   // the member to which it has one
	last      *event.Match
	switches  int // between members, each soon after the previous line
}

func (u *addressUse) at(address string) *addressState {
	if u.byAddress[address] == nil {
		u.byAddress[address] = &addressState{start: u.starts}
	}

	state := u.byAddress[address]
	if state.start != u.starts { // a restart closes every connection
		state.start, state.connected = u.starts, ""
	}
	return state
}

func (u *addressUse) add(m *event.Match) {
	if list := cmp.Or(m.Capture(capture.Servers), m.Capture(capture.List)); list != "" && list != u.lastList {
		u.lastList = list
		u.addList(raftlog.ParseServers(list))
	}
	if m.Effect == effect.Started {
		u.starts++
	}
	if self := m.Capture(capture.Self); self != "" {
		u.at(self).isOwn = true
	}

	address, id := m.Capture(capture.Address), m.Capture(capture.Peer)
	switch {
	case address == "":
	case m.Effect == effect.Started, m.Effect == effect.Named, m.Effect == effect.Waiting:
		u.at(address).isOwn = true
	case raftlog.NamesPeer(m):
		if state := u.at(address); id != "" && id != address && state.addPeer(id, m) {
			u.shared[address] = true
		}
	}
}

// addList records the addresses that one member list has twice.
func (u *addressUse) addList(servers []raftlog.Server) {
	for i, sv := range servers {
		isNeighbor := func(o raftlog.Server) bool { return o.Address == sv.Address && o.ID != sv.ID }
		if sv.Address == "" {
			continue
		}

		u.at(sv.Address)
		if slices.ContainsFunc(servers[:i], isNeighbor) {
			u.shared[sv.Address] = true
		}
	}
}

// addPeer records a line about a member at the address, and reports whether another member is there too.
func (s *addressState) addPeer(id string, m *event.Match) (isShared bool) {
	switch {
	case s.last == nil || m.LoggedAt.Sub(s.last.LastLoggedAt) > event.Nearby:
		s.switches = 0
	case s.last.Capture(capture.Peer) != id:
		s.switches++
	}
	s.last = m

	if m.Effect == effect.PeerConnected || m.Effect == effect.PeerDisconnected {
		isShared = s.connected != "" && s.connected != id
		s.reached = addClue(s.reached, id)
		s.connected = ""
		if m.Effect == effect.PeerConnected {
			s.connected = id
		}
	}
	return isShared || s.switches >= minAlternations
}
