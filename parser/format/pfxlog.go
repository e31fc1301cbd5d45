package format

import (
	"path"
	"strings"

	"zlog/internal/data/event"
)

// Pfxlog is pfxlog's pretty format (formatter.go in pfxlog v0.6):
//
//	[71611.203] WARNING ziti/controller/config.(*EdgeConfig).loadApiSection: [edge.api…] defaulted to 30m0s
//	[   0.001]    INFO …            seconds since process start
//	[2024-07-01 17:58:45.816]   ERROR …
var Pfxlog = Format{
	Name:           "pfxlog-text",
	FirstBytes:     "[" + untimedFirstBytes,
	ParseLine:      parsePfxlog,
	SinceMidnight:  true,
	IsIncomplete:   hasUnclosedFields,
	WarningMarkers: pfxlogWarningMarkers,
	CutHeader: func(line string) (Header, bool) {
		h, word, ok := cutBracketedTimeAndLevel(line)
		return h, ok && !isClientLine(word, h.Time, line[h.End:])
	},
}

var pfxlogWarningMarkers = []string{" WARNING", " ERROR", " FATAL", " PANIC"}

// untimedFirstBytes are the bytes that a line can start with if its timestamp was removed: padding or a level.
const untimedFirstBytes = " DEFIPTVW"

// cutLevelWithoutTime reads the level of a line without a timestamp. Any text can begin with a level, so a source
// location must follow it:
//
//	ERROR ziti/controller/raft.(*BoltDbFsm).Apply: applying log resulted in error
//	 WARN ziti-sdk:ziti.c:1712 version_cb() failed to get controller version
func cutLevelWithoutTime(line string) (h Header, word string, ok bool) {
	const maxPadding = len("   VERBOSE")
	rest := strings.TrimLeft(line[:min(len(line), 512)], " ")
	padding := min(len(line), 512) - len(rest)
	end := strings.IndexAny(rest[:min(len(rest), len("WARNING "))], " \t")
	if end < len("INFO") || padding > maxPadding {
		return Header{}, "", false
	}

	word = rest[:end]
	if h.Level, ok = parseLevelWord(word); !ok {
		return Header{}, "", false
	}

	h.End = padding + end
	return h, word, beginsWithLocation(strings.TrimLeft(rest[end:], " \t"))
}

// beginsWithLocation reports whether s begins with a Go function, a source file and line, or a .NET class.
func beginsWithLocation(s string) bool {
	end := strings.IndexAny(s, " \t")
	if end < 0 {
		return false
	}

	name, colon := strings.CutSuffix(s[:end], ":")
	if IsSourceLocation(name) {
		return isSourceFile(name[:strings.LastIndexByte(name, ':')])
	}
	if isDotNetClass(name) {
		return true
	}

	// pfxlog follows the function with a colon, a [context] or |channels|.
	rest := s[end:]
	endsLikeFunction := colon || strings.HasPrefix(rest, " [") || strings.HasPrefix(rest, " |")
	return endsLikeFunction && IsStackFrame(name)
}

// isSourceFile reports whether name has a source file extension. This distinguishes file.c:12 from host.example:443.
func isSourceFile(name string) bool {
	switch path.Ext(name) {
	case ".c", ".h", ".cpp", ".m", ".swift", ".kt", ".java":
		return true
	}
	return false
}

// cutBracketedTimeAndLevel reads the timestamp in brackets, if there is one, and the level that follows it.
func cutBracketedTimeAndLevel(line string) (h Header, word string, ok bool) {
	if !strings.HasPrefix(line, "[") {
		return cutLevelWithoutTime(line)
	}

	end := strings.IndexByte(line[:min(len(line), 48)], ']')
	if end < 2 {
		return h, "", false
	}

	from := end + 1
	for from < len(line) && line[from] == ' ' {
		from++
	}
	h.End = from
	for h.End < len(line) && line[h.End] >= 'A' && line[h.End] <= 'Z' {
		h.End++
	}
	if h.End == len(line) || line[h.End] != ' ' && line[h.End] != '\t' {
		return Header{}, "", false
	}

	h.Time = line[1:end]
	word = line[from:h.End]
	h.Level, ok = parseLevelWord(word)
	return h, word, ok && (strings.IndexByte(h.Time, '.') > 0 || strings.IndexByte(h.Time, ':') > 0)
}

