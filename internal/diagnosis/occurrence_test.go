package diagnosis

import (
	"slices"
	"testing"
	"time"
)

func minute(m int) Time { return Time{time.Date(2026, 11, 22, 0, m, 0, 0, time.UTC)} }

func resolvedOccurrence(from, last, until int) Occurrence {
	return Occurrence{From: minute(from), Last: minute(last), Until: minute(until), Status: Resolved}
}

func TestSetOccurrences_MergesPlaces(t *testing.T) {
	first, second := []Occurrence{resolvedOccurrence(10, 14, 15), resolvedOccurrence(500, 500, 501)}, []Occurrence{resolvedOccurrence(12, 16, 17)}
	ongoing := Occurrence{From: minute(502), Last: minute(502), Status: Ongoing}
	for name, tc := range map[string]struct {
		places [][]Occurrence
		want   []Occurrence
	}{
		"all recovered": {[][]Occurrence{first, second}, []Occurrence{resolvedOccurrence(10, 16, 17), resolvedOccurrence(500, 500, 501)}},
		"one is ongoing": {[][]Occurrence{{ongoing}, first, second},
			[]Occurrence{resolvedOccurrence(10, 16, 17), {From: minute(500), Last: minute(502), Status: Ongoing}}},
		"relapse": {[][]Occurrence{{resolvedOccurrence(10, 10, 11), resolvedOccurrence(14, 14, 15), resolvedOccurrence(18, 18, 19)}}, []Occurrence{resolvedOccurrence(10, 18, 19)}},
	} {
		var d Diagnosis
		d.SetOccurrences(tc.places...)
		if !slices.EqualFunc(d.Occurrences, tc.want, func(a, b Occurrence) bool {
			return a.From == b.From && a.Last == b.Last && a.Until == b.Until && a.Status == b.Status
		}) {
			t.Errorf("%s: occurrences = %v, want %v", name, d.Occurrences, tc.want)
		}
		if last := tc.want[len(tc.want)-1]; d.Status != last.Status || d.From != last.From || d.Until != last.Until {
			t.Errorf("%s: %s from %v until %v, want %v", name, d.Status, d.From, d.Until, last)
		}
	}
}

func TestIncidents_SplitsCurrentFromEarlier(t *testing.T) {
	r := Result{Diagnoses: []Diagnosis{
		{ID: "ongoing", Role: RootCause, Severity: Error, Status: Ongoing},
		{ID: "over-with-ongoing-effect", Role: RootCause, Severity: Error, Status: Resolved},
		{ID: "over", Role: Contributing, Severity: Error, Status: Resolved},
		{ID: "stale", Role: Contributing, Severity: Warning, Status: UnknownStatus, Stale: true},
		{ID: "effect", Role: Consequence, Severity: Error, Status: Ongoing, ExplainedBy: "over-with-ongoing-effect"},
		{ID: "orphan", Role: Consequence, Severity: Error, Status: Ongoing, ExplainedBy: "filtered-out"},
		{ID: "restart", Role: Transient, Severity: Info, Status: Resolved},
	}}
	ids := func(ds []*Diagnosis) (out []string) {
		for _, d := range ds {
			out = append(out, d.ID)
		}
		return out
	}
	current, earlier := r.Incidents()
	if want := []string{"ongoing", "over-with-ongoing-effect", "orphan"}; !slices.Equal(ids(current), want) {
		t.Errorf("current = %v, want %v", ids(current), want)
	}
	if want := []string{"over", "stale"}; !slices.Equal(ids(earlier), want) {
		t.Errorf("earlier = %v, want %v", ids(earlier), want)
	}
}
