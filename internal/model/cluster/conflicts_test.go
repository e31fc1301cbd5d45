package cluster_test

import (
	"testing"

	"zlog/internal/model/history/historytest"
)

func TestHistoryConflict_RequiresInteraction(t *testing.T) {
	lines := []string{"ctrl1 0 started id=ctrl1", "ctrl1 5 applied index=3 type=create", "ctrl2 0 started id=ctrl2", "ctrl2 5 applied index=3 type=update"}
	for _, x := range []struct{ name, line, want string }{
		{"no interaction", "ctrl1 6 waiting", ""},
		{"they were connected", "ctrl1 6 peer-connected peer=ctrl2", "ctrl2"},
		{"one added the other", "ctrl1 6 members-changed command=0 member=ctrl2 servers=[{Suffrage:Voter~ID:ctrl2~Address:tls:10.0.0.2:6262}]", "ctrl2"},
	} {
		if got := historytest.FactNodes(historytest.Build(append(append([]string{}, lines...), x.line)...), "history-conflict"); got != x.want {
			t.Errorf("%s: conflict on %q, want %q", x.name, got, x.want)
		}
	}
}

func TestApplyDisagreement_RequiresLogToContinue(t *testing.T) {
	lines := []string{"ctrl1 0 started id=ctrl1", "ctrl1 5 applied index=3 type=create", "ctrl1 5 apply-failed index=3 error=no", "ctrl1 9 applied index=5 type=create",
		"ctrl2 0 started id=ctrl2", "ctrl2 4 applied index=2 type=create", "ctrl2 5 applied index=3 type=create"}
	for _, x := range []struct {
		name, want string
		more       []string
	}{
		{"log ends at the entry", "", nil},
		{"it failed there, too", "", []string{"ctrl2 5 apply-failed index=3 error=no"}},
		{"the next entry is there", "ctrl1", []string{"ctrl2 5 applied index=4 type=create"}},
		{"log continues for a second", "ctrl1", []string{"ctrl2 6 peer-connected peer=ctrl1"}},
	} {
		if got := historytest.FactNodes(historytest.Build(append(append([]string{}, lines...), x.more...)...), "apply-disagreement"); got != x.want {
			t.Errorf("%s: disagreement on %q, want %q", x.name, got, x.want)
		}
	}
}
