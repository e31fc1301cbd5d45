package index

import (
	"bytes"
	"container/list"
	"sort"

	"zlog/internal/data/event"
)

// Events rereads and parses the records with the given IDs. If a record cannot be read, its message is the error.
func (idx *Index) Events(ids []uint32) []event.Event {
	out := make([]event.Event, len(ids))
	missing := map[*File][]int{}
	idx.mu.Lock()
	for i, id := range ids {
		if e, ok := idx.cache.get(id); ok {
			out[i] = e
		} else {
			f := idx.chunks[id>>chunkBits].file
			missing[f] = append(missing[f], i)
		}
	}
	idx.mu.Unlock()

	for f, positions := range missing {
		line := func(i int) int { return f.firstLineOf(ids[positions[i]]) }
		sort.Slice(positions, func(a, b int) bool { return line(a) < line(b) })
		for len(positions) > 0 { // read and parse nearby records together
			n := 1
			for n < len(positions) && line(n)-line(n-1) < 2*checkpointInterval {
				n++
			}
			f.loadEvents(ids, positions[:n], out)
			positions = positions[n:]
		}
	}
	return out
}

func (f *File) firstLineOf(id uint32) int {
	f.index.mu.RLock()
	defer f.index.mu.RUnlock()
	_, r := f.index.record(id)
	return int(r.line)
}

// loadEvents sets out[p] to the record ids[p] for each p in positions, which must be sorted by line.
func (f *File) loadEvents(ids []uint32, positions []int, out []event.Event) {
	idx := f.index
	idx.mu.RLock()
	_, first := idx.record(ids[positions[0]])
	_, last := idx.record(ids[positions[len(positions)-1]])
	from := int(first.line)
	to := int(last.line) + int(last.lines)
	idx.mu.RUnlock()

	raw, err := f.readLines(from, to)
	byLine := make(map[int]event.Event, len(positions))
	if err == nil {
		idx.parse(bytes.NewReader(raw), func(e *event.Event) {
			own := *e
			own.Fields = append([]event.Field(nil), e.Fields...)
			byLine[own.Line-1+from] = own
		})
	}

	idx.mu.Lock()
	defer idx.mu.Unlock()
	for _, p := range positions {
		id := ids[p]
		head := idx.head(id)
		_, r := idx.record(id)
		e, ok := byLine[int(r.line)]
		switch {
		case err != nil:
			head.Msg = "cannot reread this line: " + err.Error()
			e = head
		case !ok:
			head.Text = string(sliceLines(raw, int(r.line)-from, int(r.lines)))
			head.Msg = head.Text
			e = head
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
		out[p] = e
		idx.cache.put(id, e)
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

// maxReadBytes limits the size of a single read, because each record can be 1 MiB long.
const maxReadBytes = 8 << 20

// readLines returns the text of the zero-based lines from through to-1.
func (f *File) readLines(from, to int) ([]byte, error) {
	f.index.mu.RLock()
	mark := min(from/checkpointInterval, len(f.checkpoints)-1)
	start := f.checkpoints[mark]
	end := f.end
	if m := (to + checkpointInterval - 1) / checkpointInterval; m < len(f.checkpoints) {
		end = f.checkpoints[m]
	}
	f.index.mu.RUnlock()

	buf := make([]byte, min(end-start, maxReadBytes))
	n, err := f.file.ReadAt(buf, start)
	if n < len(buf) && err != nil {
		return nil, err
	}
	return sliceLines(buf, from-mark*checkpointInterval, to-from), nil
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
