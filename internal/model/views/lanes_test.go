package views

import (
	"slices"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/logtest"
)

func TestLifetimes_SilentExit(t *testing.T) {
	for _, test := range []struct {
		name  string
		lines []string
		want  string // ctrl1's role at seconds 200 and 400
	}{
		{"seen by a peer", []string{"started@ctrl1 0s id=ctrl1", "unreachable@ctrl2 300s peer=ctrl1"}, "running gone"},
		{"log starts midway", []string{"cluster-id@ctrl1 0s cluster=a", "unreachable@ctrl2 300s peer=ctrl1"}, "running gone"},
		{"not seen by a peer", []string{"started@ctrl1 0s id=ctrl1"}, "unknown unknown"},
	} {
		lines := append([]string{"started@ctrl2 0s id=ctrl2"}, test.lines...)
		s := buildHistory(append(lines, "started@ctrl1 900s id=ctrl1")...)
		role := func(after time.Duration) string { return s.StatesAt(s.Begin().Add(after))[0].Role }
		if got := role(200*time.Second) + " " + role(400*time.Second); got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

func TestLanes_BriefElectionsStayBrief(t *testing.T) {
	s := buildHistory("started@ctrl1 0s id=ctrl1",
		"became-candidate@ctrl1 100s", "became-follower@ctrl1 101s",
		"became-candidate@ctrl1 5000s", "became-follower@ctrl1 5001s", "cluster-id@ctrl1 9000s cluster=a")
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
	s := buildHistory("started@ctrl1 0s id=ctrl1", "started@ctrl2 0s id=ctrl2", "started@ctrl1 30s id=ctrl1",
		"cluster-id@ctrl1 40s cluster=a", "cluster-id@ctrl2 900s cluster=a")
	spans := s.Lanes().Lanes[0].Spans
	if last := spans[len(spans)-1]; last.State != "unseen" {
		t.Errorf("the lane ends with %+v, want unseen", last)
	}
}

// A follower dials a leader that has stopped only after its heartbeat timeout, from which on it is a candidate.
func TestLanes_LossesStartWhenThePeerStopped(t *testing.T) {
	s := buildHistory(logtest.ConnectedPair("stopping@ctrl2 100s", "peer-disconnected@ctrl1 100s peer=ctrl2",
		"lost-leader@ctrl1 104s leader=ctrl2", "became-candidate@ctrl1 104s", "became-leader@ctrl1 105s",
		"unreachable@ctrl1 105s peer=ctrl2 why=refused", "unreachable@ctrl1 125s peer=ctrl2 why=refused",
		"started@ctrl2 130s id=ctrl2", "peer-connected@ctrl1 131s peer=ctrl2")...)
	lane, stopped := s.Lanes().Lanes[0], s.Begin().Add(100*time.Second)
	i := slices.IndexFunc(lane.Spans, func(s diagnosis.Span) bool { return s.State == "seeking" })
	if i < 0 || !lane.Spans[i].From.Equal(stopped.Add(4*time.Second)) || len(lane.Links) != 1 || !lane.Links[0].From.Equal(stopped) {
		t.Errorf("got %+v", lane)
	}
}

func TestLanes_RestartedNodeHasNoLeaderUntilItsElection(t *testing.T) {
	s := buildHistory("started@ctrl1 0s id=ctrl1", "stopping@ctrl1 100s", "started@ctrl1 110s id=ctrl1",
		"lost-leader@ctrl1 113s", "became-candidate@ctrl1 113s", "became-leader@ctrl1 114s")
	spans := s.Lanes().Lanes[0].Spans
	if !slices.ContainsFunc(spans,
		func(s diagnosis.Span) bool { return s.State == "seeking" && s.To.Sub(s.From.Time) == 4*time.Second }) {
		t.Errorf("got %+v", spans)
	}
}
