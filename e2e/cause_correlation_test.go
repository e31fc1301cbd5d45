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

// findingsFor diagnoses logs, which maps file names to contents. It returns "ID@nodes" for each finding that is at
// least a warning and is not a consequence, in report order.
func findingsFor(t *testing.T, logs map[string]string) []string {
	t.Helper()
	folder := t.TempDir()
	for name, lines := range logs {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(strings.TrimSpace(lines)+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	_, out, errOut := zlogtest.Run(t, "", "diagnose", "-o", "json", folder)
	var r diagnosis.Result
	if err := json.Unmarshal([]byte(out), &r); err != nil {
		t.Fatal(err, errOut)
	}
	got := []string{}
	for _, d := range r.Diagnoses {
		if d.Severity.Rank() >= diagnosis.Warning.Rank() && (d.Role == diagnosis.RootCause || d.Role == diagnosis.Contributing) {
			got = append(got, d.ID+"@"+strings.Join(d.Nodes, ","))
		}
	}
	return got
}

// A client's enrollment error and the controller's error at the same moment form one finding. A controller error at
// another time is unrelated.
func TestEnrollment_BothEndsFormOneFinding(t *testing.T) {
	t.Parallel()
	const (
		client = `[2026-09-02T09:12:04.611Z]   ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:2045 enroll_cb() enrollment failed: CERT_FAILED_VALIDATION(certificate failed to validate against CA)(-5)`
		start  = `{"level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","time":"2026-09-02T06:00:00.001Z","version":"v2.0.3"}` + "\n"
		end    = "\n" + `{"level":"info","msg":"accepted new router connection","routerId":"r9","time":"2026-09-02T12:00:00.001Z"}`
	)
	refused := func(clock string) string {
		return start + `{"caCheckCount":1,"level":"error","method":"ca","msg":"failed enrollment, no matching CA found","time":"2026-09-02T` + clock + `Z"}` + end
	}
	for name, c := range map[string]struct {
		logs map[string]string
		want string
	}{
		"same time":      {map[string]string{"anna.log": client, "ctrl1.log": refused("09:12:04.598")}, "enroll-ca-failed@anna,ctrl1"},
		"different time": {map[string]string{"anna.log": client, "ctrl1.log": refused("10:40:00.000")}, "enrol-own-certificate-refused@anna"},
		"router": {map[string]string{
			"er-hall.log": `{"level":"info","msg":"starting ziti router","routerId":"r1","time":"2026-09-02T09:12:00.000Z","version":"v2.0.3"}
{"endpoint":"tls:ctrl1:6262","error":"error connecting ctrl (EOF)","level":"error","msg":"unable to connect controller","time":"2026-09-02T09:12:04.611Z"}
{"endpoint":"tls:ctrl1:6262","error":"error connecting ctrl (EOF)","level":"error","msg":"unable to connect controller","time":"2026-09-02T09:32:04.611Z"}`,
			"ctrl1.log": start + `{"level":"error","msg":"router enrollment incomplete","routerId":"r1","time":"2026-09-02T09:12:04.610Z"}
{"level":"error","msg":"router enrollment incomplete","routerId":"r1","time":"2026-09-02T09:32:04.610Z"}` + end,
		}, "router-enrolment-unfinished@er-hall"},
	} {
		if got := strings.Join(findingsFor(t, c.logs), " "); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

// Routine operations can look like a fault for a few minutes.
func TestDiagnose_RoutineOperationsRaiseNoAlarm(t *testing.T) {
	t.Parallel()
	const (
		start = `{"level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","time":"2026-09-16T00:00:00.001Z","version":"v2.0.3"}` + "\n"
		end   = "\n" + `{"level":"info","msg":"accepted new router connection","routerId":"r9","time":"2026-09-16T23:00:00.001Z"}`
	)
	at := func(clock, line string) string {
		return strings.ReplaceAll(line, "CLOCK", "2026-09-16T"+clock+".100Z") + "\n"
	}
	lost := `{"file":"github.com/openziti/ziti/v2/controller/handler_ctrl/close.go:36","level":"warning","msg":"disconnected","routerId":"r1","time":"CLOCK"}`
	refused := `{"error":"service sv1 has no terminators","level":"error","msg":"responded with error","operation":"create.circuit","routerId":"r2","time":"CLOCK"}`
	back := `{"level":"info","msg":"accepted new router connection","routerId":"r1","time":"CLOCK"}`
	unfinished := `{"level":"error","msg":"router enrollment incomplete","routerId":"r1","time":"CLOCK"}`
	var restarts, failedDials string
	for _, minute := range []string{"10:00", "10:10", "10:20", "10:30"} {
		restarts += at(minute+":00", lost) + at(minute+":20", refused) + at(minute+":45", back)
		failedDials += at(minute+":20", refused)
	}
	for name, c := range map[string]struct{ lines, want string }{
		"rolling router restart":               {restarts, ""},
		"service without terminators":          {failedDials, "dial-nobody-hosts@ctrl1"},
		"router is re-enrolled":                {strings.Repeat(at("10:00:20", unfinished), 9) + at("10:02:00", back), ""},
		"router enrollment is never completed": {strings.Repeat(at("10:00:20", unfinished), 9), "router-unknown@ctrl1"},
	} {
		if got := strings.Join(findingsFor(t, map[string]string{"ctrl1.log": start + strings.TrimSpace(c.lines) + end}), " "); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}
