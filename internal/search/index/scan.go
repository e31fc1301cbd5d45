package index

import (
	"bytes"
	"context"
	"io"
	"sort"
	"time"

	"zlog/internal/data/event"
)

// Query selects records for Scan. A record matches if Keep accepts its Head, whose time is on the common clock, and one
// of its raw lines both contains Need and satisfies Match. Need must be lower case and is matched case-insensitively.
// Nil fields are ignored. The line passed to Match is valid only during the call. If Need is nil, Keep sees a record
// just before Match sees its lines.
type Query struct {
	Keep  func(*event.Event) bool
	Need  []byte
	Match func(line []byte) bool
	// Confirm has the last word on a record that matches so far, given the parsed record and the line that Match
	// accepted. It is slow, and requires Match.
	Confirm func(e *event.Event, line []byte) bool
	// Resume limits the scan to what the files have gained since the last scan with the same Bookmark.
	Resume Bookmark
}

// A Bookmark holds the number of records that have been scanned in each file. The last one is scanned again, because it
// may have gained lines.
type Bookmark map[*File]int

// Scan searches each file in turn and passes the IDs of matching records to found in batches, along with its progress
// in bytes. It reads from disk only if q has Need or Match.
//
// Scan holds one block in memory at a time. The index may grow during a scan.
func (idx *Index) Scan(ctx context.Context, q Query, found func(ids []uint32, done, total int64)) error {
	idx.mu.RLock()
	files := append([]*File{}, idx.files...)
	var total, done int64
	for _, f := range files {
		total += f.end - f.checkpoints[0]
	}
	idx.mu.RUnlock()

	var need *textFinder
	if q.Need != nil {
		need = newTextFinder(q.Need)
	}
	for _, f := range files {
		s := fileSearcher{
			idx: idx, f: f, keep: q.Keep, need: need, match: q.Match, confirm: q.Confirm, resume: q.Resume,
			done: done, total: total, found: found,
		}
		if err := s.run(ctx); err != nil {
			return err
		}
		done += s.end - s.start
	}
	found(nil, total, total)
	return nil
}

type fileSearcher struct {
	idx         *Index
	f           *File
	keep        func(*event.Event) bool
	need        *textFinder
	match       func([]byte) bool
	confirm     func(*event.Event, []byte) bool
	resume      Bookmark
	found       func([]uint32, int64, int64)
	done, total int64
	start, end  int64
	ids         []uint32 // the file's records, sorted by line
	next        int      // index in ids of the record after the current one
	line        int
	recordEnd   int  // first line after the current record
	decided     bool // the current record is already in the batch or was rejected
	batch       []uint32
	batchLines  [][]byte    // the matching line of each record in batch, if confirm is set
	head        event.Event // passed to keep; reused, so that it is not allocated for each record
}

const scanBlockBytes = 256 << 10

// listRecords sets the records to scan, and the bytes that hold them.
func (s *fileSearcher) listRecords() {
	s.idx.mu.RLock()
	s.line, s.start = s.f.firstLine, s.f.checkpoints[0]
	s.end = s.f.end
	first := max(0, s.resume[s.f]-1)
	for i := first; i < s.f.count; i++ {
		s.ids = append(s.ids, s.f.id(i))
	}
	if s.resume != nil {
		s.resume[s.f] = s.f.count
	}
	inLineOrder := s.f.inLineOrder
	s.idx.mu.RUnlock()

	if !inLineOrder {
		sort.SliceStable(s.ids, func(a, b int) bool { return s.f.firstLineOf(s.ids[a]) < s.f.firstLineOf(s.ids[b]) })
	}

	if first > 0 {
		line := s.f.firstLineOf(s.ids[0])
		s.idx.mu.RLock()
		s.line, s.start = s.f.checkpointBefore(line)
		s.idx.mu.RUnlock()
	}
}

func (s *fileSearcher) run(ctx context.Context) error {
	s.listRecords()
	if s.match == nil && s.need == nil || len(s.ids) == 0 {
		return s.filterHeads(ctx)
	}

	buf := make([]byte, min(scanBlockBytes, s.end-s.start+1))
	buffered := 0
	at := s.start
	s.decided = true
	for at < s.end || buffered > 0 {
		if err := ctx.Err(); err != nil {
			return err
		}

		if buffered == len(buf) {
			buf = append(buf, make([]byte, len(buf))...)
		}
		n, err := s.f.file.ReadAt(buf[buffered:buffered+int(min(int64(len(buf)-buffered), s.end-at))], at)
		if err != nil && err != io.EOF {
			return err
		}
		at += int64(n)
		buffered += n

		end := bytes.LastIndexByte(buf[:buffered], '\n') + 1
		if at >= s.end || n == 0 {
			end = buffered
			at = s.end
		}
		if end == 0 {
			continue
		}

		if s.need != nil {
			s.searchBlock(buf[:end])
		} else {
			s.matchLines(buf[:end])
		}
		buffered = copy(buf, buf[end:buffered])
		s.found(s.confirmed(), s.done+at-s.start, s.total)
		s.batch = nil
		s.batchLines = nil
	}
	return nil
}

