package textutil

import (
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
		case quote == 0 && (r == ' ' || r == '\t' || r == '\n'):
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
