package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

const (
	firstRun, secondRun = "NetFoundry Inc. Client aB3.x-Yz9", "NetFoundry Inc. Client Qr7tUv1Wx"
	chartID             = "ziti-controller1-ctrl-plane-client-identity"
)

// A stockInstallation writes the log of a controller that has kept its defaults.
type stockInstallation struct {
	file, prefix string
	ids          [2]string // of two runs
	node, typ    string
}

var stockInstallations = map[string]stockInstallation{
	"package": {"ctrl.log", "TIME vm-7 ziti[80]: ", [2]string{firstRun, secondRun}, "vm-7", "package"},
	"compose": {"ctrl.log", "ziti-controller-1  | ", [2]string{firstRun, secondRun}, "ziti-controller-1", "docker"},
	"helm":    {"ziti-controller1-7c9d6b5f48-x2m4q.log", "", [2]string{chartID, chartID}, chartID, "kubernetes"},
}

func (in stockInstallation) line(clock, level, msg string, fields ...string) string {
	return strings.Replace(in.prefix, "TIME", "2026-11-22T"+clock+"+00:00", 1) + zlogtest.GoLine(clock, level, msg, fields...)
}

// run returns the lines of a run that begins at an hour, and serves a router until 50 minutes past.
func (in stockInstallation) run(hour int, id string, middle ...string) string {
	at := func(minute int) string { return fmt.Sprintf("%02d:%02d:00", hour, minute) }
	return in.line(at(0), "info", "starting ziti-controller", "nodeId", id, "version", "v1.6.8") +
		in.line(at(0), "info", "edge datastore is up to date at version 41") +
		in.line(at(0), "info", "edge initialized") +
		in.line(at(1), "info", "accepted new router connection", "routerId", "r1") +
		strings.Join(middle, "") +
		in.line(at(50), "info", "accepted new router connection", "routerId", "r1")
}

func (in stockInstallation) fullDisk(id string) string {
	var errs []string
	for minute := 51; minute < 58; minute++ {
		errs = append(errs, in.line(fmt.Sprintf("07:%d:00", minute), "error", "unhandled error returned to REST API",
			"error", "write /data/bbolt.db: no space left on device"))
	}
	return in.run(7, id) + strings.Join(errs, "")
}

