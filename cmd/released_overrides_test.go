package cmd

import (
	"slices"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/event"
	"zlog/internal/input/evidence"
	"zlog/internal/pipeline/builtin"
	"zlog/rules"
	"zlog/rules/ruletest"
)

// lastMergingRelease is the last release that may have merged signatures.
const lastMergingRelease = "7054b2b4"

// loadRelease loads a user's files on top of the pack of a release.
func loadRelease(t *testing.T, release string, user []rules.File) *rules.Set {
	files := releasedPack(t, release)
	for i := range files {
		files[i].Builtin = true
	}
	set, err := rules.Load(slices.Concat(files, user), evidence.CheckNames)
	must(t, err)
	return set
}

// An override replaces a whole key. If two IDs named one rule, narrowing or disabling either would lose the lines of
// the other.
func TestReleased_SignaturesStaySeparate(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	current, owners := loadBuiltinRules(t), map[string]string{}
	for _, sig := range loadRelease(t, lastMergingRelease, nil).Signatures {
		for _, id := range current.CurrentIDs(sig.ID) {
			if other := owners[id]; other != "" {
				t.Errorf("an override of %s also changes %s; keep both, and share their advice with same-as",
					sig.ID, other)
			}
			owners[id] = sig.ID
		}
	}
}

func TestReleased_CopyOfPackLosesNoLines(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	parse := ruletest.NewParseFunc(t.Context(), nil)
	for i, release := range releases {
		copied := releasedPack(t, release)
		released := loadRelease(t, releases[max(i, slices.Index(releases, lastMergingRelease))], copied)
		current, err := builtin.Load(builtinPack, copied)
		must(t, err)
		for _, line := range exampleLines(t, released) {
			parse(line, func(e *event.Event) {
				if was := reportingSignature(released, e); was != nil && len(current.Match(e)) == 0 {
					t.Errorf("with a copy of %s, a line of %s is no longer recognized:\n%s", release, was.ID, line)
				}
			})
		}
	}
}
