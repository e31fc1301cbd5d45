package tui

import (
	"regexp"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestStrip_ShowsTheServiceAndFoldsRunningNodes(t *testing.T) {
	s := newTestScreen(t, 80, 40)
	u, r := s.m.latest, *s.m.result
	r.Diagnoses[0].Impact = &diagnosis.Impact{Services: []string{"wiki"}}
	for node, state := range map[string]string{"er1": "up", "er2": "up", "er3": "unseen"} {
		spans := []diagnosis.Span{{From: sampleTime(0), To: sampleTime(59), State: diagnosis.LaneState(state)}}
		r.Timeline.Lanes = append(r.Timeline.Lanes, diagnosis.Lane{Node: node, Spans: spans})
	}
	u.Result = &r
	u.Dials = func(*diagnosis.Subject) []diagnosis.DialRun {
		return []diagnosis.DialRun{
			{From: sampleTime(0).Time, To: sampleTime(4).Time},
			{From: sampleTime(5).Time, To: sampleTime(20).Time, Failed: true},
			{From: sampleTime(30).Time, To: sampleTime(59).Time, Failed: true, Succeeded: 3},
		}
	}
	s.send(updateMsg{u, true})
	want := `wiki +dials fail ━+╳+│╳+ +┅+\n ctrl1 +leader +━.*\n 2 nodes +running +er1, er2\n(.*\n){2}.*\+1 node\n`
	if !regexp.MustCompile(want).MatchString(s.text()) {
		t.Error(s.text())
	}
}
