package report

import (
	"strings"
	"testing"
	"time"

	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
)

func TestWriteWrappedChange_HasOneZone(t *testing.T) {
	zone, err := timefmt.ParseZone("Asia/Tokyo")
	if err != nil {
		t.Fatal(err)
	}
	d := &diagnosis.Diagnosis{
		Title: "No leader", Last: diagnosis.Time{Time: time.Date(2026, 3, 4, 9, 5, 0, 0, time.UTC)},
		Summary: `ctrl1 has had no leader since 2026-03-04T09:00:07Z: "expired 2026-03-01T08:00:00Z".`,
	}

	var out strings.Builder
	if err := WriteWrappedChange(&out, "open", "", d, nil, TextOptions{Zone: zone, Width: 200}); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"18:05:00", "18:00:07", "2026-03-01T08:00:00Z"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no %s in:\n%s", want, &out)
		}
	}
}
