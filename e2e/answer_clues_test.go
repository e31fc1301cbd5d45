package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// say adds a message that no rule knows to the log of a router or controller.
func (logs dialLogs) say(name, clock, text string) {
	logs[name] += zlogtest.GoLine(clock, "info", text, "func", "github.com/openziti/ziti/common/"+strings.Fields(text)[0]+".Run")
}

// loseRouterB makes er-b refuse connections from 08:00. own is what it logs from then on.
func (logs dialLogs) loseRouterB(own string) {
	logs.loseRouter(0, refusedInC)
	logs["router-b.log"] += own
	for second := 10; second < 1200; second += 30 {
		logs.failDial(second, "ctrl1.log", "router-a.log", "laptop.log")
	}
	logs.continueWorking()
}

func describeClues(d *diagnosis.Diagnosis) string {
	var all []string
	for _, c := range d.Clues {
		_, message, _ := strings.Cut(c.Text, `"msg":"`)
		message, _, _ = strings.Cut(message, `"`)
		all = append(all, message+": "+c.Note)
	}
	return strings.Join(all, "; ")
}

func TestClues_NeedNoRule(t *testing.T) {
	t.Parallel()
	stop := func(clock string) string { return zlogtest.GoLine(clock, "info", "shutting down ziti router") }
	start := func(clock string) string {
		return zlogtest.GoLine(clock, "info", "starting ziti router", "routerId", "rb")
	}
	running := zlogtest.GoLine("08:10:00", "info", "sending dial request to sdk", "circuitId", "c1", "serviceId", "sv1")
	cases := []struct {
		name    string
		earlier []string // clock and message, on er-b
		own     string
		want    string
	}{
		{"last words", []string{"07:59:55 draining for maintenance"}, stop("07:59:59") + start("08:19:58"),
			"draining for maintenance: just before it stopped"},
		{"last words that it logs all day", []string{"07:20:00 swept the cache", "07:40:00 swept the cache", "07:59:55 swept the cache"},
			stop("07:59:59") + start("08:19:58"), ""},
		{"a first time", []string{"07:59:20 rebound the listeners"}, running, "rebound the listeners: first of its kind in this log"},
		{"the nearest first", []string{"07:58:00 alpha was set", "07:58:30 beta was set", "07:59:00 gamma was set"}, running,
			"gamma was set: first of its kind in this log; beta was set: first of its kind in this log; alpha was set: first of its kind in this log"},
		{"a first time long before", []string{"07:40:00 rebound the listeners"}, running, ""},
		{"a first time after the onset", []string{"08:00:30 rebound the listeners"}, running, ""},
	}
	for _, c := range testscope.Sample(t, cases, 1) {
		t.Run(c.name, func(t *testing.T) {
			logs := workingNetwork()
			for _, line := range c.earlier {
				clock, text, _ := strings.Cut(line, " ")
				logs.say("router-b.log", clock, text)
			}
			logs.say("router-a.log", "07:59:58", "elsewhere something changed")
			logs.loseRouterB(c.own)
			d := firstFinding(t, logs)
			if got := describeClues(d); got != c.want {
				t.Fatalf("%s\n got %q\nwant %q", d.Headline, got, c.want)
			}
			_, answer, _ := zlogtest.Run(t, "", logs.write(t, ""))
			if clue, _, _ := strings.Cut(c.want, ":"); !strings.Contains(zlogtest.Unwrap(answer), clue) || strings.Contains(zlogtest.Unwrap(answer), "elsewhere something") {
				t.Errorf("want %q, and no line of er-a, in:\n%s", clue, answer)
			}
		})
	}
}

func TestClues_DifferentStart(t *testing.T) {
	t.Parallel()
	cases := []struct{ name, before, after, want string }{
		{"another address", "advertising tls:b.example:3022", "advertising tls:localhost:3022",
			"advertising tls:localhost:3022: differs from the previous start"},
		{"a new message", "advertising tls:b.example:3022", "skipped the edge listener", "skipped the edge listener: logged at this start"},
		{"the same start", "advertising tls:b.example:3022", "advertising tls:b.example:3022", ""},
	}
	for _, c := range testscope.Sample(t, cases, 1) {
		t.Run(c.name, func(t *testing.T) {
			logs := workingNetwork()
			logs["router-b.log"] = zlogtest.GoLine("04:00:00", "info", "starting ziti router", "routerId", "rb")
			logs.say("router-b.log", "04:00:01", c.before)
			logs["router-b.log"] += zlogtest.GoLine("07:59:50", "info", "shutting down ziti router") +
				zlogtest.GoLine("07:59:52", "info", "starting ziti router", "routerId", "rb")
			logs.say("router-b.log", "07:59:53", c.after)
			logs.loseRouterB(zlogtest.GoLine("08:10:00", "info", "successfully connected to controller"))
			if got := describeClues(firstFinding(t, logs)); got != c.want {
				t.Errorf(" got %q\nwant %q", got, c.want)
			}
		})
	}
}

