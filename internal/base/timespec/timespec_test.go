package timespec

import (
	"testing"
	"time"

	"zlog/internal/base/timefmt"
)

func TestParse(t *testing.T) {
	at := func(s string) time.Time {
		x, err := time.Parse(time.RFC3339Nano, s)
		if err != nil {
			t.Fatal(err)
		}
		return x
	}
	begin, end := at("2026-11-21T18:00:00Z"), at("2026-11-22T19:40:12Z")
	for given, want := range map[string]string{
		"2026-11-22T19:32:20Z":          "2026-11-22T19:32:20Z",
		"2026-11-22T20:32:20.250+01:00": "2026-11-22T19:32:20.25Z",
		"2026-11-22T19:32:20":           "2026-11-22T19:32:20Z",
		"2026-11-22 19:32:20.5":         "2026-11-22T19:32:20.5Z",
		"2026-11-22 19:32:20Z":          "2026-11-22T19:32:20Z",
		"2026-11-22 19:32":              "2026-11-22T19:32:00Z",
		"2026-11-22":                    "2026-11-22T00:00:00Z",
		"10m":                           "2026-11-22T19:30:12Z",
		"1d":                            "2026-11-21T19:40:12Z",
		"2w":                            "2026-11-08T19:40:12Z",
		"19:32:20.970":                  "2026-11-22T19:32:20.97Z", // as the timeline prints it
		"19:32":                         "2026-11-22T19:32:00Z",
		"23:15":                         "2026-11-21T23:15:00Z", // its last occurrence in the logs
		"yesterday":                     "2026-11-21T00:00:00Z", // journalctl's forms
		"today":                         "2026-11-22T00:00:00Z",
		"2 hours ago":                   "2026-11-22T17:40:12Z",
		"1 day 2h ago":                  "2026-11-21T17:40:12Z",
		"-10m":                          "2026-11-22T19:30:12Z",
		"2026-11-22 19:32:20 UTC":       "2026-11-22T19:32:20Z",
		"@1795375940":                   "2026-11-22T19:32:20Z",
	} {
		w, err := Parse(given, timefmt.UTC)
		if err != nil {
			t.Errorf("%s: %v", given, err)
		} else if got := w.Resolve(begin, end); !got.Equal(at(want)) {
			t.Errorf("%s is %s, want %s", given, got, want)
		}
	}
	w, _ := Parse("20:00", timefmt.UTC)
	if got := w.Resolve(at("2026-11-22T19:00:00Z"), end); !got.Equal(at("2026-11-22T20:00:00Z")) {
		t.Errorf("20:00 of logs from 19:00 to 19:40 is %s", got)
	}
	for _, bad := range []string{"soon", "25:00", "0s", "0d", "--1d", "1.5d", "2 moons ago", "ago", "@", "2026-11-22 19:32:20 CET", "9999d", "2026-13-01"} {
		if w, err := Parse(bad, timefmt.UTC); err == nil {
			t.Errorf("%q parsed as %v, want an error", bad, w)
		}
	}
}

func TestParse_InZone(t *testing.T) {
	berlin, err := timefmt.ParseZone("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	// The clocks were set back at 01:00 UTC.
	begin, end := time.Date(2026, 10, 24, 23, 0, 0, 0, time.UTC), time.Date(2026, 10, 25, 9, 0, 0, 0, time.UTC)
	for given, want := range map[string]string{
		"01:30": "24 23:30", "02:30": "25 00:30", "03:30": "25 02:30", "today": "24 22:00", "1h": "25 08:00",
		"25 Oct 04:00": "25 03:00", "2026-10-25 04:00": "25 03:00", "2026-10-25T04:00:00Z": "25 04:00",
		"04:00 UTC": "25 04:00", "02:30 CET": "25 01:30", "25 Oct 02:30:00 CEST": "25 00:30", "07:00 UTC+05:30": "25 01:30",
	} {
		spec, err := Parse(given, berlin)
		if got := spec.Resolve(begin, end).UTC().Format("2 15:04"); err != nil || got != want {
			t.Errorf("%s: %s, %v", given, got, err)
		}
	}
	if _, err := Parse("2026-10-25 04:00:00 PST", berlin); err == nil {
		t.Error("another zone's abbreviation was accepted")
	}
}
