package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysistest"
)

func TestRouter_KilledAtIntervalsIsAFinding(t *testing.T) {
	t.Parallel()
	starts := func(times ...string) (entries string) {
		for _, at := range times {
			entries += at + " entrypoint-finds-config, " + at + ":01 router-starts er1, "
		}
		return entries
	}
	const ongoing, over = "exits-silently-in-loop ongoing", "exits-silently-in-loop over"
	three := starts("07:00", "08:30", "09:00", "09:20")
	four := three + starts("09:50")

	for entries, want := range map[string]string{
		four + "09:55 router-runs":           ongoing,
		four + "09:55..11:00/5m router-runs": over,
		four + "09:59 router-stops, " + starts("10:00") + "10:05..11:10/5m router-runs": over,
		three + "09:55 router-runs": "",
		three + "09:49 router-stops, " + starts("09:50") + "09:55 router-runs":                   "",
		three + starts("12:00") + "12:05 router-runs":                                            "",
		strings.ReplaceAll(four, "entrypoint-finds-config", "router-runs") + "09:55 router-runs": "",
	} {
		got := strings.Join(listFindings(diagnoseFiles(t, analysistest.Files(t, "er1: "+entries))), ", ")
		if !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", entries, got, want)
		}
	}
}

func TestRouter_BusyPortIsNotTheControllers(t *testing.T) {
	t.Parallel()
	const inUse = "listen tcp 0.0.0.0:3022: bind: address already in use"
	log := zlogtest.GoLine("09:00:00", "info", "starting ziti router", "routerId", "er1", "version", "v1.6.8") +
		zlogtest.GoLine("09:00:00", "info", "started", "file", "github.com/openziti/ziti/router/forwarder/faulter.go:78") +
		zlogtest.GoLine("09:00:01", "error", "failed to register with shared listener", "_context", "edge/tls:0.0.0.0:3022", "error", inUse) +
		zlogtest.GoLine("09:00:01", "fatal", "error listening [edge] ("+inUse+")")

	_, out, _ := zlogtest.Run(t, "", writeLog(t, "er1.log", log))
	checkAnswer(t, out, "router cannot listen", "!this controller")
}

func TestRouter_ClockThatIsSetBackAtABootIsTheCause(t *testing.T) {
	t.Parallel()
	line := func(host, at, level, msg, fields string) string {
		return fmt.Sprintf(`2026-%s+00:00 %s ziti[7]: {"level":%q,"msg":%q,%s"time":"2026-%[1]s.000Z"}`+"\n", at, host, level, msg, fields)
	}
	const early = `"endpoint":"tls:ctrl1.test:6262","error":"error connecting ctrl (tls: failed to verify certificate: x509: ` +
		`certificate has expired or is not yet valid: current time 2026-08-18T06:00:00Z is before 2026-09-25T00:00:00Z)",`

	router := line("er1", "10-04T08:00:00", "info", "successfully connected to controller", "") +
		line("er1", "10-04T09:00:00", "info", "shutting down ziti router", "") + "-- Boot 5444013f128b753e6e7927bae9ad5528 --\n" +
		line("er1", "08-18T06:00:00", "info", "starting ziti router", `"routerId":"er1",`)
	controller := line("ctrl1", "10-04T08:00:00", "info", "accepted new router connection", `"routerId":"er1",`) +
		line("ctrl1", "10-04T09:00:00", "warning", "disconnected", `"routerId":"er1",`)
	for minute := 1; minute <= 20; minute++ {
		router += line("er1", fmt.Sprintf("08-18T06:%02d:00", minute), "error", "unable to connect controller", early)
		controller += line("ctrl1", fmt.Sprintf("10-04T09:%02d:00", minute), "error", "handshake failed",
			`"remote":"192.0.2.20:4000","error":"remote error: tls: bad certificate",`)
	}

	corrected := router + line("er1", "10-04T09:21:00", "info", "successfully connected to controller", "")
	for log, want := range map[string]diagnosis.Status{router: diagnosis.Ongoing, corrected: diagnosis.Resolved} {
		r := diagnoseFiles(t, map[string]string{"er1.log": log, "ctrl1.log": controller})
		if d := &r.Diagnoses[0]; d.Label() != "node-clock-wrong" || d.Status != want {
			t.Errorf("got %s: %q, want %s", d.Headline, listFindings(r), want)
		}
	}
}
