package redact

import (
	"maps"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"unsafe"
)

// batch holds lines from one stream that workers redact in parallel. Each batchLine carries the state that it inherits
// from earlier lines, so the result is the same as for sequential redaction.
type lot struct {
	of    *Stream
	text  []byte // all lines, concatenated
	turns []turn
	give  func([]byte) // receives the output in order; nil while learning

	parts [lanes][]turn // each worker's share of lines
	wait  sync.WaitGroup
}

// batchLine locates a line in a batch and records how it depends on the preceding lines.
type turn struct {
	from, to int    // offsets in the batch's text
	key      string // JSON key at the end of the previous line, if its value is private
	pem      bool   // the line started inside a PEM block
	as       bool   // copy the line without redaction
	feed     bool   // append a newline
}

// numWorkers is fixed, rather than based on the CPU count, because alias numbers may depend on how a batch is divided.
// A batch smaller than minParallelBytes is processed sequentially.
const (
	lanes       = 4
	lotSize     = 2 << 20
	leastShared = 64 << 10
)

// enqueue adds a line to the pending batch, first dispatching that batch if it is full or belongs to another stream.
func (s *Stream) add(line []byte, t turn, give func([]byte)) {
	r := s.r
	if r.lot.of != s || len(r.lot.text) >= lotSize {
		r.send()
	}
	text := lent(line)
	if !t.as {
		text = s.next(text, &t)
	}
	t.from = len(r.lot.text)
	r.lot.text = append(r.lot.text, text...)
	t.to = len(r.lot.text)
	r.lot.of, r.lot.give, r.lot.turns = s, give, append(r.lot.turns, t)
}

// Flush processes all queued lines and waits for their output to be delivered.
func (r *Redactor) Flush() {
	r.send()
	r.finish()
}

// dispatchBatch processes the pending batch. A large batch runs in the background while the next one is filled.
func (r *Redactor) send() {
	r.finish()
	l := r.lot
	switch {
	case len(l.turns) == 0:
		return
	case len(l.text) >= leastShared:
		r.lot, r.sent = r.sent, l
		r.share(l)
	default:
		r.each(l, l.turns, l.give)
	}
	r.lot.text, r.lot.turns = r.lot.text[:0], r.lot.turns[:0]
}

// processSequentially learns from or redacts the given lines of b on the calling goroutine.
func (r *Redactor) each(l *lot, turns []turn, give func([]byte)) {
	r.now = l.of
	for i := range turns {
		t := &turns[i]
		if s := lent(l.text[t.from:t.to]); r.learn {
			r.study(t, s)
		} else {
			r.out = r.turn(r.out[:0], t, s)
			give(r.out)
		}
	}
	r.now = nil
	l.of.tally(r)
}

// startWorkers divides b's lines among the workers and starts them.
func (r *Redactor) share(l *lot) {
	if r.lanes == nil {
		for range lanes {
			r.lanes = append(r.lanes, r.newLane(r.learn))
		}
	}
	from := 0
	for i, x := range r.lanes {
		to := len(l.turns)
		if i < lanes-1 {
			to, _ = slices.BinarySearchFunc(l.turns, len(l.text)*(i+1)/lanes, func(t turn, at int) int { return t.from - at })
		}
		l.parts[i], from = l.turns[from:to], to
		l.wait.Go(func() { x.part(l, l.parts[i]) })
	}
}

// awaitBatch waits for the running batch and merges the workers' results in order. If a worker found a value that is
// not in the shared table, its lines and all later ones are redone sequentially.
func (r *Redactor) finish() {
	l := r.sent
	if len(l.turns) == 0 {
		return
	}
	l.wait.Wait()
	for i, x := range r.lanes {
		if x.book.late {
			r.lanes = nil
		}
		if r.lanes == nil {
			r.each(l, l.parts[i], l.give)
			continue
		}
		if r.join(x, l.of); l.give != nil {
			l.give(x.out)
		}
	}
	l.turns = l.turns[:0]
}

// workerState holds the fields that are used only by a Redactor that is a worker of another Redactor.
type lane struct {
	side   bool     // the worker is learning, with its own aliasTable
	kept   []string // values passed to Keep since the last merge
	joined int      // number of table entries already merged
}

