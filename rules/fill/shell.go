package fill

import (
	"iter"
	"strings"
)

// Enclosed yields the index of each byte of command that is not escaped, with the character that closes the innermost
// quotes or command substitution before it. That is 0 outside them. The parenthesis of $( is skipped.
func Enclosed(command string) iter.Seq2[int, byte] {
	return func(yield func(int, byte) bool) {
		var open []byte // the characters that close what is open, innermost last
		for i := 0; i < len(command); i++ {
			var inner byte
			if len(open) > 0 {
				inner = open[len(open)-1]
			}
			if !yield(i, inner) {
				return
			}

			switch c := command[i]; {
			case c == inner && len(open) > 0:
				open = open[:len(open)-1]
			case inner == '\'':
			case c == '\\':
				i++
			case strings.HasPrefix(command[i:], "$("):
				open = append(open, ')')
				i++
			case c == '`', c == '"', c == '\'' && inner != '"':
				open = append(open, c)
			}
		}
	}
}

// Unquoted yields the index of each byte of command that is outside quotes and command substitutions, and not escaped.
func Unquoted(command string) iter.Seq[int] {
	return func(yield func(int) bool) {
		for i, inner := range Enclosed(command) {
			opens := strings.IndexByte("\\`\"'", command[i]) >= 0 || strings.HasPrefix(command[i:], "$(")
			if inner == 0 && !opens && !yield(i) {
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
