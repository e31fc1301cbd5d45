package nodes_test

import (
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestInferIDs_IdleFollowerIsNoOldContainer(t *testing.T) {
	const (
		leader   = "started@a 0s id=ctrl1; replicating@a 1s peer=ctrl3; applied@a 45s index=40 type=x;"
		loses    = "peer-disconnected@a 50s peer=ctrl3; applied@a 50.01s index=41 type=x; noise@a 200s;"
		restarts = "started@new 55s id=ctrl3; configured@new 55.1s servers=[" + logtest.ThreeVoters + "];"
		ends     = "applied@b 45s index=40 type=x;"
		recorded = "applied@b 50.05s index=41 type=x;"
		follower = "applied@f 45s index=40 type=x; applied@f 50.05s index=41 type=x;"
	)
	for _, x := range []struct{ name, log, want string }{
		{"it may be the member without a log", leader + loses + restarts + ends, "a=ctrl1 b= new=ctrl3"},
		{"it applied the entry about the loss", leader + loses + restarts + ends + recorded, "a=ctrl1 b= new=ctrl3"},
		{"it panicked", leader + loses + restarts + ends + "panicked@b 49.9s", "a=ctrl1 b+new=ctrl3"},
		{"every other member has a log", leader + loses + restarts + ends + "started@f 0s id=ctrl2; noise@f 200s", "a=ctrl1 b+new=ctrl3 f=ctrl2"},
		{"an idle follower's log ends at the same time", leader + loses + restarts + ends + follower, "a=ctrl1 b+new=ctrl3 f=ctrl2"},
		{"the other member's log begins later", leader + loses + restarts + ends + "started@f 150s id=ctrl2", "a=ctrl1 b= f=ctrl2 new=ctrl3"},
		{"no log lists the members", "noise@a 0s; applied@a 45s index=40 type=x;" + loses + ends + "started@new 55s id=ctrl3", "a= b= new=ctrl3"},
		{
			"followers apply a killed leader's last entry late",
			"started@a 0s id=ctrl1; started@f 0s id=ctrl2; noise@f 200s; peer-disconnected@a 50s peer=ctrl3; lost-leader@a 52s leader=ctrl3;" +
				"applied@a 53s index=40 type=x; noise@a 200s; applied@b 49.9s index=40 type=x;" + restarts,
			"a=ctrl1 b+new=ctrl3 f=ctrl2",
		},
		{
			"a follower would have logged the election",
			"started@a 0s id=ctrl1; peer-disconnected@a 50s peer=ctrl3; lost-leader@a 52s leader=ctrl3; noise@a 200s;" +
				"applied@b 49.9s index=40 type=x;" + restarts,
			"a=ctrl1 b+new=ctrl3",
		},
		{
			"the later log has its own shutdown",
			"started@a 0s id=ctrl1; replicating@a 1s peer=ctrl3;" + loses + "applied@b 45s index=40 type=x; stopping@new 49.9s; started@new 55s id=ctrl3",
			"a=ctrl1 b= new=ctrl3",
		},
	} {
		if got := describeNodes(x.log); got != x.want {
			t.Errorf("%s: got %q, want %q", x.name, got, x.want)
		}
	}
}

// The line about the real other end may be just outside the witness's log.
func TestInferIDs_ConnectionAtEdgeOfWitness(t *testing.T) {
	const ends = "noise@a 0s; peer-connected@a 50s peer=c3; noise@a 90s;"
	const connects = "peer-connected@x 50s peer=c2;"
	for _, x := range []struct{ name, log, want string }{
		{"within the log", ends + "noise@c3 30s; peer-connected@c3 50s peer=c2; noise@c3 90s", "a=c2 c3=c3"},
		{"at its first line", ends + "peer-connected@c3 50s peer=c2; noise@c3 90s", "a= c3=c3"},
		{"at its last line", ends + "noise@c3 30s; peer-connected@c3 50s peer=c2", "a= c3=c3"},
		{"after its startup", ends + "started@x 49s id=c3;" + connects + "noise@x 90s", "a=c2 x=c3"},
	} {
		if got := describeNodes(x.log); got != x.want {
			t.Errorf("%s: got %q, want %q", x.name, got, x.want)
		}
	}
}

func TestMergeSuccessors_TwoRoutersStopTogether(t *testing.T) {
	const replaced = "dial-name@ctrl 50s connection-type=router state=down remote=r1; noise@old 0s; router-stopping@old 50s;" +
		"router-starting@new 60s; dial-name@new 60s self=router router-id=r1;"
	for _, x := range []struct{ name, log, want string }{
		{"one router stops", replaced, "ctrl= old+new=r1"},
		{"another stops a second later", replaced + "noise@b 5s; router-stopping@b 51s", "b= ctrl= new=r1 old="},
		{"another stops later", replaced + "noise@b 5s; router-stopping@b 55s", "b= ctrl= old+new=r1"},
		{"the other has its own ID", replaced + "dial-name@b 5s self=router router-id=r2; router-stopping@b 51s", "b=r2 ctrl= old+new=r1"},
		{"the other is the lost router", replaced + "dial-name@b 5s self=router router-id=r1; noise@b 40s", "b+new=r1 ctrl= old="},
	} {
		if got := describeNodes(x.log); got != x.want {
			t.Errorf("%s: got %q, want %q", x.name, got, x.want)
		}
	}
}

func TestIdentify_FailedStartsFollowTheLoss(t *testing.T) {
	const (
		lost  = "dial-name@c1 10 connection-type=router state=down remote=r1; noise@c1 60;"
		other = "dial-name@c2 0 connection-type=router state=up remote=r1;"
	)
	for _, x := range []struct{ name, log, want string }{
		{"they follow it", lost + "panicked@ziti-router 10.1 20 1", "c1= ziti-router=r1"},
		{"they precede it", lost + "panicked@ziti-router 1 5 1", "c1= ziti-router="},
		{"they span it", lost + "panicked@ziti-router 9.5 20 1", "c1= ziti-router="},
		{"another controller stays connected", lost + other + "noise@c2 60; panicked@ziti-router 10.1 20 1", "c1= c2= ziti-router="},
		{
			"another controller notices later",
			lost + other + "dial-name@c2 10.5 connection-type=router state=down remote=r1; panicked@ziti-router 10.1 20 1",
			"c1= c2= ziti-router=r1",
		},
	} {
		if got := describeNodes(x.log); got != x.want {
			t.Errorf("%s: got %q, want %q", x.name, got, x.want)
		}
	}
}
