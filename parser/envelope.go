package parser

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"zlog/internal/data/event"
	"zlog/parser/format"
)

// envelope unwraps a log line that is a quoted string inside another line, whatever the syntax around it:
//
//	time="2026-11-22T19:32:09Z" level=info msg="[70329.476]    INFO …" host=ctrl1     logfmt
//	{"hostname":"ctrl1","severity":"info","msg":" {\"level\":\"error\",…}"}            rsyslog
//	{'host': 'ctrl1', 'message': 'panic: runtime error: …'}                            Python
//	{"labels":{"pod":"ctrl1"},"line":"2026-11-22T19:32:09Z stderr F {\"level\":…}"}    Loki over CRI
//
// The string is identified by its content. Its key is then remembered, so that lines that are not records themselves,
// such as stack frames, are unwrapped too.
type envelope struct {
	fields []envelopeField // fields of the current line
	text   []byte          // the decoded string

	learned bool
	key     string // the key under which the last record was found; may be empty
	width   int    // number of fields in the last line that held a record
	caller  []byte // function that logged the last such line, if it names one
	padded  bool   // the record began with a space; rsyslog keeps the one that follows the tag
}

// envelopeField is a value in an envelope. Its slices point into the line.
type envelopeField struct {
	parent, key []byte // empty if the value has no key
	value       []byte // still escaped, without the quotes
	quote       byte   // 0 for a bare word
	start       int    // offset of the value or its opening quote
}

// maxEnvelopeFields bounds the work spent on one line.
const maxEnvelopeFields = 256

// unwrapQuoted unwraps a log line that is a quoted string inside another line; see envelope.
func (u *unwrapper) unwrapQuoted(line []byte, w *unwrappedLine) bool {
	e := &u.envelope
	if !bytes.ContainsAny(line, `"'`) {
		return false
	}

	e.split(line, &u.classifier)
	i := u.findPayloadField(line)
	if i < 0 {
		return false
	}

	f := &e.fields[i]
	e.text = f.unquote(e.text[:0])
	if line[0] != '{' && onlyQuotes(line[:f.start], e.text) {
		return false
	}

	w.payload = bytes.TrimRight(e.text, "\r\n")
	w.decoded = true
	if e.padded {
		w.payload = bytes.TrimPrefix(w.payload, []byte(" "))
	}
	w.ident = anonymousIdent
	w.bypassFilter = mayBeWarning(w.payload) // the envelope's own level hides the record's from the filter
	u.readEnvelopeTimeAndNode(line, i, w)
	return true
}

// findPayloadField returns the index of the field that holds the log line, or -1.
func (u *unwrapper) findPayloadField(line []byte) int {
	env := &u.envelope
	hasMessage := env.index("msg") >= 0
	// A line that names its calling function is usually a record that merely quotes something. It is an envelope only
	// if it relays the quotation as its whole message, or under a key that shippers use.
	caller := env.value("func", "function")
	isRecord := hasMessage && caller != nil

	for i := range env.fields {
		field := &env.fields[i]
		if field.quote == 0 || len(field.value) < len("panic: x") || isErrorDetailKey(field.key) {
			continue
		}
		relayed := string(field.key) == "msg" && env.level() < event.LevelWarning
		if isRecord && !relayed && !isShipperLineField(field.key) {
			continue
		}
		if _, n, _, _ := u.classifier.parseTimestamp(field.value); n == len(field.value) {
			continue // it differs in every line, which defeats recentKind
		}

		env.text = field.unquote(env.text[:0])
		kind := u.recentKind(env.text)
		if kind == kindUnknown {
			continue
		}
		if kind == kindDump && (isRecord || env.isWarningMessage()) {
			continue // the program reports a panic in its own record, rather than relaying a crash
		}
		if hasMessage && env.index("level") >= 0 && u.isRecordAfterFreeText(env.text) {
			continue // a message may repeat what a remote client sent, which must not pass for a record
		}

		at, _ := format.FindRecord(unsafeString(line[:field.start]))
		if at > 0 || at == 0 && !bytes.HasSuffix(line[:field.start], []byte("=")) {
			return -1 // the quotation is part of a record that begins earlier
		}

		if env.key != string(field.key) {
			env.key = string(field.key)
		}
		env.learned = true
		env.width = len(env.fields)
		env.padded = env.text[0] == ' '
		env.caller = append(env.caller[:0], caller...)
		return i
	}

	// No field holds a record, but the line may have the form of the envelopes before it.
	hasOtherCaller := isRecord && !bytes.Equal(caller, env.caller)
	if !env.learned || hasOtherCaller {
		return -1
	}
	keyIsAmbiguous := hasMessage || env.key == ""
	if keyIsAmbiguous && len(env.fields) != env.width {
		return -1
	}
	return slices.IndexFunc(env.fields, func(field envelopeField) bool {
		return string(field.key) == env.key && (field.quote != 0 || env.key != "")
	})
}

