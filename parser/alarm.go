package parser

import (
	"bytes"
	"slices"
	"strings"

	"zlog/internal/event"
	"zlog/internal/multimatch"
	"zlog/parser/format"
)

// alarmTexts gives byte strings, at least one of which is in every raw line whose record has the level warning or above, in every text
// format and every wrapper that keeps text as text. They are rare in other lines.
func alarmTexts() (all []string) {
	for _, f := range format.All {
		for _, text := range f.Loud {
			if last := text[len(text)-1]; text[0] != ' ' || last < 'A' || last > 'Z' {
				all = append(all, text)
				continue
			}
			all = append(all, text+" ")
			if len(text) > len(" W") {
				all = append(all, text+"+", text+"\t", text+`\t`) // what slog adds, and a tab inside JSON
			}
			if len(text) > len(" WARN") { // coloured, and coloured inside JSON
				all = append(all, text[1:]+"\x1b[", text[1:]+`\u001b[`, text[1:]+`\u001B[`)
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// PlainAlarms gives byte strings of at least twelve bytes, one of which is in every record of level warning or above that a
// line of JSON of its own holds and that ends in logrus's time.
func PlainAlarms() []string {
	var all []string
	for _, word := range []string{"warn", "WARN", "Warn", "error", "ERROR", "Error", "fatal", "FATAL", "Fatal", "panic", "PANIC", "Panic"} {
		all = append(all, `level":"`+word, `level": "`+word)
	}
	for _, word := range []string{`err"`, `ERR"`, `Err"`, `err+`, `ERR+`, `Err+`, `\u00`} { // levels that only zlog lets pass
		all = append(all, `level":"`+word, `level": "`+word)
	}
	return all
}

// alarming says whether a raw line may be of a record of level warning or above: by its format, by what stands behind "level", or by the alarm
// literals. It may err to the safe side only. Dumps, and messages that a wrapper writes as numbers or in pieces, pass every filter anyway.
func alarming(raw []byte) bool {
	if f, h := format.Of(lent(raw)); f != nil && h.Level != event.LevelUnknown {
		return h.Level >= event.LevelWarning
	}
	told := false
	for rest := raw; ; { // a v is rare
		i := bytes.IndexByte(rest, 'v')
		if i < 0 {
			break
		}
		word := rest[max(0, i-2):]
		rest = rest[i+1:]
		if !bytes.HasPrefix(word, []byte("level")) {
			continue
		}
		value := bytes.TrimLeft(word[len("level"):], `"\`) // inside JSON the quotes are guarded
		if len(value) == 0 || value[0] != ':' && value[0] != '=' {
			continue
		}
		if loud(value[1:]) {
			return true
		}
		told = true
	}
	if told {
		return false
	}
	if letterAlarm(raw) {
		return true
	}
	for i, at := range multimatch.Through(alarmSieve, raw) {
		if l := &alarmLiterals[i]; at >= l.before && bytes.HasPrefix(raw[at-l.before:], l.text) {
			return true
		}
	}
	return false
}

// letterAlarm looks for a level that is but a letter, behind a time or a number near the beginning of a line. Kubernetes has letters behind
// other words.
func letterAlarm(raw []byte) bool {
	for i := 1; i+2 < min(len(raw), 128); i++ {
		if raw[i] != ' ' || !isDigit(raw[i-1]) && raw[i-1] != ']' || bytes.IndexByte(alarmLetters, raw[i+1]) < 0 {
			continue
		}
		for _, text := range letterAlarms {
			if bytes.HasPrefix(raw[i:], text) {
				return true
			}
		}
	}
	return false
}

// loud says whether a level that begins here may be warning or above.
func loud(level []byte) bool {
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

// shortestAlarm bounds how short a word may be: the shorter, the more often the sieve must look.
const shortestAlarm = 6

// alarmLetters are the letters of letterAlarms.
var alarmLetters []byte

// alarmLiterals are those of alarmTexts that are long enough for the sieve, and letterAlarms the others. The sieve is of them without the
// blanks and brackets before a word, which other lines have, too.
var alarmLiterals, letterAlarms, alarmSieve = func() (all []alarmLiteral, letters [][]byte, s *multimatch.Sieve) {
	var words []string
	for _, text := range alarmTexts() {
		if len(text) < shortestAlarm {
			letters, alarmLetters = append(letters, []byte(text)), append(alarmLetters, text[1])
			continue
		}
		word := text[min(len(text)-len(strings.TrimLeft(text, "] ")), len(text)-shortestAlarm):]
		words = append(words, word)
		all = append(all, alarmLiteral{[]byte(text), len(text) - len(word)})
	}
	return all, letters, multimatch.New(words)
}()

type alarmLiteral struct {
	text   []byte
	before int // how much of it comes before the word
}
