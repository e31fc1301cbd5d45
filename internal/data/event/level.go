package event

import "strings"

// Level is the severity of a record, named as in logrus, which OpenZiti 1.x and 2.0 use.
type Level uint8

// The levels, in order of increasing severity.
const (
	LevelUnknown Level = iota
	LevelTrace
	LevelDebug
	LevelInfo
	LevelWarning
	LevelError
	LevelFatal
	LevelPanic
)

var levelNames = [...]string{"", "trace", "debug", "info", "warning", "error", "fatal", "panic"}

// String returns logrus's name for the level ("warning", not "warn"), or "" for LevelUnknown.
func (l Level) String() string {
	if int(l) < len(levelNames) {
		return levelNames[l]
	}
	return ""
}

// ParseLevel parses a level name from logrus, slog, hclog or a similar logger. The name may be lower case, upper case
// or capitalized, and may have a slog offset, as in WARN+2 or DEBUG-4. Anything else yields LevelUnknown.
func ParseLevel(s string) Level {
	switch s { // fast path for logrus
	case "debug":
		return LevelDebug
	case "info":
		return LevelInfo
	case "warning":
		return LevelWarning
	case "error":
		return LevelError
	}

	s, _, _ = strings.Cut(strings.TrimSpace(s), "+")
	if strings.HasPrefix(s, "DEBUG-") {
		return LevelTrace
	}
	if s == "" || s[1:] != strings.ToLower(s[1:]) && s != strings.ToUpper(s) {
		return LevelUnknown
	}

	switch strings.ToLower(s) {
	case "trace":
		return LevelTrace
	case "debug":
		return LevelDebug
	case "info":
		return LevelInfo
	case "warn", "warning":
		return LevelWarning
	case "error", "err":
		return LevelError
	case "fatal":
		return LevelFatal
	case "panic":
		return LevelPanic
	}
	return LevelUnknown
}
