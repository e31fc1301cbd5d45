// Package fill replaces the placeholders in the prose and the commands of a rule, and quotes values for a shell.
package fill

import (
	"cmp"
	"strings"
	"time"
	"unicode"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// Substitute replaces each placeholder in text with the result of value, which receives the placeholder's names as
// written. Unlike Prose, it ignores fallback text.
func Substitute(text string, value ValueFunc) string {
	return ReplacePlaceholders(text, func(_, name, _ string) string { return value(name) })
}

// A ValueFunc returns the value of a placeholder name, or "" if it is unknown.
type ValueFunc func(name string) string

// FirstKnown returns a ValueFunc that takes each value from preferred or, failing that, from fallback.
func FirstKnown(preferred, fallback ValueFunc) ValueFunc {
	return func(name string) string {
		if v := preferred(name); v != "" {
			return v
		}
		return fallback(name)
	}
}

// First returns the value of the first known name in a comma-separated list. NAME.host and NAME.port are the parts of
// an address. NAME.function (formerly NAME.words) and NAME.called are the qualified and the bare name of the first
// function of a stack. NAME.duration is a duration, or a number of nanoseconds, in a readable form.
func (value ValueFunc) First(names string) string {
	for name := range strings.SplitSeq(names, ",") {
		if v := value(name); v != "" {
			return v
		}

		if owner, form, ok := strings.CutLast(name, "."); ok && owner != "" && value(owner) != "" {
			switch form {
			case "function", "words":
				return QualifiedTopFunction(value(owner))
			case "called":
				return BareTopFunction(value(owner))
			case "duration":
				return readableDuration(value(owner))
			}
		}

		of, isHost := strings.CutSuffix(name, ".host")
		of, isPort := strings.CutSuffix(of, ".port")
		if !isHost && !isPort || of == "" { // {.host} is a parameter, not part of an address
			continue
		}
		if host, port := SplitEndpoint(value(of)); host != "" {
			if isPort {
				return port
			}
			return host
		}
	}
	return ""
}

// readableDuration rounds a logged duration. JSON logs have nanoseconds, and other formats a unit. It returns "" for
// any other text.
func readableDuration(logged string) string {
	for _, unit := range []string{"", "ns"} {
		if d, err := time.ParseDuration(logged + unit); err == nil {
			return textutil.Duration(d)
		}
	}
	return ""
}

// Prose replaces the placeholders in prose. An unknown value becomes its fallback text or else <name>. A code span with
// several words may be pasted as a command, so a value in it is quoted, and counts as unknown if it cannot be.
func Prose(text string, value ValueFunc) string {
	var out, before string // before lacks the values
	last := 0
	for p := range placeholders(text) {
		skipped := text[last:p.start]
		before += skipped
		last = p.end

		v := value.First(p.Names)
		if strings.Count(before, "`")%2 == 1 && strings.Contains(before[strings.LastIndexByte(before, '`'):], " ") {
			v = ShellQuote(v)
		}
		if strings.Contains(v, diagnosis.NameMark) {
			if role := roleAtEnd().FindString(skipped); role != "" {
				skipped, v = strings.TrimSuffix(skipped, role), diagnosis.WithRole(strings.TrimSpace(role), v)
			} else if listAtEnd().MatchString(before) || strings.HasPrefix(text[last:], "'s") {
				v = diagnosis.Bare(v)
			}
		}
		out += skipped + cmp.Or(v, FallbackText(p.Names, p.Fallback))
	}
	return strings.TrimSpace(out + text[last:])
}

// roles is the pattern for the words by which a rule says what a node is.
const roles = `(?:(?:edge|hosting|initiating|terminating|SDK|zrok) )?` +
	`(?:controller|router|tunneler|client|process|application|command|node|` +
	`member|(?:non-)?voter|leader|peer|host|identity)`

// The words before a placeholder choose the form of a name: "Router {node}", "routers {a} and {b}" or "({nodes})".
var (
	roleAtEnd = textutil.LazyRegexp(`(?i)\b(?:(?:the|its) (?:[\w-]+ )?)?` + roles + ` $`)
	listAtEnd = textutil.LazyRegexp(`(?i)(?:\b` + roles + `s |\()(?:,? and |, )*$`)
)

// General returns prose as it reads without a log line: each placeholder becomes its fallback text or else <name>.
func General(text string) string { return Prose(text, func(string) string { return "" }) }

// FallbackText returns what prose shows for an unknown value: the given words or else, for link.address, <address>.
func FallbackText(name, words string) string {
	if words != "" {
		return words
	}
	name, _, _ = strings.Cut(name, ",")
	return "<" + strings.ReplaceAll(name[strings.LastIndexByte(name, '.')+1:], "-", " ") + ">"
}

// Lines fills in the lines of a file, and keeps their indentation. A value that could end its line counts as
// unknown, because the next line would be a setting that a log has chosen.
func Lines(lines string, value ValueFunc) string {
	return ReplacePlaceholders(lines, func(_, name, words string) string {
		v := value.First(name)
		if v == "" || strings.ContainsFunc(v, func(r rune) bool { return !unicode.IsPrint(r) }) {
			return FallbackText(name, words)
		}
		return v
	})
}
