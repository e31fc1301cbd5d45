package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// writeLogs writes files to a new directory, and returns that.
func writeLogs(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// withShiftedLog returns the logs of a fixture, of which one is in local time.
func withShiftedLog(t *testing.T, dir, name string, by time.Duration) map[string]string {
	t.Helper()
	files := rewriteFixture(t, dir, unchanged)
	if files[name] == "" {
		t.Fatalf("%s has no %s", dir, name)
	}
	files[name] = shiftTimes(files[name], by)
	return files
}

// hourlyLog returns a router's log that has a line in each of some hours, and shares no event with any other.
func hourlyLog(name, day string, from, to int) string {
	var log strings.Builder
	for hour := from; hour <= to; hour++ {
		fmt.Fprintf(&log, `{"file":"router/a.go:1","level":"info","msg":"%s","time":"%sT%02d:10:00.123Z"}`+"\n",
			name, day, hour)
	}
	return log.String()
}

func TestZone_NamingTheDefaultChangesNoTime(t *testing.T) {
	t.Parallel()
	dir := writeLogs(t, withShiftedLog(t, "logs/quorum-loss", "ctrl1.log", -5*time.Hour))
	_, want, _ := zlogtest.Run(t, "", "timeline", dir)
	want = strings.Replace(want, " (assumed)", "", 1)
	for _, zone := range []string{"UTC", "+00:00"} {
		if _, got, _ := zlogtest.Run(t, "", "timeline", "--zone", zone, dir); got != want {
			t.Errorf("--zone %s: got\n%s\nwant\n%s", zone, got, want)
		}
	}
}

func TestZone_OfOneNode(t *testing.T) {
	t.Parallel()

	files := map[string]string{
		"a.log": hourlyLog("a", "2026-03-02", 6, 14), "b.log": hourlyLog("b", "2026-03-02", 8, 16),
	}
	dir := writeLogs(t, files)
	joined := "==> a.log <==\n" + files["a.log"] + "\n==> b.log <==\n" + files["b.log"]

	for _, test := range []struct {
		stdin       string
		args        []string
		first, last int
	}{
		{"", []string{"--zone", "b=+02:00", dir}, 6, 14},
		{"", []string{"--zone", "a=-01:00", "--zone", "Europe/Berlin", dir}, 7, 15},
		{joined, []string{"--zone", "b=+02:00"}, 6, 14},
	} {
		r := zlogtest.Diagnose(t, test.stdin, test.args...)

		for _, s := range r.Sources {
			if s.First.Hour() != test.first || s.Last.Hour() != test.last {
				t.Errorf("%v: %s is from %v to %v", test.args, s.Name, s.First, s.Last)
			}
		}
		if len(r.Sources) == 0 || r.HasLimitation(diagnosis.ZoneUnknown) {
			t.Errorf("%v: %d sources, limitations %+v", test.args, len(r.Sources), r.Limitations)
		}
	}

	for want, args := range map[string][]string{
		"--zone c=UTC: no such node; these logs contain a, b": {"--zone", "c=UTC"},
		"--zone a=Mars: want a zone such as":                  {"--zone", "a=Mars"},
		"--zone a=: want NODE=ZONE":                           {"--zone", "a="},
		"NODE=ZONE cannot be used with --follow":              {"--zone", "a=UTC", "--follow"},
	} {
		code, _, errOut := zlogtest.Run(t, "", append([]string{"diagnose", dir}, args...)...)
		if code != 2 || !strings.Contains(errOut, want) {
			t.Errorf("%v: exit status %d, %s", args, code, errOut)
		}
	}
}

// One controller's log turns out to be five hours behind. A quiet log is suspect only if that zone would suit it.
func TestZone_HintOnlyIfAnotherZoneFits(t *testing.T) {
	t.Parallel()
	files := withShiftedLog(t, "logs/quorum-loss", "ctrl1.log", -5*time.Hour)
	begin := diagnoseFiles(t, rewriteFixture(t, "logs/quorum-loss", unchanged)).Sources[0].First
	line := begin.Format(`{"file":"router/a.go:X","level":"info","msg":"x","time":"2006-01-02T15:04:05.000Z"}`) + "\n"
	for by, want := range map[time.Duration]bool{0: false, -5 * time.Hour: true} {
		files["quiet.log"] = shiftTimes(strings.Replace(line, ":X", ":1", 1), by)
		if r := diagnoseFiles(t, files); r.HasLimitation(diagnosis.ZoneUnknown) != want {
			t.Errorf("shifted by %s: limitations %+v", by, r.Limitations)
		}
	}
}

func TestZone_EveryViewHasCorrectedTimes(t *testing.T) {
	t.Parallel()

	const unknown = `{"file":"a.go:1","level":"fatal","msg":"the flux capacitor broke","time":"%s"}` + "\n"
	files := withShiftedLog(t, "logs/quorum-loss", "ctrl1.log", -5*time.Hour)
	logged := jsonTime.FindAllString(files["ctrl1.log"], -1)
	last := logged[len(logged)-1]
	files["ctrl1.log"] += fmt.Sprintf(unknown, last+".999Z")
	dir := writeLogs(t, files)

	hour := last[len("2026-11-22T"):len("2026-11-22T14")]
	uncorrected := regexp.MustCompile(`.{0,40}[ >]` + hour + `:\d\d.{0,40}`)
	original := regexp.MustCompile(`\(logged as \d\d:\d\d:\d\d\)`)

	cases := []struct {
		args       []string
		hasDetails bool
	}{
		{[]string{"diagnose"}, false}, {[]string{"timeline"}, false}, {[]string{"state", "-v"}, false},
		{[]string{"diagnose", "-v"}, true}, {[]string{"explain", "quorum-loss"}, true},
		{[]string{"diagnose", "-o", "html"}, true}, {[]string{"diagnose", "-o", "markdown"}, true},
	}

	for _, test := range testscope.Sample(t, cases, 1) {
		_, out, errOut := zlogtest.Run(t, "", append(test.args, dir)...)
		out = strings.Join(strings.Fields(out), " ")

		if original.MatchString(out) != test.hasDetails || out == "" {
			t.Errorf("%v: want original times %t, got\n%s%s", test.args, test.hasDetails, out, errOut)
		}
		if found := uncorrected.FindAllString(original.ReplaceAllString(out, ""), 3); found != nil {
			t.Errorf("%v has uncorrected times: %q", test.args, found)
		}
	}

	if r := zlogtest.Diagnose(t, "", dir); !slices.ContainsFunc(r.Diagnoses[0].Evidence,
		func(e diagnosis.Evidence) bool { return e.Time.Format("15") == hour }) {
		t.Error("the JSON report must keep the times of evidence as logged")
	}
}
