package rules

import (
	"errors"
	"io"
	"sort"
	"strings"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/textutil"
)

// yamlErrorPrefix matches what precedes the problem in an error such as "yaml: line 3: did not find expected key".
var yamlErrorPrefix = textutil.LazyRegexp(`^yaml: (?:line \d+: )?`)

// unclosedQuote is the YAML library's message for a text that ends inside quotes.
const unclosedQuote = "found unexpected end of stream"

// leftOpen matches the errors for a text that ends inside quotes or brackets.
var leftOpen = textutil.LazyRegexp(unclosedQuote + `|did not find expected ',' or`)

// syntaxHints has the usual remedy for some messages of the YAML library.
var syntaxHints = map[string]string{ //nolint:gosec // "token" is YAML's term, and no credential
	"did not find expected key":                      "check the indentation and the quotes",
	"did not find expected '-' indicator":            "check the indentation",
	"mapping values are not allowed in this context": `check the indentation, and quote a value that contains ": "`,
	"found character that cannot start any token":    "indent with spaces, and quote a value that starts with a symbol",
	unclosedQuote: "close the quote",
}

// syntaxError converts the error that the YAML library returned for data.
func syntaxError(file, data string, err error) ValidationError {
	lines := strings.SplitAfter(data, "\n")
	line, err := locateSyntaxError(lines, err)
	text := lines[line-1]
	indent := len(text) - len(strings.TrimLeft(text, " "))

	problem := yamlErrorPrefix().ReplaceAllString(err.Error(), "")
	if remedy := syntaxHints[problem]; remedy != "" {
		problem += "; " + remedy
	}
	return ValidationError{File: file, Line: line, Col: indent + 1, Message: "invalid YAML: " + problem}
}

// locateSyntaxError returns the number of the line that causes err, and the error that describes it best. The library
// reports where it gave up, which may be many lines later. The cause is on the line that first makes the text fail in
// the same way.
func locateSyntaxError(lines []string, err error) (int, error) {
	parseFirst := func(n int) error { return checkSyntax(strings.Join(lines[:n], "")) }
	line := 1 + sort.Search(len(lines)-1, func(i int) bool { return failsAlike(parseFirst(i+1), err) })

	// A quote or a bracket that was left open swallows what follows, and only a later line is invalid.
	if before := parseFirst(line - 1); before != nil && leftOpen().MatchString(before.Error()) {
		return locateSyntaxError(lines[:line-1], before)
	}
	return line, err
}

// failsAlike reports whether two errors of the YAML library are the same problem in the same construct.
func failsAlike(a, b error) bool {
	x, isX := errors.AsType[*yaml.LoadError](a)
	y, isY := errors.AsType[*yaml.LoadError](b)
	return isX && isY && x.Message == y.Message && x.ContextMark == y.ContextMark
}

// checkSyntax returns the first syntax error in text, or nil.
func checkSyntax(text string) error {
	dec := yaml.NewDecoder(strings.NewReader(text))
	for {
		err := dec.Decode(&yaml.Node{})
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
}
