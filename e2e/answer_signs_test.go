package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// failingWiki is the log of a controller that has no terminator for wiki from 09:00. More entries can follow it.
const failingWiki = "ctrl1: 07:00 controller-runs, 09:00..09:20/30s circuit-fails wiki"

func TestSigns(t *testing.T) {
	t.Parallel()
	const (
		removal     = "At 08:59:30, 30s before the first logged failure, ctrl1 logged the removal of 1 terminator"
		stoppedHost = "; gw: 07:00 tunneler-starts gw er1, 07:00:10 hosts portal, 08:59:30 tunneler-stops"
		leaderless  = "ctrl2: 07:00 peer-connected ctrl1, 09:00 peer-leaves ctrl1, 09:00:03 abstains, 09:02..09:20/30s write-refused"
	)
	lookups := func(times, failure string) string {
		return "er1: 07:00 router-starts er1, 07:00:01 router-reaches ctrl1.test, " +
			times + "/30s router-dials ctrl1.test dial_tcp:_lookup_ctrl1.test_on_127.0.0.11:53:_" + failure
	}
	for name, c := range map[string]struct{ logs, want, not string }{
		"related": {failingWiki + ", 07:10 terminator-added wiki, 08:59:30 terminator-removed wiki",
			"one was removed at 08:59:30.*" + removal + ".*has probably stopped", "What changed"},
		"related and old": {failingWiki + ", 07:10 terminator-added wiki, 07:30 terminator-removed wiki",
			"At 07:30:00, 1h30m before the first logged failure", "probably"},
		"related to one of two": {
			failingWiki + ", 09:00..09:20/30s circuit-fails crm, 07:10 terminator-added wiki, 08:59:30 terminator-removed wiki",
			removal, "probably"},
		"unknown": {failingWiki + ", 08:59:30 terminator-removed wiki",
			removal + ".*What changed: zlog timeline --around 2026-11-22T09:00:00Z", "probably|one was removed"},
		"unknown and old": {failingWiki + ", 07:30 terminator-removed wiki", "has no terminators", "removal"},
		"unrelated": {failingWiki + ", 07:10 terminator-added crm, 08:59:30 terminator-removed crm",
			"has no terminators", "removal"},
		"undone": {failingWiki + ", 08:50 terminator-removed wiki, 08:56 terminator-added wiki",
			"has no terminators", "removal"},
		"another host restarts": {failingWiki + ", 08:59:30 terminator-removed crm, 09:00:10 terminator-added crm",
			"has no terminators", "removal"},

		"a tunneler that may be the host stops": {failingWiki + stoppedHost,
			`a tunneler was stopped \(gw\).*1\. Check.*start ziti-edge-tunnel`, "probably|tunnel.*start ziti-edge.*start ziti-edge"},
		"it starts again in time": {failingWiki + stoppedHost + ", 08:59:40 tunneler-starts gw er1",
			"has no terminators", "was stopped"},
		"it hosts another service": {
			failingWiki + ", 07:10 terminator-added portal, 07:10 terminator-added wiki" + stoppedHost,
			"has no terminators", "was stopped"},
		"a host of other services may be the one": {
			"anna: 07:00 tunneler-starts anna er1, 09:00..09:20/30s no-terminator wiki; gw: 07:00:10 hosts portal",
			"Missing: .*hosts wiki, unless that is gw", "probably"},

		"the service appears": {
			"anna: 07:00 tunneler-starts anna er1, 08:58 intercepts wiki, 09:00..09:20/30s no-terminator wiki",
			`wiki became available to dial on anna.*a\. If the hosting identity is missing`, "probably"},
		"a service in use appears": {
			"anna: 07:00 tunneler-starts anna er1, 08:58 intercepts wiki, 09:00..09:20/30s no-terminator wiki; " +
				failingWiki + ", 07:10 terminator-added wiki",
			"has no terminators", "was added"},

		"another finding": {failingWiki + ", 08:59:59..09:20/20s identity-disabled gw",
			"identity is disabled", "Other findings.*identity is disabled.*no terminators"},

		"a controller's name goes with its container": {
			"er1: 07:00 router-starts er1, 07:00:01 router-reaches ctrl1, " +
				"09:00..09:20/30s router-dials ctrl1 dial_tcp:_lookup_ctrl1_on_127.0.0.11:53:_no_such_host",
			`only while that runs.*a\. If the container ctrl1 is stopped`, "probably"},

		"a lookup that times out says nothing about a container": {
			"er1: 07:00 router-starts er1, 07:00:01 router-reaches ctrl1, " +
				"09:00..09:20/30s router-dials ctrl1 dial_tcp:_lookup_ctrl1_on_127.0.0.11:53:_i/o_timeout",
			"DNS", "only while that runs"},

		"the new terminator is removed again": {
			failingWiki + ", 09:20:20 terminator-added wiki, 09:20:40 terminator-removed wiki, 11:00 controller-runs",
			"lost its last terminator again at 09:20:40", "No repair is needed"},
		"it is removed hours later": {
			failingWiki + ", 09:20:20 terminator-added wiki, 12:00 terminator-removed wiki", "the recovery", "lost its last"},
		"dials succeed without it": {
			failingWiki + ", 09:20:20 terminator-added wiki, 10:00 terminator-removed wiki; gw: 09:20:20 hosts wiki, 09:21..11:00 dial-arrives wiki",
			"resolved", "lost its last"},
		"it is replaced": {
			failingWiki + ", 09:20:20 terminator-added wiki, 09:30 terminator-removed wiki, 09:31 terminator-added wiki",
			"resolved", "lost its last"},

		"non-voters lose their leader": {
			"ctrl2: 07:00 peer-connected ctrl1, 09:00 peer-leaves ctrl1, 09:00:03 abstains, 09:01 leaderless",
			"ctrl2 lost the connection to ctrl1.*it has no vote", "only voter"},
		"their leader's name goes with it": {
			leaderless + "; " + lookups("09:00..09:20", "no_such_host"), "^✘ [^·]*no leader", "cannot resolve|Other findings"},
		"the name had gone long before": {leaderless + "; " + lookups("08:52..09:20", "no_such_host"), "cannot resolve", "^$"},
		"its lookups time out":          {leaderless + "; " + lookups("09:00..09:20", "i/o_timeout"), "^✘ [^·]*cannot resolve", "^$"},
		"its lookups fail under a new leader": {
			leaderless + ", 09:21..11:00 controller-runs; " + lookups("09:00..11:00", "no_such_host"), "^✘ [^·]*cannot resolve", "^$"},
		"its resolver fails": {
			leaderless + "; " + strings.ReplaceAll(lookups("09:00..09:20", "server_misbehaving"), "127.0.0.11", "192.0.2.53"),
			"^✘ [^·]*cannot resolve", "^$"},
		"a new leader does not last": {
			leaderless + ", 09:21 elected, 09:22..10:00 campaigns", "no leader", "the recovery|Nothing is left"},
		"the new leader is lost hours later": {
			leaderless + ", 09:21..12:00 controller-runs, 12:00:10 campaigns, 12:00:11 follows ctrl1", "09:21:00 apply log.*the recovery", "only sign"},
		"Docker's resolver does not answer": {
			"ctrl2: 07:00 peer-connected ctrl1, 09:00 peer-leaves ctrl1, 09:00:03 abstains, 09:00:05..09:20/30s peer-dial-error ctrl1 " +
				"dial_tcp:_lookup_ctrl1.test_on_127.0.0.11:53:_i/o_timeout", "^✘ Controller cannot resolve", "docker start"},
		"the new leader is lost for good": {
			leaderless + ", 09:21..09:34 controller-runs, 09:35..09:50 campaigns", "no leader", "the recovery|Nothing is left"},
		"the leader returns": {
			leaderless + ", 09:21 peer-connected ctrl1, 09:22..10:00 controller-runs", "09:22:00 apply log.*the recovery", "only sign"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, out, _ := zlogtest.Run(t, "", writeEntries(t, c.logs))
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.want, c.not)
		})
	}
}

