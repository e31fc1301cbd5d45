// Package yamlsyntax finds the line that makes a YAML text invalid.
package yamlsyntax

import (
	"errors"
	"sort"
	"strings"

	"go.yaml.in/yaml/v4"
)

// UnclosedQuote is the YAML library's problem for a text that ends inside quotes.
const UnclosedQuote = "found unexpected end of stream"

// Locate returns the number of the line that makes text invalid, and the library's words for the problem, which may
// quote the text. The line is 0 if the text is valid.
//
// The library reports where it gave up, which may be many lines later. The cause is on the line that first makes the
// text fail in the same way.
func Locate(text string) (line int, problem string) {
	lines := strings.SplitAfter(strings.TrimRight(text, "\r\n")+"\n", "\n")
	parseFirst := func(n int) *yaml.LoadError { return firstError(strings.Join(lines[:n], "")) }
	whole := parseFirst(len(lines))
	if whole == nil {
		return 0, ""
	}

	firstLike := func(want *yaml.LoadError, end int) int {
		return 1 + sort.Search(end-1, func(i int) bool {
			err := parseFirst(i + 1)
			return err != nil && err.Message == want.Message && err.ContextMark == want.ContextMark
		})
	}
	line = firstLike(whole, len(lines)-1)

	// A quote or a bracket that was left open swallows what follows, and only a later line is invalid.
	if before := parseFirst(line - 1); before != nil && isLeftOpen(before) {
		return firstLike(before, line-1), before.Message
	}
	return line, whole.Message
}

// isLeftOpen reports whether err is that of a text that ends inside quotes or brackets.
func isLeftOpen(err *yaml.LoadError) bool {
	return err.Message == UnclosedQuote || strings.HasPrefix(err.Message, "did not find expected ',' or")
}

// firstError returns the first syntax error in the documents of text, or nil.
func firstError(text string) *yaml.LoadError {
	dec := yaml.NewDecoder(strings.NewReader(text))
	for {
		if err := dec.Decode(&yaml.Node{}); err != nil {
			cause, _ := errors.AsType[*yaml.LoadError](err)
			return cause
		}
	}
}
