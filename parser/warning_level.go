package parser

import (
	"bytes"
	"slices"
	"strings"

	"zlog/internal/base/multimatch"
	"zlog/internal/data/event"
	"zlog/parser/format"
)

// warningLevelMarkers returns strings of which at least one occurs in every raw line of level warning or above, in any
// text format and any wrapper that does not encode the text. They are rare in other lines.
func warningLevelMarkers() (all []string) {
	for _, f := range format.All {
		for _, text := range f.WarningMarkers {
			if last := text[len(text)-1]; text[0] != ' ' || last < 'A' || last > 'Z' {
				all = append(all, text)
				continue
			}
			all = append(all, text+" ")
			if len(text) > len(" W") {
				// slog's level offset, and a plain or JSON-escaped tab
				all = append(all, text+"+", text+"\t", text+`\t`)
			}
			if len(text) > len(" WARN") { // followed by a color code, plain or JSON-escaped
				all = append(all, text[1:]+"\x1b[", text[1:]+`\u001b[`, text[1:]+`\u001B[`)
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// JSONWarningLiterals returns strings of at least 12 bytes, one of which occurs in every unwrapped logrus JSON record
// of level warning or above.
func JSONWarningLiterals() []string {
	var all []string
	for _, word := range []string{
		"warn", "WARN", "Warn", "error", "ERROR", "Error", "fatal", "FATAL", "Fatal", "panic", "PANIC", "Panic",
	} {
		all = append(all, `level":"`+word, `level": "`+word)
	}
	// Only zlog accepts these spellings.
	for _, word := range []string{`err"`, `ERR"`, `Err"`, `err+`, `ERR+`, `Err+`, `\u00`} {
		all = append(all, `level":"`+word, `level": "`+word)
	}
	return all
}

// mayBeWarning reports whether a raw line may hold a record of level warning or above. It uses the line's format, the
// value of a "level" key, or warningLiterals. False positives are allowed; false negatives are not. Crash dumps and
// messages that a wrapper encodes or splits bypass the filter anyway.
func mayBeWarning(raw []byte) bool {
	if f, h := format.Detect(unsafeString(raw)); f != nil && h.Level != event.LevelUnknown {
		return h.Level >= event.LevelWarning
	}

	hasLevel := false
	for rest := raw; ; { // find "level" by its rarest letter
		i := bytes.IndexByte(rest, 'v')
		if i < 0 {
			break
		}
		word := rest[max(0, i-2):]
		rest = rest[i+1:]
		if !bytes.HasPrefix(word, []byte("level")) {
			continue
		}

		value := bytes.TrimLeft(word[len("level"):], `"\`) // quotes are escaped inside JSON
		if len(value) == 0 || value[0] != ':' && value[0] != '=' {
			continue
		}
		if isWarningLevel(value[1:]) {
			return true
		}
		hasLevel = true
	}

	if hasLevel {
		return false
	}
	if hasWarningLetter(raw) {
		return true
	}

	for i, at := range multimatch.Candidates(warningMatcher, raw) {
		if l := &warningLiterals[i]; at >= l.prefixLen && bytes.HasPrefix(raw[at-l.prefixLen:], l.text) {
			return true
		}
	}
	return false
}

// hasWarningLetter reports whether a one-letter warning level follows a time or a number near the start of a line.
// Letters after other words are ignored, because Kubernetes puts tags there.
func hasWarningLetter(raw []byte) bool {
	head := raw[:max(0, min(len(raw), 128)-1)]
	for _, letter := range warningLetters {
		for i := 2; i < len(head); i++ {
			skip := bytes.IndexByte(head[i:], letter)
			if skip < 0 {
				break
			}
			i += skip
			followsTimeOrNumber := raw[i-1] == ' ' && (isDigit(raw[i-2]) || raw[i-2] == ']')
			startsHere := func(text []byte) bool { return bytes.HasPrefix(raw[i-1:], text) }
			if followsTimeOrNumber && slices.ContainsFunc(shortWarningTexts, startsHere) {
				return true
			}
		}
	}
	return false
}

// isWarningLevel reports whether the level name at the start of level may be warning or above.
func isWarningLevel(level []byte) bool {
	level = bytes.TrimLeft(level, ` "\`)
	if len(level) == 0 {
		return true
	}
	switch level[0] | 0x20 {
	case 'i', 'd', 't': // info, debug, trace
		return false
	}
	return true
}

// minWarningLiteral is the minimum length of a literal given to warningMatcher. Shorter ones would slow it down.
const minWarningLiteral = 6

// warningLetters holds the level letters of shortWarningTexts.
var warningLetters []byte

// warningLiterals are the texts that are long enough for warningMatcher, and shortWarningTexts are the rest. The
// matcher omits leading spaces and brackets, which are common in all lines.
var warningLiterals, shortWarningTexts, warningMatcher = compileWarningTexts()

func compileWarningTexts() (all []warningLiteral, letters [][]byte, s *multimatch.Filter) {
	var words []string
	for _, text := range warningLevelMarkers() {
		if len(text) < minWarningLiteral {
			letters = append(letters, []byte(text))
			warningLetters = slices.Compact(append(warningLetters, text[1]))
			continue
		}
		word := text[min(len(text)-len(strings.TrimLeft(text, "] ")), len(text)-minWarningLiteral):]
		words = append(words, word)
		all = append(all, warningLiteral{[]byte(text), len(text) - len(word)})
	}
	return all, letters, multimatch.New(words)
}

type warningLiteral struct {
	text      []byte
	prefixLen int // length of the prefix that the matcher omits
}
