package cmd

import (
	"testing"

	"zlog/internal/base/testscope"
)

// peer-timeout became a consequence of this outage after a release had reported the other two IDs.
func TestSkip_HidesConsequences(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for _, fixture := range []string{"../testdata/raft/dead-voter-then-stop", "../testdata/raft/long-absence-then-stop"} {
		if out, _, code := zlog(t, "", fixture, "--skip", "quorum-loss,cluster-peer-not-connected"); code == exitFound {
			t.Errorf("%s still has a problem:\n%s", fixture, out)
		}
		expectExit(t, exitFound, fixture, "--skip", "quorum-loss")
		expectExit(t, exitFound, fixture, "--skip", "peer-timeout")
		expectExit(t, exitFound, fixture, "--skip", "quorum-loss,cluster-peer-not-connected", "--only", "peer-timeout")
	}
}
