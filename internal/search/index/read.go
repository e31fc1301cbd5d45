package index

import (
	"bytes"
	"container/list"
	"slices"
	"sort"

	"zlog/internal/data/event"
)

// Events rereads and parses the records with the given IDs. If a record cannot be read, its message is the error.
func (idx *Index) Events(ids []uint32) []event.Event {
	out := make([]event.Event, len(ids))
	var missing []int
	idx.mu.Lock()
	for i, id := range ids {
		if e, ok := idx.cache.get(id); ok {
			out[i] = e
		} else {
			missing = append(missing, i)
		}
	}
	idx.mu.Unlock()

	idx.load(ids, missing, out)

	idx.mu.Lock()
	defer idx.mu.Unlock()
	for _, p := range missing {
		idx.cache.put(ids[p], out[p])
	}
	return out
}

// ReadBatch is like Events, but for one pass over many records: it bypasses the cache, and returns only the first
// records, as many as have a few megabytes of text. There is at least one, unless ids is empty.
func (idx *Index) ReadBatch(ids []uint32) []event.Event {
	const maxRecords = 16384
	var positions []int
	var size int64
	lastBlock := map[*File][2]int64{}

	idx.mu.RLock()
	for len(positions) < min(len(ids), maxRecords) && size < maxRunBytes {
		f, r := idx.record(ids[len(positions)])
		start, end := f.blockOf(int(r.line), int(r.line)+int(r.lines))
		if block := [2]int64{start, end}; block != lastBlock[f] {
			lastBlock[f] = block
			size += end - start
		}
		positions = append(positions, len(positions))
	}
	idx.mu.RUnlock()

	out := make([]event.Event, len(positions))
	idx.load(ids, positions, out)
	return out
}

// Original returns the lines of a record as its file has them, without the last newline.
func (idx *Index) Original(id uint32) ([]byte, error) {
	idx.mu.RLock()
	f, r := idx.record(id)
	from := int(r.line)
	to := from + max(int(r.lines), f.long[r.line])
	idx.mu.RUnlock()
	return f.readLines(from, to)
}

// A wantedRecord is a record to load, with its position in the result.
type wantedRecord struct {
	position   int
	from, to   int   // its zero-based lines, without to
	earlier    int   // how many records start on its line before it
	start, end int64 // the offsets of the checkpoints around them
}

// load sets out[p] to the record ids[p] for each p in positions. It reads and parses nearby records together.
func (idx *Index) load(ids []uint32, positions []int, out []event.Event) {
	byFile := map[*File][]wantedRecord{}
	idx.mu.RLock()
	for _, p := range positions {
		f, r := idx.record(ids[p])
		w := wantedRecord{position: p, from: int(r.line), to: int(r.line) + int(r.lines)}
		w.start, w.end = f.blockOf(w.from, w.to)
		w.earlier = f.earlierOnLine(ids[p])
		byFile[f] = append(byFile[f], w)
	}
	idx.mu.RUnlock()

	for f, wanted := range byFile {
		slices.SortFunc(wanted, func(a, b wantedRecord) int { return a.from - b.from })
		for len(wanted) > 0 {
			n := 1
			for n < len(wanted) && wanted[n].from-wanted[n-1].from < 2*checkpointInterval &&
				wanted[n].end-wanted[0].start <= maxRunBytes {
				n++
			}
			f.loadEvents(ids, wanted[:n], out)
			wanted = wanted[n:]
		}
	}
}

// earlierOnLine returns how many records precede one on its line, as in a shipper's message with several records. The
// caller must hold the index's lock.
func (f *File) earlierOnLine(id uint32) (n int) {
	_, own := f.index.record(id)
	for i := f.index.chunks[id>>chunkBits].first + int(id&(chunkSize-1)); i > 0; i-- {
		if _, r := f.index.record(f.id(i - 1)); r.line != own.line {
			break
		}
		n++
	}
	return n
}

func (f *File) firstLineOf(id uint32) int {
	f.index.mu.RLock()
	defer f.index.mu.RUnlock()
	_, r := f.index.record(id)
	return int(r.line)
}

