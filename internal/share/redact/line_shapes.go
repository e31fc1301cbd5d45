package redact

import (
	"bytes"
	"iter"
	"slices"
	"strings"
)

// The shape of a line is its text with zeros for the digits of its changingNumbers. Lines of one shape have the same
// private values, so they share one redaction.

// appendCachedLine appends the redacted line s.
func (r *Redactor) appendCachedLine(dst []byte, t *batchLine, s string) []byte {
	needsContext := t.dependsOnPrevious() || len(t.listedSecrets) > 0 || !t.printed.isEmpty()
	if needsContext || r.hasUserPatterns { // a user's pattern may match only some of those numbers
		return r.appendStreamLine(dst, t, s)
	}
	return r.appendByShape(dst, r.lineCache, s, func() []byte { return r.appendStreamLine(dst, t, s) })
}

// appendByShape returns what appendRedacted would: dst and the redacted text s. It uses cache if it has that shape.
func (r *Redactor) appendByShape(dst []byte, cache resultCache, s string, appendRedacted func() []byte) []byte {
	if numbered, _, _ := r.findIndexed(&r.numberIndex, s, 0); numbered != nil || r.plain { // such as kiosk:54321
		return appendRedacted()
	}

	begin := len(r.shapes)
	defer func() { r.shapes = r.shapes[:begin] }()
	r.shapes = appendShape(r.shapes, s)
	shape := borrowString(r.shapes[begin:])

	start := len(dst)
	if out, ok := r.lookupCache(cache, shape); ok {
		dst = append(dst, out...)
		if !r.learning || begin > 0 { // while learning, only an enclosing text needs the numbers
			r.numbers = appendNumbers(r.numbers[:0], s)
			numbers := r.numbers
			for from, to := range changingNumbers(out) {
				numbers = numbers[copy(dst[start+from:start+to], numbers)+1:]
			}
		}
		return dst
	}

	since := r.newCheckpoint()
	dst = appendRedacted()
	if !r.testAndMarkSeen(shape) {
		return dst
	}

	// If a number is missing, it is part of a private value, and the next such text has a new value.
	out := borrowString(dst[start:])
	r.numbers = appendNumbers(r.numbers[:0], s)
	n := len(r.numbers)
	if r.numbers = appendNumbers(r.numbers, out); bytes.Equal(r.numbers[:n], r.numbers[n:]) {
		r.storeCache(cache, shape, out, since)
	}
	return dst
}

func appendShape(dst []byte, s string) []byte {
	dst = append(dst, s...)
	shape := dst[len(dst)-len(s):]
	for from, to := range changingNumbers(s) {
		for i := from; i < to; i++ {
			if isDigit(s[i]) {
				shape[i] = '0'
			}
		}
	}
	return dst
}

// appendNumbers appends the changing numbers of s, each with a blank after it.
func appendNumbers(dst []byte, s string) []byte {
	for from, to := range changingNumbers(s) {
		dst = append(append(dst, s[from:to]...), ' ')
	}
	return dst
}

// mayHoldChangingNumber reports whether a private value has digits that are not part of a word, as those of ctrl1 are.
func mayHoldChangingNumber(value string) bool {
	for from, to := range runsOf(value, isDigit) {
		before, after := byteAt(value, from-1), byteAt(value, to)
		if (!isLetter(before) || before == 'T') && before != '-' && (!isLetter(after) || after == 'T' || after == 'Z') {
			return true
		}
	}
	return false
}

// changingNumbers iterates over the start and end of the numbers in line s whose digits decide nothing: its times with
// their dates, its uptime, PIDs and counters, and its five-digit ports, most of which are ephemeral.
//
//	ziti[5461]: (5461)[    18019.400]    INFO … at 19:32:09.475 from tcp:100.64.0.1:37498, attempt 12
func changingNumbers(s string) iter.Seq2[int, int] {
	return func(yield func(from, to int) bool) {
		for i := 0; i < len(s); i++ {
			if !isDigit(s[i]) || i > 0 && !precedesNumber[s[i-1]] {
				continue
			}
			from, to, isChanging := changingNumberAt(s, i)
			if isChanging && !yield(from, to) {
				return
			}
			i = to
		}
	}
}

