package cluster

import (
	"time"

	"zlog/internal/data/event"
)

// lacksMajority reports whether the voters that are down, or that witness cannot reach either, leave too few to elect a
// leader, and neither an entry nor an election has succeeded since the last of them went. It overrules the silence of
// the witness, which without Raft's own lines reports the loss of its leader only after a minute.
func (s *Snapshot) lacksMajority(witness *Status) bool {
	var voters, present int
	var lastLoss time.Time
	lastProof := s.LastWrite
	for _, st := range s.Members {
		if !st.MayVote() {
			continue
		}

		voters++
		if st.State.IsDown() || st.State.IsAway() && st.failureBy(witness) != nil {
			lastLoss = event.Later(lastLoss, st.lostAt())
			continue
		}

		present++
		if st.Name == s.Leader {
			lastProof = event.Later(lastProof, st.Role.Since)
		}
	}

	// Without a list, a voter that no line names may complete the majority. Assume the smallest cluster that has one.
	if !s.Listed && voters%2 == 0 {
		voters++
		present++
	}
	return voters > 0 && present < Quorum(voters) && !lastProof.After(lastLoss.Add(event.Simultaneous))
}
