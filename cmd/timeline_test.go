package cmd

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report"
)

// TestTimelineAndState_Golden checks the text of both commands for a network with routers and for a cluster.
func TestTimelineAndState_Golden(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"link-down", "quorum-loss"} {
		t.Run(name, func(t *testing.T) {
			_, _, u := loadTUI(t, false, nil, screenLogs(t, name)...)
			var b strings.Builder
			isRunning := func(node string, at time.Time) bool {
				return slices.ContainsFunc(u.States(at), func(s diagnosis.NodeState) bool {
					return s.Node == node && !slices.Contains([]string{"stopped", "gone", "unknown"}, s.Role)
				})
			}
			if err := report.Timeline(&b, u.Result.Nodes, u.Events, isRunning, report.TextOptions{Width: 120}); err != nil {
				t.Fatal(err)
			}
			begin, end := u.Result.Timeline.From.Time, u.Result.Timeline.To.Time
			at := begin.Add(end.Sub(begin) * 2 / 3)
			if err := report.States(&b, &diagnosis.Result{Overview: &diagnosis.Overview{}},
				u.States(at), at, begin, end, report.TextOptions{Width: 120}); err != nil {
				t.Fatal(err)
			}
			checkGolden(t, filepath.Join("testdata", "screens", name+"-timeline.txt"), filepath.ToSlash(b.String()))
		})
	}
}
