package redact

import (
	"net/netip"
	"strings"

	"zlog/internal/diagnosis"
)

// LearnFilter collects the words of everything that will be shared, before learning starts. The Redactor then learns
// only values made of those words, so that memory use grows with the report rather than with the logs.
type Expected struct{ by *Redactor }

// NewLearnFilter returns a filter that holds the words of res. It modifies res, so pass a copy.
func (r *Redactor) Expected(res *diagnosis.Result) *Expected {
	x := r.newLane(true)
	x.learn, x.hears = false, &words{}
	x.Result(res)
	return &Expected{x}
}

// AddLine adds the words of a line that will be shared.
func (x *Expected) Line(h *Held) {
	x.by.now = &Stream{}
	x.by.out = x.by.turn(x.by.out[:0], &h.turn, h.text)
	x.by.now = nil
	x.by.hears.add(h.raw)
}

// SetLearnFilter restricts learning to the values that x allows. If x is nil, all values are learned.
func (r *Redactor) Expect(x *Expected) {
	if r.only = nil; x != nil {
		r.only = x.by.hears
	}
}

// collectWords adds the words of s to the LearnFilter that is being built, if there is one.
func (r *Redactor) hear(s string) {
	if r.hears != nil {
		r.hears.add(s)
	}
}

// filterExcludesField reports whether learning can skip the field value v, because none of its words will be shared.
// Values with brackets or escapes are never skipped, since they may contain other words once decoded.
func (r *Redactor) needless(v string) bool { return r.learn && r.only != nil && !r.only.any(v) }

// filterExcludesValue reports whether learning can skip the private value v, because it cannot appear in the shared
// text. Only the part before the first space or quote is checked, because redactClipped may cut a value there.
func (r *Redactor) unseen(v string) bool {
	if !r.learn || r.only == nil {
		return false
	}
	if end := strings.IndexAny(v, " \t\n\"',;"); end > 0 {
		v = v[:end]
	}
	return !r.only.all(v)
}

// filterExcludesIP reports whether learning can skip a, because it does not appear in the shared text.
func (r *Redactor) strange(a netip.Addr) bool {
	if !r.learn || r.only == nil {
		return false
	}
	var room [48]byte
	return !r.only.has(string(a.Unmap().WithZone("").AppendTo(room[:0])))
}

// wordFilter is a case-insensitive Bloom filter of words. It can have false positives but no false negatives.
type words [1 << 13]uint64

// addWords adds every word of s. A word after a backslash is also added without a possible escape prefix, such as the
// u003e in \u003ectrl1.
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

// bitIndex returns the bit that represents a hash in a wordFilter.
func place(sum uint32) uint32 { return (sum ^ sum>>16) & (1<<19 - 1) }

// containsAll reports whether the filter contains every word of s.
func (x *words) all(s string) bool {
	for from, to := range runs(s) {
		if !x.has(s[from:to]) {
			return false
		}
	}
	return true
}

// mayContainAny reports whether the filter contains any word of s. It also returns true if s has no words, or has a
// character that may start an escape or a nested value.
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

// wordFoldTable maps a word byte to its lowercase form, a plain separator to a space, and any other byte to 0.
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

// wordSpans iterates over the start and end offsets of the words in s.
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

// Parameters of the 32-bit FNV-1a hash.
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
