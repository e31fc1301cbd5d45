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

func TestGuesses_ExplainCountsAndLinks(t *testing.T) {
	const counting = "times: 5, in: 1m"
	tests := []struct{ name, file, want string }{
		{"threshold of a signature", "signatures: [{id: a, threshold: 5}]", counting},
		{"window of a diagnosis", "diagnoses: [{id: a, window: 1m}]", counting},
		{"threshold of a variant", "diagnoses: [{id: a, when: [{threshold: 5}]}]", counting},
		{"window of a step", "diagnoses: [{id: a, when: [{steps: [{window: 1m}]}]}]", `use "in"`},
		{"runbook", "signatures: [{id: a, runbook: b}]", `use "references"`},
	}

	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			_, err := Load([]File{{Name: "site.yaml", Text: tt.file}}, nil)

			if err == nil || !strings.Contains(err.Error(), tt.want) {
				t.Errorf("got %v, want %q", err, tt.want)
			}
		})
	}
}
