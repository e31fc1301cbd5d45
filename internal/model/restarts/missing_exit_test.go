package restarts_test

import (
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestKilled_NotReportedIfNextProcessSkipsEntries(t *testing.T) {
	const restart = "applied@c1 10s index=40 type=x; applied@c1 11s index=41 type=x; started@c1 300s id=c1; storage-opened@c1 300.1s;"
	for _, x := range []struct{ name, log, want string }{
		{"it resumes after an election", restart + "applied@c1 305s index=43 type=x", "c1"},
		{"it resumes much later", restart + "applied@c1 305s index=90 type=x", ""},
		{"it gets a snapshot", restart + "snapshot-received@c1 303s; applied@c1 305s index=90 type=x", "c1"},
		{"only some entries were kept", "applied@c1 10s index=25 type=x; applied@c1 11s index=50 type=x; started@c1 300s id=c1;" +
			"storage-opened@c1 300.1s; applied@c1 305s index=75 type=x", "c1"},
	} {
		if got := logtest.FactNodes(logtest.Build(x.log), "killed"); got != x.want {
			t.Errorf("%s: killed %q, want %q", x.name, got, x.want)
		}
	}
}

func TestKilled_NotReportedIfRenewalsAreMissing(t *testing.T) {
	const (
		runs     = "started@c2 0 id=c2; peer-connected@c2 0.1 peer=c1; started@c1 0 id=c1; peer-connected@c1 0.1 peer=c2;"
		renews   = "dial-name@c1 5 30 5 router=er1 router-id=r1;"
		restarts = "started@c1 91 id=c1; storage-opened@c1 91; noise@c2 95;"
		lostLate = "peer-disconnected@c2 90 peer=c1;"
		refused  = "unreachable@c2 90.1 peer=c1 why=refused;"
		channel  = " connection-type=control-channel state=down remote=c1;"
	)
	for _, x := range []struct{ name, log, want string }{
		{"a peer loses it an hour later", runs + renews + lostLate + restarts, ""},
		{"a peer loses it before the next is due", runs + renews + "peer-disconnected@c2 34 peer=c1;" + restarts, "c1"},
		{"it has no routers", runs + lostLate + restarts, "c1"},
		{"its router had left", runs + renews + "dial-name@c1 31 connection-type=router state=down remote=r1;" + lostLate + restarts, "c1"},
		{"a peer only fails to dial it", runs + renews + refused + restarts, "c1"},
		{"it stays down, and its log ends early", runs + renews + lostLate + refused, ""},
		{"it stays down, and has no routers", runs + lostLate + refused, "c1"},
		{"a router loses it an hour later", "started@c1 0 id=c1;" + renews + "dial-name@er1 90" + channel + restarts, ""},
		{"a router loses it before the next is due", "started@c1 0 id=c1;" + renews + "dial-name@er1 34" + channel + restarts, "c1"},
	} {
		if got := logtest.FactNodes(logtest.Build(x.log), "killed"); got != x.want {
			t.Errorf("%s: killed %q, want %q", x.name, got, x.want)
		}
	}
}
