package e2e

import (
	"path/filepath"
	"slices"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/event/fact"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
)

// factFixtures are small fixtures that together have most kinds of fact. Add one for a new fact.
var factFixtures = []string{
	"claims/host-times-out", "founding/joined-repaired", "frequent/identity-never-loads", "logs/clock-skew-v2.0.3",
	"logs/data-rolled-back", "logs/database-locked-v2.0.3", "logs/leadership-transfer", "logs/two-bootstrapped-join",
	"logs/upgrade-1.6-to-2.0", "membership/join-firewalled", "networks/site-uplink-down", "raft/all-killed",
	"raft/loss-after-recovery",
	"raft/moved-v2.1", "raft/not-listening", "raft/removed-running-v2.1", "raft/rest-killed",
	"raft/slow-voter-then-stop", "raft/stalled-voter",
}

func TestFacts_HaveOnlyDeclaredCaptures(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	set := zlogtest.Rules(t)
	analyzer := &analysis.Analyzer{Rules: set, Limits: parser.DefaultLimits()}
	seen := map[string]bool{}
	for _, fixture := range factFixtures {
		dir := filepath.Join("testdata", fixture)
		sources, errs := parser.Expand([]string{dir}, nil, analyzer.Limits)
		if len(errs) > 0 {
			t.Fatal(errs)
		}
		outcome, err := analyzer.Analyze(t.Context(), sources, nil)
		if err != nil {
			t.Fatalf("%s: %v", dir, err)
		}
		h := outcome.History
		for _, m := range slices.Concat(h.Facts, h.CrossClusterFacts, outcome.Network.Conclude().Facts) {
			seen[m.Signature] = true
			provided := set.ProvidedBy(m.Signature)
			for _, c := range m.Captures {
				if !provided.Allows(c.Key, c.Value) {
					t.Errorf("%s: %s has %s=%q; declare it in package fact", dir, m.Signature, c.Key, c.Value)
				}
			}
		}
	}
	t.Logf("the fixtures have %d of %d facts", len(seen), len(fact.All()))
	if len(seen) < len(fact.All())*3/4 {
		t.Error("too few facts were checked")
	}
}
