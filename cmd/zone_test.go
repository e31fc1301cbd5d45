package cmd

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/timefmt"
	"zlog/tui"
)

// logsAcrossClockChange returns a router's log with an error every 20 minutes from 23:40 to 02:00 UTC. At 01:00 UTC,
// the clocks in Berlin were set back from 03:00 to 02:00.
func logsAcrossClockChange(t *testing.T) string {
	var b strings.Builder
	for i := range 8 {
		at := time.Date(2026, 10, 24, 23, 40+20*i, 0, 0, time.UTC)
		fmt.Fprintf(&b, `{"level":"error","msg":"unable to connect controller","endpoint":"tls:ctrl.example:1280",`+
			`"error":"error connecting ctrl (dial tcp 203.0.113.10:1280: connect: connection refused)",`+
			`"file":"github.com/openziti/ziti/router/env/ctrls.go:153","note":"due 23:59:00","time":%q}`+"\n", at.Format("2006-01-02T15:04:05.000Z"))
	}
	return writeSearchLogs(t, "router.log", b.String())
}

func TestTZ_CrossesChangeOfClocks(t *testing.T) {
	t.Parallel()
	dir := logsAcrossClockChange(t)
	for args, wanted := range map[string][]string{
		"search error":                  {"2026-10-25 02:40:00.000", "2026-10-25 03:00:00.000", "note=due 23:59:00", "--zone"},
		"search error --count-by 1h":    {"3  2026-10-25 02:00:00 CEST\n3  2026-10-25 02:00:00 CET\n1  2026-10-25 03:00:00 CET\n"},
		"search error --count-by 24h":   {"8  2026-10-25 00:00:00 CEST\n"},
		"search 02:00-02:30 -c":         {"4\n"},
		"search 02:30-02:10 -c":         {"2\n"},
		"search until:01:50 -c":         {"1\n"},
		"search error --since 02:50 -c": {"4\n"},
		"diagnose":                      {"25 Oct 01:40:00 CEST/CET", "--zone."},
		"state --at 03:00":              {"State at 2026-10-25 03:00:00.000 CET"},
		"timeline":                      {"2026-10-25 CEST (assumed)\n01:40:00.000"},
	} {
		out, message, _ := zlog(t, "", append(strings.Fields(args), dir, "--tz", "Europe/Berlin")...)
		for _, want := range wanted {
			if !strings.Contains(out+message, want) {
				t.Errorf("%s lacks %q:\n%s%s", args, want, out, message)
			}
		}
	}

	for _, flags := range [][]string{nil, {"--tz", "Europe/Berlin", "--zone", "UTC"}} {
		if out, _, _ := zlog(t, "", append(flags, dir)...); strings.Contains(out, "--zone.") {
			t.Errorf("%q doubts the zone:\n%s", flags, out)
		}
	}
}

func TestTZ_LeavesFilesAndOutputForProgramsAlone(t *testing.T) {
	t.Parallel()
	for _, logs := range []string{logsAcrossClockChange(t), "../testdata/logs/quorum-loss"} {
		for _, args := range []string{
			"diagnose -o json", "diagnose -o markdown", "diagnose -o text=FILE", "timeline -o json", "state -o json",
			"search error -o jsonl", "search error -o jsonl --count-by 1h", "diagnose --since 2026-01-01T00:00:00Z -o json",
		} {
			run := func(zone string) string {
				file := filepath.Join(t.TempDir(), "out")
				out, _, _ := zlog(t, "", append(strings.Fields(strings.Replace(args, "FILE", file, 1)), logs, "--tz", zone)...)
				saved, _ := os.ReadFile(file)
				return out + string(saved)
			}
			want := run("UTC")
			for _, zone := range []string{"Europe/Berlin", "+05:30"} {
				if got := run(zone); got != want || got == "" {
					t.Errorf("%s in %s differs from UTC for %s", args, zone, logs)
				}
			}
		}
	}
}

func TestTZ_SuggestedCommandCarriesZone(t *testing.T) {
	t.Parallel()
	out, _, _ := zlog(t, "", "../testdata/logs/two-bootstrapped-join", "--since", "2026-11-22 20:00", "--tz", "+01:00")
	if !strings.Contains(out, "--since '2026-11-22 20:00' --tz '+01:00'") {
		t.Error(out)
	}
}

func TestTZ_AppliesToTUI(t *testing.T) {
	t.Parallel()
	zone, err := timefmt.ParseZone("Europe/Berlin")
	must(t, err)
	_, logs, last := loadTUI(t, false, nil, logsAcrossClockChange(t))
	screen := newTUIDriver(t, logs, last, tui.Options{Zone: zone})
	screen.resize(120, 30)
	screen.press("2", "f")
	screen.send(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune("since:03:00")})
	screen.press("enter")
	if view := screen.m.View(); !strings.Contains(view, "03:00:00.000") || strings.Contains(view, "02:40:00") || !strings.Contains(view, "CEST/CET") {
		t.Error(view)
	}
}

func TestTZ_RangeBeforeMidnightIsOnTheDayOfTheLogs(t *testing.T) {
	t.Parallel()
	if out, message, _ := zlog(t, "", "search", "23:00-23:30", "-c", logsAcrossClockChange(t), "--tz", "-01:00"); out != "2\n" {
		t.Error(out, message)
	}
}

func TestTZ_LeavesNamesAlone(t *testing.T) {
	t.Parallel()
	log := strings.ReplaceAll(strings.Join(hostedDials("wiki", 0, 20, true), ""), "[wiki]", "[nightly 02:30]")
	out, _, _ := zlog(t, log, "--tz", "+01:00")
	if text := strings.Join(strings.Fields(out), " "); strings.Contains(text, "03:30") || !strings.Contains(text, "09:00:00") {
		t.Errorf("got:\n%s", out)
	}
}