// rejectRouters makes ctrl1 restart at 08:00, and then reject some routers for ten minutes.
func (logs dialLogs) rejectRouters(ids ...string) {
	logs["ctrl1.log"] += zlogtest.GoLine("08:00:00", "info", "starting ziti-controller", "nodeId", "ctrl1")
	for second := 30; second < 600; second += 10 {
		for _, id := range ids {
			logs["ctrl1.log"] += zlogtest.GoLine(secondsAfterEight(second), "error", "unknown/unenrolled router", "routerId", id)
		}
	}
}

func TestClues_KnownClueIsTheCause(t *testing.T) {
	t.Parallel()
	deleted := func(id string) string {
		return zlogtest.GoLine("07:59:55", "warning", "connected router deleted, disconnecting router", "routerId", id)
	}
	restored := "database restore requires controller restart. exiting..."
	for _, c := range []struct{ name, line, want string }{
		{"a restore", zlogtest.GoLine("07:59:55", "info", restored), "The database was restored from a snapshot; controller rejected"},
		{"a restore long before", zlogtest.GoLine("07:20:00", "info", restored), "Controller rejected"},
		{"the router was deleted", deleted("rb"), "Router er-b was deleted; controller rejected"},
		{"another router was deleted", deleted("ra"), "Controller rejected"},
	} {
		t.Run(c.name, func(t *testing.T) {
			logs := workingNetwork()
			logs["ctrl1.log"] += c.line
			logs.rejectRouters("rb")
			d := firstFinding(t, logs)
			isCause := slices.ContainsFunc(d.Clues, func(e diagnosis.Evidence) bool { return e.Key })
			if !strings.HasPrefix(d.Headline, c.want) || isCause != strings.Contains(c.want, ";") {
				t.Errorf("%s\n%s", d.Headline, describeClues(d))
			}
		})
	}
}

func TestReasoning_ControllerThatRejectsEveryRouter(t *testing.T) {
	t.Parallel()
	for _, acceptsOne := range []bool{false, true} {
		logs := workingNetwork()
		logs.rejectRouters("rb", "rc", "rd")
		if acceptsOne {
			logs["ctrl1.log"] += zlogtest.GoLine("08:09:49", "info", "accepted new router connection", "routerId", "ra") +
				zlogtest.GoLine("08:09:55", "error", "unknown/unenrolled router", "routerId", "rb")
		}
		d := firstFinding(t, logs)
		reenrolls := strings.Contains(fmt.Sprint(d.Remediation), "create edge-router")
		if blamed := d.Fault == "controller-rejects-all-routers"; blamed == acceptsOne || blamed == reenrolls {
			t.Errorf("accepts one: %v, but %s (%s); re-enrolls: %v", acceptsOne, d.Headline, d.Fault, reenrolls)
		}
	}
}

func TestClues_ExcerptSaysThatTheyWereNotChecked(t *testing.T) {
	t.Parallel()
	var lines string
	for second := 0; second < 1200; second += 30 {
		lines += zlogtest.CLine(secondsAfterEight(second), "ERROR", "ch[1] failed to connect to ER[er-b] "+refusedInC)
	}
	d := firstFinding(t, dialLogs{"client.log": lines})
	if !strings.Contains(fmt.Sprint(d.Reasoning), "the input is a selection of lines") {
		t.Errorf("%+v", d.Reasoning)
	}
}

func TestClues_LineMissingFromTheLatestStart(t *testing.T) {
	t.Parallel()
	for _, isMissing := range []bool{true, false} {
		logs := workingNetwork()
		logs["router-b.log"] = zlogtest.GoLine("04:00:00", "info", "starting ziti router", "routerId", "rb")
		logs.say("router-b.log", "04:00:01", "loaded the hosting profile")
		logs["router-b.log"] += zlogtest.GoLine("07:59:50", "info", "starting ziti router", "routerId", "rb")
		if !isMissing {
			logs.say("router-b.log", "07:59:51", "loaded the hosting profile")
		}
		for second := 0; second < 1200; second += 30 {
			logs["router-b.log"] += zlogtest.GoLine(secondsAfterEight(second), "error", "failure accepting edge channel",
				"error", "no api session found for token [x], fingerprint: [y], subjects [z]")
		}
		logs.continueWorking()
		d := firstFinding(t, logs)
		if got := describeClues(d); (got == "loaded the hosting profile: missing from the latest start") != isMissing {
			t.Errorf("missing: %v, but the clues of %q are %q", isMissing, d.Headline, got)
		}
	}
}

func TestReasoning_ControllerDoesNotJoinWhatItWitnesses(t *testing.T) {
	t.Parallel()
	logs := workingNetwork()
	for second := 0; second < 3600; second += 2 {
		logs["ctrl1.log"] += zlogtest.GoLine(secondsAfterEight(second), "error", "router disabled", "routerId", "rb")
		if second >= 1800 && second%60 == 0 {
			logs["ctrl1.log"] += zlogtest.GoLine(secondsAfterEight(second), "error", "failed to validate candidate JWT at index 0",
				"error", "jwt failed to parse: token is unverifiable")
		}
	}
	r := diagnoseFiles(t, logs)
	i := slices.IndexFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == "idp-login-refused" })
	if i < 0 || r.Diagnoses[i].Role == diagnosis.Consequence {
		t.Error(describeDecision(r))
	}
}
