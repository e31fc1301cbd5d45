package health

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/connection"
)

func TestConnected_DuringAPeriod(t *testing.T) {
	minute := func(n int) time.Time { return time.Date(2026, 3, 2, 8, n, 0, 0, time.UTC) }
	type change struct {
		at          int
		peer, state string
	}
	for name, c := range map[string]struct {
		changes []change
		want    string
	}{
		"one is lost":         {[]change{{0, "a", "up"}, {0, "b", "up"}, {5, "b", "down"}}, "[a] [a] true"},
		"one flaps":           {[]change{{0, "a", "up"}, {12, "a", "down"}, {13, "a", "up"}}, "[] [a] true"},
		"all are lost":        {[]change{{0, "a", "up"}, {5, "a", "down"}, {21, "a", "up"}}, "[] [] true"},
		"nothing came before": {[]change{{15, "a", "up"}}, "[] [a] false"},
		"one has no name":     {[]change{{0, "a", "up"}, {0, "", "up"}}, "[] [] false"},
	} {
		var l connection.Log
		for _, e := range c.changes {
			l.Add(&event.Match{Time: minute(e.at), Captures: []event.Field{
				{Key: "connection-type", Value: "edge-router"}, {Key: "remote", Value: e.peer}, {Key: "state", Value: e.state},
			}})
		}
		if got := fmt.Sprint(Replay(l.Events(), nil).Connected(minute(10), minute(20))); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

// replayLog replays lines of the form "MINUTE KIND STATE [PEER [INSTANCE]]" or "MINUTE exit".
func replayLog(log string) Spans {
	var events []connection.Event
	var exits []Exit
	for line := range strings.SplitSeq(log, ";") {
		f := append(strings.Fields(line), "", "")
		n, _ := strconv.Atoi(f[0])
		at := time.Date(2026, 3, 2, 8, n, 0, 0, time.UTC)
		if f[1] == "exit" {
			exits = append(exits, Exit{at, at})
			continue
		}
		events = append(events, connection.Event{
			Key: connection.Key{Kind: diagnosis.LinkKind(f[1]), Peer: f[3]}, State: connection.State(f[2]),
			Instance: f[4], Time: at, Match: &event.Match{},
		})
	}
	return Replay(events, exits)
}

func describeOutages(all Spans) string {
	var parts []string
	for _, s := range all {
		if s.State == connection.Down {
			parts = append(parts, fmt.Sprintf("%s %d-%d attempts=%d restored=%t",
				s.Peer, s.Time.Minute(), s.Until.Minute(), len(s.Attempts), s.Recovery != nil))
		}
	}
	return strings.Join(parts, "; ")
}

func TestReplay_Outages(t *testing.T) {
	const ctrl, raft = " control-channel ", " " + string(diagnosis.RaftPeer) + " "
	for name, c := range map[string]struct{ log, want string }{
		"restored":                           {"1 link down a; 2 link failed a; 5 link up a", "a 1-5 attempts=1 restored=true"},
		"another peer connects":              {"1 link down a; 5 link up b", "a 1-0 attempts=0 restored=false"},
		"the process exits":                  {"1 link down a; 3 exit; 5 link up a", "a 1-3 attempts=0 restored=false"},
		"a parallel link remains":            {"1 link up a x; 2 link up a y; 3 link down a x", ""},
		"never connected":                    {"1" + ctrl + "failed; 4" + ctrl + "up a", " 1-4 attempts=1 restored=true"},
		"an unnamed retry":                   {"1" + ctrl + "down a; 2" + ctrl + "failed", "a 1-0 attempts=1 restored=false"},
		"an unnamed attempt while connected": {"1" + ctrl + "up a; 2" + ctrl + "failed", ""},
		"Raft stops dialing": {
			"1" + raft + "failed a; 30" + raft + "failed a",
			"a 1-30 attempts=1 restored=false; a 30-0 attempts=1 restored=false",
		},
	} {
		if got := describeOutages(replayLog(c.log)); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestAddWitnesses_SuccessAtEitherEnd(t *testing.T) {
	all := map[string]Spans{"a": replayLog("1 link down b"), "b": replayLog("5 link up a; 9 link down a")}
	AddWitnesses(all)
	want := "b 1-5 attempts=0 restored=true; b 9-0 attempts=0 restored=false"
	if got := describeOutages(all["a"]); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
