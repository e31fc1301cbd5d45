package fill

import (
	"iter"
	"strings"
)

// Unquoted yields the index of each byte of command that is outside quotes and command substitutions, and not escaped.
func Unquoted(command string) iter.Seq[int] {
	return func(yield func(int) bool) {
		var open []byte // the characters that close what is open, innermost last
		for i := 0; i < len(command); i++ {
			c, inner := command[i], byte(0)
			if len(open) > 0 {
				inner = open[len(open)-1]
			}
			switch {
			case c == inner && len(open) > 0:
				open = open[:len(open)-1]
			case inner == '\'':
			case c == '\\':
				i++
			case c == '$' && strings.HasPrefix(command[i+1:], "("):
				open, i = append(open, ')'), i+1
			case c == '`', c == '"', c == '\'' && inner != '"':
				open = append(open, c)
			case inner == 0 && !yield(i):
				return
			}
		}
	}
}

// SimpleCommands yields each simple command in command, with the separator that follows it.
func SimpleCommands(command string) iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		from := 0
		for i := range Unquoted(command) {
			isRedirection := i > 0 && command[i-1] == '>' // as in 2>&1
			isSeparator := strings.IndexByte(";|&\n", command[i]) >= 0 && !isRedirection
			if i < from || !isSeparator {
				continue
			}
			end := len(command) - len(strings.TrimLeft(command[i:], ";|&\n "))
			call := strings.TrimRight(command[from:i], " ")
			if !yield(call, command[from+len(call):end]) {
				return
			}
			from = end
		}
		yield(command[from:], "")
	}
}

// ShellWords splits a simple command into words, which keep their quotes.
func ShellWords(command string) []string {
	var words []string
	from := 0
	for i := range Unquoted(command + " ") {
		if i == len(command) || command[i] == ' ' {
			if i > from {
				words = append(words, command[from:i])
			}
			from = i + 1
		}
	}
	return words
}
