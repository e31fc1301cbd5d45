package preflight

import (
	"slices"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/views"
	"zlog/internal/pipeline/logtest"
)

func TestCheck_PicksOnlyAWaitingController(t *testing.T) {
	bootstrapped := []string{"started@a 0s id=ctrl1", "founded@a 1s", "became-leader@a 2s",
		"waiting@a 3s"} // logged until it has an administrator
	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"a bootstrapped controller", "", bootstrapped},
		{"two bootstrapped controllers", "",
			append([]string{"started@c 0s id=ctrl3", "founded@c 1s", "became-leader@c 2s"}, bootstrapped...)},
		{"a member", "", append([]string{"started@b 0s id=ctrl2", "blank@b 1s", "waiting@b 2s",
			"became-follower@b 3s leader=ctrl1"}, bootstrapped...)},
		{"one that waits", "ctrl2", append([]string{"started@b 0s id=ctrl2", "blank@b 1s", "waiting@b 2s"}, bootstrapped...)},
		{"one that waited and was stopped", "ctrl2",
			append([]string{"started@b 0s id=ctrl2", "blank@b 1s", "waiting@b 2s", "stopping@b 9s"}, bootstrapped...)},
		{"a member that was reset and waits", "ctrl2", append([]string{"started@b 0s id=ctrl2",
			"configured@b 1s servers={Suffrage:Voter~ID:ctrl2~Address:x}", "stopped@b 5s",
			"started@b 6s id=ctrl2", "blank@b 7s", "waiting@b 8s"}, bootstrapped...)},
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
	old := []string{"started@b 0s id=ctrl2", "configured@b 1s " + both, "applied@b 2s index=40 type=Create",
		"applied@b 3s index=41 type=Update", "became-follower@b 4s leader=ctrl1"}
	leader := []string{"started@a 0s id=ctrl1", "configured@a 1s " + both, "applied@a 2s index=40 type=Create",
		"applied@a 3s index=41 type=Update", "became-leader@a 4s"}
	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"the leader has all", "preflight-reset-member", append(append([]string{}, old...), leader...)},
		{"the leader lacks the last change", "preflight-keep-data", append(append([]string{}, old...),
			"started@a 0s id=ctrl1", "configured@a 1s "+both, "applied@a 2s index=40 type=Create", "became-leader@a 4s")},
		{"no leader", "preflight-keep-data", append(append([]string{}, old...), leader[:4]...)},
		{"no other log", "preflight-keep-data", old},
		{"it bootstrapped a cluster", "preflight-keep-data", append([]string{"founded@b 1s"}, append(old, leader...)...)},
	} {
		_, checks := buildHistory(x.lines...).check("ctrl2")
		if checks[0].Recipe != x.want {
			t.Errorf("%s: %q, want %q", x.name, checks[0].Recipe, x.want)
		}
	}
}

func TestCheck_OnlyAMembersDialShowsReachability(t *testing.T) {
	const (
		failed   = "unreachable@a 5s address=tls:b:1 why=timeout"
		inbound  = "peer-connected@b 9s peer=ctrl1; peer-connected@a 9s peer=ctrl2; peer-accepted@a 9s peer=ctrl2"
		outbound = "peer-connected@b 9s peer=ctrl1; peer-accepted@b 9s peer=ctrl1"
	)
	running := []string{"started@a 0s id=ctrl1", "founded@a 1s", "became-leader@a 2s",
		"started@b 0s id=ctrl2", "blank@b 1s", "waiting@b 2s address=tls:b:1"}
	for _, test := range []struct {
		name, want string
		lines      []string
	}{
		{"no connection", diagnosis.CheckUnknown, nil},
		{"the member dialed", diagnosis.CheckOK, []string{outbound}},
		{"the joining controller dialed", diagnosis.CheckUnknown, []string{inbound}},
		{"it dialed itself", diagnosis.CheckUnknown, []string{"peer-accepted@b 9s peer=ctrl2"}},
		{"the direction is not logged", diagnosis.CheckUnknown, []string{"peer-connected@a 9s peer=ctrl2"}},
		{"a failure, then the member dialed", diagnosis.CheckOK, []string{failed, outbound}},
		{"a failure, then the joining controller dialed", diagnosis.CheckProblem, []string{failed, inbound}},
		{"a failure, then replication", diagnosis.CheckUnknown, []string{failed, "replicating@a 9s peer=ctrl2"}},
	} {
		_, checks := buildHistory(slices.Concat(running, test.lines)...).check("ctrl2")
		i := slices.IndexFunc(checks, func(c diagnosis.Check) bool { return c.Name == diagnosis.CheckReachable })
		if checks[i].State != test.want {
			t.Errorf("%s: got %+v, want %s", test.name, checks[i], test.want)
		}
	}
}

func TestBootstraps(t *testing.T) {
	first := []string{"started@a 0s id=ctrl1", "blank@a 1s", "founded@a 2s", "became-leader@a 3s"}
	for _, test := range []struct {
		name  string
		lines []string
		want  int
	}{
		{"both bootstrapped", []string{"started@b 0s id=ctrl2", "blank@b 1s", "founded@b 2s"}, 2},
		{"restarted alone", []string{"started@b 0s id=ctrl2",
			"configured@b 1s servers={Suffrage:Voter~ID:ctrl2~Address:x}"}, 2},
		{"reset afterward", []string{"started@b 0s id=ctrl2", "founded@b 1s", "started@b 5s id=ctrl2", "blank@b 6s"}, 1},
		{"elected later", []string{"started@b 0s id=ctrl2", "blank@b 1s", "became-follower@b 4s leader=ctrl1",
			"became-leader@b 9s"}, 1},
	} {
		if got := buildHistory(append(test.lines, first...)...).Bootstraps(); len(got) != test.want {
			t.Errorf("%s: got %d bootstrapped controllers, want %d", test.name, len(got), test.want)
		}
	}
}

func buildHistory(lines ...string) logChecker {
	return logChecker{views.New(logtest.Build(lines...), nil)}
}
