package tui

import (
	"testing"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

func TestIncidents_StaleOccurrencesAreNotCurrent(t *testing.T) {
	d := diagnosis.Diagnosis{ID: "a", Severity: diagnosis.Error, Status: diagnosis.UnknownStatus, Stale: true}
	for _, day := range []int{1, 5} {
		at := diagnosis.Time{Time: time.Date(2026, 6, day, 0, 0, 0, 0, time.UTC)}
		d.Occurrences = append(d.Occurrences, diagnosis.Occurrence{From: at, Last: at, Status: diagnosis.UnknownStatus})
	}
	m := &Model{result: &diagnosis.Result{Verdict: diagnosis.Problem, Diagnoses: []diagnosis.Diagnosis{d}}}
	found, _ := m.incidents()
	if len(found) != 2 {
		t.Fatalf("%d incidents, want 2", len(found))
	}
	for _, x := range found {
		if x.mark != summary.StatusResolved {
			t.Errorf("the occurrence from %v is marked as current", x.finding.From)
		}
	}
}
