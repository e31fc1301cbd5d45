package report

import (
	"strings"
	"testing"

	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
)

func TestDescribeChange_OnlyOpenHasTheSummary(t *testing.T) {
	d := &diagnosis.Diagnosis{Title: "Disk is full", Summary: "Writes fail."}
	for kind, want := range map[string]bool{"open": true, "update": false, "resolved": false} {
		if _, text := describeChange(kind, "", d, timefmt.UTC); strings.Contains(text, d.Summary) != want {
			t.Errorf("%s: %q", kind, text)
		}
	}
}
