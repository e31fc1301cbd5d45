package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestVersionChange_HasItsDirectionAndItsOwnTime(t *testing.T) {
	t.Parallel()
	for want, versions := range map[string][]string{
		"ctrl1 was upgraded from v1.6.9 to v1.6.10 (14:00:00).":  {"v1.6.9", "v1.6.9", "v1.6.10", "v1.6.10"},
		"ctrl1 was downgraded from v1.7.2 to v1.6.8 (12:00:00).": {"v1.7.2", "v1.6.8"},
	} {
		log := ""
		for i, version := range versions {
			if i > 0 {
				log += zlogtest.GoLine(fmt.Sprint(9+2*i, ":59:50"), "info", "shutting down ziti-controller")
			}
			start := fmt.Sprint(10+2*i, ":00:00")
			log += zlogtest.GoLine(start, "info", "starting ziti-controller", "nodeId", "ctrl1", "version", version)
		}
		if _, out, _ := zlogtest.Run(t, log, "diagnose"); !strings.Contains(zlogtest.Unwrap(out), want) {
			t.Errorf("want %q in:\n%s", want, out)
		}
	}
}
