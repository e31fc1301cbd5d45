package bundle

import (
	"os"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/builtin"
	"zlog/internal/share/redact"
)

var testPack = builtin.Shared(os.DirFS("../../.."))

func newStrictRedactor(t *testing.T) *redact.Redactor {
	t.Helper()
	r, err := NewRedactor(testPack, RedactOptions{Level: redact.Strict})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func redactSummary(r *redact.Redactor, text string) string {
	d := diagnosis.Diagnosis{Summary: text}
	r.RedactStruct(&d)
	return d.Summary
}

func TestRedactor_KeepsEverySentenceOfTheRules(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	set, err := builtin.Load(testPack, nil)
	if err != nil {
		t.Fatal(err)
	}
	r, sentences := newStrictRedactor(t), ruleSentences(set)
	if len(sentences) < len(set.Signatures) {
		t.Fatalf("only %d sentences", len(sentences))
	}
	for _, text := range sentences {
		if got := redactSummary(r, text); got != text {
			t.Errorf("%s\nbecomes %s", text, got)
		}
	}
}

func TestRedactor_TellsAValueFromTheSameWordOfARule(t *testing.T) {
	const sentence = "Dials to {service} fail. Check the quokka dashboard."
	r := newStrictRedactor(t)
	r.KeepSentences(func() []string { return []string{sentence} })
	r.Declare(redact.Service, "quokka")
	got := redactSummary(r, strings.Replace(sentence, "{service}", "quokka", 1))
	if want := "Dials to service-1 fail. Check the quokka dashboard."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
