package rules

import (
	"strings"

	"zlog/internal/base/yamlsyntax"
)

// syntaxHints has the usual remedy for some messages of the YAML library.
var syntaxHints = map[string]string{ //nolint:gosec // "token" is YAML's term, and no credential
	"did not find expected key":                      "check the indentation and the quotes",
	"did not find expected '-' indicator":            "check the indentation",
	"mapping values are not allowed in this context": `check the indentation, and quote a value that contains ": "`,
	"found character that cannot start any token":    "indent with spaces, and quote a value that starts with a symbol",
	yamlsyntax.UnclosedQuote:                         "close the quote",
}

// syntaxError describes why the YAML library rejected data.
func syntaxError(file, data string) ValidationError {
	line, problem := yamlsyntax.Locate(data)
	if remedy := syntaxHints[problem]; remedy != "" {
		problem += "; " + remedy
	}

	text := strings.Split(data, "\n")[max(line, 1)-1]
	indent := len(text) - len(strings.TrimLeft(text, " "))
	return ValidationError{File: file, Line: line, Col: indent + 1, Message: "invalid YAML: " + problem}
}
