package redact

import (
	"net/netip"
	"strings"

	"zlog/internal/diagnosis"
)

// LearnFilter collects the words of everything that will be shared, before learning starts. The Redactor then learns
// only values made of those words, so that memory use grows with the report rather than with the logs.
type LearnFilter struct{ collector *Redactor }

// NewLearnFilter returns a filter that holds the words of res. It modifies res, so pass a copy.
func (r *Redactor) NewLearnFilter(res *diagnosis.Result) *LearnFilter {
	x := r.newWorker(true)
	x.learning, x.wordCollector = false, &wordFilter{}
	x.RedactResult(res)
	return &LearnFilter{x}
}

// AddLine adds the words of a line that will be shared.
func (f *LearnFilter) AddLine(h *SavedLine) {
	f.collector.current = &Stream{}
	f.collector.out = f.collector.appendBatchLine(f.collector.out[:0], &h.batchLine, h.text)
	f.collector.current = nil
	f.collector.wordCollector.addWords(h.raw)
}

// SetLearnFilter restricts learning to the values that x allows. If x is nil, all values are learned.
func (r *Redactor) SetLearnFilter(x *LearnFilter) {
	if r.learnFilter = nil; x != nil {
		r.learnFilter = x.collector.wordCollector
	}
}

// collectWords adds the words of s to the LearnFilter that is being built, if there is one.
func (r *Redactor) collectWords(s string) {
	if r.wordCollector != nil {
		r.wordCollector.addWords(s)
	}
}

// filterExcludesField reports whether learning can skip the field value v, because none of its words will be shared.
// Values with brackets or escapes are never skipped, since they may contain other words once decoded.
func (r *Redactor) filterExcludesField(v string) bool {
	return r.learning && r.learnFilter != nil && !r.learnFilter.mayContainAny(v)
}

// filterExcludesValue reports whether learning can skip the private value v, because it cannot appear in the shared
// text. Only the part before the first space or quote is checked, because redactClipped may cut a value there. A name
// is also needed if only one of its distinctive words is shared.
func (r *Redactor) filterExcludesValue(c Class, v string) bool {
	if !r.learning || r.learnFilter == nil {
		return false
	}
	if c.isChosenName() && !isGeneratedID(v) {
		for word := range r.distinctiveWords(v) {
			if r.learnFilter.containsAll(word) {
				return false
			}
		}
	}
	if end := strings.IndexAny(v, " \t\n\"',;"); end > 0 {
		v = v[:end]
	}
	return !r.learnFilter.containsAll(v)
}

// filterExcludesIP reports whether learning can skip a, because it does not appear in the shared text.
func (r *Redactor) filterExcludesIP(a netip.Addr) bool {
	if !r.learning || r.learnFilter == nil {
		return false
	}
	var room [48]byte
	return !r.learnFilter.contains(string(a.Unmap().WithZone("").AppendTo(room[:0])))
}

// wordFilter is a case-insensitive Bloom filter of words. It can have false positives but no false negatives.
type wordFilter [1 << 13]uint64

// addWords adds every word of s. A word after a backslash is also added without a possible escape prefix, such as the
// u003e in \u003ectrl1.
func (f *wordFilter) addWords(s string) {
	for from, to := range wordSpans(s) {
		f.addWord(s[from:to])
		if from > 0 && s[from-1] == '\\' {
			f.addWord(s[from+1 : to])
			if to-from > 5 {
				f.addWord(s[from+5 : to])
			}
		}
	}
}

func (f *wordFilter) addWord(word string) {
	sum := bitIndex(hashWord(word))
	f[sum>>6] |= 1 << (sum & 63)
}

func (f *wordFilter) contains(word string) bool { return f.containsHash(hashWord(word)) }

func (f *wordFilter) containsHash(sum uint32) bool {
	sum = bitIndex(sum)
	return f[sum>>6]&(1<<(sum&63)) != 0
}

// bitIndex returns the bit that represents a hash in a wordFilter.
func bitIndex(sum uint32) uint32 { return (sum ^ sum>>16) & (1<<19 - 1) }

// containsAll reports whether the filter contains every word of s.
func (f *wordFilter) containsAll(s string) bool {
	for from, to := range wordSpans(s) {
		if !f.contains(s[from:to]) {
			return false
		}
	}
	return true
}

// mayContainAny reports whether the filter contains any word of s. It also returns true if s has no words, or has a
// character that may start an escape or a nested value.
func (f *wordFilter) mayContainAny(s string) bool {
	sum, letters, some := uint32(fnvOffset), 0, false
	for i := range len(s) {
		switch c := wordFoldTable[s[i]]; c {
		case 0:
			return true
		case ' ':
			if letters > 0 && f.containsHash(sum) {
				return true
			}
			sum, letters = fnvOffset, 0
		default:
			sum = (sum ^ uint32(c)) * fnvPrime
			letters++
			some = true
		}
	}
	return !some || letters > 0 && f.containsHash(sum)
}

// wordFoldTable maps a word byte to its lowercase form, a plain separator to a space, and any other byte to 0.
var wordFoldTable = func() (to [256]byte) {
	for i := range to {
		if c := byte(i); isWordByte(c) {
			to[i] = lowerByte(c)
		} else if strings.IndexByte(" -.:/@,>", c) >= 0 {
			to[i] = ' '
		}
	}
	return to
}()

// wordSpans iterates over the start and end offsets of the words in s.
func wordSpans(s string) func(func(from, to int) bool) {
	return func(yield func(from, to int) bool) {
		for i := 0; i < len(s); i++ {
			from := i
			for i < len(s) && isWordByte(s[i]) {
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
	fnvOffset = 2166136261
	fnvPrime  = 16777619
)

func hashWord(s string) uint32 {
	sum := uint32(fnvOffset)
	for i := range len(s) {
		sum = (sum ^ uint32(lowerByte(s[i]))) * fnvPrime
	}
	return sum
}
