package summary

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func TestFoldRetries(t *testing.T) {
	at := func(minute int) diagnosis.Time {
		return diagnosis.Time{Time: time.Date(2026, 4, 2, 17, minute, 0, 0, time.UTC)}
	}
	const refused = "attempt [#1] failed (dial tcp 10.0.0.1:6262: connection refused)"
	for name, test := range map[string]struct {
		first, second string
		severity      diagnosis.Severity
		recurs, folds bool
	}{
		"attempt":       {refused, "attempt [#2] failed (dial tcp 10.0.0.1:6262: connection refused)", "error", false, true},
		"client's port": {"EOF from 10.0.0.7:54292", "EOF from 10.0.0.7:45873", "warning", false, true},
		"field":         {"dial failed iteration=3", "dial failed iteration=4", "error", false, true},
		"server's port": {refused, "attempt [#1] failed (dial tcp 10.0.0.1:6263: connection refused)", "error", false, false},
		"address":       {"EOF from 10.0.0.7:54292", "EOF from 10.0.0.8:54292", "warning", false, false},
		"Raft index":    {"apply failed index=11", "apply failed index=19", "error", false, false},
		"two starts":    {"starting", "starting", diagnosis.Info, false, false},
		"two outages":   {refused, refused, "error", true, false},
	} {
		r := &diagnosis.Result{Signatures: []diagnosis.Signature{{ID: "s", Severity: test.severity}}}
		d := &diagnosis.Diagnosis{Evidence: []diagnosis.Evidence{ // not in order of time
			{Source: "a.log", Line: 9, Signature: "s", Text: test.second, Time: at(30), Last: at(40), Count: 5},
			{Source: "a.log", Line: 2, Signature: "s", Text: test.first, Time: at(10), Last: at(10), Count: 1},
		}}
		if test.recurs {
			d.Occurrences = []diagnosis.Occurrence{{From: at(10)}, {From: at(30)}}
		}
		rows := FoldRetries(r, d)
		if e := rows[0]; (len(rows) == 1) != test.folds || test.folds && (e.Line != 2 || e.Count != 6 || e.Last != at(40)) {
			t.Errorf("%s: got %+v", name, rows)
		}
	}
}
