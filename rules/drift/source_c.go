package drift

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// cLevels maps the first argument of a logging macro, as in ZITI_LOG(WARN, …) or UM_LOG(ERR, …), to its level.
var cLevels = map[string]event.Level{"WARN": event.LevelWarning, "ERROR": event.LevelError, "ERR": event.LevelError}

type cFile struct {
	name   string
	tokens []cToken
}

// A cToken is an identifier, a punctuation mark, or a run of adjacent string literals.
type cToken struct {
	text     string // for a string, its value
	isString bool
	line     int
}

// cTokenPattern matches a comment, a string or character literal, an identifier or number, or a punctuation mark.
var cTokenPattern = textutil.LazyRegexp(
	`(?s)//[^\n]*|/\*.*?\*/|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|\w+|[^\s\\]`)

// scanC splits C source into tokens, without comments. It joins adjacent string literals, and treats a macro such as
// PRIu64 as the end of a verb.
func scanC(src string) []cToken {
	var tokens []cToken
	line := 1
	counted := 0
	for _, span := range cTokenPattern().FindAllStringIndex(src, -1) {
		line += strings.Count(src[counted:span[0]], "\n")
		counted = span[0]

		text := src[span[0]:span[1]]
		last := len(tokens) - 1
		continues := last >= 0 && tokens[last].isString
		isString := len(text) > 1 && text[0] == '"'
		switch {
		case strings.HasPrefix(text, "//"), strings.HasPrefix(text, "/*"):
		case isString && continues:
			tokens[last].text += unquoteC(text)
		case isString:
			tokens = append(tokens, cToken{unquoteC(text), true, line})
		case continues && strings.HasPrefix(text, "PRI"):
			tokens[last].text += "d"
		default:
			tokens = append(tokens, cToken{text, false, line})
		}
	}
	return tokens
}

// cEscapes rewrites the escapes that C has and Go does not.
var cEscapes = strings.NewReplacer(`\\`, `\\`, `\'`, `'`, `\?`, `?`, "\\\r\n", "", "\\\n", "")

func unquoteC(literal string) string {
	if s, err := strconv.Unquote(cEscapes.Replace(literal)); err == nil {
		return s
	}
	return literal[1 : len(literal)-1]
}

func (t cToken) is(text string) bool { return !t.isString && t.text == text }

// A cMacro is a logging macro that adds text around the format string:
//
//	#define CH_LOG(lvl, fmt, ...) ZITI_LOG(lvl, "ch[%d] " fmt, ch->id, ##__VA_ARGS__)
type cMacro struct{ prefix, suffix string }

// addC adds the C files of one directory tree, which share the macros in their headers.
func (t *Tree) addC(files []cFile) {
	shared := map[string]cMacro{}
	for _, f := range files {
		if path.Ext(f.name) == ".h" {
			f.findMacros(shared)
		}
	}

	for _, f := range files {
		own := map[string]cMacro{}
		f.findMacros(own)
		for i, token := range f.tokens {
			if token.isString {
				t.strings = append(t.strings, f.newString(token.text, token.line))
				continue
			}

			level, format, ok := parseLogCall(f.tokens[i:])
			if !ok {
				continue
			}
			macro, ok := own[token.text]
			if !ok {
				macro = shared[token.text]
			}

			s := f.newString(macro.prefix+format+macro.suffix, token.line)
			if macro != (cMacro{}) {
				t.strings = append(t.strings, s)
			}
			if level >= event.LevelWarning && countAlphanumeric(replaceVerbs(format, cVerb())) > 0 {
				t.messages = append(t.messages, message{sourceString: s, level: level, file: f.name, isC: true})
			}
		}
	}
}

func (f cFile) newString(format string, line int) sourceString {
	return sourceString{replaceVerbs(format, cVerb()), Location{f.name, line}}
}

// findMacros adds the logging macros that f defines to macros.
func (f cFile) findMacros(macros map[string]cMacro) {
	for i := 0; i+2 < len(f.tokens); i++ {
		if !f.tokens[i].is("define") || !isLogMacro(f.tokens[i+1:]) {
			continue
		}
		params, body := splitArguments(f.tokens[i+3:])
		if len(params) < 2 || !isLogMacro(body) {
			continue
		}

		args, _ := splitArguments(body[2:])
		for _, arg := range args {
			at := slices.IndexFunc(arg, func(t cToken) bool { return !t.isString })
			if at >= 0 && slices.ContainsFunc(arg, func(t cToken) bool { return t.isString }) {
				macros[f.tokens[i+1].text] = cMacro{joinFormat(arg[:at]), joinFormat(arg[at+1:])}
				break
			}
		}
	}
}

// isLogMacro reports whether tokens start with the name of a logging macro and a parenthesis.
func isLogMacro(tokens []cToken) bool {
	return len(tokens) > 2 && !tokens[0].isString && strings.Contains(tokens[0].text, "LOG") && tokens[1].is("(")
}

// parseLogCall returns the level and the format string of the log call that tokens start with, if there is one. The
// level is unknown if it is below warning.
func parseLogCall(tokens []cToken) (level event.Level, format string, ok bool) {
	if !isLogMacro(tokens) {
		return 0, "", false
	}
	args, _ := splitArguments(tokens[2:])
	for _, arg := range args {
		if len(arg) > 0 && arg[0].isString {
			return cLevels[tokens[2].text], joinFormat(arg), true
		}
	}
	return 0, "", false
}

// splitArguments returns the arguments that follow an opening parenthesis, and the tokens after the closing one.
func splitArguments(tokens []cToken) (args [][]cToken, rest []cToken) {
	depth, start := 0, 0
	for i, t := range tokens {
		switch {
		case t.is("("):
			depth++
		case t.is(")") && depth > 0:
			depth--
		case t.is(")"):
			return append(args, tokens[start:i]), tokens[i+1:]
		case t.is(",") && depth == 0:
			args = append(args, tokens[start:i])
			start = i + 1
		}
	}
	return nil, nil
}

// joinFormat returns the format string that tokens spell, with a verb for each macro between its literals.
func joinFormat(tokens []cToken) string {
	var b strings.Builder
	for _, t := range tokens {
		if t.isString {
			b.WriteString(t.text)
		} else {
			b.WriteString("%s")
		}
	}
	return b.String()
}
