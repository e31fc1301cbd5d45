package redact

import (
	"slices"
	"strings"
)

// A long number in a field may be that of a card, a phone or a device, and a precise decimal may be a position. Level
// Strict replaces them unless the field is known to hold a time, a size, a counter or a statistic.

var (
	// fieldNumbersPattern captures a key, its closing quote, and its number or list of numbers.
	fieldNumbersPattern = newLazyRegexp(`([A-Za-z_][\w.-]*)(\\*["']|) *[:=] *((?:\[ ?)*(?:\\*["'])?` +
		`(?:-?\d[\d.]*(?:[eE]\+?\d+)?[\]\\"']*[, ] ?[\[\\"']*)*-?\d[\d.]*(?:[eE]\+?\d+)?)`)

	// identifyingNumberPattern matches a number that is too long to be a scalar, or that has four decimals or more.
	identifyingNumberPattern = newLazyRegexp(`-?(?:\d+\.\d{4,}|\d{9,}(?:\.\d+)?)(?:[eE]\+?\d+)?`)

	// durationWords and measureWords mark a field as a measure. OpenZiti logs durations in nanoseconds.
	durationWords = newStringSet(`time timestamp timespan timeout timeouts interval duration delay latency lifetime
		elapsed uptime threshold silence backoff since ttl age grace period remaining took wait waited rtt lag skew`)
	measureWords = newStringSet(`ns nanos us ms millis sec secs seconds size bytes length len limit offset count total
		usage rx tx index idx term seq sequence cost rate mean min max stddev variance p version sum avg average
		median`)

	// identifierWords end the key of a number that is no duration, whatever its other words.
	identifierWords = newStringSet(`id ids number code key token phone user account card lat lon latitude longitude`)
)

// redactFieldNumbers replaces the identifying numbers in the unknown fields of line, whatever its format. A number in
// JSON becomes a string.
func (r *Redactor) redactFieldNumbers(line string) string {
	sp := splicer{src: line}
	for at := 0; ; {
		start, end := nextLongDigitRun(line, at)
		if start < 0 {
			return sp.finish()
		}

		const maxField = 256
		from := max(sp.last, start-maxField)
		at = end
		for at < len(line) && strings.IndexByte(numberListBytes, line[at]) >= 0 {
			at++
		}
		for _, m := range fieldNumbersPattern.get().FindAllStringSubmatchIndex(line[from:at], -1) {
			key, quote := line[from+m[2]:from+m[3]], line[from+m[4]:from+m[5]]
			if from+m[7] >= end && !isMeasureKey(key, line) {
				r.replaceNumbers(&sp, from+m[6], from+m[7], quote)
			}
		}
	}
}

const numberListBytes = `0123456789.eE+-, []\"'`

// replaceNumbers replaces the identifying numbers in the value sp.src[from:to]. quote is that of the value's key.
func (r *Redactor) replaceNumbers(sp *splicer, from, to int, quote string) {
	if at := strings.IndexByte(sp.src[from:to], '"'); quote == "" && at > 0 && isDigit(sp.src[from]) {
		// The key is part of a string in a list, as in ["port:443",123456789].
		text := strings.TrimRight(sp.src[from:from+at], `\`)
		r.replaceNumbers(sp, from, from+len(text), "")
		from, quote = from+at+1, sp.src[from+len(text):from+at+1]
	}
	for _, m := range identifyingNumberPattern.get().FindAllStringIndex(sp.src[from:to], -1) {
		start, end := from+m[0], from+m[1]
		number := sp.src[start:end]
		whole, _, _ := strings.Cut(number, ".")
		isRound := strings.HasSuffix(whole, "000000") // a setting
		next := byteAt(sp.src, end)
		isPartOfWord := sp.src[start-1] == '.' || isWordByte(next) || strings.HasPrefix(sp.src[end:], "µ") ||
			(next == '.' || next == '-') && isWordByte(byteAt(sp.src, end+1))
		if isRound || isPartOfWord || timeNumberPattern.get().MatchString(whole) || r.isExempt(Word, number) {
			continue
		}

		alias := r.replaceValue(Word, number)
		if !isInString(sp.src[from:start]) {
			alias = quote + alias + quote
		}
		sp.replace(start, end, alias)
	}
}

// isInString reports whether value, the start of a field's value, has an open quote.
func isInString(value string) bool {
	return (strings.Count(value, `"`)+strings.Count(value, "'"))%2 == 1
}

// nextLongDigitRun returns the first run of digits in s[from:] that could belong to an identifying number, or -1. It
// spares most lines the search for fields.
func nextLongDigitRun(s string, from int) (start, end int) {
	for start = from; start < len(s); start = end + 1 {
		if end = digitsEnd(s, start); end-start < 4 {
			continue
		}
		isFraction := byteAt(s, start-1) == '.' && !followsSeconds(s, start)
		isLong := end-start >= 9 && !isWordByte(byteAt(s, start-1)) && byteAt(s, start-1) != '.'
		if (isFraction || isLong) && (!isWordByte(byteAt(s, end)) || lowerByte(s[end]) == 'e') {
			return start, end
		}
	}
	return -1, -1
}

// followsSeconds reports whether s[i] starts the fraction of a time of day.
func followsSeconds(s string, i int) bool {
	const shape = "00:00:00."
	return i >= len(shape) && startsWithShape(s[i-len(shape):], shape)
}

// isMeasureKey reports whether key, a field of line, names one of OpenZiti's counters, ends in a measure as m1_rate
// does, or has a duration among its words as timeSinceLastResponse does.
func isMeasureKey(key, line string) bool {
	isGauge := key == "value" && strings.Contains(line, "metric")
	if isGauge || hasAnySuffix(normalizeKey(key), "connid", "txid", "nextdial", "stddev") {
		return true
	}

	words := wordsOfKey(key)
	if len(words) == 0 || identifierWords[words[len(words)-1]] {
		return false
	}
	isDuration := slices.ContainsFunc(words, func(w string) bool { return durationWords[w] })
	return isDuration || measureWords[words[len(words)-1]]
}
