package cluster

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/raftlog"
)

// From 2.0 on, every member logs each configuration that it stores, with its Raft index (StoreConfiguration in
// controller/raft/fsm.go, v2.1.0-pre2). Without Raft's own lines, these stored lists are all that shows the members.
// They do not say what changed, and a member that starts without data stores all the old ones again.

// foundingIndex is the Raft index of the list with which a controller bootstraps a cluster.
const foundingIndex = 1

func (l Membership) isStored() bool { return l.Match.Capture(capture.List) != "" }

func (l Membership) index() uint64 { return raftlog.ListIndex(l.Match.Capture(capture.List)) }

// has reports whether the list includes a member, which may be nil.
func (r *roster) has(l Membership, mb *member) bool {
	return mb != nil && slices.ContainsFunc(l.Servers, func(sv raftlog.Server) bool { return r.byID[sv.ID] == mb })
}

// splitReplayed separates the lists that show the present from the stored lists that repeat the past. A founding list
// is among the latter, because it may belong to another cluster.
func (r *roster) splitReplayed(lists []Membership) (current, replayed []Membership) {
	var last Membership // the latest stored list that was current
	for _, l := range lists {
		switch {
		case !l.isStored():
			current = append(current, l)
		case l.index() == foundingIndex, last.Match != nil && l.index() == last.index(), r.isReplayed(l, last):
			replayed = append(replayed, l)
		default:
			current = append(current, l)
			last = l
		}
	}
	return current, replayed
}

// isReplayed reports whether a stored list predates the join of its writer, or an entry that a member had applied.
// previous is the list before it, and may be empty.
func (r *roster) isReplayed(l, previous Membership) bool {
	writer := r.writerOf(l.Match)
	if r.isCatchingUp(l.Match) && !r.has(l, writer) {
		return true
	}

	return slices.ContainsFunc(r.members, func(mb *member) bool {
		if mb.node == nil {
			return false
		}
		if isInCluster := mb == writer || r.has(l, mb) || r.has(previous, mb); !isInCluster {
			return false
		}

		// A cluster that is rebuilt counts from 1 again. A writer that merely lost its data gets the old entries back.
		since := mb.foundedBefore(l.At)
		if i := latest(mb.uninitialized, l.At); i >= 0 && mb != writer {
			since = event.Later(since, mb.uninitialized[i].from)
		}

		if r.has(previous, mb) && previous.At.After(since) && previous.index() > l.index() {
			return true
		}
		for at, entry := range mb.node.Applied() {
			if entry.Index > l.index() && at.After(since) && at.Before(l.At.Add(-event.Simultaneous)) {
				return true
			}
		}
		return false
	})
}

// foundedBefore returns when a member last bootstrapped a cluster before a time, or the zero time.
func (mb *member) foundedBefore(at time.Time) time.Time {
	if i := latest(mb.foundings, at); i >= 0 {
		return mb.foundings[i].At
	}
	return time.Time{}
}

// configurationBefore returns the configuration that the first stored list replaced. Raft changes one member at a time,
// so that is an older list that differs by one, or else the list itself less the change that other lines show.
func (r *roster) configurationBefore(first Membership, replayed []Membership) configuration {
	var older Membership
	for _, l := range replayed {
		if l.index() >= first.index() {
			continue
		}
		isLatest := older.Match == nil || l.index() > older.index()
		if isLatest && differByOne(l, first) {
			older = l
		}
	}
	if older.Match != nil {
		return r.configurationIn(older)
	}

	c := r.configurationIn(first)
	if i := slices.IndexFunc(r.members, func(mb *member) bool { return r.wasDroppedBy(first, mb) }); i >= 0 {
		c.seats = append(c.seats, r.members[i].inferSeat())
		return c
	}
	if i := slices.IndexFunc(c.seats, func(s seat) bool { return r.wasAddedBy(first, s.member) }); i >= 0 {
		c.seats = slices.Delete(c.seats, i, i+1)
		return c
	}

	c.listed = false // any of them may be new
	for i, s := range c.seats {
		c.seats[i].suffrage = s.member.suffrage
	}
	return c
}

// differByOne reports whether one list has exactly one member more than the other.
func differByOne(a, b Membership) bool {
	if len(a.Servers) > len(b.Servers) {
		a, b = b, a
	}
	isDropped := func(sv raftlog.Server) bool { return !slices.Contains(b.Servers, sv) }
	return len(b.Servers) == len(a.Servers)+1 && !slices.ContainsFunc(a.Servers, isDropped)
}

// wasDroppedBy reports whether a controller that a list lacks had been a member: it had applied the cluster's entries,
// or the others stopped dialing it.
func (r *roster) wasDroppedBy(l Membership, mb *member) bool {
	lacksLog := func(o *member) bool { return o.node == nil && r.has(l, o) }
	if r.has(l, mb) || mb.isUnidentified() && slices.ContainsFunc(r.members, lacksLog) { // mb may be that member
		return false
	}
	stopsDialing := func(m *event.Match) bool {
		return m.Effect == effect.MemberRemoved && r.find("", m.Capture(capture.Address)) == mb
	}
	return mb.writesUntil(l.At) > 0 && mb.foundedBefore(l.At).IsZero() ||
		slices.ContainsFunc(r.set.SignificantBetween(l.At, l.At.Add(event.Simultaneous)), stopsDialing)
}

// wasAddedBy reports whether a member of a list was waiting to be added until then.
func (r *roster) wasAddedBy(l Membership, mb *member) bool {
	_, wasWaiting := covering(mb.uninitialized, l.At.Add(-event.Simultaneous))
	return wasWaiting
}
