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
func (x *Index) Merge() {
	x.mergeMu.Lock()
	defer x.mergeMu.Unlock()
	x.mu.RLock()
	var files []*File
	for _, f := range x.files {
		if f.count > 0 {
			files = append(files, f)
		}
	}
	total := x.count
	x.mu.RUnlock()
	if len(files) < 2 {
		x.mu.Lock()
		x.order, x.single, x.length = nil, nil, 0
		if len(files) == 1 {
			x.single, x.length = files[0], files[0].count
		}
		x.version++
		x.mu.Unlock()
		return
	}
	order := make([]uint32, 0, total)
	m := make(cursorHeap, 0, len(files))
	x.mu.RLock()
	for _, f := range files {
		c := &cursor{f: f, key: noTime, stop: f.count}
		c.advance(x)
		m = append(m, c)
	}
	cursors := append([]*cursor{}, m...)
	heap.Init(&m)
	for len(m) > 0 {
		c := m[0]
		order = append(order, c.f.id(c.next-1))
		if len(order)%chunkSize == 0 { // let waiting writers and the UI take the lock
			x.mu.RUnlock()
			x.mu.RLock()
		}
		if c.advance(x) {
			heap.Fix(&m, 0)
		} else {
			heap.Pop(&m)
		}
	}
	x.mu.RUnlock()
	x.mu.Lock()
	for _, c := range cursors {
		for i, k := range c.latest {
			x.chunks[c.f.chunks[i]].latest = k
		}
	}
	x.order, x.single, x.length = order, nil, len(order)
	x.version++
	x.mu.Unlock()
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

func (x *Index) correctedMillis(r *record) int64 {
	if r.at == noTime {
		return noTime
	}
	return r.at - x.writers[r.writer].offset
}

type cursorHeap []*cursor

func (m cursorHeap) Len() int { return len(m) }
func (m cursorHeap) Less(i, j int) bool {
	if m[i].key != m[j].key {
		return m[i].key < m[j].key
	}
	return m[i].f.number < m[j].f.number
}
func (m cursorHeap) Swap(i, j int) { m[i], m[j] = m[j], m[i] }

// Push implements heap.Interface. It is never called, because cursors are only removed.
func (m *cursorHeap) Push(any) {}

// Pop implements heap.Interface.
func (m *cursorHeap) Pop() any {
	last := (*m)[len(*m)-1]
	*m = (*m)[:len(*m)-1]
	return last
}

// Version returns a counter that increases whenever the order changes.
func (x *Index) Version() uint64 {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.version
}

// Len returns the number of rows, which is the number of records at the last Merge.
func (x *Index) Len() int {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.length
}

// Added returns the number of records, including those added since the last Merge.
func (x *Index) Added() int {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.count
}

// At returns the ID of the record in the given row, which is clamped to the range from 0 to Len-1.
func (x *Index) At(row int) uint32 {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.idAtRow(max(0, min(row, x.length-1)))
}

func (x *Index) idAtRow(row int) uint32 {
	if x.order != nil {
		return x.order[row]
	}
	return x.single.id(row)
}

// Row returns the row of a record. For a record that has not been merged yet, it returns the row it would have.
func (x *Index) Row(id uint32) int {
	x.mu.RLock()
	defer x.mu.RUnlock()
	if x.order == nil {
		return min(x.ordinal(id), max(0, x.length-1))
	}
	key, f, n := x.sortKey(id), x.chunks[id>>chunkBits].file.number, x.ordinal(id)
	return sort.Search(len(x.order), func(i int) bool {
		o := x.order[i]
		if k := x.sortKey(o); k != key {
			return k > key
		}
		if g := x.chunks[o>>chunkBits].file.number; g != f {
			return g > f
		}
		return x.ordinal(o) >= n
	})
}

// Next returns the first row after row, in the direction of step (1 or -1), whose Head satisfies keep. It returns -1 if
// there is none.
func (x *Index) Next(row, step int, keep func(*event.Event) bool) int {
	x.mu.RLock()
	defer x.mu.RUnlock()
	for row += step; row >= 0 && row < x.length; row += step {
		h := x.head(x.idAtRow(row))
		if keep(&h) {
			return row
		}
	}
	return -1
}

// SortByRow returns ids in row order, without duplicates or unmerged records. It takes about 30 ms for an index of five
// million records.
func (x *Index) SortByRow(ids []uint32) []uint32 {
	x.mu.RLock()
	defer x.mu.RUnlock()
	bits := make([][]uint64, len(x.chunks))
	for _, id := range ids {
		c := id >> chunkBits
		if bits[c] == nil {
			bits[c] = make([]uint64, chunkSize/64)
		}
		bits[c][id&(chunkSize-1)/64] |= 1 << (id & 63)
	}
	out := make([]uint32, 0, len(ids))
	for row := range x.length {
		id := x.idAtRow(row)
		if b := bits[id>>chunkBits]; b != nil && b[id&(chunkSize-1)/64]&(1<<(id&63)) != 0 {
			out = append(out, id)
		}
	}
	return out
}

// sortKey returns the time by which Merge sorts a record: the latest corrected time in its file up to that record.
func (x *Index) sortKey(id uint32) int64 {
	c := x.chunks[id>>chunkBits]
	k := c.latest
	for i := range c.records[:id&(chunkSize-1)+1] {
		k = max(k, x.correctedMillis(&c.records[i]))
	}
	return k
}

// RowAtTime returns the first row at or after the given time on the common clock, or the last row if there is none.
func (x *Index) RowAtTime(at time.Time) int {
	x.mu.RLock()
	defer x.mu.RUnlock()
	ms := at.UnixMilli()
	row := sort.Search(x.length, func(i int) bool { return x.rowSortKey(i) >= ms })
	return min(row, max(0, x.length-1))
}

func (x *Index) rowSortKey(row int) int64 {
	id := x.idAtRow(row)
	if x.order != nil {
		return x.sortKey(id)
	}
	_, r := x.record(id)
	return x.correctedMillis(r)
}
