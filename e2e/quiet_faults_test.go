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
	const kills = "er1: 08:00 router-starts er1, 08:30 router-starts er1, 09:00 router-starts er1, 09:20 router-starts er1, "
	for entries, want := range map[string]string{
		kills + "09:50 router-starts er1, 09:55 router-runs":                        "exits-silently-in-loop ongoing",
		kills + "09:50 router-starts er1, 09:55..12:00/10m router-runs":             "exits-silently-in-loop over",
		kills + "09:55 router-runs":                                                 "",
		kills + "09:49:59 router-stops, 09:50 router-starts er1, 09:55 router-runs": "",
		kills + "12:00 router-starts er1, 12:05 router-runs":                        "",
	} {
		got := strings.Join(listFindings(diagnoseFiles(t, analysistest.Files(t, entries))), ", ")
		if !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", entries, got, want)
		}
	}
}

func TestRouter_BusyPortIsNotTheControllers(t *testing.T) {
	t.Parallel()
	const inUse = "listen tcp 0.0.0.0:3022: bind: address already in use"
	log := zlogtest.GoLine("09:00:00", "info", "starting ziti router", "routerId", "er1") +
		zlogtest.GoLine("09:00:01", "error", "failed to register with shared listener", "_context", "edge/tls:0.0.0.0:3022", "error", inUse) +
		zlogtest.GoLine("09:00:01", "fatal", "error listening [edge] ("+inUse+")")

	_, out, _ := zlogtest.Run(t, log)
	checkAnswer(t, out, "router-client-port-not-opened", "!Controller")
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
