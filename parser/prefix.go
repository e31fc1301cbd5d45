package parser

import (
	"bytes"
	"html"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/parser/format"
)

// prefixLearner removes arbitrary prefixes from lines, since no list of them could be complete. It finds a record in a
// line by the record's own format, and remembers the pattern of what precedes it. Lines without a recognizable
// record, such as those of a crash dump, are cut where a remembered pattern ends.
//
//	ziti-controller-0 ziti-controller {"file":…}                      stern
//	logs/ctrl1.log:17:{"file":…}                                      grep -Hn
//	Dez 22 19:32:09 ctrl1 daemon.info ziti[701]: panic: …
//	Sun Nov 22 19:32:09 2026 daemon.err ziti[701]: {"file":…}         OpenWrt's logread
//	2026-11-22T19:32:09Z {container="ziti", pod="ctrl1"} {"file":…}   logcli
type prefixLearner struct {
	patterns   [][]byte // most recently used first
	pattern    []byte   // buffer for the current line's pattern
	text       []byte   // buffer for an unquoted record
	names      [][]byte
	last       []byte // the previous prefix, whose time and names are in lastParsed
	lastParsed unwrappedLine
	serial     bool        // the names in the prefixes are not those of hosts; see hasSerialPrefixes
	endsInKey  bool        // the previous prefix ends in a key, such as MESSAGE=
	reportAs   wrapperKind // the wrapper that the previous prefix is reported as
}

// anonymousIdent stands in for the process name of lines whose prefix names none. It distinguishes them from lines
// without a prefix.
var anonymousIdent = []byte(">")

// Limits on the search for a record behind a prefix.
const (
	maxPrefixBytes    = 1024 // maximum offset at which a record may start
	maxPrefixTries    = 24   // candidate offsets tried per line
	maxPrefixPatterns = 8    // patterns remembered
	maxPrefixNames    = 5    // a prefix with more words is a sentence, not a list of names
)

// unwrapPrefix removes whatever precedes the record in a line; see prefixLearner.
func (u *unwrapper) unwrapPrefix(line []byte, w *unwrappedLine) bool {
	if bytes.HasPrefix(line, []byte(`{"`)) { // a record inside a JSON object is not behind a prefix
		return false
	}

	prefixes := &u.prefixes
	for i, pattern := range prefixes.patterns {
		n := matchPrefix(line, pattern)
		if n > 0 && u.classifier.isRecognized(line[n:]) {
			prefixes.moveToFront(i)
			return prefixes.fillUnwrappedLine(u, line, n, line[n:], w)
		}
	}

	if n, payload := prefixes.findRecord(&u.classifier, line); n > 0 {
		if endsInQuote(line[:n]) && u.unwrapQuoted(line, &unwrappedLine{}) {
			return false // an envelope, which also has text after the record
		}
		if onlyQuotes(line[:n], payload) {
			return false
		}
		prefixes.learn(line[:n])
		w.decoded = len(payload) > 0 && &payload[0] != &line[n]
		return prefixes.fillUnwrappedLine(u, line, n, payload, w)
	}

	// The line has no record, so cut it where the longest known pattern ends.
	longest := 0
	for _, pattern := range prefixes.patterns {
		longest = max(longest, matchPrefix(line, pattern))
	}
	return longest > 0 && prefixes.fillUnwrappedLine(u, line, longest, line[longest:], w)
}

// onlyQuotes reports whether the text before a routine record is a failure, such as that of a probe with its output.
func onlyQuotes(before, record []byte) bool {
	return !mayBeWarning(record) && quotingError().Match(before)
}

var quotingError = textutil.LazyRegexp(
	`[a-z] failed\b|[Ff]ailed to |\b(?:[Ee]rror|Warning):? +\w+ +[A-Za-z]+ +[a-z]+\b`)

// endsInQuote reports whether a prefix ends with a quotation mark, ignoring spaces.
func endsInQuote(prefix []byte) bool {
	prefix = bytes.TrimRight(prefix, " ")
	return bytes.HasSuffix(prefix, []byte(`"`)) || bytes.HasSuffix(prefix, []byte("'"))
}

