package redact

import (
	"maps"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"unsafe"
)

// lot is lines of one stream that are redacted at once, a part of them in each lane. What becomes of a line depends on what is known, and on
// what the lines before it began, which a turn says; so all cores work, and the result is that of one.
type lot struct {
	of    *Stream
	text  []byte // of all turns
	turns []turn
	give  func([]byte) // takes the lines, in order, one or more at once; nil while learning

	parts [lanes][]turn // for each lane, while these work
	wait  sync.WaitGroup
}

// turn is a line as it is to be redacted, whatever stands before it.
type turn struct {
	from, to int    // of the lot's text
	key      string // that the line before ended in, if this is its value
	pem      bool   // it begins with what was a line of a PEM block
	as       bool   // it stays as it is
	feed     bool   // a line feed follows
}

// The lanes are the same on every machine, for what is met first may depend on where a lane begins. Fewer lines than leastShared are not
// worth the sharing.
const (
	lanes       = 4
	lotSize     = 2 << 20
	leastShared = 64 << 10
)

// add puts a line into the lot; Flush redacts those that are left.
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

// Flush redacts the lines that are in the lot.
func (r *Redactor) Flush() {
	r.send()
	r.finish()
}

// send has the lines of the lot redacted, if they are many while the next are gathered.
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

// each redacts lines one after the other.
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

// share has lines redacted in all lanes at once.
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

// finish puts together in order what came of the lines that were shared. Where a lane met a value that nobody knew of, the lines from there on
// are redacted once more, one after the other.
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

// lane is what a redactor has besides that works for another one.
type lane struct {
	side   bool     // it learns
	kept   []string // that are new
	joined int      // values that the other one has
}

// newLane gives a redactor that works beside this one. While learning it has a book of its own; afterwards it looks into the one that all share,
// and writes nothing there.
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

// part redacts the lines of one lane.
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

// join takes over what a lane found.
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

// tally adds what was replaced to a stream's counts.
func (s *Stream) tally(r *Redactor) {
	counts := s.counts
	if r.learn {
		counts = s.seen
	}
	if !r.learn || r.only == nil { // else not all is looked for
		for _, c := range r.counted {
			counts[c]++
		}
	}
	r.counted = r.counted[:0]
}

// lent gives a line as a text that is good until the caller reads the next: whatever is kept of it has to be cloned.
func lent(line []byte) string {
	if len(line) == 0 {
		return ""
	}
	return unsafe.String(&line[0], len(line)) //nolint:gosec // audited: TestNothingLentIsKept
}

// turn adds a line, redacted.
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

// line is turn for a line that may have something in it.
func (r *Redactor) line(dst []byte, t *turn, s string) []byte {
	if t.pem {
		r.count(Secret)
		if dst = append(dst, r.book.token(Secret, "PEM block")...); s == "" {
			return dst
		}
	}
	if t.key != "" { // "password":, and the value in the next line
		key := `"` + t.key + `":`
		value := strings.TrimLeft(s, " \t")
		if redacted, ok := strings.CutPrefix(string(r.whole(nil, key+value)), key); ok {
			return append(append(dst, s[:len(s)-len(value)]...), redacted...)
		}
	}
	return r.whole(dst, r.pemBlocks(s))
}
