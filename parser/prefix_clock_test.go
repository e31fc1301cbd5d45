package parser

import (
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

func TestLiveReader_DatesJournalOnClockOfRecords(t *testing.T) {
	const started = " er1 systemd[1]: Started ziti-router.service - OpenZiti Router."
	record := func(tag, at string) string {
		return " er1 " + tag + `: {"level":"info","msg":"routine","time":"2026-07-09T` + at + `.000Z"}`
	}
	tests := map[string]struct{ lines, want []string }{
		"before the first record": {
			[]string{"Jul 09 16:00:00" + started, "Jul 09 16:00:01" + record("ziti[7]", "14:00:01")},
			[]string{"14:00:00", "14:00:01"},
		},
		"after a late record": {
			[]string{"Jul 09 16:00:00" + record("ziti[7]", "14:00:00"), "Jul 09 16:00:31" + record("ziti[7]", "14:00:01"),
				"Jul 09 16:00:40" + started},
			[]string{"14:00:00", "14:00:01", "14:00:40"},
		},
		"a late record with an offset in its prefix": {
			[]string{"2026-07-09T16:00:00+0200" + record("ziti[7]", "16:00:00"),
				"2026-07-09T16:00:31+0200" + record("ziti[7]", "16:00:01")},
			[]string{"14:00:00", "14:00:01"},
		},
		"the host of a container": {
			[]string{"Jul 09 16:00:00" + record("docker/router[7]", "14:00:00"), "Jul 09 16:00:01" + started},
			[]string{"14:00:00", "14:00:01"},
		},
		"another host": {
			[]string{"Jul 09 16:00:00" + record("ziti[7]", "14:00:00"),
				"Jul 09 16:00:01" + strings.Replace(started, "er1", "er2", 1)},
			[]string{"14:00:00", "16:00:01"},
		},
	}

	for name, c := range tests {
		var got []string
		opt := Options{IncludeUnstructured: true}
		opt.Limits.Calendar = NewCalendar(time.Date(2026, 8, 1, 0, 0, 0, 0, time.UTC))
		l := NewLiveReader("journal", opt, func(e *event.Event) { got = append(got, e.Time.Format(time.TimeOnly)) })
		if _, err := l.Write([]byte(strings.Join(c.lines, "\n") + "\n")); err != nil {
			t.Fatal(err)
		}
		l.End()

		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestLiveReader_ResumesWithShiftOfJournal(t *testing.T) {
	var last time.Time
	opt := Options{IncludeUnstructured: true}
	opt.Limits.Calendar = NewCalendar(time.Date(2026, 8, 1, 0, 0, 0, 0, time.UTC))

	var saved diagnosis.Source
	for _, line := range []string{
		`Jul 09 16:00:00 er1 ziti[7]: {"level":"info","msg":"routine","time":"2026-07-09T14:00:00.000Z"}`,
		"",
		"Jul 09 16:00:05 er1 systemd[1]: Stopped ziti-router.service - OpenZiti Router.",
	} {
		l := NewLiveReader("journal", opt, func(e *event.Event) { last = e.Time })
		l.Resume(saved)
		if _, err := l.Write([]byte(line + "\n")); err != nil {
			t.Fatal(err)
		}
		saved = l.Summary()
	}

	if got := last.Format(time.TimeOnly); got != "14:00:05" {
		t.Errorf("got %s, want the time on the clock of the records", got)
	}
}

func TestLiveReader_ResumesSpanOfJournal(t *testing.T) {
	var saved diagnosis.Source
	for _, line := range []string{
		`Jul 09 16:00:00 er1 ziti[7]: {"level":"info","msg":"routine","time":"2026-07-09T14:00:00.000Z"}`,
		"Jul 09 17:30:00 er1 CRON[80]: (root) CMD (true)",
		"",
	} {
		l := NewLiveReader("journal", Options{WriterFilter: &WriterFilter{}}, func(*event.Event) {})
		l.Resume(saved)
		if _, err := l.Write([]byte(line + "\n")); err != nil {
			t.Fatal(err)
		}
		saved = l.Summary()
	}

	j := saved.Journals[0]
	if got := j.First.Format(time.DateTime) + " " + j.Last.Format(time.DateTime); got != "2026-07-09 14:00:00 2026-07-09 15:30:00" {
		t.Errorf("got %s, want the first and the last line on the clock of the records", got)
	}
}