// parseLevelWord parses a level name used by pfxlog or the clients, and reports whether word is one.
func parseLevelWord(word string) (event.Level, bool) {
	switch word {
	case "INFO", "I":
		return event.LevelInfo, true
	case "DEBUG", "VERBOSE", "D", "V":
		return event.LevelDebug, true
	case "WARNING", "WARN", "W":
		return event.LevelWarning, true
	case "ERROR", "E":
		return event.LevelError, true
	case "TRACE", "T":
		return event.LevelTrace, true
	case "FATAL", "WTF":
		return event.LevelFatal, true
	case "PANIC":
		return event.LevelPanic, true
	case "NONE", "UNKNOWN", "N":
		return event.LevelUnknown, true
	}
	return event.LevelUnknown, false
}

// parsePfxlog parses a record of the form "[time] LEVEL func |channels| [context]: {k=[v] k2=[v2]} msg". Everything
// after the level is optional.
func parsePfxlog(ev *event.Event, s, more string) string {
	parsePfxlogLine(ev, s)
	if more != "" && strings.HasPrefix(ev.Msg, "{") { // a field value contains a newline
		ev.Func = ""
		ev.Fields = ev.Fields[:0]
		parsePfxlogLine(ev, s+"\n"+more)
		return ""
	}
	return more
}

func parsePfxlogLine(ev *event.Event, line string) {
	h, _, _ := cutBracketedTimeAndLevel(line)
	ev.Level = h.Level
	line = strings.TrimPrefix(line[h.End:], " ")

	full := line
	if i := strings.IndexAny(line, " :"); i >= 0 {
		ev.Func, line = line[:i], line[i:]
	}

	if rest, ok := strings.CutPrefix(line, " |"); ok {
		if channels, after, ok := strings.Cut(rest, "|"); ok {
			ev.Add("_channels", channels)
			line = after
		}
	}

	if rest, ok := strings.CutPrefix(line, " ["); ok {
		if context, after, ok := strings.Cut(rest, "]: "); ok {
			ev.Add("_context", context)
			line = ": " + after
		}
	}

	msg, ok := strings.CutPrefix(line, ":")
	if !ok {
		ev.Func = ""
		ev.Fields = ev.Fields[:0]
		ev.Msg = full
		return
	}
	ev.Msg = parseBracketedFields(ev, strings.TrimPrefix(msg, " "))
}

// hasUnclosedFields reports whether the fields of a Pfxlog record continue on the next line, because a value contains a
// newline.
func hasUnclosedFields(text string) bool {
	_, fields, ok := strings.Cut(text, ": {")
	if !ok || strings.IndexByte(fields, '=') < 0 {
		return false
	}

	var ev event.Event
	fields = text[len(text)-len(fields)-1:]
	return parseBracketedFields(&ev, fields) == fields && len(ev.Fields) == 0
}

// parseBracketedFields adds the leading fields "{k=[v] k2=[v2]}" of s to ev and returns the rest. Values may contain
// brackets, as in servers=[[[]]]. If those are unbalanced, a value ends at what looks like the next key or the closing
// brace.
func parseBracketedFields(ev *event.Event, s string) string {
	if !strings.HasPrefix(s, "{") {
		return s
	}

	before := len(ev.Fields)
	for rest := s[1:]; ; {
		key, after, ok := strings.Cut(rest, "=[")
		if !ok || key == "" || len(key) > 128 || strings.ContainsAny(key, "[]{}=") {
			break
		}

		end := valueEnd(after, true)
		if end < 0 {
			end = valueEnd(after, false)
		}
		if end < 0 {
			break
		}

		ev.Add(key, after[:end])
		rest = after[end+1:]
		if strings.HasPrefix(rest, "}") {
			return strings.TrimPrefix(rest[1:], " ")
		}
		rest = rest[1:]
	}

	ev.Fields = ev.Fields[:before]
	return s
}

// valueEnd returns the index of the bracket that closes a field value, which precedes "}" or " key=[". It returns -1 if
// there is none. If balanced is set, nested pairs of brackets are skipped and only the first unmatched bracket can
// close the value.
func valueEnd(s string, balanced bool) int {
	depth := 0
	for i := 0; i < len(s); i++ {
		switch s[i] {
		case '[':
			depth++
		case ']':
			if balanced && depth > 0 {
				depth--
				continue
			}

			next := s[i+1:]
			if next == "}" || strings.HasPrefix(next, "} ") || startsWithKey(next) {
				return i
			}
			if balanced {
				return -1
			}
		}
	}
	return -1
}

// startsWithKey reports whether s starts with " key=[".
func startsWithKey(s string) bool {
	if !strings.HasPrefix(s, " ") {
		return false
	}
	end := strings.IndexAny(s[:min(len(s), 128)], "=[]{}")
	return end > 1 && strings.HasPrefix(s[end:], "=[")
}
