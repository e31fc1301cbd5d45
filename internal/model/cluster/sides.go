package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/connection"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// initialIndex is the highest Raft index that a bootstrap and the creation of the administrator reach: 10 in 1.1.15 and
// 1.6.8, 11 in 2.0.3, and one more for an election after a restart.
const initialIndex = 12

// A Side is one of several separately bootstrapped clusters, as it was before it met the others.
type Side struct {
	Name     string    // the controller that stands for it
	Members  int       // 0 if no log lists them
	Routers  int       // how many routers were connected to its members
	Imported time.Time // when it imported a database; zero if no log shows that
	Founded  time.Time // when it was bootstrapped; zero if no log shows that
	Since    time.Time // the earliest time at which it is known to have existed
	Index    int       // the last Raft index that it applied; 0 if unknown

	// BeganEmpty is set if a log shows its bootstrap and every entry from then until the meeting, and has no import.
	BeganEmpty bool
}

// HasKnownOrigin reports whether the logs show where the side's data came from.
func (s Side) HasKnownOrigin() bool { return s.BeganEmpty || !s.Imported.IsZero() }

// Writes returns how many Raft entries the side applied beyond those of its initialization.
func (s Side) Writes() int { return max(s.Index-initialIndex, 0) }

// IsUnused reports whether the logs show the side's whole history, and nothing happened in it after its initialization.
func (s Side) IsUnused() bool {
	isAlone := s.Routers == 0 && s.Members <= 1
	return s.BeganEmpty && s.Index > 0 && s.Imported.IsZero() && isAlone && s.Writes() == 0
}

// Sides returns the clusters of some controllers, given by name, ID or address, as they were just before a time. It
// adds those of the other controllers that have met the first one with data of their own.
func (raft *Raft) Sides(controllers []string, met time.Time) []Side {
	var all []*nodes.Node
	for _, name := range slices.Concat(controllers, raft.ForeignTo(controllers[0])) {
		n := raft.set.Controller(name)
		if !slices.ContainsFunc(all, func(other *nodes.Node) bool { return other.Name == n.Name }) {
			all = append(all, n)
		}
	}

	sides := make([]Side, len(all))
	for i, n := range all {
		others := slices.Delete(slices.Clone(all), i, i+1)
		sides[i] = raft.sideOf(n, others, met.Add(-time.Millisecond))
	}
	return sides
}

// Companions returns the current members that were in a controller's own cluster until it met a separately bootstrapped
// stranger, no later than a time.
func (raft *Raft) Companions(name, stranger string, met time.Time) (names []string) {
	other := raft.roster.named(stranger)
	if other == nil || other.foundedBefore(met).IsZero() {
		return nil
	}

	now := raft.roster.configurationAt(nodes.Never)
	for _, sv := range raft.membersApartFrom(raft.set.Controller(name), []*nodes.Node{other.node}, met) {
		if s := now.seatOf(raft.roster.byID[sv.ID]); s != nil && s.name != name {
			names = append(names, s.name)
		}
	}
	return names
}

// sideOf describes the cluster of n until a time. others are the controllers that stand for the other clusters.
func (raft *Raft) sideOf(n *nodes.Node, others []*nodes.Node, until time.Time) Side {
	servers := raft.membersApartFrom(n, others, until)
	side := Side{Name: n.Name, Members: len(servers)}

	members := []*nodes.Node{n}
	for _, sv := range servers {
		if member := raft.set.FindNode(sv.ID, sv.Address); member != nil && member != n {
			members = append(members, member)
		}
	}

	routers := map[string]bool{}
	for _, member := range members {
		raft.addOwnHistory(&side, member, until)
		for _, router := range raft.routersOf(member, until) {
			routers[router] = true
		}
	}
	side.Routers = len(routers)
	return side
}

// membersApartFrom returns the last member list until a time that has n and none of the others. A list from before n
// lost its Raft log is that of its former cluster.
func (raft *Raft) membersApartFrom(n *nodes.Node, others []*nodes.Node, until time.Time) []raftlog.Server {
	data := raft.GenerationAt(n.Name, until)
	for _, list := range slices.Backward(raft.Memberships) {
		if data.Origin == Initialized && list.At.Before(data.raftLogFrom()) {
			break
		}
		if !list.At.After(until) && list.has(n) && !slices.ContainsFunc(others, list.has) {
			return list.Servers
		}
	}
	return nil
}