func TestSigns_PastedList(t *testing.T) {
	t.Parallel()
	for state, list := range map[string]string{
		"0/1 Pending": "NAME   READY   STATUS    RESTARTS   AGE\nziti-host-5d9c7b6f4d-x2k8q   0/1   Pending   0   14m\n",
		"Exited": "CONTAINER ID   IMAGE   COMMAND   CREATED   STATUS   PORTS   NAMES\n" +
			`3f1c2a9b7d10   openziti/ziti-host:1.7.4   "/run"   3 weeks ago   Exited (137) 9 minutes ago      gw-1` + "\n",
	} {
		logs := writeEntries(t, failingWiki)
		writeBeside(t, logs, "list.txt", list)

		_, out, _ := zlogtest.Run(t, "", logs)
		zlogtest.CheckText(t, zlogtest.Unwrap(out), `could host services as "`+state, "Not read")
	}
}

func TestSigns_ListedPodOfBackend(t *testing.T) {
	t.Parallel()
	for pod, want := range map[string]string{"wiki": `^\?.*wiki-5d9c7b6f4d-x2k8q: 0/1 CrashLoopBackOff`, "wiki-docs": "^✔"} {
		logs := writeEntries(t, "gw: 07:00 tunneler-starts gw er1, 07:00:10 hosts wiki, 07:01..09:00 dial-arrives wiki")
		writeBeside(t, logs, "pods.txt", "NAME   READY   STATUS    RESTARTS   AGE\n"+
			"ziti-host-889b5f9c7-mbv7f   1/1   Running   0   5d\n"+
			pod+"-5d9c7b6f4d-x2k8q   0/1   CrashLoopBackOff   9 (1m ago)   30m\n")

		_, out, _ := zlogtest.Run(t, "", logs)
		zlogtest.CheckText(t, zlogtest.Unwrap(out), want, "Not read")
	}
}

