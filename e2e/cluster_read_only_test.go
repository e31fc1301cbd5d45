package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

func TestUpgrades_DoNotHideTheOutageThatFollows(t *testing.T) {
	t.Parallel()
	start := func(clock, version string) string {
		return zlogtest.GoLine(clock, "info", "starting ziti-controller", "nodeId", "ctrl1", "version", version)
	}
	readOnly := func(from, until string) string {
		return zlogtest.GoLine(from, "info", "peer ctrl2 has version v1.1.15, not matching local version {}, entering read-only mode") +
			zlogtest.GoLine(until, "info", "cluster back at uniform version, exiting read-only mode")
	}
	stop := func(clock string) string { return zlogtest.GoLine(clock, "info", "shutting down ziti-controller") }
	first := start("06:00:00", "v1.1.15") + stop("07:59:58") + start("08:00:00", "v1.6.8")
	second := stop("08:29:58") + start("08:30:00", "v2.0.3")

	var outage strings.Builder
	for minute := 31; minute < 60; minute++ {
		outage.WriteString(zlogtest.GoLine(fmt.Sprintf("08:%d:00", minute), "error", "responded with error",
			"operation", "create.circuit", "error", "token is malformed"))
	}

	for name, upgrades := range map[string]string{
		"standalone":       first + second,
		"two quick ones":   first + readOnly("08:00:05", "08:00:50") + second + readOnly("08:30:05", "08:30:50"),
		"one that is slow": first + readOnly("08:00:05", "08:30:50"),
	} {
		r := zlogtest.Diagnose(t, upgrades+outage.String())
		if d := r.Diagnoses[0]; d.ID != "controller-refused-request" || d.Status != diagnosis.Ongoing {
			t.Errorf("%s: %s", name, describeDecision(r))
		}
	}
}
