package timefmt

import (
	"testing"
	"time"
)

func mustParseZone(t *testing.T, name string) Zone {
	t.Helper()
	zone, err := ParseZone(name)
	if err != nil {
		t.Fatal(err)
	}
	return zone
}

// setBack is when the clocks in Berlin went from 03:00 to 02:00.
var setBack = time.Date(2026, 10, 25, 1, 0, 0, 0, time.UTC)

func TestZone_Label(t *testing.T) {
	for name, want := range map[string]string{
		"utc": "UTC", "+00:00": "UTC", "+05:30": "UTC+05:30", "-0030": "UTC-00:30", "UTC+2": "UTC+02:00",
		"Asia/Dubai": "UTC+04:00", "Asia/Tokyo": "JST", "Europe/Berlin": "CEST/CET",
	} {
		if got := mustParseZone(t, name).Label(setBack.Add(-time.Second), setBack); got != want {
			t.Errorf("%s: %s", name, got)
		}
	}
	for _, bad := range []string{"Mars", "+25:00", "5"} {
		if _, err := ParseZone(bad); err == nil {
			t.Errorf("%s was accepted", bad)
		}
	}
}

func TestZone_PeriodsFollowItsClocks(t *testing.T) {
	berlin := mustParseZone(t, "Europe/Berlin")
	start := berlin.Floor(setBack.Add(5*time.Hour), day)
	if got, length := berlin.Format(start, DateMinute), berlin.Next(start, day).Sub(start); got != "2026-10-25 00:00" || length != 25*time.Hour {
		t.Errorf("the day starts at %s and lasts %s", got, length)
	}
	if got := berlin.Floor(setBack.Add(time.Minute), time.Hour); !got.Equal(setBack) {
		t.Errorf("the repeated hour starts at %s", got)
	}
}

func TestZone_Convert(t *testing.T) {
	berlin := mustParseZone(t, "Europe/Berlin")
	context := Context{
		Times:  []time.Time{setBack.Add(-90 * time.Minute), setBack.Add(2 * time.Hour)},
		Quoted: []string{"error: the token expired at 23:40:00"},
	}
	for text, want := range map[string]string{
		"down from 23:30 to 03:00:05.":                 "down from 01:30 to 04:00:05.",
		"ctrl1's stop (24 Oct 23:30)":                  "ctrl1's stop (25 Oct 01:30)",
		"daily at 03:00 UTC, not 2026-12-01 23:30 UTC": "daily at 04:00 CET, not 2026-12-02 00:30 CET",
	} {
		if got := berlin.Convert(text, func() Context { return context }); got != want {
			t.Errorf("%s: %s", text, got)
		}
	}

	for _, text := range []string{
		"`at 23:30`", `"at 23:30"`, "-S '2026-10-24 23:30 UTC'", "--until 2026-10-24T23:30:00Z", "10.0.0.12:22 and ctrl.log:12:30",
		"fd00::12:34 or 12:34:56:78:9a", "Failed: the token expired at 23:40:00",
	} {
		if got := berlin.Convert(text, func() Context { return context }); got != text {
			t.Errorf("%s: %s", text, got)
		}
	}

	undated := func() Context { return Context{Times: []time.Time{time.Unix(5000, 0)}} }
	if got := berlin.Convert("at 01:23:20", undated); got != "at 01:23:20" {
		t.Errorf("an uptime became %s", got)
	}
}