func TestSigns_KernelKillOfTunnelerIsNotTheControllers(t *testing.T) {
	t.Parallel()
	logs := writeEntries(t, "ctrl1: 07:00 controller-starts ctrl1, 09:30 controller-runs")
	writeBeside(t, logs, "dmesg.txt", "[Sun Nov 22 09:00:00 2026] Out of memory: Killed process 812 (ziti-edge-tunne)\n")

	_, out, _ := zlogtest.Run(t, "", logs)
	zlogtest.CheckText(t, zlogtest.Unwrap(out), "^. Process was killed by the OOM killer.*22 Nov 09:00:00.*On the affected host",
		"ctrl1 is|kills ziti-controller|node in dmesg")

	_, out, _ = zlogtest.Run(t, "", "state", logs)
	zlogtest.CheckText(t, out, "ctrl1", "dmesg")
	_, out, _ = zlogtest.Run(t, "", "report", "-o", "markdown", logs)
	zlogtest.CheckText(t, out, "OOM killer", "dmesg.txt: running|not logged: dmesg|already running")
}

func TestSigns_UnitStatusWithoutItsCommand(t *testing.T) {
	t.Parallel()
	for state, want := range map[string]string{
		"active (running)":           "^✔",
		"inactive (dead)":            `^\?.*systemctl status`,
		"failed (Result: exit-code)": "^✘",
	} {
		logs := writeEntries(t, "er1: 07:00 router-starts er1, 09:30 router-runs")
		writeBeside(t, logs, "status.txt", "● ziti-router.service - OpenZiti Router\n"+
			"     Loaded: loaded (/lib/systemd/system/ziti-router.service; enabled)\n     Active: "+state+
			" since Sun 2026-11-22 09:31:00 UTC; 2h ago\n")

		_, out, _ := zlogtest.Run(t, "", logs)
		zlogtest.CheckText(t, zlogtest.Unwrap(out), want, "Not read")
	}
}

func TestSigns_UsersRules(t *testing.T) {
	t.Parallel()
	const signature = `signatures:
  - {id: site-patch, title: Patching failed, meaning: M., when: [{msg: patch hook failed}], `
	for rule, want := range map[string]string{
		signature + `severity: info}
network:
  faults:
    - id: site-patching
      title: Patching
      symptoms: [dial-nobody-hosts]
      signs: [{see: [site-patch], from: -5m, to: 0s, says: '{when}, the patch hook failed.'}]
      steps: [{repair: Finish the patching.}]`: `At 08:59:48, 12s before the first logged failure, the patch hook failed.*1\. Check.*Finish the patching`,
		signature + `severity: error, explains: [dial-service-no-terminators]}`: "^✘ Patching failed",
	} {
		logs := writeEntries(t, failingWiki)
		writeBeside(t, logs, "patch.log", `{"level":"error","msg":"patch hook failed","time":"2026-11-22T08:59:48.000Z"}`+"\n")

		_, out, errOut := zlogtest.Run(t, "", logs, "--rules", writeBeside(t, t.TempDir(), "site.yaml", rule))
		zlogtest.CheckText(t, zlogtest.Unwrap(out+errOut), want, "")
	}
}

