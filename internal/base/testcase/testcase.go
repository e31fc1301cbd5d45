// Package testcase checks tables of test cases, each of which compares two values as they print.
package testcase

import (
	"fmt"
	"strings"
	"testing"
)

// A Row is one case of a table. It is an alias, so that go vet accepts rows without field names in other packages.
type Row = struct {
	Name      string
	Got, Want any
}

// Check reports each row whose values print differently.
func Check(t *testing.T, rows []Row) {
	t.Helper()
	for _, r := range rows {
		if got, want := fmt.Sprint(r.Got), fmt.Sprint(r.Want); got != want {
			t.Errorf("%s:\ngot  %q\nwant %q", r.Name, got, want)
		}
	}
}

// Show prints values with spaces between them, leaving out empty ones.
func Show(values ...any) string { return strings.Join(strings.Fields(fmt.Sprintln(values...)), " ") }

// Each returns the result of calling of with each item.
func Each[T any](items []T, of func(T) any) (out []any) {
	for _, item := range items {
		out = append(out, of(item))
	}
	return out
}
