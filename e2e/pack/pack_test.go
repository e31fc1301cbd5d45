// Package pack tests the built-in rules: what they match, what they claim and what their commands do.
package pack

import (
	"slices"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/event"
	"zlog/rules"
)

func TestMain(m *testing.M) { zlogtest.Main(m, "../..") }

// anyMatches reports whether an event satisfies every field condition of at least one alternative.
func anyMatches(alternatives []rules.Condition, e *event.Event) bool {
	return slices.ContainsFunc(alternatives, func(alt rules.Condition) bool {
		return !slices.ContainsFunc(alt.Fields, func(f rules.FieldCondition) bool { return !f.Holds(e) })
	})
}

func TestPack_SamplesPass(t *testing.T) {
	t.Parallel()
	if code, out, errOut := zlogtest.Run(t, "", "rules", "test"); code != 0 {
		t.Errorf("exit %d\n%s%s", code, out, errOut)
	}
	set := zlogtest.Rules(t)
	for _, p := range set.RunSamples(zlogtest.ForEachRecord, nil, nil) {
		if p.Failure != "" {
			t.Errorf("without prefilter: %s: %s: must %s: %s\n%s", p.Position, p.Signature, p.Must, p.Failure, p.Sample)
		}
	}
	for _, s := range set.Signatures {
		for _, text := range append(append([]string{}, s.Samples.Get().Match...), s.Samples.Get().NoMatch...) {
			n := 0
			zlogtest.ForEachRecord(text, func(*event.Event) { n++ })
			if n == 0 {
				t.Errorf("%s: a sample does not parse: %s", s.ID, text)
			}
		}
	}
}

// A typo in an alternative would go unnoticed if no sample matched it. One wording of a quote is enough.
func TestPack_EveryAlternativeHasASample(t *testing.T) {
	t.Parallel()
	for _, sig := range zlogtest.Rules(t).Signatures {
		met, quoted := make([]bool, len(sig.When)), map[string]bool{}
		for _, text := range sig.Samples.Get().Match {
			zlogtest.ForEachRecord(text, func(e *event.Event) {
				for i := range sig.When {
					met[i] = met[i] || anyMatches(sig.When[i:i+1], e)
					if name := sig.When[i].Quote(); name != "" && met[i] {
						quoted[name] = true
					}
				}
			})
		}
		for i, c := range sig.When {
			if !met[i] && !quoted[c.Quote()] {
				t.Errorf("%s: no sample matches %s", sig.ID, c.String())
			}
		}
	}
}

// Match evaluates only the alternatives whose literal text occurs in a record. That must find the same signatures as
// evaluating all of them.
func TestPack_IndexedMatchEqualsFullScan(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	set := zlogtest.Rules(t)
	n := 0
	for _, of := range set.Signatures {
		for _, text := range of.Samples.Get().Match {
			zlogtest.ForEachRecord(text, func(e *event.Event) {
				var got, want []string
				for _, m := range set.Match(e) {
					// among signatures with texts or frames, only the best match is kept
					if sig := set.Signature(m.Signature); len(sig.Texts)+len(sig.Frames) == 0 {
						got = append(got, m.Signature)
					}
				}
				for _, sig := range set.Signatures {
					if len(sig.Texts)+len(sig.Frames) == 0 && anyMatches(sig.When, e) && !anyMatches(sig.Unless, e) {
						want = append(want, sig.ID)
					}
				}
				if n += len(want); !slices.Equal(got, want) {
					t.Errorf("%q: %v, want %v", text, got, want)
				}
			})
		}
	}
	if n < 500 {
		t.Errorf("only %d matches", n)
	}
}
