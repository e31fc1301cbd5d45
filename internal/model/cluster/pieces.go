package cluster

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/panics"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/streams"
)

// minSilence is the shortest pause that the parser reports; see event.Event.Silence.
const minSilence = 3 * time.Second

// placeStreams returns the streams with their place in the plan. It adds those in which nothing matched, so that their
// writers still count as nodes, and appends a stream that resumes another to that one.
func (b *Builder) placeStreams(plan *streams.Plan) []*stream {
	pieces := map[streams.Log]int{}
	for _, p := range plan.Pieces {
		pieces[p.Log]++
	}
	for _, p := range plan.Pieces {
		isNode := p.Kind != "" && len(pieces) > 1
		isPartOfLog := pieces[p.Log] > 1 && p.Records > 0
		if !p.Repeat && (isNode || isPartOfLog) {
			b.stream(p.Source, p.ID)
		}
	}
	hasRecords := map[string]bool{}
	for i := range b.sources {
		hasRecords[b.sources[i].Name] = b.sources[i].Events > 0
	}
	for _, st := range b.order {
		records, known := hasRecords[st.key.Source]
		st.supervisor = known && !records
		st.pieces = []*streams.Piece{plan.Piece(st.key.Source, st.key.Stream)}
		b.extendToPiece(st)
	}
	panics.Each(len(b.order), len(b.order), func() func(int) {
		return func(i int) {
			st := b.order[i]
			if l := b.Record.Log(st.pieces[0].Key); l != nil {
				st.matches = l.Matches()
				st.first = event.Later(st.first, l.UnobservedUntil)
			}
		}
	})
	joined := map[streams.Key]*stream{} // the copy that replaces each stream of a resumed log
	for _, p := range plan.Pieces {
		if p.Resumes {
			b.resume(streams.Key{Source: p.Source, Stream: p.Cut.After}, p.Key, joined)
		}
	}
	var all []*stream
	for _, st := range b.order {
		if whole := joined[st.key]; whole == nil {
			all = append(all, st)
		} else if whole.key == st.key {
			all = append(all, whole)
		}
	}
	return all
}

// extendToPiece widens the time range of a stream, since a log usually extends beyond its first and last matches.
func (b *Builder) extendToPiece(st *stream) {
	p := st.pieces[0]
	end := b.endOf(st.key)
	if p.First.IsZero() {
		return
	}
	st.continues = !end.IsZero() && p.Last.After(end)
	if !st.continues {
		st.last = event.Later(st.last, p.Last)
	} else if st.last.IsZero() {
		st.last = end
	}
	if st.first.IsZero() || p.First.Before(st.first) {
		st.first = event.Earlier(p.First, st.last)
	}
}

// resume appends one stream to a copy of another, which may still grow, unless different controllers wrote them.
func (b *Builder) resume(earlier, later streams.Key, joined map[streams.Key]*stream) {
	first, next := b.streams[earlier], b.streams[later]
	if first == nil || next == nil {
		return
	}
	if a, b := statedID(first), statedID(next); a != "" && b != "" && a != b {
		return
	}
	whole := joined[earlier]
	if whole == nil {
		clone := *first
		clone.matches = slices.Clip(first.matches)
		clone.applied = slices.Clip(first.applied)
		clone.failed = maps.Clone(first.failed)
		whole = &clone
	}
	whole.matches = append(whole.matches, next.matches...)
	whole.applied = append(whole.applied, next.applied...)
	whole.pieces = append(whole.pieces, next.pieces...)
	maps.Copy(whole.failed, next.failed)
	whole.first = event.Earlier(whole.first, next.first)
	whole.last = event.Later(whole.last, next.last)
	whole.continues = whole.continues || next.continues
	joined[earlier] = whole
	joined[later] = whole
}

// log returns the log that the stream is part of.
func (s *stream) log() streams.Log { return s.pieces[0].Log }

// path returns the file name of the stream's log, with forward slashes.
func (s *stream) path() string { return strings.ReplaceAll(s.log().File, `\`, "/") }

// precedes reports whether s ends before o begins.
func (s *stream) precedes(o *stream) bool { return s.last.Sub(o.first) <= streams.Jitter }

// continueFrom gives the first lines of a stream what they would have had from the line before, which is in another
// piece: its time if they have none, and the silence since.
func (s *stream) continueFrom(last time.Time) {
	line := 0
	for _, m := range s.matches {
		if m.Time.IsZero() {
			m.Time = last
			m.Last = last
			m.Untimed = !last.IsZero()
			continue
		}
		line = cmp.Or(line, m.Line)
		if m.Line != line || !m.Time.Equal(s.first) || s.first.Sub(last) < minSilence {
			return
		}
		m.Silence = s.first.Sub(last)
	}
}

// joinPieces makes the consecutive streams of a node read as one log.
func (n *Node) joinPieces(network Network) {
	var keys []streams.Key
	var previous *stream
	for _, st := range n.streams {
		if previous != nil && previous.log() == st.log() {
			st.continueFrom(previous.last)
		}
		isAuxiliary := st.supervisor || st.isCompanion()
		if isAuxiliary || previous != nil && !previous.precedes(st) {
			continue
		}
		for _, p := range st.pieces {
			keys = append(keys, p.Key)
		}
		previous = st
	}
	if network != nil && len(keys) > 1 {
		network.Join(keys)
	}
}

// pieces returns the pieces of all of the node's streams.
func (n *Node) pieces() []*streams.Piece {
	var all []*streams.Piece
	for _, st := range n.streams {
		all = append(all, st.pieces...)
	}
	return all
}

// InputCaveats reports what the form of the input leaves open about who wrote a line, and when.
func (hist *History) InputCaveats() []diagnosis.Unassessed {
	var out []diagnosis.Unassessed
	unnamed := 0
	for _, n := range hist.Nodes {
		if n.streams[0].log().Part > 0 && n.ID == "" && n.Alias == "" {
			unnamed++
		}
	}
	if unnamed > 0 {
		out = append(out, diagnosis.Unassessed{
			ID: diagnosis.LinesUnattributed, Need: "the logs as separate files",
			Reason: "the input is a concatenation in which " + textutil.Count(unnamed, "log names", "logs name") +
				" no node; pass the files instead",
		})
	}
	return append(out, hist.timeZoneCaveats()...)
}

// inOneLog reports whether two of the node's matches are in the same log, rather than in a second one such as Raft's.
func (n *Node) inOneLog(a, b *event.Match) bool {
	if a.Source == b.Source && a.Stream == b.Stream {
		return true
	}
	logs := map[streams.Key]streams.Log{}
	for _, p := range n.pieces() {
		logs[p.Key] = p.Log
	}
	return logs[streams.Key{Source: a.Source, Stream: a.Stream}] ==
		logs[streams.Key{Source: b.Source, Stream: b.Stream}]
}
