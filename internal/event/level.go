package event

import "strings"

// Level is a record's severity in the words of logrus, which OpenZiti 1.x and 2.0 log with.
type Level uint8

// The levels, in rising severity.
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

// String gives logrus's name of the level ("warning", not "warn"), "" for LevelUnknown.
func (l Level) String() string {
	if int(l) < len(levelNames) {
		return levelNames[l]
	}
	return ""
}

// ParseLevel reads a level as logrus, slog, hclog or Go's programs print it: in lower or upper case, or with a capital. slog may add an
// offset: WARN+2, DEBUG-4. LevelUnknown is anything else.
func ParseLevel(s string) Level {
	switch s { // as logrus writes them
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