// findRecord returns the offset and text of the record in a line. The offset is 0 if there is none.
func (l *prefixLearner) findRecord(c *classifier, line []byte) (int, []byte) {
	tries := 0
	for i := 1; i < min(len(line), maxPrefixBytes) && tries < maxPrefixTries; i++ {
		switch b := line[i]; {
		case b == '{' || b == '[' || b == '(':
		case b != ' ' && len(format.CandidatesForFirstByte(b)) > 0:
			if isNameByte(line[i-1]) {
				continue
			}
		default:
			continue
		}

		payload := line[i:]
		if line[i] == '{' {
			payload = trimClosingSuffix(line[:i], trimAfterObject(l.unquote(payload)))
		}
		if len(payload) == 0 {
			continue
		}

		inQuotes := bytes.Count(line[:i], []byte(`"`))%2 == 1
		wasUnescaped := &payload[0] != &line[i]
		isQuotedObject := line[i-1] == '"' && wasUnescaped // "{\"level\":…}"
		if inQuotes && !isQuotedObject {
			continue // inside another program's quoted message
		}

		tries++
		switch s := c.classify(payload); s.kind {
		case kindUnknown:
			// It may be another collector's JSON wrapper.
			if bytes.HasPrefix(payload, []byte(`{"`)) && event.IsJSONBytes(bytes.TrimRight(payload, " \t\r")) {
				return i, payload
			}
		case kindBlank, kindDump:
		case kindText:
			if s.unambiguous {
				return i, payload
			}
		case kindJSON:
			if event.IsJSONBytes(bytes.TrimRight(payload, " \t\r")) {
				return i, payload
			}
		}
	}
	return 0, nil
}

// trimAfterObject removes what follows the JSON object at the start of p, such as a comma, a table border or a quote.
func trimAfterObject(p []byte) []byte {
	if len(p) == 0 || p[0] != '{' || p[len(p)-1] == '}' {
		return p
	}
	if i := bytes.LastIndexByte(p, '}'); event.IsJSONBytes(p[:i+1]) {
		return p[:i+1]
	}
	return p
}

// trimClosingSuffix removes the end of a payload that closes what its prefix opened: markup, a table row or brackets.
func trimClosingSuffix(prefix, payload []byte) []byte {
	prefix = bytes.TrimSpace(prefix)
	switch {
	case len(prefix) == 0:
	case prefix[0] == '<' && prefix[len(prefix)-1] == '>':
		if i := bytes.Index(payload, []byte("</")); i >= 0 {
			return []byte(html.UnescapeString(string(payload[:i])))
		}
	case prefix[len(prefix)-1] == '(':
		return bytes.TrimSuffix(trimTrailingSpace(payload), []byte(")"))
	case prefix[0] == '|' && prefix[len(prefix)-1] == '|':
		return bytes.TrimSuffix(trimTrailingSpace(payload), []byte(" |"))
	case bytes.Count(prefix, []byte("{")) > bytes.Count(prefix, []byte("}")):
		if i := bytes.LastIndexByte(payload, '}'); i >= 0 && !event.IsJSONBytes(payload) {
			payload = payload[:i]
			if bytes.HasSuffix(prefix, []byte(`"`)) {
				payload = bytes.TrimSuffix(payload, []byte(`"`))
			}
		}
	}
	return payload
}

// unquote unescapes a JSON object whose quotes were escaped with backslashes, or doubled as in CSV.
func (l *prefixLearner) unquote(p []byte) []byte {
	switch {
	case bytes.HasPrefix(p, []byte(`{\"`)):
		l.text, _ = appendUnescaped(l.text[:0], p)
	case bytes.HasPrefix(p, []byte(`{""`)):
		l.text = append(l.text[:0], p[:bytes.LastIndexByte(p, '}')+1]...)
		l.text = bytes.ReplaceAll(l.text, []byte(`""`), []byte(`"`))
	default:
		return p
	}
	return l.text
}

