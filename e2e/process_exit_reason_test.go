package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// recordAtMinute returns a JSON record that a package of OpenZiti logs some minutes after 08:00.
func recordAtMinute(minute int, pkg, fields string) string {
	return fmt.Sprintf(`{"func":"github.com/openziti/%s.run",%s,"time":"2026-04-02T%02d:%02d:00.000Z"}`+"\n",
		pkg, fields, 8+minute/60, minute%60)
}

func TestRestartLoop_LeadsWithItsFatalError(t *testing.T) {
	t.Parallel()
	for fatal, wanted := range map[string][]string{
		"the Ziti Edge has not been initialized via 'ziti controller edge init', no default admin exists": {
			"✘ Controller is not initialized", "do not initialize an existing controller",
		},
		"cannot sweep": {"exited repeatedly: cannot sweep", "exited 20 times"},
	} {
		log := ""
		for minute := range 20 {
			log += recordAtMinute(minute, "ziti/controller",
				`"level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","version":"v1.6.8"`)
			log += recordAtMinute(minute, "ziti/controller", `"level":"fatal","msg":"`+fatal+`"`)
		}
		_, out, _ := zlogtest.Run(t, log, "diagnose")
		for _, want := range wanted {
			if !strings.Contains(zlogtest.Unwrap(out), want) || strings.Contains(out, "OOM") || strings.Contains(out, "migration") {
				t.Errorf("want %q, and no step for another cause:\n%s", want, out)
			}
		}
	}
}
