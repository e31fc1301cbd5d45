package e2e

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
)

// unitJournal returns the journal of gw for entries such as "10:00 stops halts", which count from 09:00. The router
// runs as a unit, and gets a new process ID whenever it boots.
func unitJournal(unit, description, entries string) (text string) {
	const record = `ziti[PID]: {"file":"github.com/openziti/ziti/ziti/run/run_router.go:9","level":"info",%s,"time":"TIME"}`
	messages := map[string]string{
		"boots":     fmt.Sprintf(record, `"go-version":"go1.24","msg":"starting ziti router"`),
		"works":     fmt.Sprintf(record, `"msg":"link already known"`),
		"quits":     fmt.Sprintf(record, `"msg":"shutting down ziti router"`),
		"prepares":  "systemd[1]: Starting UNIT - DESCRIPTION...",
		"starts":    "systemd[1]: Started UNIT - DESCRIPTION.",
		"stops":     "systemd[1]: Stopping UNIT - DESCRIPTION...",
		"halts":     "systemd[1]: UNIT: Deactivated successfully.\nsystemd[1]: Stopped UNIT - DESCRIPTION.",
		"killed":    "systemd[1]: UNIT: Main process exited, code=killed, status=9/KILL\nsystemd[1]: UNIT: Failed with result 'signal'.",
		"missing":   "systemd[1]: UNIT: Main process exited, code=exited, status=203/EXEC\nsystemd[1]: UNIT: Failed with result 'exit-code'.",
		"again":     "systemd[1]: UNIT: Scheduled restart job, restart counter is at 1.",
		"gives-up":  "systemd[1]: Failed to start UNIT - DESCRIPTION.",
		"refused":   "systemd[1]: Dependency failed for UNIT - DESCRIPTION.",
		"host-runs": "CRON[77]: (root) CMD (true)",
	}

	pid := 800
	for entry := range strings.SplitSeq(entries, ", ") {
		fields := strings.Fields(entry)
		for _, name := range fields[1:] {
			if name == "boots" {
				pid++
			}
			values := strings.NewReplacer("UNIT", unit+".service", "DESCRIPTION", description, "PID", fmt.Sprint(pid),
				"TIME", "2026-11-22T09:"+fields[0]+".100Z")
			for line := range strings.SplitSeq(values.Replace(messages[name]), "\n") {
				text += "2026-11-22T09:" + fields[0] + "+0000 gw " + line + "\n"
			}
		}
	}
	return text
}

// withoutUnitNames returns a journal as systemd writes it with StatusUnitFormat=description.
func withoutUnitNames(journal string) string {
	return regexp.MustCompile(`\S+\.service - `).ReplaceAllString(journal, "")
}

// decisionsOn returns the verdict, the findings and the states of the nodes for a journal.
func decisionsOn(t *testing.T, journal string) string {
	t.Helper()
	r := zlogtest.Diagnose(t, journal)
	var found []string
	for _, d := range r.Diagnoses {
		found = append(found, fmt.Sprint(d.ID, " ", d.Status))
	}
	for _, n := range r.Nodes {
		found = append(found, fmt.Sprint(n.Name, " ", n.State))
	}
	slices.Sort(found)
	return fmt.Sprint(r.Verdict, found)
}

