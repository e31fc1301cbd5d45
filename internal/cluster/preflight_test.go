package cluster

import (
	"strings"
	"testing"
)

func TestOnlyWhoWaitsIsTakenForTheJoiner(t *testing.T) {
	founder := []string{"a 0 started id=ctrl1", "a 1 founded", "a 2 became-leader", "a 3 waiting"} // it says so until it has an administrator
	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"a founder", "", founder},
		{"a founder of its own cluster beside it", "", append([]string{"c 0 started id=ctrl3", "c 1 founded", "c 2 became-leader"}, founder...)},
		{"a member", "", append([]string{"b 0 started id=ctrl2", "b 1 blank", "b 2 waiting", "b 3 became-follower leader=ctrl1"}, founder...)},
		{"one that waits", "ctrl2", append([]string{"b 0 started id=ctrl2", "b 1 blank", "b 2 waiting"}, founder...)},
		{"one that waited and was stopped", "ctrl2", append([]string{"b 0 started id=ctrl2", "b 1 blank", "b 2 waiting", "b 9 stopping"}, founder...)},
		{"a member that was emptied and waits", "ctrl2", append([]string{"b 0 started id=ctrl2", "b 1 configured servers={Suffrage:Voter~ID:ctrl2~Address:x}", "b 5 stopped",
			"b 6 started id=ctrl2", "b 7 blank", "b 8 waiting"}, founder...)},
	} {
		joiner, checks := story(x.lines...).Preflight("")
		if joiner != x.want {
			t.Errorf("%s: %q is to join, want %q", x.name, joiner, x.want)
		}
		if x.want == "" && !strings.Contains(checks[0].Remedy, "--joiner") {
			t.Errorf("%s: it is not asked who is to join: %+v", x.name, checks)
		}
	}
}

// TestDataAreGivenUpOnlyWhereTheLeaderHasThem: whoever was a member and is to join again needs fresh data, unless it holds the only copy.
func TestDataAreGivenUpOnlyWhereTheLeaderHasThem(t *testing.T) {
	both := "servers={Suffrage:Voter~ID:ctrl1~Address:tls:a:1}{Suffrage:Voter~ID:ctrl2~Address:tls:b:1}"
	old := []string{"b 0 started id=ctrl2", "b 1 configured " + both, "b 2 applied index=40 type=Create", "b 3 applied index=41 type=Update", "b 4 became-follower leader=ctrl1"}
	leader := []string{"a 0 started id=ctrl1", "a 1 configured " + both, "a 2 applied index=40 type=Create", "a 3 applied index=41 type=Update", "a 4 became-leader"}
	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"the leader has all", "with fresh data", append(append([]string{}, old...), leader...)},
		{"the leader lacks the last change", "do not empty it", append(append([]string{}, old...), "a 0 started id=ctrl1", "a 1 configured "+both, "a 2 applied index=40 type=Create", "a 4 became-leader")},
		{"nobody leads", "do not empty it", append(append([]string{}, old...), leader[:4]...)},
		{"no other log is here", "do not empty it", old},
		{"it founded a cluster", "do not empty it", append([]string{"b 1 founded"}, append(old, leader...)...)},
	} {
		_, checks := story(x.lines...).Preflight("ctrl2")
		if !strings.Contains(checks[0].Remedy, x.want) {
			t.Errorf("%s: %q, want %q", x.name, checks[0].Remedy, x.want)
		}
	}
}