// isShipperLineField reports whether shippers store the log line under this key.
func isShipperLineField(key []byte) bool {
	return fieldNameRank(event.ShipperLineFields, string(key)) < len(event.ShipperLineFields)
}

// isWarningMessage reports whether the line has a message, and a level of warning or above.
func (e *envelope) isWarningMessage() bool {
	return e.index("msg") >= 0 && e.level() >= event.LevelWarning
}

// isRecordAfterFreeText reports whether the record in text is embedded in free text, as when a message quotes it,
// rather than standing alone or inside a known wrapper.
func (u *unwrapper) isRecordAfterFreeText(text []byte) bool {
	text, _, _ = bytes.Cut(bytes.TrimSpace(stripColors(text)), []byte("\n"))
	if u.classifier.classify(text).kind != kindUnknown {
		return false
	}

	probe := u.newProbeUnwrapper()
	k := probe.unwrap(text, &probe.classifier, &unwrappedLine{})
	return k == wrapPrefix || k == wrapQuoted
}

// isErrorDetailKey reports whether a key holds details of a record, which may quote another program's log line or a
// stack.
func isErrorDetailKey(key []byte) bool {
	switch string(key) {
	case "error", "err", "cause", "stack", "stacktrace":
		return true
	}
	return false
}

// readEnvelopeTimeAndNode fills in the time and the node name from the fields other than the payload.
func (u *unwrapper) readEnvelopeTimeAndNode(line []byte, payload int, w *unwrappedLine) {
	env := &u.envelope
	bestRank := len(event.ShipperNodeFields)
	for i := range env.fields {
		field := &env.fields[i]
		if i == payload || len(field.value) == 0 {
			continue
		}

		role := u.roleOf(unsafeString(field.key))
		rank := role.node
		if len(field.parent) > 0 {
			rank = min(rank, u.roleOf(string(field.parent)+"."+string(field.key)).node)
		}
		if rank < bestRank && isValidHostOrServiceName(field.value) {
			w.stream = field.value
			bestRank = rank
		}

		if w.at.clock != event.ClockNone {
			continue
		}
		if role.time {
			w.at = u.classifier.parseTimeField(field.value)
		} else if at, n, _, _ := u.classifier.parseTimestamp(field.value); n == len(field.value) {
			w.at = at
		}
	}

	if prefix := line[:env.fields[payload].start]; w.stream == nil && !bytes.ContainsAny(prefix, `{"'=`) {
		var named unwrappedLine
		u.prefixes.parseTimeAndStream(u, prefix, &named)
		w.stream = named.stream
	}
}

// index returns the index of the first field with the given key, or -1.
func (e *envelope) index(key string) int {
	return slices.IndexFunc(e.fields, func(f envelopeField) bool { return string(f.key) == key })
}

// level returns the envelope's own level.
func (e *envelope) level() event.Level {
	return event.ParseLevel(unsafeString(e.value("level")))
}

// value returns the value of the first of the keys that the line has, or nil.
func (e *envelope) value(keys ...string) []byte {
	for _, key := range keys {
		if i := e.index(key); i >= 0 {
			return e.fields[i].value
		}
	}
	return nil
}

// split tokenizes a line into fields. A token followed by ":", "=" or "=>" is the key of the next token.
func (e *envelope) split(line []byte, stamps *classifier) {
	e.fields = e.fields[:0]
	var parent, key []byte
	for i := 0; i < len(line) && len(e.fields) < maxEnvelopeFields; {
		f, end := nextToken(line, i, stamps)
		if end == i {
			switch line[i] {
			case '{':
				parent, key = key, nil
			case '}':
				parent = nil
			case ',':
				key = nil
			}
			i++
			continue
		}

		i = end
		if rest := bytes.TrimLeft(line[i:], " "); len(rest) > 0 && (rest[0] == ':' || rest[0] == '=') {
			key = f.value
			continue
		}

		f.parent = parent
		f.key = key
		key = nil
		e.fields = append(e.fields, f)
	}
}

