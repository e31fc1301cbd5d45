package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// answerToFiles returns the answer to some files, which are given by name, on one line.
func answerToFiles(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	_, out, _ := zlogtest.Run(t, "", "diagnose", dir)
	return zlogtest.Unwrap(out)
}

func platformFixture(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join("testdata", "platforms", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func linesWithout(text, part string) string {
	var kept strings.Builder
	for line := range strings.Lines(text) {
		if !strings.Contains(line, part) {
			kept.WriteString(line)
		}
	}
	return kept.String()
}

func TestPlatform_Journal(t *testing.T) {
	t.Parallel()
	oom, cut := platformFixture(t, "oom-beside-router/journal.log"), platformFixture(t, "power-cut/journal.log")
	const controllerOnly = `^● Controller ctrl3 ran out of memory`
	killedFirst := strings.Replace(cut, "-- Boot 30f1",
		"Jan 05 01:58:47 alder systemd[1]: ziti-controller.service: Main process exited, code=killed, status=9/KILL\n"+
			"-- Boot 30f1", 1)

	for name, c := range map[string]struct{ journal, want, not string }{
		"a kill beside a router":   {oom, controllerOnly, ""},
		"only the ID names it":     {linesWithout(oom, "oom-kill:"), controllerOnly, ""},
		"only the unit names it":   {strings.ReplaceAll(oom, "ziti[1724]", "ziti[1700]"), controllerOnly, ""},
		"a power cut":              {cut, `^● ctrl3 went down with its host.*-- Boot 30f1`, "OOM"},
		"no boot follows the kill": {linesWithout(cut, "-- Boot 30f1"), `^● ctrl3 exited without`, "with its host"},
		"a kill before the boot":   {killedFirst, `^●`, "with its host"},
	} {
		t.Run(name, func(t *testing.T) {
			zlogtest.CheckText(t, answerToFiles(t, map[string]string{"journal.log": c.journal}), c.want, c.not)
		})
	}
}

func TestPlatform_ContainerStatus(t *testing.T) {
	t.Parallel()
	log := platformFixture(t, "docker-oom-loop/ziti-ziti-controller1-1.log")
	log = strings.ReplaceAll(log, "ziti-controller1-1  | ", "") // as docker logs prints it
	log = log[strings.LastIndex(log[:strings.LastIndex(log, "starting ziti-controller")], "\n")+1:]
	midway := linesWithout(log, "starting ziti-controller")
	shutdown := `2027-01-04T20:39:50.000000000Z {"level":"info","msg":"shutting down ziti-controller","time":"2027-01-04T20:39:50.000Z"}` + "\n"
	status := func(state string, oom bool, code, restarts int) string {
		return fmt.Sprintf("2027-01-04T20:40:00.000000000Z container has status %s (oomKilled=%t exitCode=%d restarts=%d)\n",
			state, oom, code, restarts)
	}

	for name, c := range map[string]struct{ rest, want string }{
		"killed":          {status("exited", false, 137, 0), `^✘ Controller ctrl3 is not running.*docker start`},
		"crashed":         {status("exited", false, 2, 0), `^✘ Controller ctrl3 is not running.*exit code 2`},
		"out of memory":   {status("exited", true, 137, 0), `^✘ Controller ctrl3 was OOM-killed.*docker start`},
		"terminated":      {status("exited", false, 143, 0), `^✔`},
		"finished":        {status("exited", false, 0, 2), `^✔`},
		"slow to stop":    {shutdown + status("exited", false, 137, 0), `^✔`},
		"a restart count": {status("running", false, 0, 7), `^✔`},
	} {
		t.Run(name, func(t *testing.T) {
			zlogtest.CheckText(t, answerToFiles(t, map[string]string{"ctrl.log": log + c.rest}), c.want, "")
		})
	}

	older := strings.Replace(status("running", true, 0, 1), "T20", "T09", 1)
	zlogtest.CheckText(t, answerToFiles(t, map[string]string{"ctrl.log": midway + older}), `^● .*OOM-killed`, "")
}

func TestPlatform_PodDescription(t *testing.T) {
	t.Parallel()
	looping, log := platformFixture(t, "pod-crash-loop/describe.log"), platformFixture(t, "pod-crash-loop/router.log")
	quiet, _, _ := strings.Cut(looping, "Events:")
	asOOM := strings.NewReplacer("Reason:       Error", "Reason:       OOMKilled", "Code:    1", "Code:    137").Replace
	terminated := strings.Replace(linesWithout(linesWithout(quiet, "State:          Running"), "20:28:02"),
		"Last State:     Terminated", "State:          Terminated", 1)
	initFails := platformFixture(t, "pod-init-fails/describe.log")
	initDone := strings.Replace(initFails, "Waiting\n      Reason:       CrashLoopBackOff\n",
		"Terminated\n      Reason:       Completed\n      Exit Code:    0\n"+
			"      Finished:     Mon, 04 Jan 2027 20:27:50 +0000\n", 1)
	notStarted := linesWithout(linesWithout(initFails, "Normal "), "BackOff")
	const pod = "Pod ziti-router1-889b5f9c7-mbv7f was OOMKilled"

	for name, c := range map[string]struct{ description, log, want, not string }{
		"a loop of kills":  {asOOM(looping), "", "^✘ " + pod + ", and its restart count is 4", "Other findings"},
		"one kill":         {strings.Replace(asOOM(quiet), "Count:  4", "Count:  1", 1), "", "^● " + pod, ""},
		"an older kill":    {strings.ReplaceAll(asOOM(quiet), "Mon, 04", "Fri, 01"), log, "^✘ Router cannot.*● 1 Jan Pod", ""},
		"the loop's cause": {looping, log, "^✘ Router cannot connect", ""},
		"only a count":     {quiet, "", `^\?`, ""},
		"no restart":       {terminated, "", "^✘ Container in a pod exited.*exit code 1 ", ""},
		"an orderly stop":  {strings.Replace(terminated, "Code:    1", "Code:    143", 1), "", `^\?`, ""},
		"mounted since":    {initFails, "", "^✘ Pod is in CrashLoopBackOff", "secret|Other findings"},
		"never mounted":    {notStarted, "", "^✘ .*waiting for", ""},
		"a finished init":  {asOOM(initDone), "", `^\?`, ""},
	} {
		t.Run(name, func(t *testing.T) {
			files := map[string]string{"describe.log": c.description}
			if c.log != "" {
				files["router.log"] = c.log
			}
			zlogtest.CheckText(t, answerToFiles(t, files), c.want, c.not)
		})
	}
}

func TestPlatform_LaterStartEndsMountFailure(t *testing.T) {
	t.Parallel()
	const (
		mount = "%s   Warning   FailedMount   pod/hub-0   MountVolume.SetUp failed: secret \"hub-edge-signer-secret\" not found\n"
		start = "%s   Normal    Started       pod/%s   Started container ziti-controller\n"
	)
	for name, c := range map[string]struct{ events, want string }{
		"a later start":       {fmt.Sprintf(mount+start, "9m", "8m", "hub-0"), `^\?`},
		"in the same minute":  {fmt.Sprintf(mount+start, "12m", "12m", "hub-0"), `^\?`},
		"an earlier start":    {fmt.Sprintf(mount+start, "1m", "8m", "hub-0"), "^✘"},
		"another pod's start": {fmt.Sprintf(mount+start, "9m", "8m", "hub-1"), "^✘"},
	} {
		t.Run(name, func(t *testing.T) {
			zlogtest.CheckText(t, answerToFiles(t, map[string]string{"events.log": c.events}), c.want, "")
		})
	}
}
