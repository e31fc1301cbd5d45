package e2e

import (
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/textutil"
)

// Titles are the only texts that zlog conjugates, so each result must be read once.
func TestPastTitles_Golden(t *testing.T) {
	t.Parallel()
	var changed []string
	add := func(title string) {
		if past := textutil.PastTense(title); past != title {
			changed = append(changed, past+"\n")
		}
	}
	for _, sig := range zlogtest.Rules(t).Signatures {
		add(sig.Title)
	}
	for _, rule := range zlogtest.Rules(t).Diagnoses {
		add(rule.Title)
		for _, variant := range rule.When {
			add(variant.Title)
		}
	}
	slices.Sort(changed)
	checkGolden(t, "e2e/testdata/past_titles.golden", strings.Join(slices.Compact(changed), ""))
}

func TestResolved_SummaryDescribesThePast(t *testing.T) {
	t.Parallel()
	d := zlogtest.DiagnoseFixture(t, "e2e/testdata/login-completed").Diagnoses[0]
	if !d.Past() || !strings.Contains(d.Summary, "received no services") {
		t.Errorf("status %s, summary %q", d.Status, d.Summary)
	}
}
