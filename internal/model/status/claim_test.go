package status_test

import (
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/status"
	"zlog/internal/pipeline/logtest"
)

// Two members have run since minute 0, and each claim about ctrl2 last shows at minute 10.
const (
	members = "servers={Suffrage:Voter~ID:ctrl1~Address:tls:a:1}{Suffrage:Voter~ID:ctrl2~Address:tls:b:1}"
	cluster = "configured@ctrl1 3s " + members + "; configured@ctrl2 3s " + members + "; became-leader@ctrl1 4s;" +
		"applied@ctrl1 5 index=40 type=Update; applied@ctrl2 5 index=40 type=Update"

	restarts    = "panicked@ctrl2 10; started@ctrl2 20 id=ctrl2; storage-opened@ctrl2 20;"
	follows     = "configured@ctrl2 20 " + members + "; peer-connected@ctrl2 20.1 peer=ctrl1 address=tls:a:1;"
	startsEmpty = restarts + "blank@ctrl2 20; waiting@ctrl2 20.1;"
	rejoins     = startsEmpty + "log-short@ctrl2 25 last=0; applied@ctrl2 25.1 index=3 type=Update;"
	writes      = "applied@ctrl2 40 index=41 type=Update;"
	replicates  = "replicating@ctrl1 30 peer=ctrl2;"
	isDialed    = "peer-accepted@ctrl2 30 peer=ctrl1; peer-connected@ctrl2 30 peer=ctrl1 address=tls:a:1;"
)

func claimOf(kind diagnosis.ClaimKind) diagnosis.Claim {
	claim := diagnosis.Claim{Kind: kind, Nodes: []string{"ctrl2"}, Inbound: true, Dialer: "ctrl1", Index: 41}
	if kind == diagnosis.SeparateData {
		claim.Nodes = []string{"ctrl1", "ctrl2"}
		claim.ClusterID = "b"
	}
	return claim
}

func TestRefute_EvidenceAndNearMisses(t *testing.T) {
	for _, c := range []struct {
		kind                diagnosis.ClaimKind
		row, ends, nearMiss string
	}{
		{diagnosis.CannotStart, "started-again", restarts + follows, restarts + "start-failed@ctrl2 20.1"},
		{diagnosis.CannotServe, "serves-again", restarts + follows, startsEmpty},
		{diagnosis.CorruptData, "data-replaced", rejoins, restarts + follows + writes},
		{diagnosis.WrongData, "data-replaced", rejoins, startsEmpty + "founded@ctrl2 21;" + writes},
		{diagnosis.WrongData, "data-replaced", "snapshot-applied@ctrl2 30 index=41",
			"snapshot-applied@ctrl2 30 index=41; apply-failed@ctrl2 30 index=41"},
		{diagnosis.NoData, "data-returned", startsEmpty + "started@ctrl2 30 id=ctrl2; configured@ctrl2 30 " + members,
			startsEmpty + "started@ctrl2 30 id=ctrl2; blank@ctrl2 30"},
		{diagnosis.NoData, "data-returned", reinitialized("30"), reinitialized("4")},
		{diagnosis.MissingEntries, "caught-up", replicates, "applied@ctrl2 30 index=39 type=Update"},
		{diagnosis.DropsWrites, "index-passed", writes, replicates},
		{diagnosis.CannotWrite, "stores-again", writes, "applied@ctrl2 12 index=41 type=Update"},
		{diagnosis.CannotWrite, "stores-again", replicates, restarts + follows},
		{diagnosis.SeparateData, "one-side-remains", rejoins, "snapshot-applied@ctrl2 30 index=41"},
		{diagnosis.SeparateData, "cluster-id-gone", isDialed, isDialed + "peer-disconnected@ctrl2 30 peer=ctrl1"},
		{diagnosis.Unreachable, "reached-again", isDialed, writes},
		{diagnosis.Rejected, "handshake-succeeded", isDialed, "peer-connected@ctrl2 30 peer=ctrl1 address=tls:a:1"},
	} {
		for log, want := range map[string]string{c.ends: c.row, c.nearMiss: ""} {
			got := ""
			hist := logtest.Build(logtest.ConnectedPair(cluster, log)...)
			if r := status.Refute(hist, claimOf(c.kind), logtest.Minute(10)); r != nil {
				got = strings.TrimPrefix(r.AsFact().Signature, "fact:")
			}
			if got != want {
				t.Errorf("%s after %s: ended by %q, want %q", c.kind, log, got, want)
			}
		}
	}
}

