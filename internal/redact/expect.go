package redact

import (
	"net/netip"
	"strings"

	"zlog/internal/diagnosis"
)

// Expected is what will be handed over, known before the first line is learned from. Then a value is learned only if its words stand there, so that
// what a report takes grows with the report and not with the logs.
type Expected struct{ by *Redactor }

// Expected begins it, with the answer, which is written to.
func (r *Redactor) Expected(res *diagnosis.Result) *Expected {
	x := r.newLane(true)
	x.learn, x.hears = false, &words{}
	x.Result(res)
	return &Expected{x}
}

// Line adds a line.
func (x *Expected) Line(h *Held) {
	x.by.now = &Stream{}
	x.by.out = x.by.turn(x.by.out[:0], &h.turn, h.text)
	x.by.now = nil
	x.by.hears.add(h.raw)
}

// Expect has the redactor learn for this alone; for nil, all.
func (r *Redactor) Expect(x *Expected) {
	if r.only = nil; x != nil {
		r.only = x.by.hears
	}
}

// hear notes the words of a text that is looked at.
func (r *Redactor) hear(s string) {
	if r.hears != nil {
		r.hears.add(s)
	}
}

// needless says whether a place in which names stand has none that will be looked for: no word of it is one of those expected. Of what is
// written in brackets or escaped, more than its words may be private.
func (r *Redactor) needless(v string) bool { return r.learn && r.only != nil && !r.only.any(v) }

// unseen says whether a value will not be met. A text that was cut may end within one, but then it has all that stands before its first blank or
// quote, as seam cuts there.
func (r *Redactor) unseen(v string) bool {
	if !r.learn || r.only == nil {
		return false
	}
	if end := strings.IndexAny(v, " \t\n\"',;"); end > 0 {
		v = v[:end]
	}
	return !r.only.all(v)
}

// strange is unseen for an address, which is one word of those that are expected.
func (r *Redactor) strange(a netip.Addr) bool {
	if !r.learn || r.only == nil {
		return false
	}
	var room [48]byte
	return !r.only.has(string(a.Unmap().WithZone("").AppendTo(room[:0])))
}

// words is a set of words by their checksums, in capitals or not. A word that is not in it may seem to be.
type words [1 << 13]uint64

// add adds all words of a text. One behind a backslash may begin within an escape: \nctrl1, \u003ectrl1.
func (x *words) add(s string) {
	for from, to := range runs(s) {
		x.put(s[from:to])
		if from > 0 && s[from-1] == '\\' {
			x.put(s[from+1 : to])
			if to-from > 5 {
				x.put(s[from+5 : to])
			}
		}
	}
}

func (x *words) put(word string) {
	sum := place(wordSum(word))
	x[sum>>6] |= 1 << (sum & 63)
}

func (x *words) has(word string) bool { return x.at(wordSum(word)) }

func (x *words) at(sum uint32) bool {
	sum = place(sum)
	return x[sum>>6]&(1<<(sum&63)) != 0
}

// place gives a checksum's place in the set.
func place(sum uint32) uint32 { return (sum ^ sum>>16) & (1<<19 - 1) }

// all says whether all words of a value are there.
func (x *words) all(s string) bool {
	for from, to := range runs(s) {
		if !x.has(s[from:to]) {
			return false
		}
	}
	return true
}

// any says whether one of a text's words is there, or may be.
func (x *words) any(s string) bool {
	sum, letters, some := uint32(firstSum), 0, false
	for i := range len(s) {
		switch c := folds[s[i]]; c {
		case 0:
			return true
		case ' ':
			if letters > 0 && x.at(sum) {
				return true
			}
			sum, letters = firstSum, 0
		default:
			sum = (sum ^ uint32(c)) * sumFactor
			letters++
			some = true
		}
	}
	return !some || letters > 0 && x.at(sum)
}

// folds gives a letter of a word in small, a blank for what stands between words, and 0 for a sign that may begin something else.
var folds = func() (to [256]byte) {
	for i := range to {
		if c := byte(i); wordByte(c) {
			to[i] = lower(c)
		} else if strings.IndexByte(" -.:/@,>", c) >= 0 {
			to[i] = ' '
		}
	}
	return to
}()

// runs gives where the words of a text stand.
func runs(s string) func(func(from, to int) bool) {
	return func(yield func(from, to int) bool) {
		for i := 0; i < len(s); i++ {
			from := i
			for i < len(s) && wordByte(s[i]) {
				i++
			}
			if i > from && !yield(from, i) {
				return
			}
		}
	}
}

// The checksum is FNV-1a's.
const (
	firstSum  = 2166136261
	sumFactor = 16777619
)

func wordSum(s string) uint32 {
	sum := uint32(firstSum)
	for i := range len(s) {
		sum = (sum ^ uint32(lower(s[i]))) * sumFactor
	}
	return sum
}
