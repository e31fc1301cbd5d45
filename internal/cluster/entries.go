package cluster

// Entry locates a log line that records an applied Raft entry.
type Entry struct {
	Source string
	Line   int
	Index  uint64
}

// Entries calls yield for each line that records an applied Raft entry. An excerpt must include an entry's lines from
// all nodes or from none, because an entry that only one node lacks looks like a gap in that node's log.
func (hist *History) Entries(yield func(Entry) bool) {
	for _, n := range hist.Nodes {
		for _, st := range n.streams {
			for _, a := range st.applied {
				if !yield(Entry{st.key.source, a.line, a.index}) {
					return
				}
			}
		}
	}
}