// precedesNumber marks the bytes after which such a number can start.
var precedesNumber = [256]bool{' ': true, '\t': true, '"': true, '(': true, '[': true, ':': true, '=': true, 'T': true}

// changingNumberAt returns the start and end of the number whose digits start at s[i], and whether it is one of those.
func changingNumberAt(s string, i int) (from, to int, isChanging bool) {
	before := byteAt(s, i-1)
	to = digitsEnd(s, i)

	const date = "0000-00-00T"
	hour := i
	if to-i == len("2026") && before != 'T' && before != ':' && startsWithShape(s[i:], date) {
		hour += len(date)
	}
	if end, isTime := timeOfDayEnd(s, hour); isTime {
		return i, end, before != ':' && !continuesNumber(byteAt(s, end)) // not fd00:10:20:30
	}

	after, digits := byteAt(s, to), to-i
	switch {
	case after == '.' && startsWithShape(s[to:], ".000]"): // an uptime
		return i, to + len(".000"), before == '[' || before == ' '
	case before == ':':
		isPort := digits == 5 && byteAt(s, i-2) != '"'
		return i, to, (isPort || isCounter(s, i, to)) && !continuesNumber(after)
	case before == '[' && after == ']', before == '(' && after == ')':
		isPID := before == '[' && isWordByte(byteAt(s, i-2)) || byteAt(s, to+1) == '['
		return i, to, isPID && digits <= len("4194304")
	}
	return i, to, isShortCount(s, i, to)
}

// isShortCount reports whether s[from:to] stands alone after a word. A longer number, or one in groups, may be a code
// or a phone number.
func isShortCount(s string, from, to int) bool {
	before, after := byteAt(s, from-1), byteAt(s, to)
	followsWord := (before == ' ' || before == '=') && isLetter(byteAt(s, from-2))
	isLast := !isWordByte(after) && strings.IndexByte(`\[`, after) < 0 && !isDigit(byteAt(s, to+1))
	return followsWord && isLast && to-from < minUnknownDigits && (after != '.' || byteAt(s, to+1) <= ' ')
}

// timeOfDayEnd returns the end of a time such as 19:32:09 or 19:32:09.475 that starts at s[from].
func timeOfDayEnd(s string, from int) (end int, ok bool) {
	const shape = "00:00:00"
	end = from + len(shape)
	if !startsWithShape(s[from:], shape) || isDigit(byteAt(s, end)) {
		return 0, false
	}
	if startsWithShape(s[end:], ".0") {
		end = digitsEnd(s, end+1)
	}
	return end, true
}

// continuesNumber reports whether c, the byte after a number, makes that number part of an address or an ID.
func continuesNumber(c byte) bool {
	if c == 'Z' { // the zone of a time
		return false
	}
	return c == ':' || c == '.' || isWordByte(c)
}

// counterKeys are the JSON fields whose number differs in every line of a controller that applies Raft entries.
var counterKeys = []string{`"index`, `"term`, `"txId`}

// isCounter reports whether s[from:to] is the value of one of counterKeys, whose quotes a wrapper may have escaped.
//
//	{"func":"…/raft.(*BoltDbFsm).Apply","index":433,"level":"info","msg":"apply log with type …
func isCounter(s string, from, to int) bool {
	const maxDigits = 12 // a longer number may be a payment card
	if from == to || to-from > maxDigits {
		return false
	}
	before := strings.TrimRight(s[:from], `\":`)
	return slices.ContainsFunc(counterKeys, func(key string) bool { return strings.HasSuffix(before, key) })
}

func digitsEnd(s string, i int) int {
	for i < len(s) && isDigit(s[i]) {
		i++
	}
	return i
}
