package e2e

import (
	"fmt"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// rewriteFixture returns the logs of a directory under testdata, with each line passed through rewrite.
func rewriteFixture(t *testing.T, dir string, rewrite func(file, number int, line string) string) map[string]string {
	files := map[string]string{}
	for i, path := range zlogtest.LogsIn(t, filepath.Join("testdata", dir)) {
		l := readWholeLog(t, path)
		for n, line := range l.lines {
			l.lines[n] = rewrite(i, n, strings.TrimSuffix(line, "\n")) + "\n"
		}
		files[l.name] = l.text(0, len(l.lines))
	}
	return files
}

func unchanged(_, _ int, line string) string { return line }

var jsonTime = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d`)

func shiftTimes(line string, by time.Duration) string {
	return jsonTime.ReplaceAllStringFunc(line, func(text string) string {
		at, _ := time.Parse("2006-01-02T15:04:05", text)
		return at.Add(by).Format("2006-01-02T15:04:05")
	})
}

func TestInput_WrappersKeepCause(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for name, form := range map[string]string{
		"s6":            "@400000006b0343df%08[1]x %[2]s",
		"serial number": "ev%08[1]x %[2]s",
		"Fluent Bit":    `[%d] ziti: [[1795375930.476000000, {}], {"log"=>"%s", "stream"=>"stderr"}]`,
		"OpenTelemetry": "LogRecord #%d\nSeverityText: \nSeverityNumber: Unspecified(0)\nBody: Str(%s)\nFlags: 0",
	} {
		for _, dir := range []string{"logs/two-bootstrapped-join", "logs/frozen-follower-text-v2.0.3"} {
			want := describeIncidents(diagnoseFiles(t, rewriteFixture(t, dir, unchanged)), true)
			files := rewriteFixture(t, dir, func(_, n int, line string) string { return fmt.Sprintf(form, n, line) })
			if got := describeIncidents(diagnoseFiles(t, files), true); got != want {
				t.Errorf("%s in %s: got\n%s\nwant\n%s", dir, name, got, want)
			}
		}
	}
}

func TestClock_ControllersInThreeZones(t *testing.T) {
	t.Parallel()
	zones := []time.Duration{0, -5 * time.Hour, 330 * time.Minute}
	want := diagnoseFiles(t, rewriteFixture(t, "logs/quorum-loss", unchanged))
	got := diagnoseFiles(t, rewriteFixture(t, "logs/quorum-loss", func(file, _ int, line string) string {
		if at := jsonTime.FindAllString(line, -1); file == 0 && at != nil { // a container, whose wrapper is in UTC
			return at[len(at)-1] + "Z " + line
		}
		return shiftTimes(line, zones[file])
	}))
	if a, b := describeIncidents(got, true), describeIncidents(want, true); a != b {
		t.Errorf("got\n%s\nwant\n%s", a, b)
	}
}

// Without Docker's timestamps, the hosting tunneler's lines only count the seconds since it started, two weeks ago.
func TestClock_LogWithoutDatesIsPlacedByItsDials(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	const dir, host = "networks/backend-stopped", "srv-brno.log"
	files := rewriteFixture(t, dir, unchanged)
	want := diagnoseFiles(t, files).Diagnoses[0]
	files[host] = regexp.MustCompile(`(?m)^\S+Z `).ReplaceAllString(files[host], "")
	got := diagnoseFiles(t, files)
	// The router's log, by which the host's is placed, has only whole seconds.
	if d := got.Diagnoses[0]; d.Headline != want.Headline || d.From.Sub(want.From.Time).Abs() > time.Second {
		t.Errorf("got %q since %s, want %q since %s", d.Headline, d.From, want.Headline, want.From)
	}
	estimated := slices.DeleteFunc(got.Nodes, func(n diagnosis.Node) bool { return !n.HasEstimatedDates() })
	if len(estimated) != 1 || estimated[0].Name != "srv-brno" {
		t.Errorf("the nodes with estimated dates are %+v", estimated)
	}
}

func TestClock_ZoneIsSuggestedWithoutSharedEvents(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	for hour := range 9 {
		fmt.Fprintf(&log, `{"file":"router/a.go:1","level":"info","msg":"NAME","time":"2026-03-02T0%d:10:00.123Z"}`+"\n", hour)
	}
	for _, zone := range []time.Duration{0, 2 * time.Hour, -5 * time.Hour} {
		r := diagnoseFiles(t, map[string]string{
			"a.log": log.String(), "b.log": shiftTimes(strings.ReplaceAll(log.String(), "NAME", "b"), zone),
		})
		shifted := slices.ContainsFunc(r.Nodes, func(n diagnosis.Node) bool { return n.ClockOffsetMS != 0 })
		if shifted || r.HasLimitation(diagnosis.ZoneUnknown) != (zone != 0) {
			t.Errorf("zone %s: shifted %t, limitations %+v", zone, shifted, r.Limitations)
		}
	}
}

func TestClock_PipeTakesYearFromLaterLog(t *testing.T) {
	t.Parallel()
	const journal = "Mar 15 21:00:00 pc ziti-edge-tunnel[71]: (71)[ 9.000]    INFO ziti-sdk:a.c:1 f() started\n"
	const dated = `{"level":"info","msg":"started","time":"2021-03-15T21:00:03.000Z"}` + "\n"
	if s := zlogtest.Diagnose(t, journal+dated).Sources[0]; s.First.Year() != 2021 || s.Last.Year() != 2021 || s.YearAssumed {
		t.Errorf("from %v to %v, assumed %t", s.First, s.Last, s.YearAssumed)
	}
	if s := zlogtest.Diagnose(t, journal, "--since", "2022-03-15 20:00").Sources[0]; s.First.Year() != 2022 || !s.YearAssumed {
		t.Errorf("with --since: from %v, assumed %t", s.First, s.YearAssumed)
	}
}

func TestTimeRange_SpellingsAgree(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	const dir = "testdata/networks/backend-stopped"
	clocks := []string{"17:00", "17:50"}
	for _, clock := range clocks {
		want := zlogtest.Diagnose(t, "", "--until", "2026-09-13T"+clock+":00Z", dir)
		ago := want.End().Sub(want.Filters.Until.Time)
		for _, until := range []string{clock, "13 Sep " + clock, "≥" + clock + ":00", "2026-09-13 " + clock + " UTC", ago.String()} {
			got := zlogtest.Diagnose(t, "", "--until", until, dir)
			if describeDecision(got) != describeDecision(want) || !reflect.DeepEqual(got.Signatures, want.Signatures) {
				t.Errorf("--until %s: got\n%swant\n%s", until, describeDecision(got), describeDecision(want))
			}
		}
	}
}

func TestTimeRange_FailureAtFirstLineIsSinceAtLeast(t *testing.T) {
	t.Parallel()
	for _, dir := range []string{"one-router-down", "controller-certificate-expired"} {
		l := readWholeLog(t, zlogtest.LogsIn(t, "testdata/tunnelers/"+dir)[0])
		for from, want := range map[int]bool{0: false, len(l.lines) * 3 / 4: true} {
			if d := zlogtest.Diagnose(t, l.text(from, len(l.lines))).Diagnoses; len(d) == 0 || d[0].FromAtLeast != want {
				t.Errorf("%s from line %d: want a finding with from_at_least %t", dir, from, want)
			}
		}
	}
}
