// Package table evaluates decisions that are written as ordered tables of named rows. The first row that applies
// decides, and its name can be shown to the user.
package table

import (
	"iter"
	"slices"
)

// A Rule is the part of a row that a user sees.
type Rule struct {
	Name string `json:"rule" text:"rule"` // unique among all tables
	Says string `json:"says" text:"rule"` // one sentence for an operator
}

// AddTo appends r to a list, unless r is zero or the list has it.
func (r Rule) AddTo(list []Rule) []Rule {
	if r.Name == "" || slices.Contains(list, r) {
		return list
	}
	return append(list, r)
}

// A Row decides one kind of case.
type Row[In, Out any] struct {
	Name, Says string
	// Try returns the result and true if the row applies to the case.
	Try func(In) (Out, bool)
}

// A Table is a list of rows, in the order in which they are tried.
type Table[In, Out any] []Row[In, Out]

var (
	names    []string // of the rows of all tables
	disabled string
)

// New returns a table, and panics if the name of a row is taken. It must be called during initialization.
func New[In, Out any](rows []Row[In, Out]) Table[In, Out] {
	for _, row := range rows {
		if slices.Contains(names, row.Name) {
			panic("two rows are named " + row.Name)
		}
		names = append(names, row.Name)
	}
	return rows
}

// Decide returns the result of the first row that applies, and that row. Both are zero if none applies.
func (t Table[In, Out]) Decide(in In) (Out, Rule) {
	for i := range t {
		if row := &t[i]; row.Name != disabled {
			if out, applies := row.Try(in); applies {
				return out, Rule{row.Name, row.Says}
			}
		}
	}
	var none Out
	return none, Rule{}
}

// All tries every row in order, and yields the result of each that applies. It is for decisions in which each row takes
// its own part of the input.
func (t Table[In, Out]) All(in In) iter.Seq2[Out, Rule] {
	return func(yield func(Out, Rule) bool) {
		for i := range t {
			if out, rule := t[i : i+1].Decide(in); rule.Name != "" && !yield(out, rule) {
				return
			}
		}
	}
}

// Names returns the names of the rows of all tables.
func Names() []string { return slices.Clone(names) }

// Without calls f while the named row is skipped, so that a test can show what the row is for. No other goroutine may
// use a table meanwhile.
func Without(name string, f func()) {
	disabled = name
	defer func() { disabled = "" }()
	f()
}
