package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// rootCauseIDs diagnoses one log and returns the IDs of the root causes that are at least warnings.
func rootCauseIDs(t *testing.T, lines string) []string {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "ctrl1.log"), []byte(lines), 0o600); err != nil {
		t.Fatal(err)
	}
	r, _ := diagnoseDir(t, dir)
	var ids []string
	for _, d := range r.Diagnoses {
		if !isInfo(d) && d.Role == diagnosis.RootCause {
			ids = append(ids, d.ID)
		}
	}
	return ids
}

const electedLeaderLines = `time="2026-11-22T19:00:00Z" level=info msg="starting ziti-controller" nodeId=ctrl1 version=v2.0.3
time="2026-11-22T19:00:05Z" level=info msg="election won" tally=1 term=2
time="2026-11-22T19:00:05Z" level=info msg="entering leader state" leader="Node at tls:127.0.0.1:6262 [Leader]"
`

// The wait is logged in nanoseconds in JSON and as a duration in text.
func TestRaft_TimeoutsTooTightNeedsShortWait(t *testing.T) {
	t.Parallel()
	cases := map[string]bool{"60.5ms": true, "60500000": true, "299.9ms": true, "301ms": false, "3.0004s": false, "3000400000": false, "1m2s": false}
	for wait, want := range testscope.SampleMap(t, cases, 2) {
		lines := electedLeaderLines
		for i := range 6 {
			lines += fmt.Sprintf("time=\"2026-11-22T19:01:%02dZ\" level=warning msg=\"failed to contact\" fields.time=%s server-id=ctrl%d\n", i, wait, 2+i%2)
		}
		lines += `time="2026-11-22T19:01:09Z" level=warning msg="failed to contact quorum of nodes, stepping down"` + "\n"
		if got := slices.Contains(rootCauseIDs(t, lines), "timeouts-too-tight"); got != want {
			t.Errorf("%s: timeouts-too-tight reported: %v", wait, got)
		}
		// A single missed contact is enough if the leader then steps down.
		once := electedLeaderLines + fmt.Sprintf("time=\"2026-11-22T19:01:09Z\" level=warning msg=\"failed to contact\" fields.time=%s server-id=ctrl2\n", wait)
		if got := slices.Contains(rootCauseIDs(t, once), "timeouts-too-tight"); got {
			t.Errorf("%s: timeouts-too-tight is reported although the leader did not step down", wait)
		}
		once += `time="2026-11-22T19:01:09Z" level=warning msg="failed to contact quorum of nodes, stepping down"` + "\n"
		if got := slices.Contains(rootCauseIDs(t, once), "timeouts-too-tight"); got != want {
			t.Errorf("%s, once: timeouts-too-tight reported: %v", wait, got)
		}
	}
}

// A joining controller with a higher term had its own cluster, unless it first accepted entries from the leader. In
// that case it won an ordinary election.
func TestRaft_ElectionAfterJoinIsNotASecondCluster(t *testing.T) {
	t.Parallel()
	const (
		joins  = `time="2026-11-22T19:01:00Z" level=info msg="updating configuration" command=AddVoter server-addr="tls:127.0.0.2:6262" server-id=ctrl2` + "\n"
		takes  = `time="2026-11-22T19:01:01Z" level=info msg="pipelining replication" peer="{Voter ctrl2 tls:127.0.0.2:6262}"` + "\n"
		passes = `time="2026-11-22T19:01:04Z" level=error msg="peer has newer term, stopping replication" peer="{Voter ctrl2 tls:127.0.0.2:6262}"` + "\n"
	)
	if got := rootCauseIDs(t, electedLeaderLines+joins+takes+passes); len(got) > 0 {
		t.Errorf("after an election: unexpected findings %s", strings.Join(got, ", "))
	}
	if got := rootCauseIDs(t, electedLeaderLines+joins+passes); !slices.Contains(got, "two-bootstrapped-clusters-joined") {
		t.Errorf("with its own higher term: findings %v", got)
	}
}
