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
			l.Add(&event.Match{LoggedAt: minute(e.at), Captures: []event.Field{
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
			Kind: diagnosis.LinkKind(f[1]), Peer: f[3], State: connection.Status(f[2]),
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

func TestSpans_Queries(t *testing.T) {
	all := replayLog("0 link up a; 1 control-channel failed c; 2 link down a; 3 link failed a; 4 link up b; 6 link up a; " +
		"7 link " + string(connection.Removed) + " b; 7 link " + string(connection.Removed) + " x; 9 exit")
	at := func(n int) time.Time { return all[0].Time.Add(time.Duration(n) * time.Minute) }
	states := func(spans Spans) any { return each(spans, func(s *Span) any { return show(s.Peer, s.State) }) }
	check(t, []row{
		{"a span ends as the next begins", states(all.At(at(2))), "[c down a down]"},
		{"a removed connection is not listed", states(all.At(at(8))), "[c down a up]"},
		{"only a known connection can be removed", len(all.After(at(6))), 1},
		{"an exit ends all", states(all.At(at(9))), "[]"},
		{"one kind", states(all.OfKind(diagnosis.ControlChannel)), "[c down]"},
		{"the next reconnect of the same peer", all.NextUp("a", at(0)), at(6)},
		{"no reconnect", all.NextUp("c", at(0)), time.Time{}},
		{"the first attempt is no retry", all[1].Retry() != nil, false},
		{"an attempt after a loss is", all[2].Retry() != nil, true},
		{"only Raft stops dialing", len(replayLog("1 link failed a; 30 link failed a")), 1},
	})
}

func TestAddWitnesses_Sources(t *testing.T) {
	outages := func(own, witness string) any {
		all := map[string]Spans{"a": replayLog(own), "b": replayLog(witness)}
		all["b"][0].Ends = [2]string{"x", "a"}
		AddWitnesses(all)
		return describeOutages(all["a"])
	}
	check(t, []row{
		{"an unnamed controller", outages("1 control-channel down", "5 control-channel up a"), " 1-5 attempts=0 restored=true"},
		{"a link that was reported", outages("1 link down x", "5 "+string(connection.ReportedLink)+" up id"), "x 1-5 attempts=0 restored=true"},
		{"well before its own reconnect", outages("1 link down b; 9 link up b", "5 link up a"), "b 1-5 attempts=0 restored=true"},
		{"just before its own reconnect", outages("1 link down b; 6 link up b", "5 link up a"), "b 1-6 attempts=0 restored=true"},
		{"a connection that is up needs no witness", outages("1 link up b", "5 link down a"), ""},
	})
}

func TestSpans_Flapping(t *testing.T) {
	flaps := func(losses string) int {
		var all Spans
		for _, at := range timesAt(losses) {
			all = append(all, &Span{Time: at})
		}
		return len(all.Flapping())
	}
	check(t, []row{
		{"four losses in an hour", flaps("0-60/20"), 4},
		{"three", flaps("0-40/20"), 0},
		{"four in more than an hour", flaps("0-63/21"), 0},
		{"back to a pause of over 30 minutes", flaps("0 70 100-160/20"), 5},
	})
}

func TestSpan_FailedUntil(t *testing.T) {
	until := func(reconnect float64, dialFailed bool) string {
		at, recovered := (&Span{Attempts: linesAt(0, 5), Until: minute(reconnect), Recovery: &Span{}}).FailedUntil(dialFailed)
		return show(since(at), recovered)
	}
	check(t, []row{
		{"a prompt reconnect", until(20, false), "20 true"},
		{"a late one after a stall", until(21, false), "5 false"},
		{"a late one after a failed dial", until(21, true), "21 true"},
	})
}
