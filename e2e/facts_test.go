package e2e

import (
	"path/filepath"
	"slices"
	"testing"

	"zlog/internal/data/event/fact"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
)

func TestFacts_HaveOnlyDeclaredCaptures(t *testing.T) {
	t.Parallel()
	set := builtInPack(t)
	analyzer := &analysis.Analyzer{Rules: set, Limits: parser.DefaultLimits()}
	answers, err := filepath.Glob("testdata/*/*/answer.golden")
	if err != nil {
		t.Fatal(err)
	}
	seen := map[string]bool{}
	for _, answer := range answers {
		dir := filepath.Dir(answer)
		sources, _ := parser.Expand([]string{dir}, nil, analyzer.Limits)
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
