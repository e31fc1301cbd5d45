package logstore

import (
	"testing"
	"time"

	"zlog/internal/base/timefmt"
	"zlog/internal/base/timespec"
	"zlog/internal/pipeline/analysis"
)

func TestSpanOf_EndFollowsStart(t *testing.T) {
	now := time.Date(2026, 10, 7, 14, 40, 0, 0, time.UTC)
	for ends, want := range map[[2]string]string{
		{"14:00", "15:00"}: "2026-10-07T14:00:00Z to 2026-10-07T15:00:00Z",
		{"14:00", ""}:      "2026-10-07T14:00:00Z to 2026-10-07T14:40:00Z",
		{"2h", "12:00"}:    "2026-10-07T10:00:00Z to 2026-10-07T12:00:00Z",
		{"", ""}:           "2026-10-06T14:40:00Z to 2026-10-07T14:40:00Z",
		{"14:30", "14:00"}: "",
		{"2026-10-08", ""}: "",
	} {
		a := &analysis.Analyzer{}
		a.Since, _ = timespec.Parse(ends[0], timefmt.UTC)
		a.Until, _ = timespec.Parse(ends[1], timefmt.UTC)
		if span, err := SpanOf(a, now); (err != nil) != (want == "") || err == nil && span.String() != want {
			t.Errorf("%v: %v, %v", ends, span, err)
		}
	}
}
