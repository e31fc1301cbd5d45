package cluster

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
			}
		}
	}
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
