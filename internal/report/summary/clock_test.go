package summary

import (
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func TestClock_RecurringFinding(t *testing.T) {
	on := func(month time.Month, day int, title string) diagnosis.Occurrence {
		from := time.Date(2026, month, day, 10, 0, 0, 0, time.UTC)
		return diagnosis.Occurrence{From: diagnosis.Time{Time: from}, Last: diagnosis.Time{Time: from.Add(time.Hour)},
			Status: diagnosis.Resolved, Title: title}
	}
	c, d := Clock{Days: true}, &diagnosis.Diagnosis{SharedTitle: "Refresh failed"}
	setOccurrences(d, []diagnosis.Occurrence{on(6, 12, "Refresh failed: timeout"), on(6, 22, "Refresh failed: EOF")})
	if got := c.daysOrTime(d); got != "12–22 Jun" {
		t.Errorf("got %q", got)
	}
	want := []string{"12 Jun 10:00:00 to 11:00:00: timeout", "22 Jun 10:00:00 to 11:00:00: EOF"}
	if got := c.listOccurrences(d); !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
	if got := c.When(d); !strings.HasSuffix(got, " · one of 2 occurrences, which differ") {
		t.Errorf("got %q", got)
	}
	setOccurrences(d, []diagnosis.Occurrence{on(5, 30, ""), on(6, 2, "")})
	if got := c.daysOrTime(d); got != "30 May–2 Jun" {
		t.Errorf("got %q", got)
	}
}

func TestClock_LastRepeat(t *testing.T) {
	first := time.Date(2026, 4, 2, 8, 0, 0, 0, time.UTC)
	for after, want := range map[time.Duration]string{
		time.Millisecond: "", time.Hour: " through 09:00:00", 24 * time.Hour: " through 3 Apr 08:00:00",
	} {
		e := diagnosis.Evidence{Count: 2, Time: diagnosis.Time{Time: first}, Last: diagnosis.Time{Time: first.Add(after)}}
		if got := (Clock{Days: true}).lastRepeat(&e); got != want {
			t.Errorf("after %s: got %q, want %q", after, got, want)
		}
	}
}

// setOccurrences gives d some occurrences, and the status and times of the last.
func setOccurrences(d *diagnosis.Diagnosis, all []diagnosis.Occurrence) {
	last := all[len(all)-1]
	d.Occurrences, d.Status, d.From, d.Until = all, last.Status, last.From, last.Until
}
