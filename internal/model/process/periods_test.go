package process_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/model/process"
	"zlog/internal/pipeline/logtest"
)

// describe formats periods as "SECOND STATE[/ROLE]", with ~ for an inferred state and ? for an unproven one. It leaves
// out those that differ from the previous one only in their evidence.
func describe(all process.Periods) string {
	var out []string
	previous := ""
	for _, p := range all {
		text := string(p.State)
		if p.Role.Name != "" {
			text += "/" + string(p.Role.Name)
		}
		text += map[process.Basis]string{process.Inferred: "~", process.Unproven: "?"}[p.Basis]
		if text != previous {
			out = append(out, fmt.Sprintf("%d %s", p.From.Sub(logtest.Start)/time.Second, text))
		}
		previous = text
	}
	return strings.Join(out, ", ")
}

func TestPeriods(t *testing.T) {
	const refused = "peer=ctrl2 address=tls:b:1 why=refused"
	for _, c := range []struct {
		name, node string
		lines      []string
		want       string
	}{
		{"a shutdown, and then silence", "r", []string{"router-starting@r 0s", "router-stopping@r 60s", "router-starting@r 90s", "x@r 100s"},
			"0 running, 60 stopped, 90 running, 100 running?"},
		{"a final panic is no shutdown", "c", []string{"started@c 0s id=c", "panicked@c 100s"}, "0 running, 100 crashed"},
		{"the supervisor dates a kill", "c", []string{"started@c 0s id=c", "service-exited@c 600s", "started@c 2400s id=c"},
			"0 running, 600 crashed, 2400 running, 2400 running?"},
		{"nothing dates a kill", "c", []string{"started@c 0s id=c", "started@c 2400s id=c"},
			"0 running, 0 unknown?, 2400 running, 2400 running?"},
		{"peers date a kill", "ctrl2", logtest.ConnectedPair("unreachable@ctrl1 300s "+refused, "unreachable@ctrl1 330s "+refused),
			"0 running/starting, 2 running/starting?, 300 crashed~"},
		{"a member without a log", "ctrl2", []string{"peer-connected@ctrl1 0s peer=ctrl2 address=tls:b:1", "unreachable@ctrl1 300s " + refused, "unreachable@ctrl1 330s " + refused},
			"0 running~, 300 down~"},
		{"only a leader replicates", "ctrl1", []string{"x@ctrl1 0s", "replicating@ctrl1 10s peer=ctrl2", "x@ctrl1 20s"},
			"0 running, 10 running/leader, 20 running/leader?"},
	} {
		if got := describe(logtest.Build(c.lines...).PeriodsOf(c.node)); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.name, got, c.want)
		}
	}
}

// turns returns the lines of n processes that start every so many seconds, and panic after run seconds.
func turns(n, every, run int) (lines []string) {
	for i := range n {
		lines = append(lines, fmt.Sprintf("started@c %ds id=c", i*every), fmt.Sprintf("panicked@c %ds", i*every+run))
	}
	return lines
}

func TestCrashLoop(t *testing.T) {
	for _, c := range []struct {
		name    string
		lines   []string
		count   int
		isOver  bool
		periods string
	}{
		{"two crashes are none", turns(2, 5, 1), 0, false, "0 crashed"},
		{"crashes hours apart are none", turns(3, 7200, 30), 0, false, "0 running, 30 crashed, 7200 running, 7230 crashed, 14400 running, 14430 crashed"},
		{"a fast loop is one state", turns(5, 5, 1), 5, false, "0 crashed"},
		{"the log ends during a turn", append(turns(5, 5, 1), "started@c 25s id=c"), 5, false, "0 crashed"},
		{"a process that lasts ends it", append(turns(5, 5, 1), "started@c 25s id=c", "x@c 700s"), 5, true, "0 crashed, 25 running, 700 running?"},
		{"one that has only outlasted its runs does not", append(turns(5, 5, 1), "started@c 25s id=c", "x@c 90s"), 5, false, "0 crashed, 25 running, 90 running?"},
		{"a slow loop runs in between", turns(3, 120, 100), 3, false, "0 running, 100 crashed, 120 running, 220 crashed, 240 running, 340 crashed"},
	} {
		n := logtest.Build(c.lines...).Node("c")
		loop := &process.CrashLoop{}
		if i := slices.IndexFunc(n.Lifetimes, func(l *process.Lifetime) bool { return l.Loop() != nil }); i >= 0 {
			loop = n.Lifetimes[i].Loop()
		}
		if got := describe(n.Periods); loop.Count != c.count || loop.Until.IsZero() == c.isOver || got != c.periods {
			t.Errorf("%s: %d crashes until %s, periods %s", c.name, loop.Count, loop.Until, got)
		}
	}
}

func TestCrashLoop_StartsWithoutShutdown(t *testing.T) {
	n := logtest.Build("launched@gw 0s", "launched@gw 55s", "launched@gw 110s", "launched@gw 165s").Node("gw")
	if loop := n.LastPeriod().CrashLoopAt(n.Last); loop == nil || loop.Count != 3 {
		t.Errorf("loop = %+v, want 3 crashes", loop)
	}
}
