package summary

import (
	"slices"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestUnquotedErrorsNote_HedgesBugsOnce(t *testing.T) {
	r := &diagnosis.Result{Excerpt: &diagnosis.Excerpt{}, Signatures: []diagnosis.Signature{
		{ID: "a", Severity: diagnosis.Warning, UnprovenBug: "Leak"},
		{ID: "b", Severity: diagnosis.Warning, Title: "Dial failed"},
		{ID: "c", Severity: diagnosis.Warning, UnprovenBug: "Loop"},
	}}
	a := &Answer{Finding: &diagnosis.Diagnosis{}}
	want := []string{`Also logged: Dial failed; messages that resemble the known bugs "Leak" and "Loop".`}
	if got := a.UnquotedErrorsNote(r.Clone(), nil); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestWithoutQuotation_EvidenceHasAnotherTime(t *testing.T) {
	a := &Answer{
		Finding:  &diagnosis.Diagnosis{Error: "10:05:00 out of memory", Quotation: "Quotation.", Unquoted: "Meaning."},
		Evidence: []EvidenceLine{{Evidence: diagnosis.Evidence{Text: "09:00:00 out of memory"}}},
	}
	if got := a.withoutQuotation(); got != "Meaning." {
		t.Errorf("got %q, want only the meaning", got)
	}
}
