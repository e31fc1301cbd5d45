package index

import (
	"cmp"
	"container/heap"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/event"
)

// Merge orders the records of all files by time on the common clock. The records of each log stay in the order in
// which they were written, even if their timestamps do not. The order takes 4 bytes per record, or nothing for a single
// log.
func (idx *Index) Merge() {
	idx.mergeMu.Lock()
	defer idx.mergeMu.Unlock()

	idx.mu.RLock()
	var cursors []*cursor
	for _, f := range idx.files {
		start := 0
		for _, stop := range slices.Concat(f.runStarts, []int{f.count}) {
			if stop > start {
				cursors = append(cursors,
					&cursor{f: f, key: noTime, next: start, stop: stop, latest: map[*chunk]int64{}})
				start = stop
			}
		}
	}
	total := idx.count
	idx.mu.RUnlock()

	if len(cursors) < 2 {
		idx.mu.Lock()
		idx.order = nil
		idx.single = nil
		idx.length = 0
		if len(cursors) == 1 {
			idx.single = cursors[0].f
			idx.length = cursors[0].stop
		}
		idx.version++
		idx.mu.Unlock()
		return
	}

	order := make([]uint32, 0, total)
	pending := cursorHeap(slices.Clone(cursors))
	idx.mu.RLock()
	for _, c := range cursors {
		c.advance(idx)
	}
	heap.Init(&pending)
	for len(pending) > 0 {
		c := pending[0]
		order = append(order, c.f.id(c.next-1))
		if len(order)%chunkSize == 0 { // let waiting writers and the UI take the lock
			idx.mu.RUnlock()
			idx.mu.RLock()
		}
		if c.advance(idx) {
			heap.Fix(&pending, 0)
		} else {
			heap.Pop(&pending)
		}
	}
	idx.mu.RUnlock()

	idx.mu.Lock()
	for _, c := range cursors {
		for chunk, key := range c.latest {
			chunk.latest = key
		}
	}
	idx.order = order
	idx.single = nil
	idx.length = len(order)
	idx.version++
	idx.mu.Unlock()
}

// cursor iterates over one run of a file during Merge. Its key is the latest corrected time so far.
type cursor struct {
	f    *File
	next int
	stop int
	key  int64
	// latest holds the key at the start of each chunk. It is copied to the chunks when the merge completes.
	latest map[*chunk]int64
}

func (c *cursor) advance(idx *Index) bool {
	if c.next >= c.stop {
		return false
	}
	ch := idx.chunks[c.f.chunks[c.next>>chunkBits]]
	if c.next&(chunkSize-1) == 0 {
		c.latest[ch] = c.key
	}
	r := &ch.records[c.next&(chunkSize-1)]
	c.key = max(c.key, idx.correctedMillis(r))
	c.next++
	return true
}

func (idx *Index) correctedMillis(r *record) int64 {
	if r.at == noTime {
		return noTime
	}
	return r.at - idx.writers[r.writer].offset
}

type cursorHeap []*cursor

