package timespec

import (
	"strings"
	"testing"
	"time"

	"zlog/internal/base/timefmt"
)

func TestRange_Resolve(t *testing.T) {
	begin, end := time.Date(2026, 10, 5, 15, 30, 0, 0, time.UTC), time.Date(2026, 10, 7, 14, 40, 0, 0, time.UTC)
	for _, c := range []struct {
		since, until, want string
		begin              time.Time
	}{
		{"14:00", "15:00", "7 14:00 to 7 15:00", begin},
		{"08:00", "23:00", "7 08:00 to 7 23:00", begin},
		{"23:00", "01:00", "6 23:00 to 7 01:00", begin},
		{"14:30", "02:00", "7 14:30 to 8 02:00", begin},
		{"23:00", "01:00", "6 23:00 to 7 01:00", end.Add(-14 * time.Hour)},
		{"1h", "15:00", "7 13:40 to 7 15:00", begin},
		{"yesterday", "14:00", "6 00:00 to 7 14:00", begin},
		{"2026-10-06 09:00", "10:00", "6 09:00 to 6 10:00", begin},
		{"09:00", "2026-10-06 10:00", "6 09:00 to 6 10:00", begin},
		{"14:30", "14:00", "reversed", begin},
		{"10m", "14:00", "reversed", begin},
		{"10m", "1h", "reversed", begin},
		{"today", "yesterday", "reversed", begin},
		{"7 Oct 14:00", "6 Oct 15:00", "reversed", begin},
	} {
		since, _ := Parse(c.since, timefmt.UTC)
		until, _ := Parse(c.until, timefmt.UTC)
		from, to, err := Range{since, until}.Resolve(c.begin, end)

		got := from.Format("2 15:04") + " to " + to.Format("2 15:04")
		if err != nil && strings.Contains(err.Error(), "before it starts") {
			got = "reversed"
		}
		if got != c.want {
			t.Errorf("%s to %s is %s, want %s", c.since, c.until, got, c.want)
		}
	}
}
