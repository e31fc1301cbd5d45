package views

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/effect"
)

func TestFoldMoments_PreservesOrder(t *testing.T) {
	at := time.Date(2026, 11, 22, 19, 32, 0, 0, time.UTC)
	fold := func(list ...string) string {
		var in []*moment
		var after time.Duration
		for i, x := range list {
			node, what, _ := strings.Cut(x, " ")
			rest, quick := strings.CutPrefix(node, "+")
			if quick { // immediately after the previous moment
				node, after = rest, after+time.Millisecond
			} else {
				after = time.Duration(i) * time.Second
			}
			in = append(in, &moment{Time: diagnosis.Time{Time: at.Add(after)}, Node: node, What: what, Count: 1})
		}
		var out []string
		for _, m := range foldMoments(in) {
			s := m.Node + " " + m.What
			if m.Count > 1 {
				s += fmt.Sprintf(" ×%d", m.Count)
			}
			out = append(out, s)
		}
		return strings.Join(out, "; ")
	}
	for _, x := range []struct{ in, want string }{
		{"a started; b started", "a, b started, all within 1s"},
		{"c started; a started; b started", "a, b, c started, all within 2s"},
		{"a fails; a fails; a fails", "a fails ×3"},
		{"a started; b started; a founded; b founded", "a, b started, all within 1s; a, b founded, all within 1s"},
		{"a founded; b started; b founded", "a founded; b started; b founded"}, // b cannot bootstrap before it starts
		{"a leads; a stops; a leads", "a leads; a stops; a leads"},
		{"a fails; +b follows; +b fails", "a fails; b follows; b fails"},
		{"a started; b founded; c started", "a, c started, all within 2s; b founded"},
	} {
		if got := fold(strings.Split(x.in, "; ")...); got != x.want {
			t.Errorf("%s\n got %s\nwant %s", x.in, got, x.want)
		}
	}
}

func TestKeyMoments_KeepTheChangeBeforeAProblem(t *testing.T) {
	log := []string{"started@ctrl1 0s id=ctrl1", "stopping@ctrl1 3000s", "started@ctrl1 3020s id=ctrl1"}
	for i := range 20 {
		log = append(log, fmt.Sprintf("started@ctrl2 %ds id=ctrl2", 3600+i*600))
	}
	v := buildHistory(log...)
	problem := diagnosis.Occurrence{Status: diagnosis.Ongoing}
	problem.From.Time = v.Begin().Add(3500 * time.Second)
	got, _ := v.KeyMoments(12, []diagnosis.Occurrence{problem})
	if len(got) != 12 || got[0].What != "stopped cleanly" || got[1].What != "restarted after 20s" {
		t.Errorf("got %+v, want 12 moments that start with the restart of ctrl1", got)
	}
}

func TestMoments_DowntimeEndsAtTheExitDespiteSupervisorLine(t *testing.T) {
	v := buildHistory("started@ctrl1 0s id=ctrl1", "stopping@ctrl1 100s", string(effect.ServiceStarted)+"@ctrl1 107s",
		"started@ctrl1 107.3s id=ctrl1")
	if got := v.MomentsOf(""); !slices.ContainsFunc(got,
		func(m diagnosis.Moment) bool { return m.What == "restarted after 7.3s" }) {
		t.Errorf("got %+v, want a restart after 7.3s", got)
	}
}

func TestMoments_StartupEndsWithAConnection(t *testing.T) {
	for want, last := range map[string]string{
		"log ends during startup": "other@a 1s",
		"log ends":                "dial-name@a 1s connection-type=link state=up remote=b",
	} {
		v := buildHistory("router-starting@a 0s", last, "router-starting@b 0s", "other@b 3600s")
		if got := v.MomentsOf(""); !slices.ContainsFunc(got, func(m diagnosis.Moment) bool { return m.What == want }) {
			t.Errorf("got %+v, want %q", got, want)
		}
	}
}
