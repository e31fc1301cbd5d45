package e2e

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

const (
	healthyCluster = "testdata/logs/healthy-join"

	ambiguousError   = `level=error msg="failed to authenticate"`
	distinctiveError = `level=error msg="failed to load service updates"`

	ownPanic = "panic: runtime error: invalid memory address or nil pointer dereference\n\ngoroutine 7 [running]:\n" +
		"main.settleInvoices(0x0)\n\t/src/main.go:18 +0x2c\n"
	routerPanic = ownPanic + "github.com/openziti/ziti/router/forwarder.(*Forwarder).ForwardPayload(0x0)\n"
	raftPanic   = "panic: log not found\n\ngoroutine 7 [running]:\ngithub.com/hashicorp/raft.(*Raft).processLogs(0x0)\n"
)

// everyMinute returns an application's log that has a record in each of the given minutes.
func everyMinute(record string, from, to int) string {
	var log strings.Builder
	for minute := from; minute < to; minute++ {
		fmt.Fprintf(&log, "time=\"2026-11-22T20:%02d:00Z\" %s\n", minute, record)
	}
	return log.String()
}

// billingInputs returns the paths of an application's log, by the way in which it arrives.
func billingInputs(t *testing.T, log string) map[string]string {
	t.Helper()
	file := putFile(t, filepath.Join(t.TempDir(), "billing.log"), log)
	var journal strings.Builder
	for line := range strings.Lines(log) {
		journal.WriteString(recordTime.FindString(line) + " gw billing[71]: " + line)
	}
	return map[string]string{
		"named file": file,
		"directory":  filepath.Dir(file),
		"tag":        putFile(t, filepath.Join(t.TempDir(), "journal.log"), journal.String()),
		"container":  putFile(t, filepath.Join(t.TempDir(), "compose.log"), prefixLines("billing-1  | ", log)),
	}
}

func TestSDKApplications_DistinctiveTextCounts(t *testing.T) {
	t.Parallel()
	records := []string{
		distinctiveError,
		distinctiveError + ` error="x509: certificate signed by unknown authority"`,
		ambiguousError + ` error="INVALID_AUTH The authentication request failed"`,
		`level=error msg="cannot reach the ledger" error="service 'ledger' not found"`,
	}
	for _, record := range testscope.Sample(t, records, 1) {
		for way, path := range billingInputs(t, everyMinute(record, 0, 40)) {
			if r := zlogtest.Diagnose(t, "", healthyCluster, path); r.Verdict != diagnosis.Problem {
				t.Errorf("%s: verdict %s for %s", way, r.Verdict, record)
			}
		}
	}
}

func TestSDKApplications_AmbiguousTextCountsOrIsNamed(t *testing.T) {
	t.Parallel()
	for way, path := range billingInputs(t, everyMinute(ambiguousError, 0, 40)) {
		_, out, _ := zlogtest.Run(t, "", "diagnose", healthyCluster, path)
		want := "? Not enough data: billing"
		if way == "named file" {
			want = "go-login-fails"
		}
		if !strings.Contains(out, want) {
			t.Errorf("%s: no %q in:\n%s", way, want, out)
		}
	}
}

func TestSDKApplications_OnlyRetriesInTheRangeBlockTheVerdict(t *testing.T) {
	t.Parallel()
	retries := everyMinute(ambiguousError, 10, 20)
	tests := []struct {
		name, log, flag string
		want            bool
	}{
		{"wrong passwords", everyMinute(ambiguousError, 0, 2) + everyMinute(ambiguousError, 40, 41), "--ongoing", false},
		{"retries in the range", retries, "--since=2026-11-22T20:15:00Z", true},
		{"retries with the SDK's text in a field",
			everyMinute(`level=error msg="cannot start" error="config file (/etc/id.json) is not found"`, 10, 20), "--ongoing", true},
		{"earlier retries", retries, "--since=2026-11-22T20:40:00Z", false},
		{"later retries", retries, "--until=2026-11-22T20:05:00Z", false},
	}
	router := putFile(t, filepath.Join(t.TempDir(), "ziti-router.log"),
		everyMinute(`level=info msg="tick" file="github.com/openziti/ziti/router/router.go:1"`, 0, 59))
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			r := zlogtest.Diagnose(t, "", router, billingInputs(t, test.log)["tag"], test.flag)

			if got := r.HasLimitation(diagnosis.WriterIgnored); got != test.want {
				t.Errorf("blocks the verdict: %v, want %v", got, test.want)
			}
		})
	}
}

func TestSDKApplications_OtherErrorsAreOnlyNamed(t *testing.T) {
	t.Parallel()
	routine := everyMinute(`level=info msg="request served"`, 0, 30)
	raft := strings.Repeat(strings.ReplaceAll(otherPrograms[0].lines, "TIME", otherTime)+"\n", 10)
	inputs := billingInputs(t, routine+everyMinute(ambiguousError, 30, 32))
	inputs["named file"] = putFile(t, filepath.Join(t.TempDir(), "billing.log"), raft)
	for way, path := range inputs {
		_, out, _ := zlogtest.Run(t, "", "diagnose", healthyCluster, path)
		if !strings.HasPrefix(out, "✔") || !strings.Contains(out, "errors from billing") {
			t.Errorf("%s:\n%s", way, out)
		}
	}
}

