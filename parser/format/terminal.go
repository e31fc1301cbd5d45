package format

import (
	"strings"

	"zlog/internal/data/event"
)

// LogrusTerminal is the text format that logrus uses on a terminal. The brackets hold either the seconds since process
// start or a full timestamp.
//
//	INFO[0012]raft.go:12 raft.Run() entering leader state                        term=2
var LogrusTerminal = Format{Name: Logrus.Name, FirstBytes: "TDIWEFP", CutHeader: cutTerminal, ParseLine: parseTerminal,
	WarningMarkers: []string{"WARN[0", "ERRO[0", "FATA[0", "PANI[0", "WARN[2", "ERRO[2", "FATA[2", "PANI[2"}}

var terminalLevels = map[string]event.Level{
	"TRAC": event.LevelTrace, "DEBU": event.LevelDebug, "INFO": event.LevelInfo, "WARN": event.LevelWarning,
	"ERRO": event.LevelError, "FATA": event.LevelFatal, "PANI": event.LevelPanic,
}

func cutTerminal(line string) (h Header, ok bool) {
	if len(line) < 8 || line[4] != '[' {
		return h, false
	}
	h.Level, ok = terminalLevels[line[:4]]
	end := strings.IndexByte(line[:min(len(line), 48)], ']')
	if !ok || end < 0 {
		return h, false
	}
	h.Time, h.End = line[5:end], end+1
	return h, true
}

// parseTerminal parses a Terminal line. The caller, if any, directly follows the timestamp, and at least two spaces
// separate the fields from the message.
func parseTerminal(ev *event.Event, s, more string) string {
	h, _ := cutTerminal(s)
	ev.Level, s = h.Level, s[h.End:]
	if !strings.HasPrefix(s, " ") {
		ev.File, s, _ = strings.Cut(s, " ")
		ev.Func, s, _ = strings.Cut(s, " ")
		ev.Func = strings.TrimSuffix(ev.Func, "()")
	}
	s = strings.TrimPrefix(s, " ")
	ev.Msg = strings.TrimRight(s, " ")
	for at := 0; at < min(len(s), 4096); {
		i := strings.Index(s[at:], "  ")
		if i < 0 {
			break
		}
		at += i
		fields := strings.TrimLeft(s[at:], " ")
		if parsePairs(ev, fields, true) {
			ev.Msg = s[:at]
			break
		}
		at = len(s) - len(fields)
	}
	return more
}