func TestUnits_AnyNameGivesTheAnswerOfThePackagedUnit(t *testing.T) {
	t.Parallel()
	const midway = "00:00 host-runs works, 09:59 works, "
	for name, entries := range map[string]string{
		"killed after its start":  "00:00 host-runs starts boots, 09:59 works, 10:00 killed, 30:00 host-runs",
		"killed midway":           midway + "10:00 killed, 30:00 host-runs",
		"killed and restarted":    "00:00 host-runs works, 10:00 killed, 10:03 again starts boots, 40:00 works",
		"stopped and then absent": midway + "10:00 stops quits halts starts missing, 10:03 again starts missing",
		"stopped and refused":     "00:00 starts boots, 10:00 stops quits halts, 20:00 refused",
		"its own journal":         "00:00 works, 20:00 killed",
	} {
		want := decisionsOn(t, unitJournal("ziti-router", "OpenZiti Router", entries))
		if !strings.HasPrefix(want, "problem") {
			t.Errorf("%s: got %s for the packaged unit", name, want)
		}
		for unit, description := range map[string]string{
			"ziti-router@a": "OpenZiti Router", "openziti-er1": "Router 1", "edge": "Edge node",
		} {
			journal := unitJournal(unit, description, entries)
			for _, journal := range []string{journal, withoutUnitNames(journal)} {
				if got := decisionsOn(t, journal); got != want {
					t.Errorf("%s: got %s, want %s for\n%s", name, got, want, journal)
				}
			}
		}
	}
}

func TestUnits_StartThatFailsAtOnceNeedsNoStartup(t *testing.T) {
	t.Parallel()
	const entries = "00:00 host-runs works, 05:00 works, 10:00 killed, 10:03 again starts missing, 30:00 host-runs"
	_, out, _ := zlogtest.Run(t, unitJournal("ziti-gw", "Gateway", entries), "diagnose")
	zlogtest.CheckText(t, out, "^✘", "")
}

func TestUnits_StepsControlTheUnitOfTheSite(t *testing.T) {
	t.Parallel()
	_, out, _ := zlogtest.Run(t, unitJournal("edge", "Edge node", "00:00 starts boots, 10:00 killed"), "diagnose")
	zlogtest.CheckText(t, out, "systemctl status edge", "ziti-router")
}

func TestUnits_DescriptionShowsTheProgramWithoutItsLines(t *testing.T) {
	t.Parallel()
	const entries = "00:00 host-runs starts missing, 00:03 again starts missing"
	for description, want := range map[string]string{"OpenZiti Router": "^✘.*203/EXEC", "Edge node": `^\?`} {
		journal := unitJournal("overlay", description, entries)
		for _, journal := range []string{journal, withoutUnitNames(journal)} {
			_, out, _ := zlogtest.Run(t, journal, "diagnose")
			zlogtest.CheckText(t, zlogtest.Unwrap(out), want, "")
		}
	}
}

func TestUnits_OtherUnitIsNoProblemButCanBeSearched(t *testing.T) {
	t.Parallel()
	const job, loop = "10:00 prepares, 10:20 killed gives-up", "10:00 killed, 10:03 again starts, 10:30 killed"
	works := unitJournal("", "", "00:00 host-runs works, 10:00 works, 30:00 works")
	idles := unitJournal("", "", "00:00 host-runs works, 10:00 works, 59:00 host-runs")
	for _, c := range []struct{ router, unit, entries string }{
		{unitJournal("", "", "00:00 host-runs works, 09:30 works, 59:00 host-runs"), "billing", loop},
		{works, "ziti-backup", job}, {works, "ziti-sync", loop}, {works, "billing", loop},
		{idles, "ziti-sync", job}, {idles, "billing", job}, {idles, "nginx", loop},
		{unitJournal("", "", "00:00 host-runs works, 05:00 works, 59:00 host-runs"), "ziti-sync", loop},
		{unitJournal("ziti-router", "OpenZiti Router", "00:00 starts boots") + idles, "ziti-sync", loop},
	} {
		router := strings.ReplaceAll(c.router, "[800]", "[801]")
		lines := slices.Collect(strings.Lines(router + unitJournal(c.unit, "Something else", c.entries)))
		slices.SortStableFunc(lines, func(a, b string) int { return strings.Compare(a[:19], b[:19]) })
		journal := strings.Join(lines, "")

		if got, want := decisionsOn(t, journal), decisionsOn(t, router); got != want {
			t.Errorf("got %s, want %s for\n%s", got, want, journal)
		}
		_, out, _ := zlogtest.Run(t, journal, "search", "KILL", "-")
		zlogtest.CheckText(t, out, c.unit+".service: Main process exited", "")
	}
}