// learn remembers the pattern of a prefix, in which any word matches any other, as does any run of spaces.
func (l *prefixLearner) learn(prefix []byte) {
	l.pattern = l.pattern[:0]
	for i, b := range prefix {
		switch {
		case isNameByte(b) && len(prefix) > 1: // the + or - of a diff is not a name
			b = 'w'
		case b == '\t':
			b = ' '
		}

		n := len(l.pattern)
		repeats := n > 0 && l.pattern[n-1] == b
		if repeats && b == 'w' {
			continue
		}
		// Trailing spaces are counted exactly, so that the payload keeps its indentation.
		if repeats && b == ' ' && len(bytes.TrimRight(prefix[i:], " \t")) > 0 {
			continue
		}
		l.pattern = append(l.pattern, b)
	}

	for i, known := range l.patterns {
		if bytes.Equal(known, l.pattern) {
			l.moveToFront(i)
			return
		}
	}

	if len(l.patterns) < maxPrefixPatterns {
		l.patterns = append(l.patterns, nil)
	}
	last := len(l.patterns) - 1
	l.patterns[last] = bytes.Clone(l.pattern)
	l.moveToFront(last)
}

func (l *prefixLearner) moveToFront(i int) {
	pattern := l.patterns[i]
	copy(l.patterns[1:], l.patterns[:i])
	l.patterns[0] = pattern
}

// matchPrefix returns the length of the prefix of line that matches a learned pattern, or 0. If the line ends with the
// prefix, trailing spaces may be missing.
func matchPrefix(line, pattern []byte) int {
	i := 0
	for k, b := range pattern {
		onlySpacesLeft := len(bytes.TrimLeft(pattern[k:], " ")) == 0
		switch {
		case i == len(line):
			if onlySpacesLeft {
				return i
			}
			return 0
		case b == 'w':
			if !isNameByte(line[i]) {
				return 0
			}
			for i < len(line) && isNameByte(line[i]) {
				i++
			}
		case b == ' ':
			if !isSpaceOrTab(line[i]) {
				return 0
			}
			i++
			if onlySpacesLeft {
				continue // further spaces are the payload's indentation
			}
			for i < len(line) && isSpaceOrTab(line[i]) {
				i++
			}
		case line[i] != b:
			return 0
		default:
			i++
		}
	}
	return i
}

// isNameByte reports whether b can be part of a name, number, date or path. All non-ASCII bytes can.
func isNameByte(b byte) bool {
	return isDigit(b) || isLetter(b) || b >= 0x80 ||
		b == '-' || b == '_' || b == '.' || b == '/' || b == '@' || b == '+'
}

// fillUnwrappedLine stores the payload in w, along with the time and names from the prefix line[:n].
func (l *prefixLearner) fillUnwrappedLine(u *unwrapper, line []byte, n int, payload []byte, w *unwrappedLine) bool {
	w.payload = trimClosingSuffix(line[:n], payload)
	w.decoded = w.decoded || len(w.payload) != len(payload)
	if !bytes.Equal(l.last, line[:n]) { // consecutive lines often have the same prefix
		l.last = append(l.last[:0], line[:n]...)
		l.lastParsed = unwrappedLine{}
		l.parseTimeAndStream(u, l.last, &l.lastParsed)
	}

	w.at = l.lastParsed.at
	w.stream = l.lastParsed.stream
	w.ident = l.lastParsed.ident
	return true
}

// parseTimeAndStream extracts the time and the stream name from a prefix. The name is the value of a label that
// shippers use, or else the second-to-last word that can be a name; the last is the process.
func (l *prefixLearner) parseTimeAndStream(u *unwrapper, line []byte, w *unwrappedLine) {
	l.names = l.names[:0]
	var labeled []byte
	rank := len(event.ShipperNodeFields)

	prefix := line
	for len(prefix) > 0 {
		if at, size, _, _ := u.classifier.parseTimestamp(prefix); size > 0 {
			prefix = prefix[size:]
			if w.at.clock == event.ClockNone {
				w.at = at
			}
			continue
		}
		if w.at.clock == event.ClockNone {
			if at, rest, ok := parseCtime(prefix); ok {
				w.at = at
				prefix = rest
				continue
			}
			if at, rest, ok := parseSyslogTime(prefix); ok {
				w.at = at
				prefix = rest
				continue
			}
		}

		end := wordOrTimeEnd(prefix)
		if end == 0 {
			prefix = prefix[1:]
			continue
		}

		word := prefix[:end]
		prefix = prefix[end:]
		value, isKey := bytes.CutPrefix(prefix, []byte("="))
		switch {
		case isKey:
			value = bytes.TrimLeft(value, `"`)
			end = 0
			for end < len(value) && isNameByte(value[end]) {
				end++
			}
			if r := l.labelRank(string(word)); r < rank && end > 0 {
				labeled = value[:end]
				rank = r
			}
			prefix = value[end:]
		case isTimeOfDay(word):
			l.names = l.names[:max(0, len(l.names)-1)] // the previous word was a month
		case string(prefix) == "(": // a type around the record, as in the OpenTelemetry Collector's "Body: Str(…)"
		case mayBeHostOrProcessName(word):
			l.names = append(l.names, word)
		}
	}

	l.nameStream(line, labeled, w)
}