func TestSDKApplications_VaultAndConsulStayIgnored(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	const failures = "TIME [WARN]  LOGGER: failed to contact quorum of nodes, stepping down\n" +
		"TIME [ERROR] auth.handler: failed to authenticate\n"
	for name, logger := range map[string]string{
		"vault": "raft", "consul-2": "raft", "secrets": "storage.raft", "discovery": "agent.server.raft",
	} {
		log := strings.Repeat(strings.NewReplacer("TIME", otherTime, "LOGGER", logger).Replace(failures), 5)
		for way, text := range map[string]string{
			name + ".log": log, "journal.log": inJournal(name, log), "compose.log": prefixLines(name+"  | ", log),
		} {
			path := putFile(t, filepath.Join(t.TempDir(), way), text)
			r := zlogtest.Diagnose(t, "", healthyCluster, path)
			s := r.Sources[len(r.Sources)-1]
			if r.Verdict != diagnosis.Healthy || s.Ignored != s.Lines || len(s.Unfamiliar) > 0 {
				t.Errorf("%s in %s: verdict %s, %d lines ignored, %v", name, way, r.Verdict, s.Ignored, s.Unfamiliar)
			}
		}
	}
}

func TestSDKApplications_AfterKeepsCitedWriter(t *testing.T) {
	t.Parallel()
	earlier := billingInputs(t, everyMinute(ambiguousError, 0, 15))
	for way, path := range billingInputs(t, everyMinute(ambiguousError, 0, 40)) {
		_, out, _ := zlogtest.Run(t, "", "diagnose", healthyCluster, path, "--after", earlier[way])
		if !strings.Contains(out, "Still present") {
			t.Errorf("%s:\n%s", way, out)
		}
	}

	repaired := billingInputs(t, everyMinute(`level=info msg="request served"`, 15, 59))["directory"]
	_, out, _ := zlogtest.Run(t, "", "diagnose", healthyCluster, repaired, "--after", earlier["directory"])
	zlogtest.CheckText(t, out, "Resolved", "Include the log")

	_, out, _ = zlogtest.Run(t, "", "diagnose", healthyCluster+"/ctrl1.log", "--after", earlier["directory"])
	zlogtest.CheckText(t, out, "Not enough data", "Resolved")
}

func TestAfter_NodeOfAnotherKindResolvesNothing(t *testing.T) {
	t.Parallel()
	router := everyMinute(`level=error msg="unable to connect controller" endpoint="tls:192.0.2.5:6262" `+
		`error="error connecting ctrl (dial tcp 192.0.2.5:6262: connect: connection refused)" `+
		`file="github.com/openziti/ziti/router/env/ctrls.go:192"`, 0, 15)
	controller := everyMinute(`level=info msg="removing failed link" `+
		`file="github.com/openziti/ziti/controller/network/network.go:547"`, 15, 59)
	earlier := putFile(t, filepath.Join(t.TempDir(), "east.log"), router)
	for _, name := range []string{"ctrl1.log", "east.log"} {
		code, out, _ := zlogtest.Run(t, "", "diagnose", putFile(t, filepath.Join(t.TempDir(), name), controller), "--after", earlier)
		if code != 2 || !strings.Contains(out, "Include the log from east") {
			t.Errorf("%s: exit status %d:\n%s", name, code, out)
		}
	}
}

func TestSDKApplications_WholeCrashDecides(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	rule := putFile(t, filepath.Join(t.TempDir(), "site.yaml"), `version: 1
signatures:
  - {id: site-crash, title: Billing crashed, severity: critical, panic: nil pointer, frames: [main.settleInvoices]}
`)
	for _, c := range []struct {
		name, lines, want string
		flags             []string
	}{
		{"OpenZiti's frames", inJournal("gateway", routerPanic), "✘", nil},
		{"a supervisor relays them", inJournal("dockerd", routerPanic), "✘", nil},
		{"a supervisor relays a record", inJournal("dockerd", diskFullLine), "no space left", nil},
		{"a user's rule", inJournal("billing", ownPanic), "site-crash", []string{"--rules", rule}},
		{"a user's rule for a common program", inJournal("vault", ownPanic), "site-crash", []string{"--rules", rule}},
		{"no rule", inJournal("billing", ownPanic), "errors from billing", nil},
		{"Raft's frames", inJournal("east", raftPanic), "Not enough data: east may", nil},
		{"Raft's frames in Vault", inJournal("vault", raftPanic), "No problems found", nil},
	} {
		journal := strings.Repeat(inJournal("ziti", infoLine), 3) + c.lines
		for _, command := range [][]string{{"diagnose"}, {"diagnose", "--follow"}} {
			_, out, _ := zlogtest.Run(t, journal, slices.Concat(command, c.flags)...)
			if !strings.Contains(strings.Join(strings.Fields(out), " "), c.want) {
				t.Errorf("%s, %v: no %q in:\n%s", c.name, command, c.want, out)
			}
		}
	}
}

func TestSDKApplications_IgnoredNameStaysOutOfBundles(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	log := putFile(t, filepath.Join(dir, "journal.log"),
		inJournal("ziti", infoLine)+inJournal("plantedword", everyMinute(ambiguousError, 0, 5)))
	archive := filepath.Join(dir, "bundle.tar.gz")
	zlogtest.Run(t, "", "bundle", "-o", archive, log)
	if _, data := readLog(t, archive); strings.Contains(string(data), "plantedword") {
		t.Error("the bundle names an ignored program")
	}
}
