package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestCollectedState_AnswersWhetherTheProcessRuns(t *testing.T) {
	t.Parallel()
	const (
		question = "check whether the process is running"
		start    = "sudo systemctl start ziti-controller"
		manifest = `{"schema": "zlog.collection/v1", "time": "2026-11-22T20:00:00Z", "units": {"ctrl1/ziti-controller": %q}}`
		refused  = `{"_context":"u{reconnecting}->i{ctrl1/SOyP} @tls:ctrl1.example:6262","file":"github.com/openziti/` +
			`channel/v4@v4.2.28/reconnecting_dialer.go:135","level":"error","msg":"reconnection attempt [#%d] failed ` +
			`(dial tcp 198.51.100.1:6262: connect: connection refused)","time":"2026-11-22T19:%02d:%02d.753Z"}` + "\n"
		started = `{"file":"github.com/openziti/ziti/ziti/run/run_controller.go:101","level":"info","msg":"starting ` +
			`ziti-controller","nodeId":"ctrl1","time":"2026-11-22T19:00:00.000Z","version":"v1.6.8"}` + "\n"
	)
	files := map[string]string{"ctrl1/ziti-controller/ziti-controller.log": started}
	for i := range 240 {
		files["er1/ziti-router/ziti-router.log"] += fmt.Sprintf(refused, i+1, 30+i/12, i%12*5)
		files["er2/ziti-router/ziti-router.log"] += fmt.Sprintf(refused, i+1, 30+i/12, i%12*5+1)
	}
	for state, want := range map[string]struct {
		asks, explains bool
		starts         int
	}{"inactive": {false, true, 1}, "active": {false, false, 0}, "activating": {true, false, 1}} {
		files["collection.json"] = fmt.Sprintf(manifest, state)
		_, out, _ := zlogtest.Run(t, "", "diagnose", writeLogs(t, files))
		text := strings.Join(strings.Fields(out), " ")
		if strings.Contains(text, question) != want.asks || strings.Count(text, start) != want.starts ||
			strings.Contains(text, "Its state was "+state) != want.explains {
			t.Errorf("%s: got\n%s", state, out)
		}
	}
}
