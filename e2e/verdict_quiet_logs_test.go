package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// busyRouters returns the logs of some routers that write a line every minute from 08:00.
func busyRouters(routers, hours int) dialLogs {
	logs := dialLogs{}
	for i := range routers {
		id := fmt.Sprint("r", i)
		log := zlogtest.GoLine("08:00:00", "info", "terminator established", "routerId", id)
		for minute := range hours * 60 {
			log += zlogtest.GoLine(secondsAfterEight(60*minute+i), "info", "still running as "+id)
		}
		logs[id+".log"] = log
	}
	return logs
}

func hasLimitation(r *diagnosis.Result, id string) bool {
	return slices.ContainsFunc(r.Limitations, func(u diagnosis.Limitation) bool { return u.ID == id })
}

func TestQuiet_OnlyBusyLogEndsEarly(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	connects := func(minutesApart int) (log string) {
		for i := range 3 {
			log += fmt.Sprintf("(7)[2026-04-02T%s.000Z]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1042 on_ziti_event() "+
				"ziti_ctx[anna] connected to controller\n", secondsAfterEight(60*i*minutesApart))
		}
		return log
	}
	cases := []struct {
		name, log string
		routers   int
		want      bool
	}{
		{"a tunneler that never paused", connects(1), 3, true},
		{"a tunneler that was idle before", connects(40), 3, false},
		{"only warnings", zlogtest.CLine("08:05:00", "WARN", "ch[0] disconnected from edge router[er-a] -4095(end of file)"), 3, false},
		{"one of a few logs goes on", busyRouters(12, 12)["r11.log"], 3, true},
		{"one of many logs goes on", busyRouters(12, 12)["r11.log"], 10, false},
	}
	for _, c := range cases {
		logs := busyRouters(c.routers, 8)
		logs["other.log"] = c.log
		if r := diagnoseFiles(t, logs); hasLimitation(r, "log-ends-early") != c.want {
			t.Errorf("%s: %+v", c.name, r.Limitations)
		}
	}
}

func TestQuiet_LongControllerLogNeedsNoStartup(t *testing.T) {
	t.Parallel()
	for hours, want := range map[int]bool{1: true, 8: false} {
		log := ""
		for i := range hours * 120 {
			log += zlogtest.GoLine(secondsAfterEight(30*i), "info", "apply log with type *model.CreateEdgeTerminatorCmd", "index", fmt.Sprint(100+i))
		}
		if r := diagnoseFiles(t, dialLogs{"ctrl1.log": log}); hasLimitation(r, "log-begins-midway") != want {
			t.Errorf("%d hours: %+v", hours, r.Limitations)
		}
	}
}

func TestQuiet_LogsThatEndWithAnOutageDoNotEndTheInput(t *testing.T) {
	t.Parallel()
	logs := busyRouters(3, 4)
	for i := range 4 {
		for second := 3600; second < 4800; second += 20 {
			logs[fmt.Sprint("host", i, ".log")] += zlogtest.CLine(secondsAfterEight(second+i), "ERROR",
				"ch[0] failed to connect to ER[er-z] [-111/connection refused]")
		}
	}
	if r := diagnoseFiles(t, logs); r.Diagnoses[0].Status != diagnosis.Resolved {
		t.Error(describeDecision(r))
	}
}

func TestQuiet_GreenAnswerMentionsEarlierRunOfFailedDials(t *testing.T) {
	t.Parallel()
	for want, seconds := range [][]int{{0, 100}, {0, 130, 770, 790, 810, 830}} {
		logs := busyRouters(3, 4)
		for _, second := range seconds {
			logs["host.log"] += zlogtest.CLine(secondsAfterEight(3600+second), "ERROR",
				"hosted_service[billing] client[anna]: connect to tcp:10.1.1.5:5432 failed: connection refused")
		}
		if r := diagnoseFiles(t, logs); r.Verdict != diagnosis.Healthy || len(r.Unrecovered) != want {
			t.Errorf("%sunrecovered: %+v", describeDecision(r), r.Unrecovered)
		}
	}
}

func TestQuiet_LaptopWakesAsTheLogsEnd(t *testing.T) {
	t.Parallel()

	noDNS := func(from, to int) (log string) {
		for second := from; second <= to; second += 10 {
			log += zlogtest.CLine(secondsAfterEight(second), "ERROR", "ch[0] failed to connect to ER[er-z] [-3001/temporary failure]")
		}
		return log
	}

	const end = 4*3600 - 60
	cases := map[string]struct {
		laptops []string
		want    diagnosis.Status
	}{
		"one laptop":         {[]string{noDNS(end-20, end)}, diagnosis.Resolved},
		"two at once":        {[]string{noDNS(end-20, end), noDNS(end-25, end)}, diagnosis.Ongoing},
		"no DNS for minutes": {[]string{noDNS(end-180, end)}, diagnosis.Ongoing},
	}

	for name, c := range testscope.SampleMap(t, cases, 1) {
		logs := busyRouters(3, 4)
		for second := end - 2400; second < end-960; second += 20 {
			logs["host.log"] += zlogtest.CLine(secondsAfterEight(second), "ERROR", "ch[0] failed to connect to ER[er-z] [-111/connection refused]")
		}
		for i, log := range c.laptops {
			logs[fmt.Sprint("laptop", i, ".log")] = log
		}

		if r := diagnoseFiles(t, logs); r.Diagnoses[0].Status != c.want {
			t.Errorf("%s: %s", name, describeDecision(r))
		}
	}
}

func TestQuiet_BriefLoginFailureIsNotBlamed(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		logins          []string
		failing, blamed bool
	}{
		"the service works":      {logins: []string{"07:29:00"}},
		"logins failed long ago": {logins: []string{"07:02:00", "07:06:00"}},
		"logins keep failing":    {logins: []string{"07:25:00", "07:29:00"}, blamed: true},
		"during an outage":       {logins: []string{"08:05:00"}, failing: true},
		"as an outage begins":    {logins: []string{"07:59:50"}, failing: true, blamed: true},
	} {
		logs := workingNetwork()
		for second := 0; c.failing && second < 600; second += 30 {
			logs.failDial(second, "ctrl1.log", "router-a.log", "client.log")
			delete(logs, "host.log")
		}
		for _, at := range c.logins {
			logs["quiet.log"] += zlogtest.CLine(at, "WARN", "ztx[a.json] failed to connect to controller due to failed to authenticate")
		}
		_, d := runJSON[diagnosis.Dial](t, "dial", "billing", logs.write(t, ""))
		if strings.HasSuffix(d.Why, "not-logged-in") != c.blamed {
			t.Errorf("%s: %q", name, d.Why)
		}
	}
}

func TestQuiet_WakingLaptopDoesNotBeginOutage(t *testing.T) {
	t.Parallel()
	logs := busyRouters(3, 4)
	logs["laptop.log"] = zlogtest.CLine("09:52:00", "ERROR", "ch[0] failed to connect to ER[er-z] [-3001/temporary failure]")
	for second := 7200; second < 8400; second += 20 {
		logs["laptop.log"] += zlogtest.CLine(secondsAfterEight(second), "ERROR", "ch[0] failed to connect to ER[er-z] [-111/connection refused]")
	}
	if r := diagnoseFiles(t, logs); r.Diagnoses[0].From.Format(time.TimeOnly) != "10:00:00" {
		t.Error(describeDecision(r))
	}
}
