package views

import (
	"slices"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/history/historytest"
)

func TestLifetimes_SilentExit(t *testing.T) {
	for _, test := range []struct {
		name  string
		lines []string
		want  string // ctrl1's role at seconds 200 and 400
	}{
		{"seen by a peer", []string{"ctrl1 0 started id=ctrl1", "ctrl2 300 unreachable peer=ctrl1"}, "running gone"},
		{"log starts midway", []string{"ctrl1 0 cluster-id cluster=a", "ctrl2 300 unreachable peer=ctrl1"}, "running gone"},
		{"not seen by a peer", []string{"ctrl1 0 started id=ctrl1"}, "unknown unknown"},
	} {
		lines := append([]string{"ctrl2 0 started id=ctrl2"}, test.lines...)
		s := buildHistory(append(lines, "ctrl1 900 started id=ctrl1")...)
		role := func(after time.Duration) string { return s.StatesAt(s.Begin().Add(after))[0].Role }
		if got := role(200*time.Second) + " " + role(400*time.Second); got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

func TestLanes_BriefElectionsStayBrief(t *testing.T) {
	s := buildHistory("ctrl1 0 started id=ctrl1",
		"ctrl1 100 became-candidate", "ctrl1 101 became-follower",
		"ctrl1 5000 became-candidate", "ctrl1 5001 became-follower", "ctrl1 9000 cluster-id cluster=a")
	elections := 0
	for _, span := range s.Lanes().Lanes[0].Spans {
		if span.State == "seeking" && span.To.Sub(span.From.Time) == time.Second {
			elections++
		}
	}
	if elections != 2 {
		t.Errorf("got %+v, want two elections of one second", s.Lanes().Lanes[0].Spans)
	}
}

func TestLanes_EarlierCrashDoesNotMarkEndOfLogAsDown(t *testing.T) {
	s := buildHistory("ctrl1 0 started id=ctrl1", "ctrl2 0 started id=ctrl2", "ctrl1 30 started id=ctrl1",
		"ctrl1 40 cluster-id cluster=a", "ctrl2 900 cluster-id cluster=a")
	spans := s.Lanes().Lanes[0].Spans
	if last := spans[len(spans)-1]; last.State != "unseen" {
		t.Errorf("the lane ends with %+v, want unseen", last)
	}
}

// A follower notices that its leader has stopped only with the next heartbeat timeout, and dials it only then.
func TestLanes_LossesStartWhenThePeerStopped(t *testing.T) {
	s := buildHistory(historytest.ConnectedPair("ctrl2 100 stopping", "ctrl1 100 peer-disconnected peer=ctrl2",
		"ctrl1 104 lost-leader leader=ctrl2", "ctrl1 104 became-candidate", "ctrl1 105 became-leader",
		"ctrl1 105 unreachable peer=ctrl2 why=refused", "ctrl1 125 unreachable peer=ctrl2 why=refused",
		"ctrl2 130 started id=ctrl2", "ctrl1 131 peer-connected peer=ctrl2")...)
	lane, stopped := s.Lanes().Lanes[0], s.Begin().Add(100*time.Second)
	i := slices.IndexFunc(lane.Spans, func(s diagnosis.Span) bool { return s.State == "seeking" })
	if i < 0 || !lane.Spans[i].From.Equal(stopped) || len(lane.Links) != 1 || !lane.Links[0].From.Equal(stopped) {
		t.Errorf("got %+v", lane)
	}
}

func TestLanes_RestartedNodeHasNoLeaderUntilItsElection(t *testing.T) {
	s := buildHistory("ctrl1 0 started id=ctrl1", "ctrl1 100 stopping", "ctrl1 110 started id=ctrl1",
		"ctrl1 113 lost-leader", "ctrl1 113 became-candidate", "ctrl1 114 became-leader")
	spans := s.Lanes().Lanes[0].Spans
	if !slices.ContainsFunc(spans,
		func(s diagnosis.Span) bool { return s.State == "seeking" && s.To.Sub(s.From.Time) == 4*time.Second }) {
		t.Errorf("got %+v", spans)
	}
}