func (h cursorHeap) Len() int { return len(h) }
func (h cursorHeap) Less(i, j int) bool {
	if h[i].key != h[j].key {
		return h[i].key < h[j].key
	}
	return cmp.Or(h[i].f.number-h[j].f.number, h[i].next-h[j].next) < 0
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
func (idx *Index) Version() uint64 {
	idx.mu.RLock()
	defer idx.mu.RUnlock()
	return idx.version
}

// Len returns the number of rows, which is the number of records at the last Merge.
func (idx *Index) Len() int {
	idx.mu.RLock()
	defer idx.mu.RUnlock()
	return idx.length
}

// Added returns the number of records, including those added since the last Merge.
func (idx *Index) Added() int {
	idx.mu.RLock()
	defer idx.mu.RUnlock()
	return idx.count
}

// At returns the ID of the record in the given row, which is clamped to the range from 0 to Len-1.
func (idx *Index) At(row int) uint32 {
	idx.mu.RLock()
	defer idx.mu.RUnlock()
	return idx.idAtRow(max(0, min(row, idx.length-1)))
}

func (idx *Index) idAtRow(row int) uint32 {
	if idx.order != nil {
		return idx.order[row]
	}
	return idx.single.id(row)
}

// Row returns the row of a record. For a record that has not been merged yet, it returns the row it would have.
func (idx *Index) Row(id uint32) int {
	idx.mu.RLock()
	defer idx.mu.RUnlock()
	if idx.order == nil {
		return min(idx.ordinal(id), max(0, idx.length-1))
	}

	key := idx.sortKey(id)
	file := idx.chunks[id>>chunkBits].file.number
	ordinal := idx.ordinal(id)
	return sort.Search(len(idx.order), func(i int) bool {
		other := idx.order[i]
		if k := idx.sortKey(other); k != key {
			return k > key
		}
		if g := idx.chunks[other>>chunkBits].file.number; g != file {
			return g > file
		}
		return idx.ordinal(other) >= ordinal
	})
}

// Next returns the first row after row, in the direction of step (1 or -1), whose Head satisfies keep. It returns -1 if
// there is none.
func (idx *Index) Next(row, step int, keep func(*event.Event) bool) int {
	idx.mu.RLock()
	defer idx.mu.RUnlock()
	var h event.Event // it escapes, so all rows share it
	for row += step; row >= 0 && row < idx.length; row += step {
		h = idx.head(idx.idAtRow(row))
		if keep(&h) {
			return row
		}
	}
	return -1
}

// SortByRow returns ids in row order, without duplicates or unmerged records. It takes about 30 ms for an index of five
// million records.
func (idx *Index) SortByRow(ids []uint32) []uint32 {
	idx.mu.RLock()
	defer idx.mu.RUnlock()
	bits := make([][]uint64, len(idx.chunks))
	for _, id := range ids {
		c := id >> chunkBits
		if bits[c] == nil {
			bits[c] = make([]uint64, chunkSize/64)
		}
		bits[c][id&(chunkSize-1)/64] |= 1 << (id & 63)
	}

	out := make([]uint32, 0, len(ids))
	for row := range idx.length {
		id := idx.idAtRow(row)
		if b := bits[id>>chunkBits]; b != nil && b[id&(chunkSize-1)/64]&(1<<(id&63)) != 0 {
			out = append(out, id)
		}
	}
	return out
}

// SortByTime is like SortByRow, but keeps the records that were added since the last Merge.
func (idx *Index) SortByTime(ids []uint32) []uint32 {
	if idx.Len() == idx.Added() {
		return idx.SortByRow(ids)
	}
	slices.SortStableFunc(ids, func(a, b uint32) int { return idx.CorrectedTime(a).Compare(idx.CorrectedTime(b)) })
	return ids
}

// sortKey returns the time by which Merge sorts a record: the latest corrected time in its run up to that record.
func (idx *Index) sortKey(id uint32) int64 {
	c := idx.chunks[id>>chunkBits]
	k := c.latest
	from := 0
	if n := sort.SearchInts(c.file.runStarts, idx.ordinal(id)+1); n > 0 && c.file.runStarts[n-1] >= c.first {
		k = noTime
		from = c.file.runStarts[n-1] - c.first
	}
	for i := from; i <= int(id&(chunkSize-1)); i++ {
		k = max(k, idx.correctedMillis(&c.records[i]))
	}
	return k
}

// RowAtTime returns the first row at or after the given time on the common clock, or the last row if there is none.
func (idx *Index) RowAtTime(at time.Time) int {
	idx.mu.RLock()
	defer idx.mu.RUnlock()
	ms := at.UnixMilli()
	row := sort.Search(idx.length, func(i int) bool { return idx.rowSortKey(i) >= ms })
	return min(row, max(0, idx.length-1))
}

func (idx *Index) rowSortKey(row int) int64 {
	id := idx.idAtRow(row)
	if idx.order != nil {
		return idx.sortKey(id)
	}
	_, r := idx.record(id)
	return idx.correctedMillis(r)
}