func writeLog(t *testing.T, name, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestStock_RestartIsOneController(t *testing.T) {
	t.Parallel()
	for name, in := range stockInstallations {
		log := writeLog(t, in.file,
			in.run(7, in.ids[0])+in.line("07:59:58", "info", "shutting down ziti-controller")+in.run(8, in.ids[1]))

		r := zlogtest.Diagnose(t, "", log)

		if len(r.Nodes) != 1 || r.Verdict != diagnosis.Healthy {
			t.Fatalf("%s: got the verdict %s and the nodes %+v", name, r.Verdict, r.Nodes)
		}
		if n := r.Nodes[0]; n.Name != in.node || n.ID != in.ids[0] || n.Starts != 2 || n.Installation != in.typ {
			t.Errorf("%s: got %+v", name, n)
		}
		for _, id := range in.ids {
			if code, _, errOut := zlogtest.Run(t, "", "--node", id, log); code != 0 {
				t.Errorf("%s: --node %q: %s", name, id, errOut)
			}
		}
	}
}

func TestStock_RestartEndsKill(t *testing.T) {
	t.Parallel()
	in := stockInstallations["compose"]
	banner := in.line("08:00:00", "warning", "this environment is using a default generated trust domain [spiffe://a]")

	r := zlogtest.Diagnose(t, in.run(7, firstRun)+banner+in.run(8, secondRun))

	if got := listFindings(r); len(got) != 1 || !strings.HasPrefix(got[0], "killed-without-trace over") {
		t.Errorf("got %q", got)
	}
}

func TestStock_AfterConfirmsRepair(t *testing.T) {
	t.Parallel()
	for name, in := range stockInstallations {
		before := writeLog(t, in.file, in.fullDisk(in.ids[0]))
		after := writeLog(t, in.file, in.run(8, in.ids[1]))

		if code, out, _ := zlogtest.Run(t, "", after, "--after", before); code != 0 {
			t.Errorf("%s: status %d:\n%s", name, code, out)
		}
	}
}

func TestStock_AfterMentionsAnEmptyDatabase(t *testing.T) {
	t.Parallel()
	in := stockInstallations["package"]
	before, kept := writeLog(t, in.file, in.fullDisk(firstRun)), in.run(8, secondRun)
	emptied := strings.Replace(kept, "edge datastore is up to date at version 41", "Migrated edge datastore from 0 to 41", 1)

	for later, want := range map[string]string{kept: "!empty database", emptied: "vm-7 started with a new, empty database"} {
		_, out, _ := zlogtest.Run(t, "", writeLog(t, in.file, later), "--after", before)
		checkAnswer(t, out, want)
	}
}

func TestStock_HostsStayApart(t *testing.T) {
	t.Parallel()
	one := stockInstallations["package"]
	other := one
	other.prefix = "TIME vm-8 ziti[80]: "
	before, after := writeLog(t, "a.log", one.fullDisk(firstRun)), writeLog(t, "a.log", other.run(8, secondRun))

	if nodes := zlogtest.Diagnose(t, "", before, after).Nodes; len(nodes) != 2 {
		t.Errorf("got %+v", nodes)
	}
	if code, out, _ := zlogtest.Run(t, "", after, "--after", before); code == 0 {
		t.Errorf("another host confirms the repair:\n%s", out)
	}
}

// A stockSite is where a controller with random IDs runs. Its trust domain and its router may be "".
type stockSite struct{ file, prefix, domain, router string }

// write saves the lines of a plain run as the site would log them, after the warning that precedes a start.
func (s stockSite) write(t *testing.T, start, run string) string {
	t.Helper()
	if s.domain != "" {
		run = zlogtest.GoLine(start, "warning",
			"this environment is using a default generated trust domain [spiffe://"+s.domain+"]") + run
	}

	var log strings.Builder
	for line := range strings.Lines(run) {
		if s.router != "" || !strings.Contains(line, `"r1"`) {
			log.WriteString(strings.Replace(s.prefix, "TIME", gjson.Get(line, "time").String(), 1))
			log.WriteString(strings.Replace(line, `"r1"`, `"`+s.router+`"`, 1))
		}
	}
	return writeLog(t, s.file, log.String())
}

func TestStock_IdentifiersDecideBetweenNamesakes(t *testing.T) {
	t.Parallel()
	const (
		compose, journal = "ziti-controller-1  | ", "TIME vm-7 ziti[80]: "
		one, two         = "Kq3xT9bWm2", "Zp81mRvx0a"
	)
	var plain stockInstallation
	for name, tc := range map[string]struct {
		earlier, later stockSite
		isSame         bool
	}{
		"same file name":   {stockSite{"c.log", "", "aa", one}, stockSite{"c.log", "", "bb", two}, false},
		"same container":   {stockSite{"c.log", compose, "aa", one}, stockSite{"c.log", compose, "bb", two}, false},
		"same hostname":    {stockSite{"c.log", journal, "aa", one}, stockSite{"c.log", journal, "bb", two}, false},
		"only routers":     {stockSite{"c.log", compose, "", one}, stockSite{"c.log", compose, "", two}, false},
		"only domains":     {stockSite{"c.log", compose, "aa", ""}, stockSite{"c.log", compose, "bb", two}, false},
		"copy of the host": {stockSite{"c.log", journal, "aa", one}, stockSite{"c.log", "TIME vm-8 ziti[9]: ", "aa", one}, false},
		"other file name":  {stockSite{"before.log", "", "aa", one}, stockSite{"after.log", "", "aa", one}, true},
		"new router":       {stockSite{"c.log", compose, "aa", one}, stockSite{"c.log", compose, "aa", two}, true},
		"new CA":           {stockSite{"c.log", compose, "aa", one}, stockSite{"c.log", compose, "bb", one}, true},
		"shared CA":        {stockSite{"prod.log", "", "aa", one}, stockSite{"test.log", "", "aa", two}, false},
	} {
		before := tc.earlier.write(t, "07:00:00", plain.fullDisk(firstRun))
		repaired := tc.later.write(t, "08:00:00", plain.run(8, secondRun))
		failing := tc.later.write(t, "08:00:00", strings.ReplaceAll(plain.fullDisk(secondRun), "T07:", "T08:"))
		_, saved, _ := zlogtest.Run(t, "", before, "-o", "json")
		report := writeLog(t, "report.json", saved)

		if code, out, _ := zlogtest.Run(t, "", repaired, "--after", report); (code == 0) != tc.isSame {
			t.Errorf("%s: --after exits with %d:\n%s", name, code, out)
		}
		if r := zlogtest.Diagnose(t, "", failing, "--baseline", report); (len(r.Diagnoses) == 0) != tc.isSame {
			t.Errorf("%s: the baseline leaves %q", name, listFindings(r))
		}
	}
}

func TestStock_RedactedReportNeedsACommonLine(t *testing.T) {
	t.Parallel()
	var plain stockInstallation
	for _, prefix := range []string{"TIME vm-7 ziti[80]: ", "ziti-controller-1  | "} {
		site := stockSite{"ctrl.log", prefix, "5be1c07d9a42f3e8", "Kq3xT9bWm2"}
		failure, repair := plain.fullDisk(firstRun), plain.run(8, secondRun)

		_, saved, _ := zlogtest.Run(t, "", "report", site.write(t, "07:00:00", failure), "-o", "json")
		checkAnswer(t, saved, "!identifiers", "!vm-7", "!"+site.domain)

		report := writeLog(t, "report.json", saved)
		for later, want := range map[string]string{failure + repair: "Resolved", repair: "Pass the earlier logs"} {
			_, out, _ := zlogtest.Run(t, "", site.write(t, "07:00:00", later), "--after", report)
			checkAnswer(t, out, want)
		}
	}
}

func TestStock_LostVolumeIsNoOtherController(t *testing.T) {
	t.Parallel()
	var plain stockInstallation
	prefix := stockInstallations["compose"].prefix
	stopped := plain.run(7, firstRun) + plain.line("07:59:58", "info", "shutting down ziti-controller")
	emptied := strings.Replace(plain.run(8, secondRun),
		"edge datastore is up to date at version 41", "Migrated edge datastore from 0 to 41", 1)
	earlier := stockSite{"a.log", prefix, "aa", "r1"}
	later := stockSite{"b.log", prefix, "bb", ""}.write(t, "08:00:00", emptied)

	r := zlogtest.Diagnose(t, "", earlier.write(t, "07:00:00", stopped), later)
	if len(r.Diagnoses) == 0 || r.Diagnoses[0].ID != "standalone-database-lost" {
		t.Errorf("got %q", listFindings(r))
	}

	_, out, _ := zlogtest.Run(t, "", later, "--after", earlier.write(t, "07:00:00", plain.fullDisk(firstRun)))
	checkAnswer(t, out, "!Resolved", "started with a new, empty database")
}

func TestStock_RedactedRunsAreOneController(t *testing.T) {
	t.Parallel()
	for name, level := range map[string]string{"package": "standard", "compose": "strict"} {
		in, dir := stockInstallations[name], t.TempDir()
		log := writeLog(t, in.file, in.fullDisk(firstRun)+in.run(8, secondRun))
		if code, _, errOut := zlogtest.Run(t, "", "redact", log, "--level", level, "-o", dir); code != 0 {
			t.Fatal(errOut)
		}

		r := zlogtest.Diagnose(t, "", dir)

		if len(r.Nodes) != 1 || diagnosis.IsRunID(r.Nodes[0].ID) || r.Diagnoses[0].Status != diagnosis.Resolved {
			t.Errorf("%s: got %+v and %q", name, r.Nodes, listFindings(r))
		}
	}
}

func TestStock_EarlierRunGetsAliasFromMap(t *testing.T) {
	t.Parallel()
	in, aliases := stockInstallations["package"], filepath.Join(t.TempDir(), "map.json")
	for _, log := range []string{in.run(8, secondRun), in.fullDisk(firstRun) + in.run(8, secondRun)} {
		dir := t.TempDir()
		zlogtest.Run(t, "", "redact", writeLog(t, in.file, log), "--map", aliases, "-o", dir)

		if nodes := zlogtest.Diagnose(t, "", dir).Nodes; len(nodes) != 1 {
			t.Errorf("got %+v", nodes)
		}
	}
}

func TestStock_CommonLineOutweighsIdentifiers(t *testing.T) {
	t.Parallel()
	in := stockInstallations["package"]
	errs := strings.TrimPrefix(in.fullDisk(firstRun), in.run(7, firstRun))
	later := writeLog(t, in.file, errs+strings.ReplaceAll(in.run(8, secondRun), `"r1"`, `"r2"`))

	if code, out, _ := zlogtest.Run(t, "", later, "--after", writeLog(t, in.file, in.fullDisk(firstRun))); code != 0 {
		t.Errorf("status %d:\n%s", code, out)
	}
}

func TestStock_LogWithoutStartupKeepsItsHost(t *testing.T) {
	t.Parallel()
	in := stockInstallations["package"]
	_, rest, _ := strings.Cut(in.fullDisk(firstRun), "\n")
	before := writeLog(t, in.file, rest)

	for host, want := range map[string]int{"vm-7": 0, "VM-7.example.com": 0, "vm-70": 2} {
		later := writeLog(t, in.file, strings.ReplaceAll(in.run(8, secondRun), "vm-7", host))
		if code, out, _ := zlogtest.Run(t, "", later, "--after", before); code != want {
			t.Errorf("%s: status %d:\n%s", host, code, out)
		}
	}
}

func TestStock_FilesWithoutHostsNeedACommonRouter(t *testing.T) {
	t.Parallel()
	var plain stockInstallation
	for router, want := range map[string]int{"r1": 1, "r2": 2} {
		later := strings.ReplaceAll(plain.run(8, secondRun), `"r1"`, `"`+router+`"`)

		if r := diagnoseFiles(t, map[string]string{"a.log": plain.run(7, firstRun), "b.log": later}); len(r.Nodes) != want {
			t.Errorf("with %s: got %+v", router, r.Nodes)
		}
	}
}

func TestStock_ConcurrentRunsStayApart(t *testing.T) {
	t.Parallel()
	var plain stockInstallation

	r := diagnoseFiles(t, map[string]string{
		"a.log": plain.run(7, firstRun), "b.log": strings.ReplaceAll(plain.run(7, secondRun), ":00.", ":01."),
	})

	if len(r.Nodes) != 2 || len(r.Diagnoses) > 0 {
		t.Errorf("got %+v and %q", r.Nodes, listFindings(r))
	}
}

func TestStock_LoneMemberIsNotRejoined(t *testing.T) {
	t.Parallel()
	for start, want := range map[string]bool{"starts-alone": false, "starts-as-voter": true, "controller-starts": true} {
		r := diagnoseEntries(t, map[string][]string{"ctrl1": {"07:00 " + start + " ctrl1", "09:00..09:10 controller-disk-full"}})

		if plan := zlogtest.StepsText(r.Diagnoses[0].Remediation); strings.Contains(plan, "rejoin") != want {
			t.Errorf("after %s:\n%s", start, plan)
		}
	}
}

func TestStock_OnlyHealthyPasteAllowsAllClear(t *testing.T) {
	t.Parallel()
	const ps = "$ docker compose ps\nNAME   SERVICE   STATUS   PORTS\nziti-ziti-router-1   ziti-router   "
	for paste, want := range map[string]bool{
		ps + "Up 3 hours (healthy)   3022/tcp\n":                                                                  true,
		ps + "Up 3 hours (unhealthy)   3022/tcp\n":                                                                false,
		"$ docker ps\nCONTAINER ID   IMAGE   STATUS\n":                                                            false,
		"$ docker ps\nCONTAINER ID   IMAGE   STATUS\n4f0c2a1b9d3e   nginx   Up 3 hours\n":                         false,
		ps + "Up 3 hours\n$ docker ps -f status=exited\nCONTAINER ID   IMAGE   STATUS\n":                          true,
		ps + "Restarting (1) 4 seconds ago\n":                                                                     false,
		"$ systemctl is-active ziti-router\nactive\n":                                                             true,
		"$ systemctl is-active ziti-router\nfailed\n":                                                             false,
		"$ date\nSun Nov 22 08:00:00 UTC 2026\nno answer\n":                                                       false,
		"$ systemctl status ziti-router\n● ziti-router.service - Router\n   Active: active (running) since Sun\n": true,
		"$ ziti version\nv1.6.8\n$ ./probe\nno answer\n":                                                          false,
	} {
		r := diagnoseFiles(t, map[string]string{"ctrl.log": stockInstallation{}.run(7, firstRun), "terminal.txt": paste})

		if (r.Verdict == diagnosis.Healthy) != want || r.Sources[1].Notice == "" {
			t.Errorf("%q: got %s and the notice %q", paste, r.Verdict, r.Sources[1].Notice)
		}
	}
}

func TestStock_EntrypointBelongsToItsContainer(t *testing.T) {
	t.Parallel()
	in := stockInstallations["compose"]

	r := zlogtest.Diagnose(t, in.prefix+"INFO: config file exists in /ziti-controller/config.yml\n"+in.run(7, firstRun))

	if len(r.Nodes) != 1 {
		t.Errorf("got %+v", r.Nodes)
	}
}

func TestStock_StatusLeavesOtherRepliesReadable(t *testing.T) {
	t.Parallel()
	const (
		add    = "$ ziti-edge-tunnel add --identity pc --jwt x\n"
		failed = add + `{"Success":false,"Error":"WTF: programming error","Code":500}` + "\n"
		added  = add + `{"Success":true,"Code":0}` + "\n"
		status = "$ ziti-edge-tunnel tunnel_status\n" +
			`{"Success":true,"Data":{"Duration":9,"Identities":[{"Name":"pc","Active":true,"Loaded":true}]},"Code":0}` + "\n"
	)
	for paste, wantResolved := range map[string]bool{failed + added + status: true, failed + status: false} {
		r := diagnoseFiles(t, map[string]string{"terminal.txt": paste})

		if len(r.Diagnoses) == 0 || (r.Diagnoses[0].Status == diagnosis.Resolved) != wantResolved {
			t.Errorf("%s: got %q", paste, listFindings(r))
		}
	}
}
