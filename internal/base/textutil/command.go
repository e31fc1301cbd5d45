package textutil

import (
	"mvdan.cc/sh/v3/syntax"

	"errors"
	"fmt"
	"strings"
)

// SplitCommand splits a command line into arguments. It honors single quotes, double quotes and backslashes. Unlike a
// shell, and unlike the shellwords and shlex packages, it gives no meaning to $, `, ;, |, # or parentheses.
func SplitCommand(line string) ([]string, error) {
	var (
		args            []string
		arg             strings.Builder
		inArg, escaping bool
		quote           rune
	)

	for _, r := range line {
		switch {
		case escaping:
			arg.WriteRune(r)
			escaping = false
		case r == '\\' && quote != '\'':
			escaping = true
			inArg = true
		case quote != 0 && r == quote:
			quote = 0
		case quote == 0 && (r == '\'' || r == '"'):
			quote = r
			inArg = true
		case quote == 0 && strings.ContainsRune(" \t\n", r):
			if inArg {
				args = append(args, arg.String())
				arg.Reset()
				inArg = false
			}
		default:
			arg.WriteRune(r)
			inArg = true
		}
	}

	switch {
	case escaping:
		return nil, errors.New("the command ends with a backslash")
	case quote != 0:
		return nil, fmt.Errorf("the quote %c is not closed", quote)
	case inArg:
		args = append(args, arg.String())
	}

	if len(args) == 0 {
		return nil, errors.New("no command specified")
	}
	return args, nil
}

// ShellJoin returns the command line that a POSIX shell splits into args. It fails if one has a control character.
func ShellJoin(args []string) (string, error) {
	words := make([]string, len(args))
	for i, arg := range args {
		word, err := syntax.Quote(arg, syntax.LangPOSIX)
		switch {
		case err != nil:
			return "", fmt.Errorf("cannot quote %q for a shell; use a name without control characters", arg)
		case word[0] == '"': // an interactive shell expands "!" from its history, except in single quotes
			word = strings.ReplaceAll(word, "!", `"\!"`)
		case word[0] != '\'':
			word = strings.ReplaceAll(word, "!", `\!`)
		}
		words[i] = word
	}
	return strings.Join(words, " "), nil
}