// loadEvents sets the element of out for each wanted record. They must be sorted by line.
func (f *File) loadEvents(ids []uint32, wanted []wantedRecord, out []event.Event) {
	idx := f.index
	from := wanted[0].from
	raw, err := f.readLines(from, wanted[len(wanted)-1].to)
	if err == nil {
		idx.parse(bytes.NewReader(raw), func(e *event.Event) {
			line := e.Line - 1 + from
			i := sort.Search(len(wanted), func(i int) bool { return wanted[i].from >= line })
			for ; i < len(wanted) && wanted[i].from == line; i++ {
				if wanted[i].earlier--; wanted[i].earlier != -1 {
					continue
				}
				out[wanted[i].position] = *e
				out[wanted[i].position].Fields = append([]event.Field(nil), e.Fields...)
			}
		})
	}

	idx.mu.RLock()
	defer idx.mu.RUnlock()
	for _, w := range wanted {
		head := idx.head(ids[w.position])
		e := &out[w.position]
		switch {
		case err != nil:
			head.Msg = "cannot reread this line: " + err.Error()
			*e = head
		case e.Line == 0: // the parser found no record there
			head.Text = string(sliceLines(raw, w.from-from, w.to-w.from))
			head.Msg = head.Text
			*e = head
		default:
			e.Source = head.Source
			e.Line = head.Line
			e.Lines = head.Lines
			e.Time = head.Time
			e.Clock = head.Clock
			e.Untimed = head.Untimed
			if head.Stream != "" {
				e.Stream = head.Stream
			}
		}
	}
}

func sliceLines(raw []byte, skip, n int) []byte {
	for ; skip > 0; skip-- {
		i := bytes.IndexByte(raw, '\n')
		if i < 0 {
			return nil
		}
		raw = raw[i+1:]
	}

	end := 0
	for ; n > 0; n-- {
		i := bytes.IndexByte(raw[end:], '\n')
		if i < 0 {
			return raw
		}
		end += i + 1
	}
	return bytes.TrimSuffix(raw[:end], []byte("\n"))
}

const (
	// maxRunBytes limits the text that is read for several records at once.
	maxRunBytes = 4 << 20
	// maxReadBytes limits a read for one record, which begins at a checkpoint. Each line before it can be 1 MiB long.
	maxReadBytes = (checkpointInterval + 8) << 20
)

// blockOf returns the offsets of the checkpoints around the zero-based lines from through to-1. The caller must hold
// the index's lock.
func (f *File) blockOf(from, to int) (start, end int64) {
	_, start = f.checkpointBefore(from)
	if next := (to - f.firstLine + checkpointInterval - 1) / checkpointInterval; next < len(f.checkpoints) {
		return start, f.checkpoints[next]
	}
	return start, f.end
}

// checkpointBefore returns the last checkpoint that is not after a zero-based line. The caller must hold the index's
// lock.
func (f *File) checkpointBefore(line int) (checkpointLine int, offset int64) {
	i := min(max(0, line-f.firstLine)/checkpointInterval, len(f.checkpoints)-1)
	return f.firstLine + i*checkpointInterval, f.checkpoints[i]
}

// readLines returns the text of the zero-based lines from through to-1.
func (f *File) readLines(from, to int) ([]byte, error) {
	f.index.mu.RLock()
	first, _ := f.checkpointBefore(from)
	start, end := f.blockOf(from, to)
	f.index.mu.RUnlock()

	buf := make([]byte, min(end-start, maxReadBytes))
	n, err := f.file.ReadAt(buf, start)
	if n < len(buf) && err != nil {
		return nil, err
	}
	return sliceLines(buf, from-first, to-from), nil
}

// eventCache is an LRU cache of parsed records.
type eventCache struct {
	size   int
	recent *list.List
	byID   map[uint32]*list.Element
}

type cacheEntry struct {
	id uint32
	e  event.Event
}

func newEventCache(size int) *eventCache {
	return &eventCache{size, list.New(), map[uint32]*list.Element{}}
}

func (c *eventCache) get(id uint32) (event.Event, bool) {
	el, ok := c.byID[id]
	if !ok {
		return event.Event{}, false
	}
	c.recent.MoveToFront(el)
	return el.Value.(*cacheEntry).e, true
}

func (c *eventCache) put(id uint32, e event.Event) {
	if len(e.Text) > 64<<10 { // too large to be worth caching
		return
	}
	if _, ok := c.byID[id]; ok {
		return
	}
	c.byID[id] = c.recent.PushFront(&cacheEntry{id, e})
	for c.recent.Len() > c.size {
		el := c.recent.Back()
		delete(c.byID, el.Value.(*cacheEntry).id)
		c.recent.Remove(el)
	}
}
