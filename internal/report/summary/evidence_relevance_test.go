package summary

import (
	"slices"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func TestEvidence_OnlyLinesThatBearOnTheIncident(t *testing.T) {
	at := func(second int) diagnosis.Time {
		return diagnosis.Time{Time: atHour(1).Add(time.Duration(second) * time.Second)}
	}
	type line = diagnosis.Evidence
	for _, c := range []struct {
		name string
		line line
		want bool
	}{
		{"a symptom", line{Node: "a", Time: at(9), Phrase: "EOF"}, true},
		{"a symptom that had stopped", line{Node: "a", Time: at(-40), Last: at(-30), Phrase: "EOF"}, false},
		{"a symptom that went on", line{Node: "a", Time: at(-40), Last: at(30), Phrase: "EOF"}, true},
		{"a cause", line{Node: "a", Time: at(-40), Last: at(-40), Phrase: "EOF", Key: true}, true},
		{"an earlier occurrence", line{Node: "a", Time: at(-250), Key: true}, false},
		{"the cause of both occurrences", line{Node: "a", Time: at(-320), Key: true}, true},
		{"a recovery that did not last", line{Node: "a", Time: at(9), Key: true, Recovery: true}, false},
		{"a banner before the proof", line{Node: "a", Time: at(-1), Key: true}, false},
		{"a bystander", line{Node: "b", Time: at(9), Phrase: "EOF"}, false},
		{"a witness", line{Node: "c", Time: at(9), Phrase: "EOF"}, true},
	} {
		c.line.Source, c.line.Signature = "all.log", "tested"
		proof := line{Source: "all.log", Line: 9, Node: "a", Time: at(0), Key: true, Note: "the proof"}
		peer := line{Source: "b.log", Node: "b", Time: at(0), Key: true, Note: "a cluster exists"}
		d := &diagnosis.Diagnosis{ID: "fault", Nodes: []string{"a"}, Evidence: []line{c.line, proof, peer}}
		d.From, d.Status = at(0), diagnosis.Ongoing
		d.Occurrences = []diagnosis.Occurrence{{From: at(-300), Last: at(-200)}, {From: at(0), Status: d.Status}}
		r := &diagnosis.Result{}
		if c.line.Phrase != "" {
			r.Signatures = []diagnosis.Signature{{ID: "tested", Severity: diagnosis.Error}}
		}
		rows := selectEvidence(r, d)
		if got := slices.ContainsFunc(rows, func(l EvidenceLine) bool { return l.Signature == "tested" }); got != c.want {
			t.Errorf("%s: quoted is %v, want %v", c.name, got, c.want)
		}
	}
}

func TestEvidence_FailedProcessNeedsNoWitness(t *testing.T) {
	for _, c := range []struct {
		layer   diagnosis.Layer
		crashes []diagnosis.Crash
		want    int
	}{
		{"process", nil, 1},
		{"trust", []diagnosis.Crash{{Source: "a.log"}}, 1},
		{"trust", nil, 2},
	} {
		d := &diagnosis.Diagnosis{ID: "fault", Nodes: []string{"a"}, Evidence: []diagnosis.Evidence{
			{Source: "a.log", Node: "a", Phrase: "invalid database", Key: true},
			{Source: "b.log", Node: "b", Phrase: "connection refused"},
		}}
		d.Layer = c.layer
		if got := selectEvidence(&diagnosis.Result{Crashes: c.crashes}, d); len(got) != c.want || got[0].Node != "a" {
			t.Errorf("%s with %d crashes: got %+v, want %d rows", c.layer, len(c.crashes), got, c.want)
		}
	}
}

func TestEvidence_ProofSurvivesAClockJump(t *testing.T) {
	d := &diagnosis.Diagnosis{ID: "fault", Evidence: []diagnosis.Evidence{
		{Source: "a.log", Line: 1, Signature: "fault", Time: atHour(1), Key: true},
		{Source: "a.log", Line: 2, Signature: "other", Time: atHour(1), Key: true},
	}}
	setOccurrences(d, []diagnosis.Occurrence{{From: atHour(9), Last: atHour(9), Status: diagnosis.Ongoing}})
	if got := selectEvidence(&diagnosis.Result{}, d); len(got) != 1 || got[0].Line != 1 {
		t.Errorf("got %+v, want only the finding's own line", got)
	}
}
