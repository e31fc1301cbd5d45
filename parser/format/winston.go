package format

import (
	"strings"

	"github.com/tidwall/gjson"

	"zlog/internal/data/event"
)

// Winston is the JSON format that BrowZer writes with the winston library. The version after the timestamp,
// or BrowZer's name in the message, distinguishes it from other users of winston.
//
//	{"level":"info","message":"attached controller version","timestamp":"2026-11-22T19:32:09.976Z","version":"0.80.0"}
var Winston = Format{Name: "winston", FirstBytes: "{", CutHeader: cutWinston, ParseLine: parseWinston}

// WinstonBare is a Winston line with nothing that identifies BrowZer. It is not in All, because it counts as a record
// only after one that does.
//
//	{"level":"info","message":"listening","port":"443","timestamp":"2026-11-22T19:32:09.976Z"}
var WinstonBare = Format{Name: Winston.Name, CutHeader: cutWinstonBare, ParseLine: parseWinston}

// WinstonCrash is the format in which winston logs an uncaught exception:
//
//	2026-11-22T19:32:13.976Z error: uncaughtException: read ECONNRESET
var WinstonCrash = Format{
	Name:           Winston.Name,
	FirstBytes:     digits,
	CutHeader:      cutWinstonCrash,
	WarningMarkers: []string{"Z error: "},
	ParseLine: func(ev *event.Event, line, more string) string {
		h, _ := cutWinstonCrash(line)
		ev.Level = h.Level
		ev.Msg = line[h.End+len(": "):]
		return more
	},
	IsIncomplete: func(text string) bool { // the next line repeats the exception
		return !strings.Contains(text, "\n")
	},
}

const winstonTimeLen = len("2026-11-22T19:32:13.976Z")

func parseWinstonLevel(s string) (event.Level, bool) {
	switch s {
	case "http", "verbose":
		return event.LevelDebug, true
	case "silly":
		return event.LevelTrace, true
	case "error", "warn", "info", "debug":
		return event.ParseLevel(s), true
	}
	return event.LevelUnknown, false
}

func cutWinston(line string) (h Header, ok bool) {
	if h, ok = cutVersionedWinston(line); ok || !strings.Contains(line, `"message":`) {
		return h, ok
	}
	if h, ok = cutWinstonBare(line); !ok {
		return h, false
	}

	// A shipper's document has the same keys, and a whole log line as its message.
	msg := gjson.Get(line, "message").Str
	return h, strings.Contains(strings.ToLower(msg), "browzer") && !strings.ContainsAny(msg, "{[=")
}

func cutWinstonBare(line string) (h Header, ok bool) {
	if !strings.HasPrefix(line, `{"`) || !strings.HasSuffix(line, "}") {
		return h, false
	}

	level := gjson.Get(line, "level")
	if h.Level, ok = parseWinstonLevel(level.Str); !ok {
		return h, false
	}

	h.Time = gjson.Get(line, "timestamp").Str
	h.End = level.Index + len(level.Raw) - 1
	return h, len(h.Time) == winstonTimeLen && gjson.Get(line, "message").Exists()
}

// cutVersionedWinston relies on winston writing the keys in sorted order.
func cutVersionedWinston(line string) (h Header, ok bool) {
	before, rest, _ := strings.Cut(line, `"level":"`)
	level, _, _ := strings.Cut(rest[:min(len(rest), 16)], `"`)
	if !strings.HasPrefix(line, `{"`) || !strings.HasPrefix(rest[len(level):], `","message":"`) {
		return h, false
	}

	h.Level, ok = parseWinstonLevel(level)
	h.End = len(before) + len(`"level":"`) + len(level)
	_, at, found := strings.Cut(rest, `","timestamp":"`)
	if !ok || !found || len(at) <= winstonTimeLen || !strings.HasPrefix(at[winstonTimeLen:], `","version":"`) {
		return h, false
	}

	h.Time = at[:winstonTimeLen]
	return h, true
}

func cutWinstonCrash(line string) (h Header, ok bool) {
	if len(line) < winstonTimeLen {
		return h, false
	}

	rest := line[winstonTimeLen:]
	h.Time = line[:winstonTimeLen]
	h.Level = event.LevelError
	h.End = winstonTimeLen + len(" error")
	return h, strings.HasPrefix(rest, " error: uncaughtException: ") ||
		strings.HasPrefix(rest, " error: unhandledRejection: ")
}

func parseWinston(ev *event.Event, line, more string) string {
	gjson.Parse(line).ForEach(func(key, value gjson.Result) bool {
		switch key.Str {
		case "level":
			ev.Level, _ = parseWinstonLevel(value.Str)
		case "message":
			ev.Msg = value.String()
		case "timestamp":
		default:
			ev.Add(key.Str, value.String())
		}
		return true
	})
	return more
}