// addOwnHistory adds to a side what one member's log shows about the Raft log that it had at a time.
func (raft *Raft) addOwnHistory(side *Side, n *nodes.Node, until time.Time) {
	data := raft.GenerationAt(n.Name, until)
	since := event.Later(n.First, data.raftLogFrom())

	importsLater := false // or seems to, because its clock is ahead
	for _, g := range raft.GenerationsAfter(n.Name, since.Add(-1)) {
		switch {
		case g.Origin != Imported || raft.splitOffWith(n, g):
		case !g.From.After(until):
			side.Imported = earliest(side.Imported, g.From)
		case g.Emptied == data.Emptied:
			importsLater = true
		}
	}

	// A log that ends long before the meeting is cut, or is in another time zone. Its age and its writes would mislead.
	if until.Sub(n.Last) > event.Related {
		return
	}

	var founded time.Time
	for _, m := range n.MatchesBetween(since, until) {
		if m.Effect == effect.Founded {
			founded = m.At
		}
	}

	side.BeganEmpty = side.BeganEmpty || !importsLater && raft.showsEveryEntry(n, since, until)
	side.Index = max(side.Index, int(raft.lastIndexAt(n, until)))
	side.Founded = earliest(side.Founded, founded)
	side.Since = earliest(side.Since, event.Later(since, founded))
}

// showsEveryEntry reports whether the log of n has a bootstrap since a time, and each entry from then until a meeting.
func (raft *Raft) showsEveryEntry(n *nodes.Node, since, meeting time.Time) bool {
	// If the other side's clock is behind, the meeting seems to precede the first entry. This log's own line dates it.
	if raft.lastIndexAt(n, meeting) == 0 {
		later := n.MatchesBetween(meeting, meeting.Add(event.Related))
		isChange := func(m *event.Match) bool { return m.Effect == effect.MembersChanged }
		if i := slices.IndexFunc(later, isChange); i >= 0 {
			meeting = later[i].At
		}
	}

	isFounded := false
	ownEntries := uint64(1) // Raft does not log its own: the first configuration, each later one, and each election
	for _, m := range n.MatchesBetween(since, meeting) {
		switch m.Effect {
		case effect.Founded:
			isFounded = true
		case effect.BecameLeader, effect.MembersChanged:
			ownEntries++
		}
	}

	index := raft.lastIndexAt(n, meeting)
	return isFounded && index > 0 && countEntries(n, since, meeting)+ownEntries >= index
}

// countEntries returns how many different entries the log of n shows as applied in a period.
func countEntries(n *nodes.Node, from, to time.Time) (count uint64) {
	seen := map[uint64]bool{}
	for when, entry := range n.Applied() {
		if !when.Before(from) && !when.After(to) && !seen[entry.Index] {
			seen[entry.Index] = true
			count += 1 + uint64(entry.Omitted)
		}
	}
	return count
}

// earliest returns the earlier of two times, of which a zero one is unknown.
func earliest(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}

// routersOf returns the routers that had a control channel to a controller, according to either end, while it had the
// Raft log that it has at until.
func (raft *Raft) routersOf(controller *nodes.Node, until time.Time) (routers []string) {
	since := raft.GenerationAt(controller.Name, until).raftLogFrom()
	isController := func(peer string) bool { // one without a lasting ID is given by name
		return peer != "" && (peer == controller.ID || peer == controller.Name)
	}
	for _, n := range raft.set.Nodes {
		for _, e := range n.ConnectionEvents {
			// After an empty start, a router may still notice the loss of the earlier process, or be turned away.
			wasConnected := e.State == connection.Up || e.State == connection.Down && since.IsZero()
			at := e.Time.Add(-n.Offset)
			if !wasConnected || at.Before(since) || at.After(until) {
				continue
			}

			switch {
			case n == controller && e.Kind == connection.FromRouter:
				routers = append(routers, e.Peer)
			case e.Kind == diagnosis.ControlChannel && isController(e.Peer):
				routers = append(routers, cmp.Or(n.RouterID, n.Name))
			}
		}
	}
	return routers
}
