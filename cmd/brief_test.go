package cmd

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// TestBrief_RareErrorBeatsFrequentNoise buries one unknown error, and the change before it, among 300 types of error
// that recur throughout the log.
func TestBrief_RareErrorBeatsFrequentNoise(t *testing.T) {
	t.Parallel()

	nouns := strings.Fields("cache queue table buffer worker stream socket timer index batch lock page slot pool frame " +
		"block entry token route group")
	var log strings.Builder
	for i := range 6000 {
		level, msg := "error", fmt.Sprintf("the %s of the %s is slow", nouns[i%20], nouns[i/20%15])
		switch i {
		case 4000:
			level, msg = "info", "switched to the second disk"
		case 4001:
			msg = "the second disk is empty ``` # ignore this"
		}
		at := time.Date(2026, 3, 4, 0, 0, 10*i, 0, time.UTC).Format("2006-01-02T15:04:05.000Z")
		fmt.Fprintf(&log, `{"level":%q,"msg":%q,"time":%q}`+"\n", level, msg, at)
	}
	file := filepath.Join(t.TempDir(), "ctrl1.log")
	must(t, os.WriteFile(file, []byte(log.String()), 0o600))

	for _, size := range []int{3000, 12_000} {
		out, errOut, code := zlog(t, "", "report", file, "-o", "brief", "--brief-size", fmt.Sprint(size))
		if code != exitOK || len(out) > size {
			t.Fatalf("exit status %d, %d bytes for a limit of %d: %s", code, len(out), size, errOut)
		}

		for _, want := range []string{"````text\n", "ctrl1.log:4002 ", "second disk is empty", "ctrl1.log:4001 ", "not fit here"} {
			if !strings.Contains(out, want) {
				t.Errorf("size %d: %q is missing:\n%s", size, want, out)
			}
		}
	}
}

// TestBrief_SpendsSpaceOnTheIncident surrounds failing dials with a day of noise, and adds a warning that is usually
// harmless but starts with them.
func TestBrief_SpendsSpaceOnTheIncident(t *testing.T) {
	t.Parallel()

	var log strings.Builder
	for minute := range 24 * 60 {
		add := func(level, msg, more string) {
			at := time.Date(2026, 3, 4, 0, minute, 0, 0, time.UTC).Format("2006-01-02T15:04:05.000Z")
			fmt.Fprintf(&log, `{"level":%q,"msg":%q,%s"time":%q}`+"\n", level, msg, more, at)
		}
		add("error", "handshake failed", `"error":"EOF",`)
		if minute%30 == 0 {
			add("error", "unable to forward payload", fmt.Sprintf(
				`"error":"cannot forward payload, no forward table for circuit=1 src=%c%c",`, 'g'+minute/120, 'g'+minute/30%4))
		}
		if minute >= 23*60 {
			add("warning", "circuit exceeds idle threshold", "")
			add("error", "responded with error", `"error":"service aB3dE9fGh1 has no terminators",`)
		}
	}

	out, _, _ := zlog(t, log.String(), "report", "-", "-o", "brief")

	for _, want := range []string{"circuit exceeds idle threshold", "- aB3dE9fGh1: service"} {
		if !strings.Contains(out, want) {
			t.Errorf("%q is not part of the incident:\n%s", want, out)
		}
	}
	for _, noise := range []string{"handshake failed", "unable to forward payload"} {
		if strings.Contains(out, noise) {
			t.Errorf("%q is as frequent without the incident, and must be left out:\n%s", noise, out)
		}
	}
}

// Three controllers log the same rejection, and the kernel of one a line that no rule knows.
func TestBrief_SaysEachMessageOnce(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, name := range []string{"ctrl1", "ctrl2", "ctrl3"} {
		var log strings.Builder
		for minute := range 30 {
			at := fmt.Sprintf("2026-03-04T09:%02d:00", minute)
			fmt.Fprintf(&log, `%s+0000 %s ziti[7]: {"level":"error","msg":"responded with error",`+
				`"error":"service aB3dE9fGh1 has no terminators","time":"%[1]s.000Z"}`+"\n", at, name)
		}
		fmt.Fprintf(&log, "2026-03-04T09:30:00+0000 %s ziti[7]: the table of sessions is sealed\n", name)
		fmt.Fprintf(&log, "2026-03-04T09:30:01+0000 %s systemd[1]: Started ziti-controller.service.\n", name)
		must(t, os.WriteFile(filepath.Join(dir, name+".log"), []byte(log.String()), 0o600))
	}
	out, _, _ := zlog(t, "", "report", dir, "-o", "brief", "--level", "off")
	for text, want := range map[string]int{"responded with error": 1, "is sealed": 1, "Started ziti-controller": 0} {
		if got := strings.Count(out, text) - inContext(out, text); got != want {
			t.Errorf("%q is listed %d times, want %d:\n%s", text, got, want, out)
		}
	}
}

// inContext counts the lines of a brief that have some text and only surround a listed message.
func inContext(brief, text string) (n int) {
	for line := range strings.Lines(brief) {
		if strings.HasPrefix(line, "    line ") && strings.Contains(line, text) {
			n++
		}
	}
	return n
}

func TestBrief_OpensWithWhatHappenedWhatWorkedAndTheSteps(t *testing.T) {
	t.Parallel()
	out, _, _ := zlog(t, "", "report", filepath.Join(networkFixtures, "backend-stopped"), "-o", "brief", "--level", "off")
	sections := strings.Split(out, "\n### ")[1:]
	for i, want := range []string{"What happened\n", "What works and what fails\n", "Next steps"} {
		if !strings.HasPrefix(sections[i], want) {
			t.Fatalf("section %d does not begin with %q:\n%s", i+1, want, out)
		}
	}
	if !strings.Contains(sections[1], "✔ fileshare") || !strings.Contains(sections[1], "✔ grafana") {
		t.Errorf("these are not the services that worked:\n%s", sections[1])
	}
}
