package cluster

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
)

// In 2.1, every member dials every other one to keep the mesh connected, and logs only the address. Raft itself waits
// for such a connection, and its waits show more: only a leader or a candidate makes them, and only for members.

// maxRaftDial is how long a dial that Raft began as leader can outlast its leadership: twice the transport's timeout.
const maxRaftDial = 20 * time.Second

// maxRedialPause is longer than the time between two failed dials of the mesh: a backoff of up to a minute, the wait
// for the dialer's next turn, and the timeout.
const maxRedialPause = 90 * time.Second

// isRaftDial reports whether m shows that Raft itself failed to reach an address.
func isRaftDial(m *event.Match) bool {
	return m.Effect == effect.Unreachable && m.Capture(capture.Caller) == "raft" && m.Capture(capture.Address) != ""
}

// addDialedAddresses adds a member for each address that Raft dials and that cannot be a known member's. One that has
// been down since before the logs begin appears in no other way.
func (r *roster) addDialedAddresses() {
	var addresses []string
	first := map[string]time.Time{}
	dialers := map[string][]*member{}
	for _, m := range r.set.Significant {
		if !isRaftDial(m) {
			continue
		}

		address := m.Capture(capture.Address)
		writer := r.writerOf(m)
		if dialers[address] == nil {
			addresses = append(addresses, address)
			first[address] = m.At
		}
		if !slices.Contains(dialers[address], writer) {
			dialers[address] = append(dialers[address], writer)
		}
	}

	for _, address := range addresses {
		mayBeThere := func(mb *member) bool {
			isServed := !mb.writeAfter(first[address].Add(maxRaftDial)).IsZero() // so the leader reaches it
			return mb.address == "" && !isServed && !slices.Contains(dialers[address], mb)
		}
		isUnknown := r.find("", address) == nil && !r.set.Inventory.IsShared(address)
		if isUnknown && !slices.ContainsFunc(r.members, mayBeThere) {
			_, hostAndPort, _ := strings.Cut(address, ":")
			r.byAddress[address] = r.add(&member{name: hostAndPort, address: address})
		}
	}
}

// noteVotersIn records who votes, if m is a dial by Raft. Its writer does, and a candidate dials only voters.
func (r *roster) noteVotersIn(m *event.Match) {
	if !isRaftDial(m) {
		return
	}

	writer := r.writerOf(m)
	address := m.Capture(capture.Address)
	writer.suffrage = diagnosis.Voter
	writer.tookPart = true

	mb := r.find("", address)
	if mb == nil {
		return
	}

	mb.tookPart = true
	mb.dialed = cmp.Or(mb.dialed, address)
	if p, isLeaderless := covering(writer.leaderless, m.LastAt); isLeaderless && m.LastAt.Sub(p.From) > maxRaftDial {
		mb.suffrage = diagnosis.Voter
	}
}