func TestUnits_AnswerNamesWhatMayBeOpenZitis(t *testing.T) {
	t.Parallel()
	for unit, isNamed := range map[string]bool{"ziti-gw": true, "nginx": false} {
		journal := routerLines(0, 10) + unitJournal(unit, "Gateway", "10:30 killed") + routerLines(11, 59)
		_, out, _ := zlogtest.Run(t, journal, "diagnose")
		if strings.Contains(out, "The failures of unit "+unit) != isNamed || !strings.HasPrefix(out, "✔") {
			t.Errorf("%s:\n%s", unit, out)
		}
	}
}

func TestUnits_KillGoesByTheControlGroup(t *testing.T) {
	t.Parallel()
	const kill = "2026-11-22T09:10:30+0000 gw kernel: oom-kill:constraint=CONSTRAINT_MEMCG,task_memcg=%s,task=ziti,pid=5000,uid=0\n" +
		"2026-11-22T09:10:30+0000 gw kernel: Out of memory: Killed process 5000 (ziti) total-vm:1329908kB\n"
	for cgroup, want := range map[string]string{
		"/user.slice/user-1000.slice/session-41.scope": "^✔",
		"/system.slice/cron.service":                   "^✔",
		"/system.slice/db-backup.service":              "^✔",
		"/system.slice/docker-4f5d6c7b8a9e.scope":      `^✘[^·]*gw \(ziti\)`,
		"/system.slice/edge2.service":                  `^✘[^·]*gw \(edge2\)`,
	} {
		_, out, _ := zlogtest.Run(t, routerLines(0, 10)+fmt.Sprintf(kill, cgroup)+routerLines(11, 59), "diagnose")
		zlogtest.CheckText(t, zlogtest.Unwrap(out), want, "")
	}
}

func TestUnits_FailureInSyslogBesideALogFile(t *testing.T) {
	t.Parallel()
	const kill = "2026-11-22T09:12:00+0000 gw kernel: oom-kill:task_memcg=/user.slice/session-3.scope,task=ziti,pid=5000,uid=0\n" +
		"2026-11-22T09:12:00+0000 gw kernel: Out of memory: Killed process 5000 (ziti) total-vm:1329908kB\n"
	const cron = "2026-11-22T09:00:00+0000 gw CRON[77]: (root) CMD (true)\n"
	for name, c := range map[string]struct {
		syslog     string
		lastMinute int
		want       string
	}{
		"a router in a shell":  {kill, 10, "^✘.*OOM"},
		"a user's command":     {kill, 30, "^✔"},
		"a unit of the site's": {unitJournal("ziti-gw", "Gateway", "12:00 killed"), 10, "^✘.*SIGKILL"},
	} {
		t.Run(name, func(t *testing.T) {
			log := regexp.MustCompile(`(?m)^\S+ gw \S+ `).ReplaceAllString(routerLines(0, c.lastMinute), "")
			zlogtest.CheckText(t, answerToFiles(t, map[string]string{"syslog": cron + c.syslog, "router.log": log}), c.want, "")
		})
	}
}

func TestUnits_BareLinesOfOtherUnit(t *testing.T) {
	t.Parallel()
	bare := func(journal string) string {
		return regexp.MustCompile(`(?m)^\S+ gw \S+ `).ReplaceAllString(journal, "")
	}
	for unit, want := range map[string]string{"ziti-backup": "^✔", "ziti-router": "SIGKILL"} {
		journal := routerLines(0, 10) + unitJournal(unit, "", "10:30 killed") + routerLines(11, 59)
		_, out, _ := zlogtest.Run(t, bare(journal), "diagnose")
		zlogtest.CheckText(t, out, want, "")
	}
}

