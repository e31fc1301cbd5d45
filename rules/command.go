package rules

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// FillCommand is Fill for what is meant to be pasted into a shell. Values come from logs, where strangers can choose them: each
// stays what it is, one word or a part of one. What is not known the shell asks for, and it runs nothing until it has it:
//
//	cluster remove {id|its id}        cluster remove "${MY_ID:?its id}"
//	stop; cp {dir|the folder} /x      : "${MY_DIR:?the folder}" && stop; cp "$MY_DIR" /x
//
// The command is not ok, and "", if a value cannot stand in it.
func FillCommand(command string, value Value) (filled string, ok bool) {
	var b strings.Builder
	var asked []string // what the shell asks for in front
	several := callsSeveral(placeholder().ReplaceAllLiteralString(command, "x"))
	quote, last := byte(0), 0
	for _, at := range placeholder().FindAllStringSubmatchIndex(command, -1) {
		b.WriteString(command[last:at[0]])
		quote = quoteAfter(quote, command[last:at[0]])
		last = at[1]
		m := placeholder().FindStringSubmatch(command[at[0]:at[1]])
		v := value.first(m[1])
		switch {
		case v == "":
			variable, ask := missing(m[1], m[2])
			if several {
				if ask = `"` + ask + `"`; !slices.Contains(asked, ask) {
					asked = append(asked, ask)
				}
				ask = variable
			}
			b.WriteString(map[byte]string{0: `"` + ask + `"`, '"': ask, '\'': `'"` + ask + `"'`}[quote])
		case v[0] == '-' && !begun(b.String()) || quote != 0 && !fits(v, command) || !printable(v):
			return "", false
		case quote == 0:
			b.WriteString(word(v))
		default:
			b.WriteString(v)
		}
	}
	filled = wholeWord.Replace(strings.TrimSpace(b.String() + command[last:]))
	if len(asked) > 0 {
		filled = ": " + strings.Join(asked, " ") + " && " + filled
	}
	return filled, true
}

// wholeWord takes off what is left of quotes that held nothing but what the shell asks for.
var wholeWord = strings.NewReplacer(`''"${`, `"${`, `}"''`, `}"`)

// callsSeveral says whether a shell calls more than one program for a command, so that the first would run before the second asks.
func callsSeveral(command string) bool {
	quote := byte(0)
	for i := 0; i < len(command); i++ {
		quote = quoteAfter(quote, command[i:i+1])
		switch c := command[i]; {
		case c == '\\' && quote != '\'':
			i++
		case quote == 0 && strings.IndexByte(";|\n", c) >= 0, quote == 0 && c == '&' && (i == 0 || command[i-1] != '>'),
			quote != '\'' && (c == '`' || c == '$' && strings.HasPrefix(command[i+1:], "(")):
			return true
		}
	}
	return false
}

// quoteAfter gives the quote that is open after a text, 0 for none.
func quoteAfter(quote byte, text string) byte {
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '\\' && quote != '\'':
			i++
		case quote == 0 && (c == '\'' || c == '"'):
			quote = c
		case c == quote:
			quote = 0
		}
	}
	return quote
}

// begun says whether what comes next belongs to a word that has begun: a value that begins one with - would be taken for an option.
func begun(before string) bool {
	return before != "" && strings.IndexByte(" \t\n'\"", before[len(before)-1]) < 0
}

// Letters that mean nothing to a shell, nor to a filter, but that a blank ends a word.
var (
	plainWord  = lazy(`^[A-Za-z0-9_./:@][A-Za-z0-9_./:@%+,=-]*$`)
	gentle     = lazy(`^[\p{L}\p{N} _./:@%+,=-]*$`)
	innerShell = lazy("sh -c|eval|\\$\\(|`")
)

// fits says whether a value can stand within the quotes of a command, where another language may begin: a filter, or an inner shell.
func fits(v, command string) bool {
	return gentle().MatchString(v) && !(strings.Contains(v, " ") && innerShell().MatchString(command))
}

// word quotes a value for a POSIX shell, if it needs that.
func word(v string) string {
	if plainWord().MatchString(v) {
		return v
	}
	return "'" + strings.ReplaceAll(v, "'", `'\''`) + "'"
}

// printable says whether a value has neither control characters nor others that a reader would not see.
func printable(v string) bool {
	return utf8.ValidString(v) && strings.IndexFunc(v, func(r rune) bool { return !unicode.IsPrint(r) }) < 0
}

// missing gives the variable for what is not known, and the words with which a shell asks for it: $MY_JOINER_ID and
// ${MY_JOINER_ID:?the id of the joiner}. Names begin with MY_, so that no variable of the reader's own fills them in.
func missing(name, words string) (variable, ask string) {
	name, _, _ = strings.Cut(strings.TrimPrefix(name, "."), ",")
	if words == "" {
		head, part, dotted := strings.Cut(name, ".")
		words = "the " + head
		if dotted {
			words = "the " + part + " of the " + head
		}
	}
	words = strings.Map(func(r rune) rune {
		if strings.ContainsRune("\"`$\\'!", r) { // no shell reads them as letters here
			return -1
		}
		return r
	}, words)
	name = "MY_" + strings.ToUpper(strings.NewReplacer(".", "_", "-", "_").Replace(name))
	return "${" + name + "}", "${" + name + ":?" + words + "}"
}
