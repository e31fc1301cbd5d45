package summary

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func TestEventNotes_CountPlannedRestarts(t *testing.T) {
	at := func(minute int) diagnosis.Time {
		return diagnosis.Time{Time: time.Date(2026, 9, 8, 22, minute, 0, 0, time.UTC)}
	}
	const day = 24 * 60
	lane := func(node string, stops ...int) diagnosis.Lane {
		l := diagnosis.Lane{Node: node}
		for _, m := range stops {
			l.Spans = append(l.Spans, diagnosis.Span{From: at(m), To: at(m + 1), State: "down"},
				diagnosis.Span{From: at(m + 1), To: at(m + 2), State: "up"})
		}
		return l
	}
	for want, lanes := range map[string][]diagnosis.Lane{
		"4 planned restarts of a and b on 2 days, one at a time, starting 22:00:00; the longest took 1m.": {
			lane("a", 0, day), lane("b", 10, day+10),
		},
		"2 planned restarts of a and b, starting 22:00:00; the longest took 1m.": {lane("a", 0), lane("b", 0)},
	} {
		r := &diagnosis.Result{
			Diagnoses: []diagnosis.Diagnosis{{ID: "planned-restart", Nodes: []string{"a", "b"}}},
			Timeline:  diagnosis.Timeline{Lanes: lanes},
		}
		if got := (&Answer{}).eventNotes(r); len(got) != 1 || got[0] != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestInterruptionNote_DoesNotSetBurstsApartFromRestarts(t *testing.T) {
	r := &diagnosis.Result{
		Diagnoses:     []diagnosis.Diagnosis{{ID: "planned-restart"}},
		Interruptions: &diagnosis.Interruptions{Count: 5, LongestMS: 21_000},
	}
	const want = "5 brief bursts of errors came and went; the longest lasted 21s."
	if got := new(Answer).interruptionNote(r)[0]; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestInterruptionNote_NamesTheOnlyMessage(t *testing.T) {
	r := &diagnosis.Result{
		Signatures:    []diagnosis.Signature{{ID: "lost", Title: "Router disconnected"}},
		Interruptions: &diagnosis.Interruptions{Count: 2, Signatures: []string{"lost"}},
	}
	if got := new(Answer).interruptionNote(r); len(got) != 1 || got[0] != `2 brief bursts of "Router disconnected" came and went.` {
		t.Errorf("got %q", got)
	}
}

func TestInterruptionNote_DoesNotClaimAnUnseenRecovery(t *testing.T) {
	last := diagnosis.Time{Time: time.Date(2026, 6, 12, 21, 5, 0, 0, time.UTC)}
	r := &diagnosis.Result{Interruptions: &diagnosis.Interruptions{Count: 1, LongestMS: 9000, Unrecovered: last}}
	const want = "1 brief burst of errors occurred. No recovery is logged yet, but the logs end soon after 21:05:00."
	if got := new(Answer).interruptionNote(r)[0]; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEventNote_HasTheTimeOfItsEvent(t *testing.T) {
	once, twice := []diagnosis.Occurrence{{From: atHour(2)}}, []diagnosis.Occurrence{{From: atHour(2)}, {From: atHour(4)}}
	for want, d := range map[string]diagnosis.Diagnosis{
		"Upgraded (03:00:00).": {Occurrences: once, SummaryAt: atHour(3)},
		"Upgraded (02:00:00).": {Occurrences: once},
		"Upgraded (04:00:00; one of 2 such events, starting 02:00:00).": {Occurrences: twice, SummaryAt: atHour(4)},
		"Upgraded (2 times, starting 02:00:00).":                        {Occurrences: twice},
	} {
		d.Summary, d.First = "Upgraded.", atHour(1)
		if got := (&Answer{}).eventNote(&diagnosis.Result{}, &d); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
