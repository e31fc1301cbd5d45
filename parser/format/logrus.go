package format

import (
	"slices"
	"strings"

	"zlog/internal/event"
)

// Logrus is logrus's text:
//
//	time="2026-11-22T19:54:49Z" level=warning msg="…"
var Logrus = Format{Name: "logrus-text", Begins: "tl", Read: readAssigned, Loud: loudAssigned, Cut: cutLogrus}

// cutLogrus also accepts a line without a timestamp, which logrus writes with DisableTimestamp.
func cutLogrus(line string) (Head, bool) {
	rest, untimed := strings.CutPrefix(line, "level=")
	if !untimed {
		return cutAssigned(line, `time="`, `" level=`)
	}
	level, rest, _ := strings.Cut(rest, " ")
	h := Head{Level: event.ParseLevel(level), End: len("level=") + len(level)}
	return h, h.Level != event.LevelUnknown && strings.HasPrefix(rest, "msg=")
}

// SlogText is what slog writes, with which OpenZiti 2.1 does --log-formatter text:
//
//	time=2026-11-22T19:54:49.203Z level=warn msg="…"
var SlogText = Format{Name: "slog-text", Begins: "t", Read: readAssigned, Loud: loudAssigned,
	Cut: func(line string) (Head, bool) { return cutAssigned(line, "time=", " level=") }}

var loudAssigned = []string{"level=warn", "level=err", "level=fatal", "level=panic", "level=WARN", "level=ERR", "level=FATAL", "level=PANIC",
	"level=Warn", "level=Err", "level=Fatal", "level=Panic"}

// cutAssigned reads a time between two texts, and the level behind it.
func cutAssigned(line, before, after string) (h Head, ok bool) {
	rest, ok := strings.CutPrefix(line, before)
	if !ok || rest == "" {
		return h, false
	}
	end := strings.IndexByte(rest[:min(len(rest), 48)], after[0])
	if end < 0 || !strings.HasPrefix(rest[end:], after) {
		return h, false
	}
	h.Time = rest[:end]
	level, _, _ := strings.Cut(rest[end+len(after):], " ")
	h.Level = event.ParseLevel(level)
	h.End = len(before) + end + len(after) + len(level)
	return h, true
}

// readAssigned reads key=value pairs. Values that are not plain words are quoted as Go quotes them. logrus does not
// quote keys, which may hold blanks (backoff time=10ms); slog does ("backoff time"=10ms).
func readAssigned(ev *event.Event, s, more string) string {
	var stamp, msg bool
	for s != "" {
		key, value, rest, ok := pair(s)
		if !ok {
			break
		}
		switch s = rest; {
		case key == "time" && !stamp:
			stamp = true
		case key == "level" && ev.Level == event.LevelUnknown:
			ev.Level = event.ParseLevel(value)
		case key == "msg" && !msg:
			msg, ev.Msg = true, value
		case key == "func" && ev.Func == "":
			ev.Func = value
		case key == "file" && ev.File == "":
			ev.File = value
		default:
			ev.Add(key, unstacked(value))
		}
	}
	return more
}

// unstacked gives what an error says where slog's text has it as %+v prints it, which pkg/errors does with the cause first and a
// stack after each part:
//
//	dial tcp 10.99.2.3:6262: i/o timeout\nerror dialing peer tls:10.99.2.3:6262\n…mesh.(*impl).DialPeer\n\t…/mesh.go:656
//	error dialing peer tls:10.99.2.3:6262: dial tcp 10.99.2.3:6262: i/o timeout
func unstacked(value string) string {
	if !strings.Contains(value, "\n\t") {
		return value
	}
	lines := strings.Split(value, "\n")
	parts := slices.DeleteFunc(lines, IsFrame)
	if len(parts) == len(lines) {
		return value
	}
	slices.Reverse(parts)
	return strings.Join(parts, ": ")
}
