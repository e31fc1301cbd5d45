package redact

import (
	"hash/maphash"
	"iter"
	"maps"
	"slices"
	"strings"
)

// learnedLines is a direct-mapped cache of the lines that were learned, keyed by their hash without the numbers that
// change from line to line. A repeated line has no new values and can be skipped.
type learnedLines [1 << 15]struct {
	sum    uint64
	twice  bool    // the line has been learned twice and kept its numbers, so counts is valid
	counts []Class // the replacements counted for the line
}

// learnLine learns the private values in line s, unless it differs from an earlier line only in its times and ports.
func (r *Redactor) learnLine(t *batchLine, s string) {
	if t.verbatim {
		return
	}
	if r.plain || t.dependsOnPrevious() {
		r.out = r.appendStreamLine(r.out[:0], t, s)
		return
	}
	if r.learned == nil {
		r.learned = &learnedLines{}
	}
	sum := hashIgnoringNumbers(s)
	x := &r.learned[sum%uint64(len(r.learned))]
	if x.sum == sum && x.twice {
		r.pendingCounts = append(r.pendingCounts, x.counts...)
		return
	}
	from := len(r.pendingCounts)
	r.out = r.appendStreamLine(r.out[:0], t, s)
	if x.twice = x.sum == sum && keepsNumbers(s, borrowString(r.out)); x.twice {
		x.counts = slices.Clone(r.pendingCounts[from:])
	}
	x.sum = sum
}

// keepsNumbers reports whether out, the redacted line s, has all of its changing numbers. If not, one is part of a
// private value, and the next such line has a new value.
func keepsNumbers(s, out string) bool {
	for from, to := range changingNumbers(s) {
		number := s[max(0, from-1):to]
		if strings.Count(out, number) != strings.Count(s, number) {
			return false
		}
	}
	return true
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

// hashIgnoringNumbers returns a hash of s without its changing numbers.
func hashIgnoringNumbers(s string) uint64 {
	sum, last := uint64(0), 0
	for from, to := range changingNumbers(s) {
		sum, last = sum*0x9e3779b97f4a7c15^maphash.String(lineHashSeed, s[last:from]), to
	}
	return sum*0x9e3779b97f4a7c15 ^ maphash.String(lineHashSeed, s[last:])
}

// changingNumbers iterates over the start and end of the uptime in the header of line s, its times of day, and its
// five-digit ports, most of which are ephemeral:
//
//	(5461)[    18019.400]    INFO … at 19:32:09.475 from tcp:100.64.0.1:37498
func changingNumbers(s string) iter.Seq2[int, int] {
	return func(yield func(from, to int) bool) {
		upFrom, upTo := findUptime(s)
		for i := nextColon(s, min(len(s), 2)); ; i = nextColon(s, i+1) {
			if upTo > 0 && i >= upTo {
				if !yield(upFrom, upTo) {
					return
				}
				upTo = 0
			}
			if i == len(s) {
				return
			}
			from, to := i+1, digitsEnd(s, i+1)
			if to-from == 2 && isDigits(s[i-2:i]) && to < len(s) && s[to] == ':' && digitsEnd(s, to+1) == to+3 {
				if from, to = i-2, to+3; to+1 < len(s) && s[to] == '.' && isDigit(s[to+1]) {
					to = digitsEnd(s, to+1)
				}
			} else if to-from != 5 || s[i-1] == '"' {
				continue
			}
			// Next to another colon, or before more of a word, it is part of an address or an ID.
			afterColon := from < i && from > 0 && s[from-1] == ':'
			if afterColon || to < len(s) && (s[to] == ':' || s[to] == '.' || isWordByte(s[to]) && s[to] != 'Z') {
				continue
			}
			if !yield(from, to) {
				return
			}
			i = to - 1
		}
	}
}

// findUptime returns the start and end of the number, with its padding, in a header such as "[   12.345]", or 0 and 0.
func findUptime(s string) (from, to int) {
	for range 2 { // a syslog prefix has brackets too
		open := strings.IndexByte(s[from:], '[')
		if open < 0 {
			break
		}
		from += open + 1
		dot := digitsEnd(s, skipSpace(s, from))
		if to = dot + 4; to < len(s) && s[dot] == '.' && isDigits(s[dot+1:to]) && s[to] == ']' {
			return from, to
		}
	}
	return 0, 0
}

func digitsEnd(s string, i int) int {
	for i < len(s) && isDigit(s[i]) {
		i++
	}
	return i
}
