package cluster_test

import (
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestHistoryConflict_RequiresInteraction(t *testing.T) {
	lines := []string{"started@ctrl1 0s id=ctrl1", "applied@ctrl1 5s index=3 type=create", "started@ctrl2 0s id=ctrl2", "applied@ctrl2 5s index=3 type=update"}
	for _, x := range []struct{ name, line, want string }{
		{"no interaction", "waiting@ctrl1 6s", ""},
		{"they were connected", "peer-connected@ctrl1 6s peer=ctrl2", "ctrl2"},
		{"one added the other", "members-changed@ctrl1 6s command=0 member=ctrl2 servers=[{Suffrage:Voter~ID:ctrl2~Address:tls:10.0.0.2:6262}]", "ctrl2"},
	} {
		if got := logtest.FactNodes(logtest.Build(append(append([]string{}, lines...), x.line)...), "history-conflict"); got != x.want {
			t.Errorf("%s: conflict on %q, want %q", x.name, got, x.want)
		}
	}
}

func TestApplyDisagreement_RequiresLogToContinue(t *testing.T) {
	lines := []string{"started@ctrl1 0s id=ctrl1", "applied@ctrl1 5s index=3 type=create", "apply-failed@ctrl1 5s index=3 error=no", "applied@ctrl1 9s index=5 type=create",
		"started@ctrl2 0s id=ctrl2", "applied@ctrl2 4s index=2 type=create", "applied@ctrl2 5s index=3 type=create"}
	for _, x := range []struct {
		name, want string
		more       []string
	}{
		{"log ends at the entry", "", nil},
		{"it failed there, too", "", []string{"apply-failed@ctrl2 5s index=3 error=no"}},
		{"the next entry is there", "ctrl1", []string{"applied@ctrl2 5s index=4 type=create"}},
		{"log continues for a second", "ctrl1", []string{"peer-connected@ctrl2 6s peer=ctrl1"}},
	} {
		if got := logtest.FactNodes(logtest.Build(append(append([]string{}, lines...), x.more...)...), "apply-disagreement"); got != x.want {
			t.Errorf("%s: disagreement on %q, want %q", x.name, got, x.want)
		}
	}
}
