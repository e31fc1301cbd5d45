package intake

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/streams"
	"zlog/internal/model/raftlog"
)

// A Writer is one program on one host, with the streams that it wrote.
type Writer struct {
	ID      string // its Raft ID, or ""
	Streams []*Stream

	sorted []Entry // cache for SortedEntries
}

// Lines yields the matches of one stream after another, in the order in which they were logged.
func (w *Writer) Lines() iter.Seq[*event.Match] {
	return func(yield func(*event.Match) bool) {
		for _, st := range w.Streams {
			for _, m := range st.Matches {
				if !yield(m) {
					return
				}
			}
		}
	}
}

// Pieces returns the pieces of all of the writer's streams.
func (w *Writer) Pieces() []*streams.Piece {
	var all []*streams.Piece
	for _, st := range w.Streams {
		all = append(all, st.Pieces...)
	}
	return all
}

// StreamsByLog groups the writer's consecutive streams of one log.
func (w *Writer) StreamsByLog() [][]*Stream {
	var logs [][]*Stream
	for i, st := range w.Streams {
		if i == 0 || w.Streams[i-1].Log() != st.Log() {
			logs = append(logs, nil)
		}
		logs[len(logs)-1] = append(logs[len(logs)-1], st)
	}
	return logs
}

// SortedEntries returns the entries that the writer applied, sorted by index and without duplicates.
func (w *Writer) SortedEntries() []Entry {
	if w.sorted != nil {
		return w.sorted
	}

	all := []Entry{}
	for _, st := range w.Streams {
		all = append(all, st.Applied...)
	}

	byIndex := func(a, b Entry) int { return cmp.Compare(a.Index, b.Index) }
	if !slices.IsSortedFunc(all, byIndex) { // usually due to duplicates, so removing them avoids the sort
		seen := make(map[uint64]bool, len(all))
		once := all[:0]
		for _, a := range all {
			if !seen[a.Index] {
				seen[a.Index] = true
				once = append(once, a)
			}
		}
		all = once
		if !slices.IsSortedFunc(all, byIndex) {
			slices.SortFunc(all, byIndex)
		}
	}

	w.sorted = slices.CompactFunc(all, func(a, b Entry) bool { return a.Index == b.Index })
	return w.sorted
}

// FailedAt reports whether the writer failed to apply the Raft entry at an index.
func (w *Writer) FailedAt(index uint64) bool {
	return slices.ContainsFunc(w.Streams, func(st *Stream) bool { return st.failed[index] })
}

// FailedIndexes returns, in order, the indexes of the Raft entries that s failed to apply.
func (s *Stream) FailedIndexes() []uint64 { return slices.Sorted(maps.Keys(s.failed)) }

// HasConflictingEntry reports whether the log shows a different Raft command at any index than entries, which maps Raft
// indexes to commands.
func (w *Writer) HasConflictingEntry(entries map[uint64]int32) bool {
	for _, st := range w.Streams {
		for _, a := range st.Applied {
			if kind := entries[a.Index]; kind != a.Kind && kind != 0 && a.Kind != 0 {
				return true
			}
		}
	}
	return false
}

// CopyEntriesTo adds the command of each applied entry to entries, by Raft index.
func (w *Writer) CopyEntriesTo(entries map[uint64]int32) {
	for _, st := range w.Streams {
		for _, a := range st.Applied {
			entries[a.Index] = a.Kind
		}
	}
}

// ConnectionTimes returns the times at which a logged the given effect for its connection to b.
func ConnectionTimes(a, b *Writer, what effect.Effect) []time.Time {
	if b.ID == "" {
		return nil
	}

	var out []time.Time
	for m := range a.Lines() {
		if m.Effect == what && m.Capture(capture.Peer) == b.ID && len(out) < raftlog.MaxClues {
			out = append(out, m.LoggedAt)
		}
	}
	return out
}

// WriterIDs returns the ID of each stream's writer. It prefers the ID that the stream states. A rotated file inherits
// the ID of the previous file, or of the first that has one. A separate Raft log (raft.logFile) gets the ID of the
// member at Raft's local address.
func WriterIDs(parts []*Stream) map[*Stream]string {
	ids := map[*Stream]string{}
	named := map[string]bool{}
	logs := map[streams.Log][]*Stream{}
	members := map[string]string{}
	for _, st := range parts {
		ids[st] = st.StatedID()
		named[ids[st]] = true
		for _, m := range st.Matches {
			for _, sv := range raftlog.ParseServers(m.Capture(capture.Servers)) {
				members[sv.Address] = sv.ID
			}
		}
		logs[st.Log()] = append(logs[st.Log()], st)
	}

	for _, sts := range logs {
		SortStreams(sts)
		id := ""
		for _, st := range sts {
			id = cmp.Or(id, ids[st])
		}
		for _, st := range sts {
			id = cmp.Or(ids[st], id)
			ids[st] = id
		}
	}

	for _, st := range parts {
		for i := 0; i < len(st.Matches) && ids[st] == ""; i++ {
			if id := members[st.Matches[i].Capture(capture.Self)]; id != "" && named[id] {
				ids[st] = id
			}
		}
	}
	return ids
}