// addToBatch adds the current record, whose line has matched, and any others that start on the same line.
func (s *fileSearcher) addToBatch(line []byte) {
	s.decided = true
	first := s.next - 1 - s.f.earlierOnLine(s.ids[s.next-1])
	for _, id := range s.ids[max(0, first):s.next] {
		if !s.keeps(id) {
			continue
		}
		s.batch = append(s.batch, id)
		if s.confirm != nil {
			s.batchLines = append(s.batchLines, bytes.Clone(line))
		}
	}
}

// confirmed returns the records of the batch that s.confirm accepts.
func (s *fileSearcher) confirmed() (ids []uint32) {
	if s.confirm == nil {
		return s.batch
	}
	for done := 0; done < len(s.batch); {
		for _, e := range s.idx.ReadBatch(s.batch[done:]) {
			if s.confirm(&e, s.batchLines[done]) {
				ids = append(ids, s.batch[done])
			}
			done++
		}
	}
	return ids
}

// searchBlock examines only the lines of b that contain s.need. Counting the newlines between them is much cheaper than
// visiting every line.
func (s *fileSearcher) searchBlock(b []byte) {
	s.idx.mu.RLock()
	defer s.idx.mu.RUnlock()
	if lines := bytes.Count(b, []byte{'\n'}); !s.hasRecordWithin(lines) { // an index from MarkLines has few
		s.line += lines
		return
	}

	at := 0
	for {
		i := s.need.index(b[at:])
		if i < 0 {
			break
		}

		begin := at + bytes.LastIndexByte(b[at:at+i], '\n') + 1
		s.line += bytes.Count(b[at:begin], []byte{'\n'})
		end := len(b)
		if k := bytes.IndexByte(b[at+i:], '\n'); k >= 0 {
			end = at + i + k
		}

		if s.match == nil || s.match(b[begin:end]) {
			s.addCurrentRecord(b[begin:end])
		}

		at = begin
		if end == len(b) {
			break
		}
		s.line++
		at = end + 1
	}
	s.line += bytes.Count(b[at:], []byte{'\n'})
}

// hasRecordWithin reports whether the current line or one of the next n may belong to a record.
func (s *fileSearcher) hasRecordWithin(n int) bool {
	after := sort.Search(len(s.ids), func(i int) bool {
		_, r := s.idx.record(s.ids[i])
		return int(r.line) > s.line+n
	})
	if after == 0 {
		return false
	}
	_, r := s.idx.record(s.ids[after-1])
	return r.lines == 255 || int(r.line)+int(r.lines) > s.line
}

// addCurrentRecord adds the record that contains the current line to the batch, unless it is already there.
func (s *fileSearcher) addCurrentRecord(line []byte) {
	n := sort.Search(len(s.ids)-s.next, func(i int) bool {
		_, r := s.idx.record(s.ids[s.next+i])
		return int(r.line) > s.line
	})
	if n == 0 && (s.next == 0 || s.decided) {
		return
	}
	if n > 0 {
		s.next += n
		s.decided = false
	}

	id := s.ids[s.next-1]
	_, r := s.idx.record(id)
	if r.lines < 255 && s.line >= int(r.line)+int(r.lines) {
		return
	}
	s.addToBatch(line)
}

// keeps reports whether s.keep accepts a record. The caller must hold the index's lock.
func (s *fileSearcher) keeps(id uint32) bool {
	if s.keep == nil {
		return true
	}
	s.head = s.idx.head(id)
	if _, r := s.idx.record(id); r.at != noTime {
		s.head.Time = time.UnixMilli(s.idx.correctedMillis(r)).UTC()
	}
	return s.keep(&s.head)
}

// matchLines calls s.match for each line of b. Records are sorted by line, so one pass pairs lines with records.
func (s *fileSearcher) matchLines(b []byte) {
	s.idx.mu.RLock()
	defer s.idx.mu.RUnlock()
	for len(b) > 0 {
		line := b
		if i := bytes.IndexByte(b, '\n'); i >= 0 {
			line, b = b[:i], b[i+1:]
		} else {
			b = nil
		}

		for s.next < len(s.ids) {
			id := s.ids[s.next]
			_, r := s.idx.record(id)
			if int(r.line) > s.line {
				break
			}
			s.next++
			s.decided = !s.keeps(id) && s.f.earlierOnLine(id) == 0
			s.recordEnd = int(r.line) + int(r.lines)
			if r.lines == 255 {
				s.recordEnd = 1 << 62
			}
		}

		s.line++
		if s.decided || s.line > s.recordEnd {
			continue
		}
		if s.match(line) {
			s.addToBatch(line)
		}
	}
}

// filterHeads passes the records whose in-memory metadata satisfies s.keep to s.found, without reading the file.
func (s *fileSearcher) filterHeads(ctx context.Context) error {
	for len(s.ids) > 0 {
		if err := ctx.Err(); err != nil {
			return err
		}

		n := min(len(s.ids), chunkSize)
		s.idx.mu.RLock()
		for _, id := range s.ids[:n] {
			if s.keeps(id) {
				s.batch = append(s.batch, id)
			}
		}
		s.idx.mu.RUnlock()

		s.ids = s.ids[n:]
		s.found(s.batch, s.done, s.total)
		s.batch = nil
	}
	return nil
}
