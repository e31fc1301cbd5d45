package report

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

func TestTimeline_FitsWidth(t *testing.T) {
	var nodes []diagnosis.Node
	var moments []diagnosis.Moment
	for i := range 7 {
		name := fmt.Sprintf("controller-%d", i)
		nodes = append(nodes, diagnosis.Node{Name: name})
		moments = append(moments, diagnosis.Moment{Time: diagnosis.Time{Time: secondsAfterMidnight(i)}, Node: name, What: "lost contact to controller-1 for 5s (connection refused)"})
	}
	for _, n := range []int{1, 2, 4, 7} {
		for _, width := range []int{40, 80, 200} {
			var b strings.Builder
			if err := Timeline(&b, nodes[:n], moments[:n], func(string, time.Time) bool { return true }, TextOptions{Width: width}); err != nil {
				t.Fatal(err)
			}
			for l := range strings.Lines(b.String()) {
				if textutil.Width(strings.TrimSuffix(l, "\n")) > width {
					t.Errorf("%d nodes at %d columns: %q", n, width, l)
				}
			}
			if got := strings.Count(b.String(), "lost"); got != n {
				t.Errorf("%d nodes at %d columns: %d moments", n, width, got)
			}
		}
	}
}

func TestShortenDistinct(t *testing.T) {
	for _, names := range [][]string{{"prod3-ctrl (prod3-ctrl-second.log)", "prod3-ctrl (prod3-ctrl.log)"}, {"a-long-name-1-of-east", "a-long-name-2-of-east"},
		{"controller-1.example", "controller-2.example", "controller-1.example.org"}, {"short", "names"}} {
		got := textutil.ShortenDistinct(names, 14)
		if slices.Sort(got); len(slices.Compact(got)) != len(names) {
			t.Errorf("%q are all %q", names, got)
		}
	}
}

func TestTimeline_NamesTheNodesOfAnIncidentOnce(t *testing.T) {
	for what, want := range map[string]string{"er1 was cut off": "er1 was cut off", "er10 failed": "er10 failed (er1)"} {
		var b strings.Builder
		err := Timeline(&b, nil, []diagnosis.Moment{{Node: "er1", What: what, Kind: diagnosis.IncidentStarted}}, nil, TextOptions{Width: 80})
		if err != nil || !strings.HasSuffix(b.String(), want+"\n") {
			t.Errorf("got %q and %v, want %q", b.String(), err, want)
		}
	}
}
