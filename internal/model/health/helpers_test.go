package health

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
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

var logStart = time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)

// minute returns a time in minutes since the start of the logs.
func minute(n float64) time.Time {
	return logStart.Add(time.Duration(n * float64(time.Minute)).Round(time.Second))
}

func stamp(n float64) diagnosis.Time { return diagnosis.Time{Time: minute(n)} }

// since is the inverse of minute. It returns "" for the zero time.
func since(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return fmt.Sprint(t.Sub(logStart).Minutes())
}

func minutes(all ...float64) (times []time.Time) {
	for _, n := range all {
		times = append(times, minute(n))
	}
	return times
}

func linesAt(all ...float64) (lines []*event.Match) {
	for i, at := range minutes(all...) {
		lines = append(lines, &event.Match{At: at, LastAt: at, Line: i})
	}
	return lines
}

func linesEvery(from, to, step float64) []*event.Match {
	var all []float64
	for ; from <= to; from += step {
		all = append(all, from)
	}
	return linesAt(all...)
}

func showOccurrence(o diagnosis.Occurrence) any {
	return show(o.Status, since(o.From.Time)+"-"+since(o.Until.Time))
}