// newWorker returns a copy of r for use on another goroutine. A learning worker has its own aliasTable; any other
// worker has a read-only view of r's.
func (r *Redactor) newLane(learn bool) *Redactor {
	x := *r
	x.fields, x.fronts, x.left, x.seen = map[string]*key{}, map[string]string{}, map[string]int{}, memory{}
	x.marks, x.members, x.out, x.counted, x.lot, x.sent, x.lanes, x.studied = nil, nil, nil, nil, nil, nil, nil, nil
	x.seenSecrets, x.keyClasses = memory{}, map[keyAtLevel]Class{}
	x.room = mostRemembered / lanes
	x.known.low = nil
	x.lane = lane{side: learn}
	if learn {
		x.book, x.keep = newBook(), maps.Clone(r.keep)
		x.book.drafts, x.book.nets = true, nil
		return &x
	}
	book := *r.book
	x.book, book.low, book.frozen = &book, nil, true
	return &x
}

// processShare learns from or redacts a worker's share of b. It stops early if a line needs a new alias.
func (r *Redactor) part(l *lot, turns []turn) {
	r.now, r.out = l.of, r.out[:0]
	for i := 0; i < len(turns) && !r.book.late; i++ {
		t := &turns[i]
		if s := lent(l.text[t.from:t.to]); r.learn {
			r.study(t, s)
		} else {
			r.out = r.turn(r.out, t, s)
		}
	}
}

// mergeWorker merges the counts, unknown words and learned values of worker w into r and s.
func (r *Redactor) join(x *Redactor, s *Stream) {
	s.tally(x)
	for _, w := range slices.Sorted(maps.Keys(x.left)) {
		r.leave(w, x.left[w])
	}
	clear(x.left)
	for _, v := range x.book.wrote {
		v.written = true
	}
	x.book.wrote = x.book.wrote[:0]
	r.Keep(x.kept...)
	x.kept = x.kept[:0]
	if !x.learn {
		return
	}
	for ; x.joined < len(x.book.values); x.joined++ {
		v := &x.book.values[x.joined]
		if v.class == IP {
			if a, err := netip.ParseAddr(v.text); err == nil {
				r.book.address(a)
				continue
			}
		}
		if v.class != Secret && r.keeps(v.text) {
			continue
		}
		mine := r.book.find(v.text)
		if mine == nil {
			mine = r.book.enter(value{text: v.text, class: v.class})
		}
		if v.sought {
			r.seek(mine)
		}
		if v.token != "" {
			r.book.given(mine)
		}
	}
}

// collectCounts moves r's pending replacement counts to the stream's totals.
func (s *Stream) tally(r *Redactor) {
	counts := s.counts
	if r.learn {
		counts = s.seen
	}
	if !r.learn || r.only == nil { // counts from filtered learning are incomplete
		for _, c := range r.counted {
			counts[c]++
		}
	}
	r.counted = r.counted[:0]
}

// borrowString returns line as a string without copying it. The string is valid only until the buffer is reused, so
// anything that is retained must be cloned.
func lent(line []byte) string {
	if len(line) == 0 {
		return ""
	}
	return unsafe.String(&line[0], len(line)) //nolint:gosec // audited: TestNothingLentIsKept
}

// appendBatchLine appends the output for a line with text s, including its newline.
func (r *Redactor) turn(dst []byte, t *turn, s string) []byte {
	if t.as {
		dst = append(dst, s...)
	} else {
		dst = r.line(dst, t, s)
	}
	if t.feed {
		dst = append(dst, '\n')
	}
	return dst
}

// appendStreamLine appends the redacted line s, taking into account a PEM block or JSON key from the previous line.
func (r *Redactor) line(dst []byte, t *turn, s string) []byte {
	if t.pem {
		r.count(Secret)
		if dst = append(dst, r.book.token(Secret, "PEM block")...); s == "" {
			return dst
		}
	}
	if t.key != "" { // the previous line ended in a key such as "password":
		key := `"` + t.key + `":`
		value := strings.TrimLeft(s, " \t")
		if redacted, ok := strings.CutPrefix(string(r.whole(nil, key+value)), key); ok {
			return append(append(dst, s[:len(s)-len(value)]...), redacted...)
		}
	}
	return r.whole(dst, r.pemBlocks(s))
}
