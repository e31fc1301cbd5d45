package judge

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
)

// A row is one case of a table. Its values are compared as they print.
type row struct {
	name      string
	got, want any
}

func check(t *testing.T, rows []row) {
	t.Helper()
	for _, r := range rows {
		if got, want := fmt.Sprint(r.got), fmt.Sprint(r.want); got != want {
			t.Errorf("%s:\ngot  %q\nwant %q", r.name, got, want)
		}
	}
}

func list[T any](items ...T) []T { return items }

// show prints values with spaces between them, leaving out empty ones.
func show(values ...any) string { return strings.Join(strings.Fields(fmt.Sprintln(values...)), " ") }

func each[T any](items []T, of func(T) any) (out []any) {
	for _, item := range items {
		out = append(out, of(item))
	}
	return out
}

var minute, newHistory = logtest.Minute, logtest.Build

func newScope(log string) *finding.Scope { return logtest.NewScope(testRules(), log) }

func stamp(n float64) diagnosis.Time { return diagnosis.Time{Time: minute(n)} }

// since is the inverse of minute. It returns "" for the zero time.
func since(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return fmt.Sprint(t.Sub(minute(0)).Minutes())
}

func lineNumbers(lines []*event.Match) []any {
	return each(lines, func(m *event.Match) any { return m.Line })
}
