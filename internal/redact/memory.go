package redact

import (
	"hash/crc32"
	"strings"
	"unsafe"
)

// memory is what became of texts that were seen before: logs repeat themselves, but for their times.
type memory map[string]made

type made struct {
	out    string
	counts []Class // what was replaced in it
}

// What is remembered: texts up to longestRemembered bytes, nested up to deepRemembered (what is nested deeper may not be taken apart to
// its end), and no more than mostRemembered bytes in all, with what a map takes for a text.
const (
	longestRemembered = 1024
	deepRemembered    = 16
	mostRemembered    = 16 << 20
	aboutEach         = 96
	quicklyMade       = 48 // a name or an address that is shorter takes no longer than remembering it
)

// forget drops what was made of texts: it may be another thing from now on.
func (r *Redactor) forget() {
	clear(r.seen)
	clear(r.seenSecrets)
	clear(r.fronts)
	r.age++
	r.room = mostRemembered
}

// recall gives what became of a text, and counts what was replaced in it once more.
func (r *Redactor) recall(m memory, s string) (string, bool) {
	x, ok := m[s]
	if ok {
		r.counted = append(r.counted, x.counts...)
	}
	return x.out, ok
}

// begun is how things stand before something is made of a text.
type begun struct{ counted, values, noted int }

func (r *Redactor) begin() begun { return begun{len(r.counted), len(r.book.values), r.noted} }

// castagnoli is the checksum that processors have an instruction for.
var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// again says whether a text was seen before, as far as a table of checksums tells: what comes but once is not kept. They are the same in
// every run, since what is counted depends a little on what is kept.
func (r *Redactor) again(s string) bool {
	h := crc32.Checksum(unsafe.Slice(unsafe.StringData(s), len(s)), castagnoli) //nolint:gosec // audited: it only reads
	at := &r.met[h%uint32(len(r.met))]
	before := *at
	*at = h
	return before == h
}

// remember keeps what became of a text, unless it would become something else next time: a value was new in it, or a word is counted.
func (r *Redactor) remember(m memory, s, out string, since begun) {
	if len(s) > longestRemembered || !r.again(s) || since.noted != r.noted || since.values != len(r.book.values) && out != s {
		return
	}
	if r.room -= len(s) + len(out) + aboutEach; r.room < 0 {
		r.forget()
		return
	}
	s = strings.Clone(s)
	x := made{out: s}
	if out != s {
		x.out = strings.Clone(out)
	}
	if n := len(r.counted) - since.counted; n > 0 {
		x.counts = append(make([]Class, 0, n), r.counted[since.counted:]...)
	}
	m[s] = x
}
