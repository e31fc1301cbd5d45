package rules

import (
	"strings"
	"testing"

	"zlog/rules/fill"
)

func TestMisspellings_SuppliedNames(t *testing.T) {
	const text = "signatures: [{id: x, title: T, severity: info, when: [{msg: some text}], " +
		"meaning: '{.router} {.rotuer} {dataDir}'}]"
	set, err := Load([]File{{Name: "site.yaml", Text: text}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	errs, warnings := set.Misspellings([]fill.Reference{{Entries: []fill.Entry{{Name: ".router"}, {Name: ".datadir"}}}})
	if len(errs) != 1 || !strings.Contains(errs.Error(), "did you mean {.router}?") {
		t.Errorf("errors: %v", errs)
	}
	if len(warnings) != 1 || !strings.Contains(warnings.Error(), "did you mean {datadir}?") {
		t.Errorf("warnings: %v", warnings)
	}
}
