package index

import (
	"container/heap"
	"sort"
	"time"

	"zlog/internal/event"
)

// Merge orders the records of all files by time on the common clock. The records of each file stay in the order in
// which they were written, even if their timestamps do not. The order takes 4 bytes per record, or nothing for a single
// file.
func (inde *Index) Merge() {
	inde.mergeMu.Lock()
	defer inde.mergeMu.Unlock()
	inde.mu.RLock()
	var files []*File
	for _, f := range inde.files {
		if f.count > 0 {
			files = append(files, f)
		}
	}
	total := inde.count
	inde.mu.RUnlock()
	if len(files) < 2 {
		inde.mu.Lock()
		inde.order, inde.single, inde.length = nil, nil, 0
		if len(files) == 1 {
			inde.single, inde.length = files[0], files[0].count
		}
		inde.version++
		inde.mu.Unlock()
		return
	}
	order := make([]uint32, 0, total)
	m := make(cursorHeap, 0, len(files))
	inde.mu.RLock()
	for _, f := range files {
		c := &cursor{f: f, key: noTime, stop: f.count}
		c.advance(inde)
		m = append(m, c)
	}
	cursors := append([]*cursor{}, m...)
	heap.Init(&m)
	for len(m) > 0 {
		c := m[0]
		order = append(order, c.f.id(c.next-1))
		if len(order)%chunkSize == 0 { // let waiting writers and the UI take the lock
			inde.mu.RUnlock()
			inde.mu.RLock()
		}
		if c.advance(inde) {
			heap.Fix(&m, 0)
		} else {
			heap.Pop(&m)
		}
	}
	inde.mu.RUnlock()
	inde.mu.Lock()
	for _, c := range cursors {
		for i, k := range c.latest {
			inde.chunks[c.f.chunks[i]].latest = k
		}
	}
	inde.order, inde.single, inde.length = order, nil, len(order)
	inde.version++
	inde.mu.Unlock()
}

// cursor iterates over the records of a file during Merge. Its key is the latest corrected time so far.
type cursor struct {
	f    *File
	next int
	stop int
	key  int64
	// latest holds the key at the start of each chunk. It is copied to the chunks when the merge completes.
	latest []int64
}

func (c *cursor) advance(x *Index) bool {
	if c.next >= c.stop {
		return false
	}
	ch := x.chunks[c.f.chunks[c.next>>chunkBits]]
	if c.next&(chunkSize-1) == 0 {
		c.latest = append(c.latest, c.key)
	}
	r := &ch.records[c.next&(chunkSize-1)]
	c.key = max(c.key, x.correctedMillis(r))
	c.next++
	return true
}

func (inde *Index) correctedMillis(r *record) int64 {
	if r.at == noTime {
		return noTime
	}
	return r.at - inde.writers[r.writer].offset
}

type cursorHeap []*cursor

func (h cursorHeap) Len() int { return len(h) }
func (h cursorHeap) Less(i, j int) bool {
	if h[i].key != h[j].key {
		return h[i].key < h[j].key
	}
	return h[i].f.number < h[j].f.number
}
func (h cursorHeap) Swap(i, j int) { h[i], h[j] = h[j], h[i] }

// Push implements heap.Interface. It is never called, because cursors are only removed.
func (h *cursorHeap) Push(any) {}

// Pop implements heap.Interface.
func (h *cursorHeap) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}

// Version returns a counter that increases whenever the order changes.
func (inde *Index) Version() uint64 {
	inde.mu.RLock()
	defer inde.mu.RUnlock()
	return inde.version
}

// Len returns the number of rows, which is the number of records at the last Merge.
func (inde *Index) Len() int {
	inde.mu.RLock()
	defer inde.mu.RUnlock()
	return inde.length
}

// Added returns the number of records, including those added since the last Merge.
func (inde *Index) Added() int {
	inde.mu.RLock()
	defer inde.mu.RUnlock()
	return inde.count
}

// At returns the ID of the record in the given row, which is clamped to the range from 0 to Len-1.
func (inde *Index) At(row int) uint32 {
	inde.mu.RLock()
	defer inde.mu.RUnlock()
	return inde.idAtRow(max(0, min(row, inde.length-1)))
}

func (inde *Index) idAtRow(row int) uint32 {
	if inde.order != nil {
		return inde.order[row]
	}
	return inde.single.id(row)
}

// Row returns the row of a record. For a record that has not been merged yet, it returns the row it would have.
func (inde *Index) Row(id uint32) int {
	inde.mu.RLock()
	defer inde.mu.RUnlock()
	if inde.order == nil {
		return min(inde.ordinal(id), max(0, inde.length-1))
	}
	key, f, n := inde.sortKey(id), inde.chunks[id>>chunkBits].file.number, inde.ordinal(id)
	return sort.Search(len(inde.order), func(i int) bool {
		o := inde.order[i]
		if k := inde.sortKey(o); k != key {
			return k > key
		}
		if g := inde.chunks[o>>chunkBits].file.number; g != f {
			return g > f
		}
		return inde.ordinal(o) >= n
	})
}

// Next returns the first row after row, in the direction of step (1 or -1), whose Head satisfies keep. It returns -1 if
// there is none.
func (inde *Index) Next(row, step int, keep func(*event.Event) bool) int {
	inde.mu.RLock()
	defer inde.mu.RUnlock()
	for row += step; row >= 0 && row < inde.length; row += step {
		h := inde.head(inde.idAtRow(row))
		if keep(&h) {
			return row
		}
	}
	return -1
}

// SortByRow returns ids in row order, without duplicates or unmerged records. It takes about 30 ms for an index of five
// million records.
func (inde *Index) SortByRow(ids []uint32) []uint32 {
	inde.mu.RLock()
	defer inde.mu.RUnlock()
	bits := make([][]uint64, len(inde.chunks))
	for _, id := range ids {
		c := id >> chunkBits
		if bits[c] == nil {
			bits[c] = make([]uint64, chunkSize/64)
		}
		bits[c][id&(chunkSize-1)/64] |= 1 << (id & 63)
	}
	out := make([]uint32, 0, len(ids))
	for row := range inde.length {
		id := inde.idAtRow(row)
		if b := bits[id>>chunkBits]; b != nil && b[id&(chunkSize-1)/64]&(1<<(id&63)) != 0 {
			out = append(out, id)
		}
	}
	return out
}

// sortKey returns the time by which Merge sorts a record: the latest corrected time in its file up to that record.
func (inde *Index) sortKey(id uint32) int64 {
	c := inde.chunks[id>>chunkBits]
	k := c.latest
	for i := range c.records[:id&(chunkSize-1)+1] {
		k = max(k, inde.correctedMillis(&c.records[i]))
	}
	return k
}

// RowAtTime returns the first row at or after the given time on the common clock, or the last row if there is none.
func (inde *Index) RowAtTime(at time.Time) int {
	inde.mu.RLock()
	defer inde.mu.RUnlock()
	ms := at.UnixMilli()
	row := sort.Search(inde.length, func(i int) bool { return inde.rowSortKey(i) >= ms })
	return min(row, max(0, inde.length-1))
}

func (inde *Index) rowSortKey(row int) int64 {
	id := inde.idAtRow(row)
	if inde.order != nil {
		return inde.sortKey(id)
	}
	_, r := inde.record(id)
	return inde.correctedMillis(r)
}
