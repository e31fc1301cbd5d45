package parser

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/event"
)

// A localized date is parsed only if it is unambiguous.
func TestParseLocalizedDate(t *testing.T) {
	for _, c := range []struct{ order, text, want string }{
		{"", "22/11/2026 19:32:09.475", "2026-11-22T19:32:09.475Z"},
		{"", "11/22/2026, 7:32:09 PM", "2026-11-22T19:32:09Z"},
		{"", "03.11.2026 19:32:09", "2026-11-03T19:32:09Z"},
		{"", "Nov 3, 2026 @ 19:32:09.475", "2026-11-03T19:32:09.475Z"},
		{"", "11/11/2026 12:00:01 AM", "2026-11-11T00:00:01Z"},
		{"", "03/11/2026 19:32:09", ""},
		{DayFirst, "03/11/2026 19:32:09", "2026-11-03T19:32:09Z"},
		{MonthFirst, "03/11/2026 19:32:09", "2026-03-11T19:32:09Z"},
		{MonthFirst, "22/11/2026 19:32:09", "2026-11-22T19:32:09Z"},
		{"", "31/02/2026 19:32:09", ""},
		{"", "build 22/11/2026 19:32:09", ""},
	} {
		got := ""
		if s := (&classifier{dateOrder: c.order}).parseLocalizedDate(c.text); s.clock != event.ClockNone {
			got = s.time().Format(time.RFC3339Nano)
		}
		if got != c.want {
			t.Errorf("%q, %q first: %q, want %q", c.text, c.order, got, c.want)
		}
	}
}

// The hint appears only if the records have no date of their own.
func TestDates_AmbiguousDateSuggestsFlag(t *testing.T) {
	const line = "[   0.475]    INFO ziti/controller.run: starting ziti-controller"
	for _, c := range []struct{ message, order, want string }{
		{line, "", "--date-order"},
		{line, MonthFirst, ""},
		{`{""level"":""info"",""msg"":""starting"",""time"":""2026-11-03T19:32:09.475Z""}`, "", ""},
	} {
		text := "@timestamp,message\n" + strings.Repeat(fmt.Sprintf("%q,%q\n", "03/11/2026 19:32:09.475", "MESSAGE"), 3)
		text = strings.ReplaceAll(text, "MESSAGE", c.message)
		events, src := readText(t, text, Options{Limits: Limits{Dates: DateOptions{Order: c.order}}})
		said := ""
		for _, g := range src.Gaps {
			said += g.Reason
		}
		if len(events) != 3 || (said != "") != (c.want != "") || !strings.Contains(said, c.want) {
			t.Errorf("%s, %q first: %d records, gap reasons %q, want %q", c.message, c.order, len(events), said, c.want)
		}
	}
}

// Times that already have a zone must not change.
func TestDates_ZoneAppliesToLocalTimes(t *testing.T) {
	var d DateOptions
	if err := d.Configure("+01:00"); err != nil {
		t.Fatal(err)
	}
	events, src := readText(t, `{"file":"a","level":"info","msg":"local","time":"2026-11-22T19:32:09.475Z"}
time="2026-11-22T18:32:10Z" level=info msg="with a zone"
`, Options{Limits: Limits{Dates: d}})
	for i, want := range []string{"18:32:09.475", "18:32:10.000"} {
		if got := events[i].Time.Format("15:04:05.000"); got != want {
			t.Errorf("record %d has time %s, want %s", i, got, want)
		}
	}
	if got := src.First.Format("15:04:05"); got != "18:32:09" {
		t.Errorf("the log begins at %s", got)
	}
	for _, zone := range []string{"Nowhere/City", "2h"} {
		if d.Configure(zone) == nil {
			t.Errorf("zone %s was accepted", zone)
		}
	}
}

// The host's journal uses a different zone from the container's log.
func TestDump_UsesZoneOfNeighboringRecords(t *testing.T) {
	events, _ := readText(t, `Nov 22 20:32:09 host ziti[7]: {"file":"a","level":"info","msg":"one","time":"2026-11-22T19:32:09.475Z"}
Nov 22 20:32:10 host ziti[7]: {"file":"a","level":"info","msg":"two","time":"2026-11-22T19:32:10.475Z"}
Nov 22 20:32:12 host ziti[7]: panic: broken
`, Options{})
	if got := events[len(events)-1].Time.Format("2006-01-02 15:04:05"); got != "2026-11-22 19:32:12" {
		t.Errorf("the crash was at %s", got)
	}
}
