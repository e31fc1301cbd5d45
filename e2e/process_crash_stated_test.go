package e2e

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// routerLogEndingWith returns 40 minutes of a router's log, with or without an ongoing error, and then a last record.
func routerLogEndingWith(isFailing bool, last string) string {
	const record = `{"func":"github.com/openziti/ziti/router/env.run",%s,"time":"2026-04-02T08:%02d:00.000Z"}` + "\n"
	log := fmt.Sprintf(record, `"level":"info","msg":"starting ziti router","version":"v1.6.8"`, 0)
	for minute := 1; minute <= 40; minute++ {
		log += fmt.Sprintf(record, `"level":"info","msg":"subscribed to new controller"`, minute)
		if isFailing {
			log += fmt.Sprintf(record, `"level":"error","msg":"unable to connect controller","endpoint":"tls:ctrl:6262",`+
				`"error":"x509: certificate has expired or is not yet valid"`, minute)
		}
	}
	return log + last + "\n"
}

func resultOfInput(t *testing.T, log string, flags ...string) (r diagnosis.Result) {
	t.Helper()
	_, out, errOut := zlogtest.Run(t, log, append([]string{"diagnose", "-o", "json"}, flags...)...)
	if err := json.Unmarshal([]byte(out), &r); err != nil {
		t.Fatal(err, errOut)
	}
	return r
}

func TestCrash_EndsProcessAndIsAlwaysStated(t *testing.T) {
	t.Parallel()
	const stack = "\n\ngoroutine 7 [running]:\ngithub.com/openziti/ziti/router/forwarder.sweep(0x0)\n" +
		"\tgithub.com/openziti/ziti/router/forwarder/sweep.go:21 +0x5c"
	crashes := map[string]string{
		"nil pointer dereference": "panic: runtime error: invalid memory address or nil pointer dereference" + stack,
		"concurrent map writes":   "fatal error: concurrent map writes" + stack,
		"cannot sweep":            `{"level":"fatal","msg":"cannot sweep","time":"2026-04-02T08:40:01.000Z"}`,
		"double free":             "free(): double free detected in tcache 2",
		"Segmentation fault":      "Segmentation fault (core dumped)",
		"SIGSEGV":                 "Program received signal SIGSEGV, Segmentation fault.",
		"Bus error":               "[1]+  Bus error               ziti router run config.yml",
		"Killed":                  `/entrypoint.sh: line 9:    12 Killed                  "${@}"`,
	}
	for quoted, crash := range testscope.SampleMap(t, crashes, 2) {
		for _, isFailing := range []bool{false, true} {
			log := routerLogEndingWith(isFailing, crash)
			r := resultOfInput(t, log)
			if r.Verdict != diagnosis.Problem || len(r.Crashes) != 1 || r.Nodes[0].State != diagnosis.MemberCrashed {
				t.Errorf("%s: verdict %s, state %s, crashes %+v; want a problem and one crash",
					quoted, r.Verdict, r.Nodes[0].State, r.Crashes)
			}
			if _, out, _ := zlogtest.Run(t, log, "diagnose"); !strings.Contains(zlogtest.Unwrap(out), quoted) {
				t.Errorf("the answer does not quote %q:\n%s", quoted, out)
			}
		}
	}
}

func TestCrash_KillOfAnotherCommandIsNone(t *testing.T) {
	t.Parallel()
	r := resultOfInput(t, routerLogEndingWith(false, "/entrypoint.sh: line 9:    12 Killed                  sleep 60"))
	if len(r.Crashes) > 0 || r.Verdict == diagnosis.Problem {
		t.Errorf("verdict %s, crashes %+v; want no problem", r.Verdict, r.Crashes)
	}
}

func TestCrash_SkippedCrashStaysHidden(t *testing.T) {
	t.Parallel()
	r := resultOfInput(t, routerLogEndingWith(false, "Killed"), "--skip", "shell-child-killed")
	if len(r.Crashes) > 0 || r.Verdict != diagnosis.Healthy {
		t.Errorf("verdict %s, crashes %+v; want healthy", r.Verdict, r.Crashes)
	}
}

func TestCrash_StartThatFailsInTheSameSecondIsNoRecovery(t *testing.T) {
	t.Parallel()
	log := ""
	for minute := range 30 {
		log += fmt.Sprintf("2026-04-02T08:%02[1]d:00+0000 er1 systemd[1]: Started ziti-router.service - OpenZiti Router.\n"+
			"2026-04-02T08:%02[1]d:00+0000 er1 (ziti)[7]: ziti-router.service: Failed at step EXEC spawning /opt/ziti: Permission denied\n", minute)
	}
	r := resultOfInput(t, log)
	if current, _ := r.Incidents(); len(current) != 1 {
		t.Errorf("%d current incidents, want 1", len(current))
	}
}

func TestCrash_ErrorEndsTheLogOfOneOfTwoClusters(t *testing.T) {
	t.Parallel()
	_, first := readLog(t, "testdata/logs/quorum-loss/ctrl1.log")
	_, second := readLog(t, "testdata/logs/failover/ctrl1.log")
	a := putFile(t, t.TempDir()+"/ctrl1.log", string(first)+"Error: the spool is jammed\n")
	b := putFile(t, t.TempDir()+"/ctrl1.log", string(second))
	if r := zlogtest.Diagnose(t, "", a, b); len(r.Clusters) != 2 {
		t.Errorf("%d clusters: %s", len(r.Clusters), describeDecision(r))
	}
}
