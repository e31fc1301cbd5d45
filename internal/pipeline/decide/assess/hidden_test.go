package assess

import (
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/logtest"
)

type problem = diagnosis.Diagnosis

// hiding hides a finding with some lines, which are from an earlier file.
func hiding(d problem, log string) func(*result, *Open) {
	return func(_ *result, c *Open) {
		lines := logtest.ParseLog(log)
		for _, m := range lines {
			m.Source += ".1"
		}
		c.Hidden.Add(&d, lines)
	}
}

func affecting(service string, d problem) problem {
	d.Impact = &diagnosis.Impact{Services: []string{service}}
	return d
}

func placedAt(node string) problem { return problem{Place: []string{node}} }

func cuttingOff(node string) problem {
	return problem{Map: &diagnosis.IncidentMap{
		Elements:    []diagnosis.MapElement{{Name: node}, {Name: "c9", Role: diagnosis.MapController}},
		Connections: []diagnosis.MapConnection{{Kind: diagnosis.ControlConnection, To: 1, State: diagnosis.MapFailed}},
	}}
}

func TestHidden_ExcusesOnlyItsSubjects(t *testing.T) {
	const (
		dials, failing = "FAILED 8 10 1", "no-circuit failing:wiki"
		links          = "link@r1 8 10 1 episode=open peer=r2"
		login          = "START@t1 5; login@t1 6"
		echo           = "echo@t1 8 10 1 episode=open"
	)
	onT1 := problem{Nodes: []string{"t1"}}
	checkEndings(t, []ending{
		{"its service", dials, hiding(affecting("wiki", problem{}), ""), ""},
		{"another service", dials, hiding(affecting("mail", problem{}), "no-circuit@t1 1"), failing},
		{"it has just ended", dials, hiding(affecting("wiki", incident(diagnosis.Resolved, 9)), ""), ""},
		{"it had ended before", dials, hiding(affecting("wiki", incident(diagnosis.Resolved, 8)), ""), failing},
		{"it is no problem", dials, hiding(affecting("wiki", problem{Severity: diagnosis.Info}), ""), failing},
		{"its message", links, hiding(problem{}, "link@r1 1"), ""},
		{"its message on another node", links, hiding(problem{}, "link@r3 1"), "link"},
		{"only the same node", links, hiding(placedAt("r1"), "request@r1 1"), "link"},
		{"the peer is at fault", links, hiding(placedAt("r2"), ""), ""},
		{"the node is cut off", links, hiding(cuttingOff("r1"), ""), ""},
		{"another node is cut off", links, hiding(cuttingOff("r3"), ""), "link"},
		{"its member", "link@c1 8 10 1 episode=open", hiding(problem{Layer: "raft", Nodes: []string{"c1"}}, ""), ""},
		{"a symptom of its dials", echo, hiding(affecting("wiki", onT1), ""), ""},
		{"or of its untraced dials", echo, hiding(problem{Impact: &diagnosis.Impact{Clients: []string{"t1"}}}, ""), ""},
		{"a symptom elsewhere", echo, hiding(affecting("wiki", problem{}), ""), "echo"},
		{"it fails no dials", echo, hiding(onT1, ""), "echo"},
		{"more than a symptom", login, hiding(affecting("wiki", onT1), ""), "login"},
		{"its failed start", login, hiding(problem{}, "login@t1 1"), ""},
		{"another failed start", login, hiding(problem{}, "login@t2 1"), "login"},
	})
}

func TestHidden_ExcusesLoss(t *testing.T) {
	loss := diagnosis.Disconnection{Peer: "r2", Nodes: []string{"r1"}, Since: stamp(5)}
	for _, tc := range []struct {
		name   string
		hidden problem
		want   bool
	}{
		{"the peer is at fault", placedAt("r2"), true},
		{"the peer is cut off", cuttingOff("r2"), true},
		{"the witness is cut off", cuttingOff("r1"), true},
		{"the witness has another fault", placedAt("r1"), false},
	} {
		var h Hidden
		if h.Add(&tc.hidden, nil); h.ExcusesLoss(loss) != tc.want {
			t.Errorf("%s: want %t", tc.name, tc.want)
		}
	}
}

func TestHidden_FilteredExcerpt(t *testing.T) {
	for log, want := range map[string]diagnosis.Reason{
		"login+echo@t1 1":       diagnosis.NothingFound,
		"login@t1 1; link@t1 2": diagnosis.TooShort,
	} {
		r, open := &result{Sources: readableLog(), Excerpt: &diagnosis.Excerpt{Filtered: true}}, newOpen(log)
		open.Hidden.Add(&problem{}, open.Scope.Of("login"))
		if Run(r, []Open{open}, nil); r.Reason != want {
			t.Errorf("%s: got %s, want %s", log, r.Reason, want)
		}
		has := func(line int) bool { return open.Hidden.HasLine(event.Position{Source: "t1.log", Line: line}) }
		if !has(1) || has(2) {
			t.Errorf("%s: want only the first line hidden", log)
		}
	}
}
