package rules

import (
	"strings"
	"testing"
)

func TestSmallestRule_IsReportedWithoutWarnings(t *testing.T) {
	set, err := Load([]File{{Name: "site.yaml", Text: smallestRule}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if len(set.Warnings) > 0 || !set.Signatures[0].IsFinding() {
		t.Errorf("it is no finding, or has warnings: %v", set.Warnings)
	}
}

func TestGuesses_NameOurKeysAndHideNone(t *testing.T) {
	for typ, list := range guesses {
		accepted := new(decoder).fieldIndexByKey(typ)
		for _, g := range list {
			if !currentKeys(typ)[g.key] {
				t.Errorf("%s has no key %q", typ, g.key)
			}
			for word := range strings.FieldsSeq(g.words) {
				if _, ok := accepted[word]; ok {
					t.Errorf("%s accepts %q", typ, word)
				}
			}
		}
	}
}
