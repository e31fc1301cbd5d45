package format

import (
	"slices"
	"strings"

	"zlog/internal/data/event"
)

// Logrus is the text format of logrus:
//
//	time="2026-11-22T19:54:49Z" level=warning msg="…"
var Logrus = Format{
	Name:           "logrus-text",
	FirstBytes:     "tl",
	ParseLine:      parseLogfmt,
	WarningMarkers: logfmtWarningMarkers,
	CutHeader:      cutLogrus,
}

// cutLogrus parses the header of a line in logrus's text format. It also accepts a line without a timestamp, which
// logrus writes with DisableTimestamp.
func cutLogrus(line string) (Header, bool) {
	rest, untimed := strings.CutPrefix(line, "level=")
	if !untimed {
		return cutLogfmt(line, `time="`, `" level=`)
	}
	level, rest, _ := strings.Cut(rest, " ")
	h := Header{Level: event.ParseLevel(level), End: len("level=") + len(level)}
	return h, h.Level != event.LevelUnknown && strings.HasPrefix(rest, "msg=")
}

// SlogText is the text format of slog, which OpenZiti 2.1 uses with --log-formatter text:
//
//	time=2026-11-22T19:54:49.203Z level=warn msg="…"
var SlogText = Format{Name: "slog-text", FirstBytes: "t", ParseLine: parseLogfmt, WarningMarkers: logfmtWarningMarkers,
	CutHeader: func(line string) (Header, bool) { return cutLogfmt(line, "time=", " level=") }}

var logfmtWarningMarkers = []string{
	"level=warn", "level=err", "level=fatal", "level=panic",
	"level=WARN", "level=ERR", "level=FATAL", "level=PANIC",
	"level=Warn", "level=Err", "level=Fatal", "level=Panic",
}

// cutLogfmt parses the header of a key=value line: a timestamp between before and after, followed by the level.
func cutLogfmt(line, before, after string) (h Header, ok bool) {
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

// parseLogfmt parses a line of key=value pairs. Values that are not plain words use Go's quoting. Keys may contain
// spaces: logrus leaves them unquoted (backoff time=10ms), and slog quotes them ("backoff time"=10ms).
func parseLogfmt(ev *event.Event, s, more string) string {
	var stamp, msg bool
	for s != "" {
		key, value, rest, ok := cutPair(s)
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
			ev.Add(key, stripErrorStacks(value))
		}
	}
	return more
}

// stripErrorStacks converts a pkg/errors error that slog printed with %+v to its usual one-line form. The input has the
// innermost cause first and a stack trace after each part:
//
//	i/o timeout
//	error dialing peer tls:10.99.2.3:6262
//	github.com/openziti/ziti/controller/raft/mesh.(*impl).DialPeer
//		github.com/openziti/ziti/controller/raft/mesh/mesh.go:656
//
// This becomes "error dialing peer tls:10.99.2.3:6262: i/o timeout".
func stripErrorStacks(value string) string {
	if !strings.Contains(value, "\n\t") {
		return value
	}
	lines := strings.Split(value, "\n")
	parts := slices.DeleteFunc(lines, IsStackFrame)
	if len(parts) == len(lines) {
		return value
	}
	slices.Reverse(parts)
	return strings.Join(parts, ": ")
}
