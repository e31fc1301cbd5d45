package e2e

import (
	"strings"
	"testing"

	"zlog/internal/diagnosis"
)

// Most causes appear in lines below the warning level, so a log without them cannot show that all is well.
func TestWarningsAloneProveNoHealth(t *testing.T) {
	for _, fixture := range []string{"two-bootstrapped-join", "healthy-join"} {
		var warnings strings.Builder
		for line := range strings.Lines(linesContaining(t, fixture, "ctrl1.log", "")) {
			if !strings.Contains(line, `"level":"info"`) {
				warnings.WriteString(line)
			}
		}
		r := result(t, warnings.String())
		if r.Verdict == diagnosis.Healthy || r.Excerpt == nil || !r.Excerpt.Filtered {
			t.Errorf("%s: verdict %s, excerpt %+v", fixture, r.Verdict, r.Excerpt)
		}
	}
}
