package solve

import (
	"testing"
	"time"

	"zlog/internal/data/event"
)

func TestComparison_OrdersTimestampsByAge(t *testing.T) {
	line := &event.Match{LoggedAt: time.Date(2026, 4, 2, 10, 0, 0, 0, time.UTC)}
	older := comparison{op: ">", want: "1h"}
	for value, want := range map[string]bool{
		"2026-04-02T08:59:00Z": true, "2026-04-02T09:01:00Z": false, "2026-04-02T10:59:00+02:00": true,
		"2026-04-02T12:00:00Z": false, "2h": true, "": false,
	} {
		if got := older.holds(value, line); got != want {
			t.Errorf("%q > 1h: got %t", value, got)
		}
	}
}