// nextToken returns the quoted string, timestamp or word at line[i] and where it ends, which is i if there is none.
// An unterminated string extends to the end of the line and counts as a bare word.
func nextToken(line []byte, i int, stamps *classifier) (envelopeField, int) {
	end := i
	if opensString(line, i) {
		quote := line[i]
		for end++; end < len(line); end++ {
			switch line[end] {
			case '\\':
				end++
			case quote:
				return envelopeField{value: line[i+1 : end], quote: quote, start: i}, end + 1
			}
		}
		return envelopeField{value: line[i:], start: i}, len(line)
	}

	if _, n, _, _ := stamps.parseTimestamp(line[i:]); n > 0 {
		return envelopeField{value: line[i : i+n], start: i}, i + n
	}

	for end < len(line) && isNameByte(line[end]) {
		end++
	}
	return envelopeField{value: line[i:end], start: i}, end
}

// opensString reports whether line[i] is an opening quote. The apostrophe in a word such as "can't" is not.
func opensString(line []byte, i int) bool {
	switch line[i] {
	case '"':
		return true
	case '\'':
		inWord := i > 0 && isNameByte(line[i-1])
		return !inWord || endsWithPythonBytesPrefix(line[:i])
	}
	return false
}

// endsWithPythonBytesPrefix reports whether text ends with the b of a Python bytes literal.
func endsWithPythonBytesPrefix(text []byte) bool {
	rest, ok := bytes.CutSuffix(text, []byte("b"))
	return ok && (len(rest) == 0 || !isNameByte(rest[len(rest)-1]))
}

// unquote appends the field's value to out with the escapes of JSON, Go or Python resolved.
func (f *envelopeField) unquote(out []byte) []byte {
	if f.quote == '"' && !bytes.Contains(f.value, []byte(`\x`)) {
		out, _ = appendUnescaped(out, f.value)
		return out
	}

	for s := unsafeString(f.value); s != ""; {
		plain := strings.IndexByte(s, '\\')
		if plain < 0 {
			return append(out, s...)
		}
		out = append(out, s[:plain]...)
		s = s[plain:]

		r, multibyte, rest, err := strconv.UnquoteChar(s, f.quote)
		switch {
		case err != nil: // an unknown escape stands for its second byte
			rest = s[min(2, len(s)):]
			out = append(out, s[1:len(s)-len(rest)]...)
		case multibyte:
			out = utf8.AppendRune(out, r)
		default:
			out = append(out, byte(r))
		}
		s = rest
	}
	return out
}

// followsQuote reports whether p has a quote that is followed by rest. Quotes are too common to search for.
func followsQuote(p []byte, rest string) bool {
	for from := 0; ; from++ {
		i := bytes.Index(p[from:], []byte(rest))
		if i < 0 {
			return false
		}
		from += i
		if from > 0 && p[from-1] == '"' {
			return true
		}
	}
}

// mayBeEnvelope reports whether a line that looks like a record could be a shipper's envelope with a level and message
// of its own. Unless thorough is set, it rules out lines that name a calling function, as nearly all of OpenZiti's do.
func mayBeEnvelope(p []byte, shape *lineShape, thorough bool) bool {
	switch {
	case shape.kind == kindJSON:
		if shape.format == FormatEvents {
			return false
		}
		return thorough || !hasCallerKey(p)
	case shape.textFormat == &format.Logrus || shape.textFormat == &format.SlogText:
		return thorough || !bytes.Contains(p, []byte(" func="))
	}
	return false
}

// hasCallerKey reports whether the JSON line p names a calling function, as logrus and slog do.
func hasCallerKey(p []byte) bool { return followsQuote(p, `func":`) || followsQuote(p, `function":`) }

// unwrapSupervisorRecord unwraps a line that a supervisor logged as the message of a record of its own:
//
//	2026-11-22T19:32:09.476Z [INFO]  task: panic: runtime error: …
//	2026/11/22 19:32:09 INFO {"level":"error",…}
func (u *unwrapper) unwrapSupervisorRecord(line []byte, shape *lineShape, w *unwrappedLine) bool {
	if shape.textFormat != &format.Golog && shape.textFormat != &format.Hclog {
		return false
	}
	h, _ := shape.textFormat.CutHeader(unsafeString(line))
	if h.Level >= event.LevelWarning {
		return false
	}

	if n, payload := u.prefixes.findRecord(&u.classifier, line); n > 0 {
		// At most the name of a task may come between the level and the record.
		if n > h.End && len(bytes.Fields(line[h.End:n])) > 1 || u.innermostKind(payload) == kindUnknown {
			return false
		}
		u.relaying = true
	}

	*w = unwrappedLine{}
	return u.relaying && u.unwrapPrefix(line, w)
}
