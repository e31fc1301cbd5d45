package streams

import (
	"maps"
	"slices"
	"strings"

	"zlog/internal/data/event"
)

// edgeRecords is how many records are remembered at each end of a stream.
const edgeRecords = 128

// Edges remembers the first and last events of each stream. Timestamps alone cannot say where an export ends, because
// several lines may have the same one. The zero value is ready to use.
type Edges struct {
	byStream map[Key]*edge
	lastKey  Key
	last     *edge
}

type edge struct {
	head, ring []mark
	count      int
}

// A mark identifies a record.
type mark struct {
	time int64 // Unix milliseconds
	text uint32
}

func markOf(e *event.Event) mark { return mark{e.Time.UnixMilli(), e.Checksum} }

// Add records an event.
func (x *Edges) Add(e *event.Event) {
	if e.Time.IsZero() {
		return
	}
	if key := (Key{e.Source, e.Stream}); x.last == nil || key != x.lastKey {
		x.lastKey = Key{e.Source, strings.Clone(e.Stream)}
		x.last = x.byStream[key]
		if x.last == nil {
			x.last = &edge{}
			x.Merge(&Edges{byStream: map[Key]*edge{x.lastKey: x.last}})
		}
	}
	edge := x.last
	m := markOf(e)
	if edge.count < edgeRecords {
		edge.head = append(edge.head, m)
		edge.ring = append(edge.ring, m)
	} else {
		edge.ring[edge.count%edgeRecords] = m
	}
	edge.count++
}

// Merge adds the streams of other.
func (x *Edges) Merge(other *Edges) {
	if x.byStream == nil {
		x.byStream = map[Key]*edge{}
	}
	maps.Copy(x.byStream, other.byStream)
}

// has reports whether a record is one of the stream's: at one of its ends, or in the time between them.
func (e *edge) has(m mark) bool {
	if e.count > 2*edgeRecords && e.head[edgeRecords-1].time <= m.time && m.time <= e.ring[e.count%edgeRecords].time {
		return true
	}
	return slices.Contains(e.head, m) || slices.Contains(e.ring, m)
}
