package e2e

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

const (
	hostOfWiki = "gw: 07:00 tunneler-starts gw er1, 07:00:10 hosts wiki, "
	kernelKill = "Out of memory: Killed process 812 (ziti)\n"
)

func TestPlatformOutput_IsNoNode(t *testing.T) {
	t.Parallel()
	const dmesg = "[Sun Nov 22 09:00:00 2026] Out of memory: Killed process 812 (ziti-edge-tunne)\n"
	logs := writeEntries(t, "ctrl1: 07:00 controller-starts ctrl1, 09:30 controller-runs")
	writeBeside(t, logs, "dmesg.txt", dmesg)

	for _, path := range []string{logs, filepath.Join(logs, "dmesg.txt"), "-"} {
		_, out, _ := zlogtest.Run(t, dmesg, "state", path)
		zlogtest.CheckText(t, out, "State at", "dmesg|this node")
		_, out, _ = zlogtest.Run(t, dmesg, "timeline", path)
		zlogtest.CheckText(t, out, "OOM killer", `TIME +(ctrl1 +)?(dmesg|this node)`)
		_, out, _ = zlogtest.Run(t, dmesg, "-o", "json", path)
		zlogtest.CheckText(t, out, "host-out-of-memory", `"name": "(dmesg|this node)",\s+"id"`)
		_, out, _ = zlogtest.Run(t, dmesg, "--verbose", path)
		zlogtest.CheckText(t, out, "OOM killer", `(dmesg.txt|this node) +none`)
	}
}

func TestPlatformOutput_KillOfDmesg(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ at, want, not string }{
		"days before the log": {"Tue Nov 10 09:00:00", "^●.*resolved · 10 Nov 09:00:00 UTC", " to 22 Nov"},
		"just before it":      {"Sun Nov 22 06:00:00", "^●.*06:00:00 to 07:00:00", ""},
		"once within it":      {"Sun Nov 22 09:00:00", "^✘ Process was killed.*seen once", "is running out"},
	} {
		t.Run(name, func(t *testing.T) {
			logs := writeEntries(t, "ctrl1: 07:00 controller-starts ctrl1, 09:30 controller-runs")
			writeBeside(t, logs, "dmesg.txt", "["+c.at+" 2026] "+kernelKill)

			_, out, _ := zlogtest.Run(t, "", logs)
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.want, c.not)
		})
	}
}

func TestPlatformOutput_HungTask(t *testing.T) {
	t.Parallel()
	var dated, undated strings.Builder
	for i := 1; i <= 5; i++ {
		report := fmt.Sprintf("INFO: task ziti-edge-tunne:640 blocked for more than %d seconds.\n", 122*i)
		fmt.Fprintf(&dated, "[Sun Nov 22 09:%02d:30 2026] %s", 2*i, report)
		fmt.Fprintf(&undated, "[ %d.114455] %s", 1000+122*i, report)
	}

	for name, c := range map[string]struct{ dmesg, dials, want string }{
		"the process falls silent": {dated.String(), "07:01..09:00 dial-arrives wiki", "^✘.*hung task.*ongoing"},
		"it works meanwhile":       {dated.String(), "07:01..09:11 dial-arrives wiki", "^✔"},
		"it works again": {dated.String(), "07:01..09:00 dial-arrives wiki, 09:12..09:20 dial-arrives wiki",
			"^●.*09:02:30 to 09:12:00"},
		"the time is unknown": {undated.String(), "07:01..09:00 dial-arrives wiki", `^\?.*hung task.*dmesg -T`},
	} {
		t.Run(name, func(t *testing.T) {
			logs := writeEntries(t, hostOfWiki+c.dials)
			writeBeside(t, logs, "dmesg.txt", c.dmesg)

			_, out, _ := zlogtest.Run(t, "", logs)
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.want, "")
		})
	}
}

func TestPlatformOutput_StoppedUnitIsASign(t *testing.T) {
	t.Parallel()
	status := func(unit, enabled, state string) string {
		return fmt.Sprintf("○ %s.service - Ziti\n     Loaded: loaded (/lib/systemd/system/%[1]s.service; %s)\n"+
			"     Active: %s\n", unit, enabled, state)
	}
	const (
		dead    = "inactive (dead) since Sun 2026-11-22 08:59:30 UTC; 21min ago"
		command = "$ systemctl status ziti-edge-tunnel\n"
	)
	stopped := status("ziti-edge-tunnel", "enabled", dead)

	for name, c := range map[string]struct {
		output string
		isSign bool
	}{
		"without its command": {stopped, true},
		"with its command":    {command + stopped, true},
		"started again":       {command + stopped + command + status("ziti-edge-tunnel", "enabled", "active (running)"), false},
		"not in use":          {status("ziti-router", "disabled", "inactive (dead)"), false},
		"a one-shot unit":     {status("ziti-router-cert-renewal", "enabled", dead), false},
		"a controller":        {status("ziti-controller", "enabled", dead), false},
	} {
		t.Run(name, func(t *testing.T) {
			logs := writeEntries(t, failingWiki)
			writeBeside(t, logs, "status.txt", c.output)

			_, out, _ := zlogtest.Run(t, "", logs)
			if got := strings.Contains(zlogtest.Unwrap(out), `could host services as "inactive`); got != c.isSign {
				t.Errorf("stated = %t, want %t:\n%s", got, c.isSign, out)
			}
		})
	}
}

func TestPlatformOutput_PodOfOtherProgram(t *testing.T) {
	t.Parallel()
	quiet, _, _ := strings.Cut(platformFixture(t, "pod-crash-loop/describe.log"), "Events:")
	killed := strings.NewReplacer("Reason:       Error", "Reason:       OOMKilled", "Code:    1", "Code:    137",
		"ziti-router1-889b5f9c7-mbv7f", "postgres-0", "ziti-router", "postgres", "False", "True").Replace(quiet)

	for name, c := range map[string]struct{ logs, want string }{
		"beside a healthy log": {hostOfWiki + "07:01..09:00 dial-arrives wiki", "^✔.*In postgres-0, .*memory limit"},
		"beside a failure":     {failingWiki, "^✘.*OOMKilled"},
	} {
		t.Run(name, func(t *testing.T) {
			logs := writeEntries(t, c.logs)
			writeBeside(t, logs, "describe.txt", killed)

			_, out, _ := zlogtest.Run(t, "", logs)
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.want, "")
		})
	}
}