// reinitialized returns a new network that reaches index 3, and then a start with a database at another index.
func reinitialized(index string) string {
	return startsEmpty + "founded@ctrl2 21; applied@ctrl2 22 index=3 type=Update; started@ctrl2 30 id=ctrl2;" +
		"model-loaded@ctrl2 30 index=" + index
}

func TestNarrow_OnlyDamageAtStartupEndsWithAStart(t *testing.T) {
	for log, want := range map[string]diagnosis.ClaimKind{
		"panicked@ctrl2 10": diagnosis.CorruptData,
		"stopped@ctrl2 9; started@ctrl2 9.99 id=ctrl2; panicked@ctrl2 10":  diagnosis.CannotServe,
		"panicked@ctrl2 9; started@ctrl2 9.99 id=ctrl2; panicked@ctrl2 10": diagnosis.CorruptData,
	} {
		hist := logtest.Build(logtest.ConnectedPair(cluster, log)...)
		failures := []time.Time{logtest.Minute(9), logtest.Minute(10)}[2-strings.Count(log, "panicked"):]
		if got := status.Narrow(hist, claimOf(diagnosis.CorruptData), failures).Kind; got != want {
			t.Errorf("%s: got %s, want %s", log, got, want)
		}
	}
}

func TestMayHaveEndedUnseen_NeedsALaterProcess(t *testing.T) {
	const emptied = "started@ctrl2 10 id=ctrl2; model-migrated@ctrl2 10 from=0;"
	for _, c := range []struct {
		kind diagnosis.ClaimKind
		log  string
		want bool
	}{
		{diagnosis.CorruptData, restarts + follows, true},
		{diagnosis.CorruptData, "panicked@ctrl2 10", false},
		{diagnosis.WrongData, restarts + follows, false},
		{diagnosis.NoData, emptied + "started@ctrl2 30 id=ctrl2", true},
		{diagnosis.NoData, emptied + "started@ctrl2 10.1 id=ctrl2", false},
	} {
		if got := status.MayHaveEndedUnseen(logtest.Build(c.log), claimOf(c.kind), logtest.Minute(10)); got != c.want {
			t.Errorf("%s after %s: got %v", c.kind, c.log, got)
		}
	}
}

func TestWouldShowEnd_NeedsALogAndALoggedRepair(t *testing.T) {
	hist := logtest.Build(logtest.ConnectedPair(cluster, writes, "applied@ctrl1 40 index=41 type=Update")...)
	for kind, want := range map[diagnosis.ClaimKind]bool{
		diagnosis.WrongData: true, diagnosis.CannotStart: true, diagnosis.CorruptData: false, diagnosis.Rejected: false,
	} {
		if got := status.WouldShowEnd(hist, claimOf(kind), logtest.Minute(10)); got != want {
			t.Errorf("%s: got %v", kind, got)
		}
	}
	if status.WouldShowEnd(logtest.Build("started@ctrl1 0 id=ctrl1"), claimOf(diagnosis.WrongData), logtest.Start) {
		t.Error("a follower's log would not show the reset of another member")
	}
}

func TestIsLasting_NotForTheWritesOfARunningStandalone(t *testing.T) {
	claim := claimOf(diagnosis.CannotWrite)
	if status.IsLasting(logtest.Build("started@ctrl2 0 id=ctrl2; model-opened@ctrl2 0"), claim) {
		t.Error("the claim lasts on a standalone controller")
	}
	if !status.IsLasting(logtest.Build(logtest.ConnectedPair(cluster)...), claim) {
		t.Error("the claim does not last on a member")
	}
}

func TestAwaited_NamesTheNode(t *testing.T) {
	for _, kind := range diagnosis.ClaimKinds {
		if got := status.Awaited(claimOf(kind)); !strings.Contains(got, "ctrl2") {
			t.Errorf("%s: %s", kind, got)
		}
	}
}