// wordOrTimeEnd returns the length of the word at the start of p. A time such as 19:32:09 is one word.
func wordOrTimeEnd(p []byte) int {
	for i, b := range p {
		if isNameByte(b) {
			continue
		}
		isColonOfTime := b == ':' && isDigit(p[0]) && i+1 < len(p) && isDigit(p[i+1])
		if !isColonOfTime {
			return i
		}
	}
	return len(p)
}

// nameStream sets the stream and the process of w from the names in its prefix, or from the value of a label.
func (l *prefixLearner) nameStream(line, labeled []byte, w *unwrappedLine) {
	if len(l.names) > maxPrefixNames || l.serial {
		l.names = l.names[:0]
	}

	l.reportAs = wrapPrefix
	w.ident = anonymousIdent
	end := bytes.TrimRight(line, " ")
	l.endsInKey = bytes.IndexAny(end, ":=") == len(end)-1 || bytes.HasSuffix(end, []byte("("))

	if len(l.names) > 0 && bytes.HasPrefix(line, l.names[0]) {
		switch rest := line[len(l.names[0]):]; {
		case bytes.HasPrefix(rest, []byte(":")):
			l.reportAs = wrapNamed
		case bytes.HasPrefix(rest, []byte(" ")) && !bytes.ContainsAny(rest, "[({<|>="):
			l.reportAs = wrapStern
		}
	}

	switch k := len(l.names); {
	case labeled != nil:
		w.stream = labeled
	case k == 1:
		w.stream = l.names[0]
	case k > 1:
		w.stream = l.names[k-2]
		w.ident = l.names[k-1]
	}
}

// labelRank returns how reliably the label with the given key names the stream. Lower is better, as for the indexes of
// event.ShipperNodeFields.
func (l *prefixLearner) labelRank(key string) int {
	if strings.HasSuffix(key, ".service") {
		return 0
	}
	return fieldNameRank(event.ShipperNodeFields, key)
}

// isTimeOfDay reports whether word starts with a time such as 19:32:09.
func isTimeOfDay(word []byte) bool {
	_, ok := parseTimeOfDay(word)
	return ok
}

// mayBeHostOrProcessName reports whether a word in a prefix can be a host, container or process name. Numbers, log
// levels, stdout and stderr, and source file names cannot.
func mayBeHostOrProcessName(word []byte) bool {
	if !bytes.ContainsFunc(word, func(r rune) bool { return r|0x20 >= 'a' && r|0x20 <= 'z' }) ||
		bytes.Contains(word, []byte(".go:")) {
		return false
	}

	if i := bytes.IndexByte(word, ':'); i > 0 {
		word = word[:i]
	}
	_, level, found := bytes.Cut(word, []byte(".")) // daemon.info
	if !found {
		level = word
	}

	switch strings.ToLower(string(level)) {
	case "f", "notice", "crit", "alert", "emerg", "stdout", "stderr", "utc", "gmt", "am", "pm", "data", "description":
		return false
	}
	if slices.ContainsFunc(
		event.ShipperLineFields,
		func(key string) bool { return strings.EqualFold(key, string(word)) },
	) {
		return false
	}
	return event.ParseLevel(string(level)) == event.LevelUnknown
}

func isDigits(p []byte) bool {
	return len(p) > 0 && bytes.IndexFunc(p, func(r rune) bool { return r < '0' || r > '9' }) < 0
}
