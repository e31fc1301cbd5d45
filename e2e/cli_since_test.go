package e2e

import (
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// An incident that is ongoing at the end of the logs is reported for any range that includes the end, and one that was
// resolved earlier is not.
func TestSince_ReportsWhatReachesIntoTheRange(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for _, dir := range fixtureDirs(t) {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			whole := zlogtest.Diagnose(t, "", dir)
			for _, since := range []string{"1s", whole.End().Add(-1e9).Format("2006-01-02T15:04:05.999Z07:00")} {
				part := zlogtest.Diagnose(t, "", "--since", since, dir)
				if got, want := ongoingIDs(part), ongoingIDs(whole); !slices.Equal(got, want) {
					t.Errorf("--since %s: ongoing %v, want %v", since, got, want)
				}
				for _, d := range part.Diagnoses {
					if d.Status == diagnosis.Resolved && len(d.Explains) == 0 && d.Last.Before(part.Filters.Since.Time) &&
						d.Until.Before(part.Filters.Since.Time) {
						t.Errorf("--since %s reports %s, which ended at %s", since, d.ID, d.Until)
					}
				}
			}
		})
	}
}

func ongoingIDs(r *diagnosis.Result) (ids []string) {
	for _, d := range r.Diagnoses {
		if d.Status == diagnosis.Ongoing {
			ids = append(ids, fmt.Sprint(d.ID, " since ", d.From))
		}
	}
	return ids
}
