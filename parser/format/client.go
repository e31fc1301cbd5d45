package format

import (
	"strings"

	"zlog/internal/data/event"
)

// Client is the format of the C SDK, the tunnelers, and the desktop and mobile clients. It resembles Pfxlog.
//
//	(7181)[       10.220]   ERROR ziti-sdk:ziti_ctrl.c:215 ctrl_resp_cb() text   C SDK, seconds since startup
//	[2026-11-22T19:32:09.476Z]    WARN ziti-sdk:ziti.c:1712 version_cb() text    Windows
//	[2026-11-22T19:32:09:476Z]    INFO tunnel:Provider.swift:12 start() text     macOS, colon before milliseconds
//	[2026-11-22T19:32:09.476Z]  WARN<TAB>Service.Update<TAB>text<TAB>exception   Windows monitor service and UI
//	[       10.220] E ziti-sdk:ziti.c:17: text                                   Android
var Client = Format{
	Name:           "ziti-client",
	FirstBytes:     "[(" + untimedFirstBytes,
	CutHeader:      cutClient,
	ParseLine:      parseClient,
	IsIncomplete:   isSwiftHeading,
	WarningMarkers: []string{" WARN", " ERROR", " FATAL", "  WTF", " W", " E"},
}

// androidPlaceWidth is where Android cuts the location and function; see logging.cpp in ziti-tunnel-android.
const androidPlaceWidth = 30

// AndroidPlaceEnd returns where the message starts in the rest of a line whose location Android has cut, or 0. header
// ends with the level, which Android writes as one letter.
func AndroidPlaceEnd(header, rest string) int {
	header = strings.TrimRight(header, " ")
	hasLetter := header != "" && strings.HasSuffix(header[:len(header)-1], "] ")
	if !hasLetter || strings.Index(rest, ": ") != androidPlaceWidth {
		return 0
	}
	return androidPlaceWidth + len(": ")
}

func cutClient(line string) (Header, bool) {
	rest := trimPID(line)
	h, word, ok := cutBracketedTimeAndLevel(rest)

	ok = ok && (len(rest) < len(line) || isClientLine(word, h.Time, rest[h.End:]))
	h.End += len(line) - len(rest)
	return h, ok
}

// isClientLine distinguishes Client lines from Pfxlog lines by the name of the level, the width of the timestamp, a T
// in the timestamp, or a file and line number where pfxlog prints a function.
func isClientLine(word, stamp, after string) bool {
	switch word {
	case "INFO", "ERROR", "DEBUG", "TRACE", "FATAL":
	case "WARNING", "PANIC":
		return false
	default:
		return true
	}

	isUptime := len(stamp) == len("        0.000")
	isISOTime := len(stamp) > 10 && stamp[10] == 'T'
	if isUptime || isISOTime || strings.HasPrefix(after, "\t") {
		return true
	}
	place, _, _ := strings.Cut(strings.TrimLeft(after, " "), " ")
	return IsSourceLocation(place)
}

// isSwiftHeading reports whether a record of an Apple client is a heading, such as "Network Path Update:".
func isSwiftHeading(text string) bool {
	return strings.HasSuffix(text, ":") && strings.Contains(text, ".swift:")
}

// trimPID removes a leading process ID such as "(7181)".
func trimPID(s string) string {
	if s != "" && s[0] == '(' {
		i := 1
		for i < min(len(s), 11) && s[i] >= '0' && s[i] <= '9' {
			i++
		}
		if i > 1 && i < len(s) && s[i] == ')' {
			return s[i+1:]
		}
	}
	return s
}

// isDotNetClass reports whether s is the name of a Windows client class, such as ZitiUpdateService.UpdateService.
func isDotNetClass(s string) bool {
	return strings.HasPrefix(s, "Ziti") && strings.Contains(s, ".") && !strings.ContainsAny(s, " :/")
}

// parseClient parses a line of the form "[time] LEVEL module:file.c:123 func() text". The module is stored in the field
// @module, as it is for Raft.
func parseClient(ev *event.Event, line, more string) string {
	h, _ := cutClient(line)
	header := line[:h.End]
	ev.Level = h.Level
	line = trimBlanks(line[h.End:])

	// In 2021, the Windows client added this prefix to lines from the C SDK.
	if len(line) > len("SDKe: ") && strings.HasPrefix(line, "SDK") && line[4:6] == ": " {
		line = line[6:]
	}

	if end := AndroidPlaceEnd(header, line); end > 0 {
		place, _, _ := strings.Cut(line[:androidPlaceWidth], " ")
		setLocation(ev, place)
		ev.Msg = line[end:]
		return more
	}

	place, rest := cutWord(line)
	rest = strings.TrimLeft(rest, " ")
	place, short := strings.CutSuffix(place, ":")
	if !IsSourceLocation(place) {
		parseNLog(ev, line)
		return more
	}

	ev.Msg = rest
	setLocation(ev, place)
	name, text := cutWord(rest)
	isObject := strings.Contains(name, "(0x") // tlsuv logs no function, and its messages can begin with "TLS(0x7f3a10)"
	if open := strings.IndexByte(name, '('); !short && !isObject && open >= 0 && strings.HasSuffix(name, ")") {
		ev.Func = name[:open]
		ev.Msg = text
	}

	if ev.Msg == "" && more != "" { // the message was wrapped onto indented lines
		ev.Msg = strings.Join(strings.Fields(more), " ")
		return ""
	}
	return more
}

// trimBlanks removes leading spaces and tabs. strings.TrimLeft would build a set of the two for every line.
func trimBlanks(s string) string {
	for s != "" && (s[0] == ' ' || s[0] == '\t') {
		s = s[1:]
	}
	return s
}

// cutWord is strings.Cut at the first space, with fewer function calls.
func cutWord(s string) (word, rest string) {
	if before, after, ok := strings.Cut(s, " "); ok {
		return before, after
	}
	return s, ""
}

// parseNLog parses the tab-separated class, text and exception that the Windows client logs. Any other text becomes the
// message.
func parseNLog(ev *event.Event, s string) {
	if class, _, ok := strings.Cut(s, "    "); ok && isDotNetClass(class) { // tabs became spaces when pasted
		s = strings.ReplaceAll(s, "    ", "\t")
	}

	class, text, ok := strings.Cut(s, "\t")
	if !ok {
		ev.Msg = s
		return
	}

	text, exception, _ := strings.Cut(text, "\t")
	ev.Func = class
	ev.Msg = text
	if exception != "" {
		ev.Add("error", exception)
	}
}

// IsSourceLocation reports whether s is a source file with a line number, such as ziti-sdk:utils.c:169.
func IsSourceLocation(s string) bool {
	i := strings.LastIndexByte(s, ':')
	return i > 0 && isNumeric(s[i+1:], "")
}

// setLocation sets the file and module of ev from a location such as ziti-sdk:utils.c:169.
func setLocation(ev *event.Event, location string) {
	if i := strings.IndexByte(location, ':'); i < strings.LastIndexByte(location, ':') {
		ev.Add("@module", location[:i])
		location = location[i+1:]
	}
	ev.File = location
}