func TestSigns_UsersRuleExplainsShownID(t *testing.T) {
	t.Parallel()
	logs := writeEntries(t, "er1: 07:00 router-starts er1, 07:00:01 router-reaches ctrl1, 09:00 control-lost ctrl1, "+
		"09:00:01..09:20/30s control-error ctrl1 "+refusedError+"; er2: 07:00 router-starts er2, 07:00..09:20 router-runs")
	writeBeside(t, logs, "patch.log", `{"level":"error","msg":"patch hook failed","time":"2026-11-22T08:59:48.000Z"}`+"\n")
	run := func(args ...string) string {
		_, out, errOut := zlogtest.Run(t, "", append(args, logs)...)
		return zlogtest.Unwrap(out + errOut)
	}
	explaining := func(id string) string {
		rule := "signatures: [{id: site-patch, title: Patching failed, meaning: M., severity: info, " +
			"when: [{msg: patch hook failed}], explains: [" + id + "]}]"
		return run("--rules", writeBeside(t, t.TempDir(), "site.yaml", rule))
	}

	zlogtest.CheckText(t, run(), "· connections-refused", "Patching")
	zlogtest.CheckText(t, run("state"), "incident connections-refused", "")
	zlogtest.CheckText(t, explaining("connections-refused"), "^✘ Patching failed", "")
	zlogtest.CheckText(t, explaining("node-down"), "^✘ Connections", "Patching failed;")
	zlogtest.CheckText(t, explaining("refusing"), "unknown signature", "")
}

func TestSigns_PlanEndsAfterLikelyRepair(t *testing.T) {
	t.Parallel()
	const stops = "; gw: 07:00 tunneler-starts gw er1, 08:59:30 tunneler-stops"
	answer := func(entries string, args ...string) string {
		_, out, _ := zlogtest.Run(t, "", append(args, writeEntries(t, entries))...)
		return zlogtest.Unwrap(out)
	}

	const removal = ", 08:59:30 terminator-removed wiki"
	const tied = "ctrl2: 07:00 peer-connected ctrl1, 09:00 peer-leaves ctrl1, 09:00:03 abstains, 09:01 leaderless"
	zlogtest.CheckText(t, answer(tied),
		`1\. On ctrl1, start.*3\. [^.]*confirm.*4\. If that has not helped`, "another member")
	zlogtest.CheckText(t, answer(tied, "--verbose"), `If so, stop here.*4\. On another member.*confirm`, "")
	zlogtest.CheckText(t, answer(failingWiki+removal+stops), `1\. On gw, start.*2\. Confirm.*has not helped`, "stop here")
	zlogtest.CheckText(t, answer(failingWiki+removal+stops, "--verbose"), `If so, stop here.*create a Bind policy`, "")
	zlogtest.CheckText(t, answer(failingWiki+stops), `1\. Check who may host.*start the process`, "has not helped")

	const lostName = "er1: 07:00 router-starts er1, 07:00:01 router-reaches ctrl1, " +
		"09:00..09:20/30s router-dials ctrl1 dial_tcp:_lookup_ctrl1_on_127.0.0.11:53:_no_such_host"
	zlogtest.CheckText(t, answer(lostName), `container ctrl1 is stopped.*2\. Confirm.*3\. If that has not helped`, "stop here")
}

func TestTimeline_AroundListsNewMessages(t *testing.T) {
	t.Parallel()
	logs := writeEntries(t, failingWiki+", 07:00..09:00/1m controller-runs, 08:59:30 terminator-removed wiki")

	_, text, _ := zlogtest.Run(t, "", "timeline", "--around", "09:00", logs)
	zlogtest.CheckText(t, zlogtest.Unwrap(text), "08:59:30.000 ctrl1: new: removed terminators.*✘.*no terminators", "apply log")
	_, picture, _ := zlogtest.Run(t, "", "timeline", "--around", "09:00", "-o", "svg", logs)
	zlogtest.CheckText(t, picture, "<text .*ctrl1: new: removed terminators", "")

	var moments []diagnosis.Moment
	_, out, _ := zlogtest.Run(t, "", "timeline", "--around", "09:00", "-o", "json", logs)
	if err := json.Unmarshal([]byte(out), &moments); err != nil || !strings.HasPrefix(moments[1].What, "new: removed") {
		t.Errorf("%v\n%s", err, out)
	}

	if code, _, errOut := zlogtest.Run(t, "", "timeline", "--around", "15:00", logs); code != 2 {
		t.Errorf("a time outside the logs: exit status %d\n%s", code, errOut)
	}
}

// writeBeside adds a file to a directory, and returns its path.
func writeBeside(t *testing.T, dir, name, text string) string {
	t.Helper()
	path := filepath.Join(dir, name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestState_NonVoterOnlyOnceItSaysSo(t *testing.T) {
	t.Parallel()
	logs := writeEntries(t, "ctrl2: 07:00 peer-connected ctrl1, 07:30 controller-runs, 09:00 peer-leaves ctrl1, 09:00:03 abstains, 09:01 leaderless")
	for at, want := range map[string]bool{"08:00": false, "09:00:30": true} {
		_, out, _ := zlogtest.Run(t, "", "state", "--at", at, logs)
		if zlogtest.Matches(`(?m)^ctrl2 .* no `, out) != want {
			t.Errorf("at %s:\n%s", at, out)
		}
	}
}
