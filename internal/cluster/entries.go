package cluster

// Entry is a line that tells that a raft entry was applied.
type Entry struct {
	Source string
	Line   int
	Index  uint64
}

// Entries calls yield for each line that tells of an applied raft entry. An excerpt must have an entry's lines of all nodes or of
// none: what one node has and another lacks is a hole in the other's log.
func (s *Story) Entries(yield func(Entry) bool) {
	for _, n := range s.Nodes {
		for _, st := range n.streams {
			for _, a := range st.applied {
				if !yield(Entry{st.key.source, a.line, a.index}) {
					return
				}
			}
		}
	}
}
