package format

import (
	"strings"

	"zlog/internal/event"
)

// Golog is Go's standard logger, and slog where nobody set it up, also with a name that a program gave it:
//
//	2026/11/22 19:47:19 ERROR text k="v"
//	RESTY 2026/11/22 19:47:19 ERROR text
var Golog = Format{Name: "go-log", Begins: digits + capitals, Cut: cutGolog, Read: readGolog, Vague: true,
	Loud: []string{" WARN", " ERROR", " ERRO", " FATAL", " FATA", " PANIC"}}

func cutGolog(line string) (h Head, ok bool) {
	name := loggerName(line)
	s := line[name:]
	if len(s) < 21 || s[4] != '/' || s[10] != ' ' {
		return h, false
	}
	end := strings.IndexByte(s[11:min(len(s), 48)], ' ') + 11
	if end < 19 || !numbers(s[19:end], ".,") && end > 19 {
		return h, false
	}
	h.Time = s[:end]
	level, rest, _ := goLevel(s[end+1:])
	h.Level, h.End = level, len(line)-len(rest)
	return h, true
}

// loggerName says how long the name is, in capitals, that stands before all lines of one of Go's loggers. Pods and hosts have small letters.
func loggerName(s string) int {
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

// goLevel reads the level that slog's default handler writes behind the time, WARN or WARN+2, and gives what follows; false if there is none.
func goLevel(s string) (event.Level, string, bool) {
	word, rest, _ := strings.Cut(s, " ")
	switch word { // as the commands of zrok cut them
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

// readGolog reads the line; the level and the pairs at its end are what slog's default handler adds. The flags of Go's logger may put the
// file, or a name that all its lines have, before them.
func readGolog(ev *event.Event, s, more string) string {
	s = s[loggerName(s):]
	_, s, _ = strings.Cut(s, " ")
	_, s, _ = strings.Cut(s, " ")
	ev.Msg = s
	l, rest, ok := goLevel(s)
	if place, after, named := strings.Cut(s, ": "); !ok && named && strings.IndexByte(place, ' ') < 0 {
		if l, rest, ok = goLevel(after); ok && IsPlace(place) {
			ev.File = place
		}
	}
	if !ok {
		return belowValues(ev, more)
	}
	ev.Level, ev.Msg = l, rest
	for i := 0; i < len(rest) && i < 4096; {
		space := strings.IndexByte(rest[i:], ' ')
		if space < 0 {
			break
		}
		i += space + 1
		key, _, ok := strings.Cut(rest[i:], "=")
		if ok && IsWord(key) && pairs(ev, rest[i:], true) {
			ev.Msg = strings.TrimRight(rest[:i], " ")
			break
		}
	}
	return belowValues(ev, more)
}
