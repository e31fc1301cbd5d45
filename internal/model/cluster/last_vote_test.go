package cluster_test

import (
	"slices"
	"testing"

	"zlog/internal/data/event"
	"zlog/internal/pipeline/analysistest"
)

func TestIsRoutine_LastVoteRequest(t *testing.T) {
	const fails, applies = "ctrl1: 09:00:30 peer-dial-fails ctrl2, ", ", 09:00:35..09:02/5s controller-runs"
	for name, c := range map[string]struct {
		logs string
		want bool
	}{
		"the log begins during the election": {"09:00:32 follows ctrl3" + applies, true},
		"the dial outlasts the election":     {"09:00:25 campaigns, 09:00:28 follows ctrl3" + applies, true},
		"the election was earlier":           {"09:00 campaigns, 09:00:03 follows ctrl3" + applies, false},
		"no entry follows":                   {"09:00:32 follows ctrl3", false},
		"the leader dialed":                  {"09:00 elected, 09:00:32 follows ctrl3" + applies, false},
	} {
		hist := analysistest.Analyze(t, fails+c.logs).History
		isDial := func(m *event.Match) bool { return m.Signature == "cluster-peer-not-connected" }
		if got := hist.IsRoutine(hist.Matches[slices.IndexFunc(hist.Matches, isDial)]); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
