package e2e

import (
	"fmt"
	"slices"
	"testing"

	"zlog/internal/data/diagnosis"
)

// busyRouters returns the logs of some routers that write a line every minute from 08:00.
func busyRouters(routers, hours int) dialLogs {
	logs := dialLogs{}
	for i := range routers {
		id := fmt.Sprint("r", i)
		log := goLine("08:00:00", "info", "terminator established", "routerId", id)
		for minute := range hours * 60 {
			log += goLine(secondsAfterEight(60*minute+i), "info", "still running as "+id)
		}
		logs[id+".log"] = log
	}
	return logs
}

func hasLimitation(r *diagnosis.Result, id string) bool {
	return slices.ContainsFunc(r.NotAssessable, func(u diagnosis.Unassessed) bool { return u.ID == id })
}

func TestQuiet_OnlyBusyLogEndsEarly(t *testing.T) {
	connects := func(minutesApart int) (log string) {
		for i := range 3 {
			log += fmt.Sprintf("(7)[2026-04-02T%s.000Z]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1042 on_ziti_event() "+
				"ziti_ctx[anna] connected to controller\n", secondsAfterEight(60*i*minutesApart))
		}
		return log
	}
	for _, c := range []struct {
		name, log string
		routers   int
		want      bool
	}{
		{"a tunneler that never paused", connects(1), 3, true},
		{"a tunneler that was idle before", connects(40), 3, false},
		{"only warnings", cLine("08:05:00", "WARN", "ch[0] disconnected from edge router[er-a] -4095(end of file)"), 3, false},
		{"one of a few logs goes on", busyRouters(12, 12)["r11.log"], 3, true},
		{"one of many logs goes on", busyRouters(12, 12)["r11.log"], 10, false},
	} {
		logs := busyRouters(c.routers, 8)
		logs["other.log"] = c.log
		if r := diagnoseFiles(t, logs); hasLimitation(r, "log-ends-early") != c.want {
			t.Errorf("%s: %+v", c.name, r.NotAssessable)
		}
	}
}

func TestQuiet_LongControllerLogNeedsNoStartup(t *testing.T) {
	for hours, want := range map[int]bool{1: true, 8: false} {
		log := ""
		for i := range hours * 120 {
			log += goLine(secondsAfterEight(30*i), "info", "apply log with type *model.CreateEdgeTerminatorCmd", "index", fmt.Sprint(100+i))
		}
		if r := diagnoseFiles(t, dialLogs{"ctrl1.log": log}); hasLimitation(r, "log-begins-midway") != want {
			t.Errorf("%d hours: %+v", hours, r.NotAssessable)
		}
	}
}

func TestQuiet_LogsThatEndWithAnOutageDoNotEndTheInput(t *testing.T) {
	logs := busyRouters(3, 4)
	for i := range 4 {
		for second := 3600; second < 4800; second += 20 {
			logs[fmt.Sprint("host", i, ".log")] += cLine(secondsAfterEight(second+i), "ERROR",
				"ch[0] failed to connect to ER[er-z] [-111/connection refused]")
		}
	}
	if r := diagnoseFiles(t, logs); r.Diagnoses[0].Status != diagnosis.Resolved {
		t.Error(describeDecision(r))
	}
}

func TestQuiet_GreenAnswerMentionsEarlierRunOfFailedDials(t *testing.T) {
	for want, seconds := range [][]int{{0, 100}, {0, 130, 470, 490, 510, 530}} {
		logs := busyRouters(3, 4)
		for _, second := range seconds {
			logs["host.log"] += cLine(secondsAfterEight(3600+second), "ERROR",
				"hosted_service[billing] client[anna]: connect to tcp:10.1.1.5:5432 failed: connection refused")
		}
		if r := diagnoseFiles(t, logs); r.Verdict != diagnosis.Healthy || len(r.Unrecovered) != want {
			t.Errorf("%sunrecovered: %+v", describeDecision(r), r.Unrecovered)
		}
	}
}
