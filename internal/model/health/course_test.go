package health

import (
	"slices"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func atMinute(m int) diagnosis.Time {
	return diagnosis.Time{Time: time.Date(2026, 11, 22, 0, m, 0, 0, time.UTC)}
}

func resolvedOccurrence(from, last, until int) diagnosis.Occurrence {
	return diagnosis.Occurrence{From: atMinute(from), Last: atMinute(last), Until: atMinute(until), Status: diagnosis.Resolved}
}

func TestSetOccurrences_MergesPlaces(t *testing.T) {
	first, second := []diagnosis.Occurrence{resolvedOccurrence(10, 14, 15), resolvedOccurrence(500, 500, 501)}, []diagnosis.Occurrence{resolvedOccurrence(12, 16, 17)}
	ongoing := diagnosis.Occurrence{From: atMinute(502), Last: atMinute(502), Status: diagnosis.Ongoing}
	for name, tc := range map[string]struct {
		places [][]diagnosis.Occurrence
		want   []diagnosis.Occurrence
	}{
		"all recovered": {[][]diagnosis.Occurrence{first, second}, []diagnosis.Occurrence{resolvedOccurrence(10, 16, 17), resolvedOccurrence(500, 500, 501)}},
		"one is ongoing": {[][]diagnosis.Occurrence{{ongoing}, first, second},
			[]diagnosis.Occurrence{resolvedOccurrence(10, 16, 17), {From: atMinute(500), Last: atMinute(502), Status: diagnosis.Ongoing}}},
		"relapse": {[][]diagnosis.Occurrence{{resolvedOccurrence(10, 10, 11), resolvedOccurrence(14, 14, 15), resolvedOccurrence(18, 18, 19)}}, []diagnosis.Occurrence{resolvedOccurrence(10, 18, 19)}},
	} {
		var d Course
		d.SetOccurrences(tc.places...)
		if !slices.EqualFunc(d.Occurrences, tc.want, func(a, b diagnosis.Occurrence) bool {
			return a.From == b.From && a.Last == b.Last && a.Until == b.Until && a.Status == b.Status
		}) {
			t.Errorf("%s: occurrences = %v, want %v", name, d.Occurrences, tc.want)
		}
		if last := tc.want[len(tc.want)-1]; d.Status != last.Status || d.From != last.From || d.Until != last.Until {
			t.Errorf("%s: %s from %v until %v, want %v", name, d.Status, d.From, d.Until, last)
		}
	}
}

func TestCourse_Status(t *testing.T) {
	open := diagnosis.Occurrence{From: stamp(0), Last: stamp(2), Status: diagnosis.UnknownStatus}
	over := diagnosis.Occurrence{From: stamp(50), Last: stamp(51), Until: stamp(53), Status: diagnosis.Resolved}
	course := func(end bool, places ...[]diagnosis.Occurrence) any {
		var c Course
		if c.SetOccurrences(places...); end {
			c.EndOccurrences()
		}
		return show(c.Status, since(c.From.Time)+"-"+since(c.Until.Time), c.Past())
	}
	check(t, []row{
		{"no occurrences", course(false), "- false"},
		{"the last status of a place counts", course(false, list(open, over)), "over 50-53 true"},
		{"the worst place counts", course(false, list(open), list(over), nil), "unknown 0- false"},
		{"ended at its last line", course(true, list(open)), "over 0-2 true"},
		{"ended at its recovery", course(true, list(over)), "over 50-53 true"},
	})
}

func TestCourse_LastSeenIn(t *testing.T) {
	lasts := func(mayShorten bool, lines ...float64) []any {
		c := Course{Occurrences: []diagnosis.Occurrence{
			{From: stamp(10), Last: stamp(20), Until: stamp(25), Status: diagnosis.Resolved},
			{From: stamp(60), Last: stamp(70), Status: diagnosis.Ongoing},
		}}
		c.LastSeenIn(linesAt(lines...), mayShorten)
		return each(c.Occurrences, func(o diagnosis.Occurrence) any { return since(o.Last.Time) })
	}
	check(t, []row{
		{"only an open occurrence is prolonged", lasts(false, 22, 80), list(20, 80)},
		{"earlier lines change nothing", lasts(false, 12, 65), list(20, 70)},
		{"unless they may", lasts(true, 12, 65), list(12, 65)},
		{"an occurrence without lines", lasts(true, 65), list(20, 65)},
	})
}
