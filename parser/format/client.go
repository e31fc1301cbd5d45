package format

import (
	"strings"

	"zlog/internal/event"
)

// Client is how the C SDK, the tunnelers and the desktop and mobile clients write: as pfxlog does, with some differences.
//
//	(7181)[       10.220]   ERROR ziti-sdk:ziti_ctrl.c:215 ctrl_resp_cb() text       the C SDK, since the program's start
//	[2026-11-22T19:32:09.476Z]    WARN ziti-sdk:ziti.c:1712 version_cb() text        on Windows
//	[2026-11-22T19:32:09:476Z]    INFO tunnel:Provider.swift:12 start() text         on macOS, a colon before the milliseconds
//	[2026-11-22T19:32:09.476Z]  WARN<TAB>Service.Update<TAB>text<TAB>exception       the Windows client's monitor and its window
//	[       10.220] E ziti-sdk:ziti.c:17: text                                       Android
var Client = Format{Name: "ziti-client", Begins: "[(" + untimedBegins, Cut: cutClient, Read: readClient,
	Loud: []string{" WARN", " ERROR", " FATAL", "  WTF", " W", " E"}}

func cutClient(line string) (Head, bool) {
	rest := withoutPID(line)
	h, word, ok := cutBracketed(rest)
	ok = ok && (len(rest) < len(line) || isClient(word, h.Time, rest[h.End:]))
	h.End += len(line) - len(rest)
	return h, ok
}

// isClient tells the clients' lines from pfxlog's: by the word for the level, by how wide the seconds are printed, by a T in the
// time, or by a file with its line where pfxlog has a function.
func isClient(word, stamp, after string) bool {
	switch word {
	case "INFO", "ERROR", "DEBUG", "TRACE", "FATAL":
	case "WARNING", "PANIC":
		return false
	default:
		return true
	}
	place, _, _ := strings.Cut(strings.TrimLeft(after, " "), " ")
	return after != "" && after[0] == '\t' || len(stamp) == len("        0.000") || len(stamp) > 10 && stamp[10] == 'T' || IsPlace(place)
}

// withoutPID takes "(7181)" off.
func withoutPID(s string) string {
	if s != "" && s[0] == '(' {
		if i := strings.IndexByte(s[:min(len(s), 12)], ')'); i > 0 && numbers(s[1:i], "") {
			return s[i+1:]
		}
	}
	return s
}

// isClass says whether a text is the name of a class: ZitiUpdateService.UpdateService.
func isClass(s string) bool {
	return strings.HasPrefix(s, "Ziti") && strings.Contains(s, ".") && !strings.ContainsAny(s, " :/")
}

// readClient reads what follows the time: LEVEL module:file.c:123 func() text. The module becomes the field @module, as raft's is.
func readClient(ev *event.Event, s, more string) string {
	h, _ := cutClient(s)
	ev.Level, s = h.Level, strings.TrimLeft(s[h.End:], " \t")
	if len(s) > len("SDKe: ") && strings.HasPrefix(s, "SDK") && s[4:6] == ": " { // how the Windows client of 2021 passed on the C SDK's lines
		s = s[6:]
	}
	if class, _, ok := strings.Cut(s, "    "); ok && isClass(class) { // pasted, with blanks for tabs
		s = strings.ReplaceAll(s, "    ", "\t")
	}
	if class, text, ok := strings.Cut(s, "\t"); ok { // NLog's layout
		text, exception, _ := strings.Cut(text, "\t")
		ev.Func, ev.Msg = class, text
		if exception != "" {
			ev.Add("error", exception)
		}
		return more
	}
	place, rest, _ := strings.Cut(s, " ")
	rest = strings.TrimLeft(rest, " ")
	place, short := strings.CutSuffix(place, ":")
	if !IsPlace(place) {
		ev.Msg = s
		return more
	}
	ev.Msg = rest
	readPlace(ev, place)
	if name, text, _ := strings.Cut(rest, " "); !short && strings.HasSuffix(name, ")") && strings.Contains(name, "(") {
		ev.Func, ev.Msg = name[:strings.IndexByte(name, '(')], text
	}
	return more
}

// IsPlace says whether a text is a file with a line: ziti-sdk:utils.c:169.
func IsPlace(s string) bool {
	i := strings.LastIndexByte(s, ':')
	return i > 0 && numbers(s[i+1:], "")
}

// readPlace reads ziti-sdk:utils.c:169.
func readPlace(ev *event.Event, place string) {
	if module, file, ok := strings.Cut(place, ":"); ok && strings.Contains(file, ":") {
		ev.Add("@module", module)
		place = file
	}
	ev.File = place
}
