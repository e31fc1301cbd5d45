package views

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/record"
	"zlog/internal/model/history"
	"zlog/internal/model/intake"
)

var connectionsStart = time.Date(2026, 4, 2, 8, 0, 0, 0, time.UTC)

// routerHistory returns the history of one router's log. Each line is "SECOND start", "SECOND stop" or "SECOND KIND
// STATE [REMOTE [INSTANCE]]". The log starts at second 0 and ends at second 100.
func routerHistory(lines ...string) *Views {
	b := intake.NewCollector(record.New(nil, record.BatchBudget))
	for i, line := range append(append([]string{"0 start"}, lines...), "100 end") {
		f := append(strings.Fields(line), "", "", "")
		second, _ := strconv.Atoi(f[0])
		at := connectionsStart.Add(time.Duration(second) * time.Second)
		m := &event.Match{Signature: line, Source: "er.log", Line: i + 1, LoggedAt: at, LastLoggedAt: at, Count: 1}
		if f[2] == "" {
			m.Effect = map[string]effect.Effect{"start": effect.RouterStarting, "stop": effect.RouterStopping}[f[1]]
			b.Add(m)
			continue
		}
		for k, key := range []string{"connection-type", "state", "remote", "instance"} {
			m.Captures = append(m.Captures, event.Field{Key: key, Value: f[k+1]})
		}
		m.Effect = effect.DialName
		b.Record.Add(m)
	}
	s := history.Build(b)
	return New(s, nil)
}

func describeState(s *Views, second int) string {
	st := s.StatesAt(connectionsStart.Add(time.Duration(second) * time.Second))[0]
	parts := []string{st.Role}
	for _, l := range st.Links {
		parts = append(parts, l.Describe())
	}
	return strings.Join(parts, ", ")
}

func TestConnections_State(t *testing.T) {
	for _, test := range []struct {
		name, log, want string // want is the state at second 50
	}{
		{"nothing logged", "", "running"},
		{"link lost", "1 link up b l1; 20 link down b l1; 70 link up b l2", "running, link to b down"},
		{"link lost for good", "1 link up b l1; 20 link down b l1", "running, link to b unknown"},
		{"link lost until exit", "1 link up b l1; 20 link down b l1; 60 stop; 61 start", "running, link to b down"},
		{"link lost later", "1 link up b l1; 60 link down b l1", "running, link to b up"},
		{"link restored", "1 link up b l1; 20 link down b l1; 30 link up b l2", "running, link to b up"},
		{"duplicate link closed", "1 link up b l1; 2 link up b l2; 3 link down b l1", "running, link to b up"},
		{"restart", "1 link up b l1; 20 stop; 30 start", "running"},
		{"stopped", "1 link up b l1; 20 stop", "stopped"},
		{"service removed", "1 hosting up a; 2 hosting up b; 3 hosting removed a; 4 hosting removed c", "running, hosting b"},
		{"authentication", "1 authentication up; 9 authentication down; 60 authentication up", "running, API access failing"},
		{"only controller", "1 control-channel up c1; 9 control-channel down; 60 control-channel up", "running, control channel to c1 down"},
		{"ambiguous controller", "1 control-channel up c1; 2 control-channel up c2; 9 control-channel down", "running"},
	} {
		t.Run(test.name, func(t *testing.T) {
			s := routerHistory(strings.FieldsFunc(test.log, func(r rune) bool { return r == ';' })...)
			if got := describeState(s, 50); got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

func TestConnections_OutageIsOnLaneAndTimeline(t *testing.T) {
	s := routerHistory("1 link up b l1", "5 link down b l1", "75 link up b l2", "80 stop", "81 link down b l2")
	links := s.Lanes().Lanes[0].Links
	if len(links) != 1 || links[0].Peer != "b" || links[0].To.Sub(links[0].From.Time) != 70*time.Second {
		t.Errorf("lane has %+v, want one outage of 70s", links)
	}
	var got []string
	for _, m := range s.MomentsOf("") {
		got = append(got, m.What)
	}
	if want := "started; link to b up; link to b down; link to b up; stopped cleanly"; strings.Join(got, "; ") != want {
		t.Errorf("timeline is %q, want %q", got, want)
	}
}

func TestState_StandaloneControllerHasNoRaftRole(t *testing.T) {
	s := buildHistory("started@ctrl1 0s id=ctrl1")
	if st := s.StatesAt(s.End())[0]; st.Role != "running" || st.Raft || len(st.Links) > 0 {
		t.Errorf("got %+v, want a running controller without Raft", st)
	}
}

func TestHosting_IsNotDoubtedWhenItEndsTheIncident(t *testing.T) {
	v := buildHistory("started@ctrl1 0s id=ctrl1", "stopping@ctrl1 600s")
	in := Incident{Services: []string{"crm"}}
	in.Status, in.From.Time, in.Last.Time, in.Until.Time = diagnosis.Resolved, v.Begin(), v.Begin(), v.End()
	v.incidents = []Incident{in}
	for at, want := range map[time.Time]string{v.End().Add(-time.Minute): "unknown", v.End(): "yes"} {
		link := diagnosis.Link{Peer: "crm", Up: "yes"}
		if v.doubtHosting(&link, at); link.Up != want {
			t.Errorf("at %v: got %s, want %s", at, link.Up, want)
		}
	}
}
