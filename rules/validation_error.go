package rules

import (
	"fmt"
	"sort"
	"strings"
)

// position is a location in a rule file, for error messages.
type position struct {
	file      string
	line, col int
}

func (p position) String() string {
	if p.line == 0 {
		return p.file
	}
	return fmt.Sprintf("%s:%d:%d", p.file, p.line, p.col)
}

// A ValidationError is one problem in a rule file.
type ValidationError struct {
	File    string `json:"file"`
	Line    int    `json:"line"` // 1-based; 0 for the whole file
	Col     int    `json:"col"`
	Rule    string `json:"rule"` // the rule's ID; "" outside a rule
	Message string `json:"what"` // the message, including any hint

	needsExample bool // see ValidationErrors.Example
}

func (e ValidationError) String() string {
	at := position{e.File, e.Line, e.Col}
	if e.Rule == "" {
		return fmt.Sprintf("%s: %s", at, e.Message)
	}
	return fmt.Sprintf("%s: rule %q: %s", at, e.Rule, e.Message)
}

// ValidationErrors lists the problems in a set of rule files, sorted by load order and position, without duplicates.
type ValidationErrors []ValidationError

// maxHints limits how many errors in one list get a hint, since computing a hint searches all known names.
const maxHints = 500

// add appends an error. After maxHints errors, it omits hints.
func (e *ValidationErrors) add(p position, rule, format string, args ...any) {
	if len(*e) >= maxHints {
		for i, a := range args {
			if _, is := a.(hint); is {
				args[i] = ""
			}
		}
	}

	*e = append(*e, ValidationError{
		File: p.file, Line: p.line, Col: p.col, Rule: rule, Message: fmt.Sprintf(format, args...),
	})
}

// maxErrorsShown limits the errors in one message. More than that usually means that one mistake is repeated.
const maxErrorsShown = 100

// Error returns up to maxErrorsShown errors, one per line. "zlog rules check" prints them all.
func (e ValidationErrors) Error() string {
	var lines []string
	for i := range e[:min(len(e), maxErrorsShown)] {
		lines = append(lines, e[i].String())
	}

	if more := len(e) - maxErrorsShown; more > 0 {
		lines = append(lines, fmt.Sprintf("%d more not shown; run \"zlog rules check\" to list all errors", more))
	} else if example := e.Example(); example != "" {
		lines = append(lines, example)
	}
	return strings.Join(lines, "\n")
}

// sorted sorts the errors by position, with files in the given order, and removes duplicates.
func (e ValidationErrors) sorted(files []string) ValidationErrors {
	rank := map[string]int{}
	for i, f := range files {
		rank[f] = i
	}
	sort.SliceStable(e, func(i, j int) bool {
		a, b := e[i], e[j]
		switch {
		case a.File != b.File:
			return rank[a.File] < rank[b.File]
		case a.Line != b.Line:
			return a.Line < b.Line
		case a.Col != b.Col:
			return a.Col < b.Col
		}
		return a.Message < b.Message
	})

	var out ValidationErrors
	for i := range e {
		if i == 0 || e[i] != e[i-1] {
			out = append(out, e[i])
		}
	}
	return out
}
