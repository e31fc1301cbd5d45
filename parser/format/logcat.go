package format

import (
	"strings"

	"zlog/internal/data/event"
)

// Logcat is the Android log format, as adb logcat prints it with -v threadtime and -v time:
//
//	11-22 19:32:09.476  7181  7205 E ziti-sdk:ziti.c:17 version_cb(): text
//	11-22 19:32:09.476 E/ziti-sdk:ziti.c:17 version_cb()( 7181): text
//
// -v year and -v zone extend the timestamp, and -v uid adds the user before the process ID. Every line of a message
// repeats the header.
//
// The C SDK uses its source location as the tag. A line written to standard output is embedded with its own header:
//
//	11-22 19:32:09.476  7181  7205 I stdout  : [       10.220]   ERROR ziti-sdk:ziti.c:17 version_cb() text
var Logcat = Format{
	Name:           "logcat",
	FirstBytes:     digits,
	CutHeader:      cutLogcat,
	ParseLine:      parseLogcat,
	WarningMarkers: []string{" W", " E", " F", " W/", " E/", " F/"},
}

// A LogcatHeader also says who wrote the line, since all programs on the device share the log.
type LogcatHeader struct {
	Header
	Process, Tag string
}

func cutLogcat(line string) (Header, bool) {
	if len(line) < len("11-22 19:32:09.476") {
		return Header{}, false
	}
	startsWithDate := line[2] == '-' || line[4] == '-' // 11-22 or 2026-11-22
	isISOTime := line[10] == 'T'
	if !startsWithDate || isISOTime {
		return Header{}, false
	}
	h, ok := CutLogcatHeader(line)
	return h.Header, ok
}

// CutLogcatHeader parses the whole header of a Logcat line, and reports whether it is valid.
func CutLogcatHeader(line string) (h LogcatHeader, ok bool) {
	date, rest, _ := strings.Cut(line, " ")
	clock, rest, _ := strings.Cut(rest, " ")
	if !isNumeric(date, "-") || !isNumeric(clock, ":.") || strings.Count(clock, ":") != 2 {
		return h, false
	}

	h.Time = line[:len(date)+1+len(clock)]
	if strings.HasPrefix(rest, "+") || strings.HasPrefix(rest, "-") {
		var zone string
		zone, rest, _ = strings.Cut(rest, " ")
		h.Time = line[:len(h.Time)+1+len(zone)]
	}

	text := ""
	if len(rest) > 2 && rest[1] == '/' { // -v time
		var head string
		head, text, ok = strings.Cut(rest[2:], "):")
		open := strings.LastIndexByte(head, '(')
		if !ok || open < 0 || !isNumeric(head[open+1:], " :") {
			return h, false
		}
		h.Level, ok = parseLogcatLevel(rest[:1])
		h.Tag = head[:open]
		h.Process = head[open+1:]
		text = strings.TrimPrefix(text, " ")
		h.Process = strings.TrimLeft(h.Process[strings.IndexByte(h.Process, ':')+1:], " ")
	} else { // -v threadtime
		var thread, word string
		for range 4 { // optional user, process ID, thread ID, level
			h.Process, thread = thread, word
			word, rest, _ = strings.Cut(strings.TrimLeft(rest, " "), " ")
			h.Level, ok = parseLogcatLevel(word)
			ok = ok && isNumeric(h.Process, "") && isNumeric(thread, "")
			if ok {
				break
			}
		}
		if !ok {
			return h, false
		}
		if h.Tag, text, ok = strings.Cut(rest, ": "); !ok { // empty message
			h.Tag, ok = strings.CutSuffix(rest, ":")
		}
	}

	h.Tag = strings.TrimRight(h.Tag, " ")
	h.End = len(line) - len(text)
	return h, ok && !strings.HasPrefix(text, `{"`) // embedded JSON is parsed as a separate record
}

// parseLogcatLevel parses one of logcat's single-letter levels.
func parseLogcatLevel(s string) (event.Level, bool) {
	if len(s) != 1 || strings.IndexByte("VDIWEF", s[0]) < 0 {
		return event.LevelUnknown, false
	}
	if s == "F" {
		return event.LevelFatal, true
	}
	return parseLevelWord(s)
}

// parseLogcat parses a Logcat record and strips the repeated header from its continuation lines.
func parseLogcat(ev *event.Event, s, more string) string {
	h, _ := CutLogcatHeader(s)
	ev.Level = h.Level
	ev.Msg = s[h.End:]

	if inner, ok := cutClient(ev.Msg); ok && inner.hasValidTime() {
		return parseClient(ev, ev.Msg, "")
	}

	if place, function, _ := strings.Cut(h.Tag, " "); IsSourceLocation(place) {
		setLocation(ev, place)
		ev.Func, _, _ = strings.Cut(function, "(")
	} else if h.Tag != "" {
		ev.Add("@module", h.Tag)
	}

	return strings.TrimPrefix(strings.ReplaceAll("\n"+more, "\n"+s[:h.End], "\n"), "\n")
}
