package cluster

import (
	"slices"

	"zlog/internal/base/generic"
)

// mayHaveWritten reports whether the log of writer, which shows no Raft ID, may be that of mb, whose log is not known.
// A controller never names itself as a peer.
func (r *roster) mayHaveWritten(mb, writer *member) bool {
	return mb != nil && mb.node == nil && writer.node != nil && writer.id == "" && !r.names(writer, mb)
}

// findUnmatchedLogs marks the logs that may be those of members without a log, and those members.
func (r *roster) findUnmatchedLogs() {
	for _, writer := range r.members {
		for _, mb := range r.members {
			if r.mayHaveWritten(mb, writer) {
				mb.isUnmatched = true
				writer.isUnmatched = true
				writer.mayBe = append(writer.mayBe, mb)
			}
		}
	}
}

// holdsForWriter reports whether something that other logs show of a member is true of mb. For an unmatched log, it
// must be true of every member that may have written it.
func (mb *member) holdsForWriter(holds func(*member) bool) bool {
	if len(mb.mayBe) == 0 {
		return holds(mb)
	}
	return generic.Every(mb.mayBe, holds)
}

// unmatchedLogsBesides returns the writers that have one of the seats, although nothing shows which. It leaves out
// those that may be among some members.
func (s *Snapshot) unmatchedLogsBesides(members []*Status) []*Status {
	return generic.Filter(s.witnesses, func(st *Status) bool {
		return len(st.member.mayBe) > 0 && !slices.ContainsFunc(members, st.mayBe)
	})
}

// mayBe reports whether two statuses are the same, or st is that of an unmatched log which o may have written.
func (st *Status) mayBe(o *Status) bool { return st == o || slices.Contains(st.member.mayBe, o.member) }

// isMissedUnderAnyID reports whether st is that of an unmatched log, and all who may have written it are unreachable.
func (st *Status) isMissedUnderAnyID() bool {
	return len(st.member.mayBe) > 0 && st.member.holdsForWriter(func(mb *member) bool {
		_, isMissed := covering(mb.absences, st.at)
		return isMissed
	})
}

// seatToTest returns st or, for an unmatched log, a member that may have written it. Only a member has an address.
func (s *Snapshot) seatToTest(st *Status) *Status {
	if i := slices.IndexFunc(s.Members, st.mayBe); i >= 0 {
		return s.Members[i]
	}
	return st
}

// UnmatchedLogs returns the names of the controllers whose logs do not show their Raft ID, and may be those of members
// that seem to have no log.
func (raft *Raft) UnmatchedLogs() (names []string) {
	for _, mb := range raft.roster.members {
		if mb.isUnmatched && mb.node != nil {
			names = append(names, mb.name)
		}
	}
	return names
}

// mayHaveLog reports whether one of the unmatched logs may be that of the member with an ID.
func (raft *Raft) mayHaveLog(id string) bool {
	mb := raft.roster.byID[id]
	return mb != nil && mb.isUnmatched
}