func TestUnits_PodOfOtherApplication(t *testing.T) {
	t.Parallel()
	const own = "ziti   ziti-router-0   1/1   Running   0   12d\n"
	const row = "shop   billing-0   0/1   ImagePullBackOff   0   12d\n"
	const event = "shop   2m   Warning   Failed   pod/billing-0   Back-off pulling image \"billing:9\"\n"
	for name, c := range map[string]struct{ output, log, want, not string }{
		"beside OpenZiti's":       {own + row, "gw.log", "", "pull"},
		"in the same namespace":   {own + strings.Replace(row, "shop", "ziti", 1), "gw.log", "pull", ""},
		"its event":               {own + event, "gw.log", "", "pull"},
		"it is named":             {own + row, "gw.log", `^\?.*pod billing-0 were left out`, "pull"},
		"it may be OpenZiti's":    {row, "gw.log", "pull", ""},
		"a log is named after it": {own + row, "billing-0.log", "pull", ""},
	} {
		t.Run(name, func(t *testing.T) {
			log := regexp.MustCompile(`(?m)^\S+ gw \S+ `).ReplaceAllString(routerLines(0, 30), "")
			zlogtest.CheckText(t, answerToFiles(t, map[string]string{"pods.txt": c.output, c.log: log}), c.want, c.not)
		})
	}
}

func TestUnits_ReplacedContainerIsNoSign(t *testing.T) {
	t.Parallel()
	const list = "$ docker ps -a\nCONTAINER ID   IMAGE   COMMAND   CREATED   STATUS   PORTS   NAMES\n" +
		"3f1c2b7a9d10   openziti/ziti-host:1.7   \"/entry\"   %s ago   Up 5 hours      ziti-host\n" +
		"9a8b7c6d5e4f   openziti/ziti-host:1.5   \"/entry\"   3 weeks ago   Exited (143) 5 hours ago      ziti-host-old\n"
	for created, isSign := range map[string]bool{"5 hours": false, "2 days": true} {
		logs := writeEntries(t, failingWiki)
		writeBeside(t, logs, "ps.txt", fmt.Sprintf(list, created))

		_, out, _ := zlogtest.Run(t, "", logs)
		if got := strings.Contains(zlogtest.Unwrap(out), `could host services as "Exited`); got != isSign {
			t.Errorf("beside a container that is %s old:\n%s", created, out)
		}
	}
}

func TestUnits_LaterPodEndsTheEventsOfTheOneBefore(t *testing.T) {
	t.Parallel()
	const (
		killed = "LAST SEEN   TYPE   REASON   OBJECT   MESSAGE\n" +
			"28m   Normal   Killing   pod/ziti-router-6d8f7b9c54-x2lqp   Container ziti-router failed liveness probe, will be restarted\n"
		replaced = "26m   Normal   Started   pod/ziti-router-7c5b66d8f9-9wzhd   Started container ziti-router\n"
	)
	log := regexp.MustCompile(`(?m)^\S+ gw \S+ `).ReplaceAllString(unitJournal("", "", "00:00 boots, 25:00 works"), "")
	for events, want := range map[string]string{killed: "^✘.*liveness", killed + replaced: "^●.*liveness"} {
		zlogtest.CheckText(t, answerToFiles(t, map[string]string{"events.txt": events, "router.log": log}), want, "")
	}
}

func TestUnits_LongLoopKeepsItsCount(t *testing.T) {
	t.Parallel()
	const turns = 1400
	turn := unitJournal("ziti-router", "OpenZiti Router", "00:00 starts boots, 00:15 killed, 00:19 again")
	stamp := regexp.MustCompile(`2026-11-22T09:00:\d\d`)
	var journal strings.Builder
	for i := range turns {
		journal.WriteString(stamp.ReplaceAllStringFunc(turn, func(at string) string {
			logged, _ := time.Parse("2006-01-02T15:04:05", at)
			return logged.Add(time.Duration(i) * 20 * time.Second).Format("2006-01-02T15:04:05")
		}))
	}

	if n := zlogtest.Diagnose(t, journal.String()).Nodes[0]; n.CrashLoop.Count != turns {
		t.Errorf("got the loop %+v", n.CrashLoop)
	}
}
