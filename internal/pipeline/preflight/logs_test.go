package preflight

import (
	"testing"

	"zlog/internal/model/history/historytest"
	"zlog/internal/model/views"
)

func TestCheck_PicksOnlyAWaitingController(t *testing.T) {
	bootstrapped := []string{"a 0 started id=ctrl1", "a 1 founded", "a 2 became-leader",
		"a 3 waiting"} // logged until it has an administrator
	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"a bootstrapped controller", "", bootstrapped},
		{"two bootstrapped controllers", "",
			append([]string{"c 0 started id=ctrl3", "c 1 founded", "c 2 became-leader"}, bootstrapped...)},
		{"a member", "", append([]string{"b 0 started id=ctrl2", "b 1 blank", "b 2 waiting",
			"b 3 became-follower leader=ctrl1"}, bootstrapped...)},
		{"one that waits", "ctrl2", append([]string{"b 0 started id=ctrl2", "b 1 blank", "b 2 waiting"}, bootstrapped...)},
		{"one that waited and was stopped", "ctrl2",
			append([]string{"b 0 started id=ctrl2", "b 1 blank", "b 2 waiting", "b 9 stopping"}, bootstrapped...)},
		{"a member that was reset and waits", "ctrl2", append([]string{"b 0 started id=ctrl2",
			"b 1 configured servers={Suffrage:Voter~ID:ctrl2~Address:x}", "b 5 stopped",
			"b 6 started id=ctrl2", "b 7 blank", "b 8 waiting"}, bootstrapped...)},
	} {
		joiner, checks := buildHistory(x.lines...).check("")
		if joiner != x.want {
			t.Errorf("%s: joining controller is %q, want %q", x.name, joiner, x.want)
		}
		if x.want == "" && len(checks) > 0 {
			t.Errorf("%s: got checks without a joining controller: %+v", x.name, checks)
		}
	}
}

// A former member must be reset before it rejoins, unless it may hold the only copy of some data.
func TestCheck_AdvisesResetOnlyIfTheLeaderHasTheData(t *testing.T) {
	both := "servers={Suffrage:Voter~ID:ctrl1~Address:tls:a:1}{Suffrage:Voter~ID:ctrl2~Address:tls:b:1}"
	old := []string{"b 0 started id=ctrl2", "b 1 configured " + both, "b 2 applied index=40 type=Create",
		"b 3 applied index=41 type=Update", "b 4 became-follower leader=ctrl1"}
	leader := []string{"a 0 started id=ctrl1", "a 1 configured " + both, "a 2 applied index=40 type=Create",
		"a 3 applied index=41 type=Update", "a 4 became-leader"}
	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"the leader has all", "preflight-reset-member", append(append([]string{}, old...), leader...)},
		{"the leader lacks the last change", "preflight-keep-data", append(append([]string{}, old...),
			"a 0 started id=ctrl1", "a 1 configured "+both, "a 2 applied index=40 type=Create", "a 4 became-leader")},
		{"no leader", "preflight-keep-data", append(append([]string{}, old...), leader[:4]...)},
		{"no other log", "preflight-keep-data", old},
		{"it bootstrapped a cluster", "preflight-keep-data", append([]string{"b 1 founded"}, append(old, leader...)...)},
	} {
		_, checks := buildHistory(x.lines...).check("ctrl2")
		if checks[0].Recipe != x.want {
			t.Errorf("%s: %q, want %q", x.name, checks[0].Recipe, x.want)
		}
	}
}

func TestBootstraps(t *testing.T) {
	first := []string{"a 0 started id=ctrl1", "a 1 blank", "a 2 founded", "a 3 became-leader"}
	for _, test := range []struct {
		name  string
		lines []string
		want  int
	}{
		{"both bootstrapped", []string{"b 0 started id=ctrl2", "b 1 blank", "b 2 founded"}, 2},
		{"restarted alone", []string{"b 0 started id=ctrl2",
			"b 1 configured servers={Suffrage:Voter~ID:ctrl2~Address:x}"}, 2},
		{"reset afterward", []string{"b 0 started id=ctrl2", "b 1 founded", "b 5 started id=ctrl2", "b 6 blank"}, 1},
		{"elected later", []string{"b 0 started id=ctrl2", "b 1 blank", "b 4 became-follower leader=ctrl1",
			"b 9 became-leader"}, 1},
	} {
		if got := buildHistory(append(test.lines, first...)...).Bootstraps(); len(got) != test.want {
			t.Errorf("%s: got %d bootstrapped controllers, want %d", test.name, len(got), test.want)
		}
	}
}

func buildHistory(lines ...string) logChecker {
	return logChecker{views.New(historytest.Build(lines...), nil)}
}
