package parser

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/event"
)

// Syslog and journalctl omit the year, and such a log may come before the one that has it. A pipe can be read only
// once, so it is not searched for a year.
func TestCalendar_SuppliesMissingYear(t *testing.T) {
	const client = `Dec 31 23:59:58 laptop systemd[1]: Started ziti-edge-tunnel.service - Ziti Edge Tunnel.
Dec 31 23:59:59 laptop ziti-edge-tunnel[71]: (71)[        0.000]    INFO ziti-sdk:utils.c:200 ziti_log_set_level() set log level: root=3/INFO
Jan  1 00:00:01 laptop ziti-edge-tunnel[71]: (71)[        2.000]    INFO ziti-sdk:utils.c:200 ziti_log_set_level() set log level: root=3/INFO
`
	file, other := filepath.Join(t.TempDir(), "client.log"), filepath.Join(t.TempDir(), "ctrl1.log")
	for name, text := range map[string]string{
		file: client, other: `{"file":"a.go:1","func":"a","level":"info","msg":"starting ziti-controller","time":"2026-01-01T00:00:03.000Z"}` + "\n",
	} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, first := range []string{file, "-"} {
		sources, errs := Expand([]string{first, other}, strings.NewReader(client), Limits{Calendar: NewCalendar(time.Date(2030, 6, 1, 0, 0, 0, 0, time.UTC))})
		if len(errs) > 0 || len(sources) != 2 {
			t.Fatal(errs, len(sources))
		}
		var got []string
		for _, src := range sources {
			src.Read(context.Background(), Options{IncludeUnstructured: true}, func(e *event.Event) {
				got = append(got, e.Time.Format(time.DateTime))
			})
		}
		if want := []string{"2025-12-31 23:59:58", "2025-12-31 23:59:59", "2026-01-01 00:00:01", "2026-01-01 00:00:03"}; !slices.Equal(got, want) {
			t.Errorf("%s: %q, want %q", first, got, want)
		}
	}
}

func TestZone_RepeatedHourFollowsLineOrder(t *testing.T) {
	var limits Limits
	if err := limits.Dates.Configure("Europe/Berlin"); err != nil {
		t.Fatal(err)
	}
	var text string
	for _, local := range []string{"01:50", "02:10", "02:50", "02:05", "02:55", "03:10"} {
		text += `{"level":"info","msg":"m","time":"2026-10-25T` + local + `:00.000Z"}` + "\n"
	}
	events, source := readText(t, text, Options{Limits: limits})
	var got []string
	for _, e := range events {
		got = append(got, e.Time.Format("15:04"))
	}
	if want := "23:50 00:10 00:50 01:05 01:55 02:10"; strings.Join(got, " ") != want || len(source.Streams) != 1 {
		t.Errorf("got %s in %d streams, want %s in one", got, len(source.Streams), want)
	}
}
