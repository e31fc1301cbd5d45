package format

import (
	"strings"

	"zlog/internal/event"
)

// Terminal is what logrus writes as text on a terminal. The seconds count from the program's start; there may be a whole time.
//
//	INFO[0012]raft.go:12 raft.Run() entering leader state                        term=2
var Terminal = Format{Name: Logrus.Name, Begins: "TDIWEFP", Cut: cutTerminal, Read: readTerminal,
	Loud: []string{"WARN[0", "ERRO[0", "FATA[0", "PANI[0", "WARN[2", "ERRO[2", "FATA[2", "PANI[2"}}

var terminalLevels = map[string]event.Level{
	"TRAC": event.LevelTrace, "DEBU": event.LevelDebug, "INFO": event.LevelInfo, "WARN": event.LevelWarning,
	"ERRO": event.LevelError, "FATA": event.LevelFatal, "PANI": event.LevelPanic,
}

func cutTerminal(line string) (h Head, ok bool) {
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

// readTerminal reads the line: the caller comes at once behind the time, and the fields behind at least two blanks.
func readTerminal(ev *event.Event, s, more string) string {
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
		if pairs(ev, fields, true) {
			ev.Msg = s[:at]
			break
		}
		at = len(s) - len(fields)
	}
	return more
}
