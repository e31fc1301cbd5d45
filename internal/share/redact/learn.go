package redact

import (
	"hash/maphash"
	"maps"
	"slices"
	"strings"
)

// learnedLines is a direct-mapped cache of the lines that were learned, keyed by their hash without timestamps. A
// repeated line has no new values and can be skipped.
type learnedLines [1 << 15]struct {
	sum    uint64
	twice  bool    // the line has been learned twice, so counts is valid
	counts []Class // the replacements counted for the line
}

// learnLine learns the private values in line s, unless it differs from an earlier line only in its timestamps.
func (r *Redactor) learnLine(t *batchLine, s string) {
	if t.verbatim {
		return
	}
	if t.inPEM || t.pendingKey != "" || t.afterSecretName || t.wrapped != nil {
		r.out = r.appendStreamLine(r.out[:0], t, s)
		return
	}
	if r.learned == nil {
		r.learned = &learnedLines{}
	}
	sum := hashIgnoringTimes(s)
	x := &r.learned[sum%uint64(len(r.learned))]
	if x.sum == sum && x.twice {
		r.pendingCounts = append(r.pendingCounts, x.counts...)
		return
	}
	from := len(r.pendingCounts)
	r.out = r.appendStreamLine(r.out[:0], t, s)
	if x.twice = x.sum == sum; x.twice {
		x.counts = slices.Clone(r.pendingCounts[from:])
	}
	x.sum = sum
}

// reserveAliases numbers the values that learning did not replace but redaction may: those that were only declared, and
// the words of names. Numbered on first use, their aliases would depend on which lines are shared.
func (r *Redactor) reserveAliases() {
	for _, word := range slices.Sorted(maps.Keys(r.keptWords)) {
		if r.hasNameWord(word) {
			r.aliases.findOrInsert(wordClass(word), word)
		}
	}
	clear(r.keptWords)
	for i := range r.aliases.entries {
		r.aliases.reserveNumber(&r.aliases.entries[i])
	}
}

var lineHashSeed = maphash.MakeSeed()

// hashIgnoringTimes returns a hash of s that ignores times of day such as 19:32:09.475.
func hashIgnoringTimes(s string) uint64 {
	sum, last := uint64(0), 0
	for i := 2; i+6 <= len(s); i++ {
		n := strings.IndexByte(s[i:len(s)-5], ':')
		if n < 0 {
			break
		}
		if i += n; s[i+3] != ':' || !isDigits(s[i-2:i]) || !isDigits(s[i+1:i+3]) || !isDigits(s[i+4:i+6]) ||
			i > 2 && s[i-3] == ':' {
			continue
		}
		end := i + 6
		for end < len(s) && (isDigit(s[end]) || s[end] == '.') {
			end++
		}
		if end < len(s) && s[end] == ':' { // part of a MAC or IPv6 address
			continue
		}
		sum = sum*0x9e3779b97f4a7c15 ^ maphash.String(lineHashSeed, s[last:i-2])
		last, i = end, end
	}
	return sum*0x9e3779b97f4a7c15 ^ maphash.String(lineHashSeed, s[last:])
}
