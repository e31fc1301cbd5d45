package cluster

import (
	"time"

	"zlog/internal/data/diagnosis"
)

// Table returns the snapshot as reports show it.
func (s *Snapshot) Table() *diagnosis.MemberTable {
	t := &diagnosis.MemberTable{
		At: diagnosis.Time{Time: s.At}, Members: []diagnosis.Member{}, Listed: s.Listed, Leader: s.Leader,
		LastWrite: diagnosis.Time{Time: s.LastWrite},
	}
	if s.Listed {
		t.Voters = len(s.Voters())
		t.Quorum = Quorum(t.Voters)
	}

	for _, st := range s.Members {
		row := diagnosis.Member{
			Name: st.Name, Address: st.Address, Suffrage: st.Suffrage, State: st.State, Logged: st.HasLog,
			Since: diagnosis.Time{Time: st.Since}, SinceAtLeast: st.WasAwayAlready(),
			LastSeen:   diagnosis.Time{Time: st.LastSeen},
			Leaderless: st.Leaderless, Uninitialized: st.Uninitialized, NewAddress: st.NewAddress,
			CrashLoop: st.CrashLoopAt(s.At), MayBeLogged: !st.HasLog && st.member.isUnmatched,
		}
		for i := 0; st.State == diagnosis.MemberRunning && i < len(st.failures); i++ {
			row.UnreachableFrom = append(row.UnreachableFrom, st.failures[i].by.name)
		}

		isStoppedLater := st.member.periods.Last().State == diagnosis.MemberStopped
		t.BeforeShutdown = t.BeforeShutdown || st.State == diagnosis.MemberRunning && isStoppedLater
		t.Members = append(t.Members, row)
	}
	return t
}

// Membership returns the members at the end of the logs, and the changes from a time on. It returns nil if the logs
// show no more than one member.
func (raft *Raft) Membership(since time.Time) *diagnosis.Membership {
	out := &diagnosis.Membership{Table: *raft.Now().Table(), Changes: []diagnosis.MembershipChange{}}
	for _, c := range raft.roster.changes {
		if !c.Time.Before(since) {
			out.Changes = append(out.Changes, c.MembershipChange)
		}
	}

	if len(out.Table.Members) < 2 && len(out.Changes) == 0 {
		return nil
	}
	return out
}
