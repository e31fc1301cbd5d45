package health

import (
	"fmt"
	"time"

	"zlog/internal/base/testcase"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

type row = testcase.Row

var check, show = testcase.Check, testcase.Show

func list[T any](items ...T) []T { return items }

func each[T any](items []T, of func(T) any) []any { return testcase.Each(items, of) }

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
