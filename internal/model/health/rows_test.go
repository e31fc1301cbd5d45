package health

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/table"
	"zlog/internal/data/diagnosis"
)

func TestRows_AreExplainedToOperators(t *testing.T) {
	page, err := os.ReadFile("../../../docs/design/outages.md")
	if err != nil {
		t.Fatal(err)
	}
	names := slices.Concat(
		each(alarms, func(r table.Row[*Retries, []Problem]) any { return r.Name }),
		each(bursts, func(r table.Row[burst, bool]) any { return r.Name }),
		each(statuses, func(r table.Row[*Fate, diagnosis.Status]) any { return r.Name }))
	rest := string(page)
	for _, name := range names {
		var found bool
		if _, rest, found = strings.Cut(rest, fmt.Sprintf("`%s`", name)); !found {
			t.Fatalf("docs/design/outages.md lacks the row %s, or has it out of order", name)
		}
	}
	if words := len(strings.Fields(string(page))); words > 700 {
		t.Errorf("docs/design/outages.md has %d words; simplify the rules instead", words)
	}
}
