package tui

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

func TestHarmlessVerdict_DependsOnTheIncidentInProgress(t *testing.T) {
	m := newTestScreen(t, 80, 24).m
	setOccurrences(&m.result.Diagnoses[0], []diagnosis.Occurrence{
		{From: sampleTime(9), Last: sampleTime(29), Status: diagnosis.Resolved, Title: "No quorum for 20s"},
	})
	for _, c := range []struct {
		signature string
		second    int
		want      string
	}{
		{"raft-lost", 19, "It is part of the evidence for a problem. In general: During an election."},
		{"quorum-lost", 15, "Not in this case. In general: During an election."},
		{"other", 15, "Possibly not: it was logged during an incident (No quorum for 20s). In general: During an election."},
		{"raft-lost", 35, "It raised no alarm. In general: During an election."},
	} {
		k := &Meaning{ID: c.signature, Harmless: "During an election."}
		e := &event.Event{Source: "logs/ctrl1.log", Line: c.second + 1, Level: event.LevelError}
		if m.addFindings(k, e, sampleTime(c.second).Time); harmlessVerdictText(k, e) != c.want {
			t.Errorf("%s at %d: got %q, want %q", c.signature, c.second, harmlessVerdictText(k, e), c.want)
		}
		if k.isProblem && k.findings != "No quorum for 20s" {
			t.Errorf("want the title of the occurrence, got %q", k.findings)
		}
	}
}

// While the logs load, only their latest lines can be selected.
func TestAnswer_GreenAnswerStartsAtTheTop(t *testing.T) {
	s := newTestScreen(t, 80, 14)
	s.send(updateMsg{ok: true, update: Update{Result: &diagnosis.Result{Verdict: diagnosis.Healthy}, Share: 0.5}})
	s.m.View()
	r := &diagnosis.Result{
		Verdict: diagnosis.Healthy, Disconnected: []diagnosis.Disconnection{{Peer: "ctrl2", Nodes: []string{"ctrl1"}}},
	}
	for i := range 20 {
		r.Unrecognized = append(r.Unrecognized, diagnosis.Unknown{Template: strings.Repeat("x", i+1), Level: "warning", Count: 1})
	}
	s.send(updateMsg{ok: true, update: Update{Result: r, Share: 1}})
	if screen := s.m.View(); !strings.Contains(screen, "lost the connection to ctrl2") {
		t.Error(screen)
	}
}

// The analysis may finish before the logs have been merged.
func TestAnswer_LatestLinesFollowTheLog(t *testing.T) {
	s := newTestScreen(t, 120, 50)
	s.send(updateMsg{ok: true, update: Update{Result: &diagnosis.Result{Verdict: diagnosis.Healthy}, Share: 1}})
	s.m.View()
	log := s.m.opt.Log.(*memoryLog)
	log.events = append(log.events, event.Event{Source: "logs/ctrl1.log", Line: 61, Msg: "the very last line"})
	if screen := s.m.View(); !strings.Contains(screen, "the very last line") {
		t.Error(screen)
	}
}
