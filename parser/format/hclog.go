package format

import (
	"strings"
	"unicode/utf8"

	"zlog/internal/data/event"
)

// Hclog is the format of HashiCorp's hclog, which the Raft library uses:
//
//	2026-11-22T19:22:42.208Z [INFO]  raft: election won: term=2 tally=1
var Hclog = Format{
	Name:           "hclog",
	FirstBytes:     digits + "[",
	CutHeader:      cutHclog,
	ParseLine:      parseHclog,
	WarningMarkers: []string{"[WARN] ", "[ERROR] "},
}

// cutHclog reads the timestamp and the level. Without a timestamp, only the lines of Raft's own module are accepted.
func cutHclog(line string) (h Header, ok bool) {
	tail := line[:min(len(line), 48)]
	if !strings.HasPrefix(line, "[") {
		if len(line) < 28 || line[10] != 'T' {
			return h, false
		}
		h.Time, tail, _ = strings.Cut(tail, " ")
		if !strings.HasPrefix(tail, "[") || strings.LastIndexAny(h.Time, "Z+-") < len("2026-11-22T") { // no zone
			return h, false
		}
		h.End = len(h.Time) + len(" ")
	}
	word, rest, ok := strings.Cut(strings.TrimPrefix(tail, "["), "] ")
	if !ok || tail[0] != '[' {
		return h, false
	}
	// Many programs start a line with [INFO], so a line without a time must name Raft.
	if h.Time == "" && !strings.HasPrefix(strings.TrimLeft(rest, " "), "raft") {
		return h, false
	}
	switch word {
	case "TRACE", "DEBUG", "INFO", "WARN", "ERROR":
		h.Level, h.End = event.ParseLevel(word), h.End+len("[]")+len(word)
		return h, true
	}
	return h, false
}

// parseHclog parses a line of the form `time [LEVEL] module: msg: k=v k2="v 2"`. The module is optional. It is stored
// in the field @module, its name in hclog's JSON format.
func parseHclog(ev *event.Event, s, more string) string {
	h, _ := cutHclog(s)
	ev.Level, s = h.Level, strings.TrimLeft(s[h.End:], " ")
	if module, rest, ok := strings.Cut(s, ": "); ok && IsIdentifierLike(module) && !parsePairs(ev, rest, false) {
		ev.Add("@module", module)
		s = rest
	}
	ev.Msg = strings.TrimSuffix(s, ":")
	from := 0
	for range 64 { // bounded, because each attempt may scan the whole line
		i := strings.Index(s[from:], ": ")
		if i < 0 {
			break
		}
		from += i
		if parsePairs(ev, s[from+2:], true) {
			ev.Msg = s[:from]
			break
		}
		from += 2
	}
	return parseMultilineValues(ev, more)
}

// parseMultilineValues adds the multi-line values that hclog and the zrok CLI print below a record to ev, and returns
// the remaining lines:
//
//	error=
//	| not found
//	| name must be unique
func parseMultilineValues(ev *event.Event, s string) (rest string) {
	var key string
	var value []string
	end := func() {
		if key != "" {
			ev.Add(key, strings.Join(value, "\n"))
		}
		key, value = "", nil
	}
	defer end()
	for s != "" {
		line, after, _ := strings.Cut(s, "\n")
		text := strings.TrimSpace(line)
		name, isKey := strings.CutSuffix(text, "=")
		bar, size := utf8.DecodeRuneInString(text)
		switch {
		case key != "" && (bar == '|' || bar == '│'):
			value = append(value, strings.TrimPrefix(text[size:], " "))
		case isKey && IsIdentifierLike(name):
			end()
			key = name
		default:
			return s
		}
		s = after
	}
	return ""
}
