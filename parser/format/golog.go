package format

import (
	"strings"

	"zlog/internal/data/event"
)

// Golog is the format of Go's log package and of slog's default handler, with an optional logger prefix:
//
//	2026/11/22 19:47:19 ERROR text k="v"
//	RESTY 2026/11/22 19:47:19 ERROR text
var Golog = Format{
	Name:           "go-log",
	FirstBytes:     digits + capitals,
	CutHeader:      cutGolog,
	ParseLine:      parseGolog,
	Ambiguous:      true,
	WarningMarkers: []string{" WARN", " ERROR", " ERRO", " FATAL", " FATA", " PANIC"},
}

func cutGolog(line string) (h Header, ok bool) {
	name := loggerPrefixLen(line)
	s := line[name:]
	if len(s) < 21 || s[4] != '/' || s[10] != ' ' {
		return h, false
	}
	end := strings.IndexByte(s[11:min(len(s), 48)], ' ') + 11
	if end < 19 || !isNumeric(s[19:end], ".,") && end > 19 {
		return h, false
	}
	h.Time = s[:end]
	level, rest, _ := cutSlogLevel(s[end+1:])
	h.Level, h.End = level, len(line)-len(rest)
	return h, true
}

// loggerPrefixLen returns the length of an upper-case logger prefix such as "RESTY ", or 0 if s has none. Pod and host
// names are not mistaken for one, because they are lower case.
func loggerPrefixLen(s string) int {
	for i := range min(len(s), 16) {
		if s[i] == ' ' && i > 1 {
			return i + 1
		}
		if s[i] < 'A' || s[i] > 'Z' {
			break
		}
	}
	return 0
}

// cutSlogLevel parses a leading level as slog's default handler writes it, such as WARN or WARN+2. It returns the level
// and the rest of s, and reports whether a level was found.
func cutSlogLevel(s string) (event.Level, string, bool) {
	word, rest, _ := strings.Cut(s, " ")
	switch word { // abbreviations used by the zrok CLI
	case "DEBU":
		return event.LevelDebug, rest, true
	case "ERRO":
		return event.LevelError, rest, true
	case "FATA":
		return event.LevelFatal, rest, true
	}
	if word == "" || word != strings.ToUpper(word) || strings.HasPrefix(word, "ERR+") || word == "ERR" {
		return 0, s, false
	}
	l := event.ParseLevel(word)
	return l, rest, l != event.LevelUnknown
}

// parseGolog parses a Golog line. slog's default handler adds a level and trailing key=value pairs. The logger's flags
// may put a source file or a prefix before the level.
func parseGolog(ev *event.Event, s, more string) string {
	s = s[loggerPrefixLen(s):]
	_, s, _ = strings.Cut(s, " ")
	_, s, _ = strings.Cut(s, " ")
	ev.Msg = s
	l, rest, ok := cutSlogLevel(s)
	if place, after, named := strings.Cut(s, ": "); !ok && named && strings.IndexByte(place, ' ') < 0 {
		if l, rest, ok = cutSlogLevel(after); ok && IsSourceLocation(place) {
			ev.File = place
		}
	}
	if !ok {
		return parseMultilineValues(ev, more)
	}
	ev.Level, ev.Msg = l, rest
	for i := 0; i < len(rest) && i < 4096; {
		space := strings.IndexByte(rest[i:], ' ')
		if space < 0 {
			break
		}
		i += space + 1
		key, _, ok := strings.Cut(rest[i:], "=")
		if ok && IsIdentifierLike(key) && parsePairs(ev, rest[i:], true) {
			ev.Msg = strings.TrimRight(rest[:i], " ")
			break
		}
	}
	return parseMultilineValues(ev, more)
}
