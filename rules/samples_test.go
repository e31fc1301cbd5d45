package rules

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// plainLines emits each line as the message of an event. It skips "-", which stands for a line that is not a record.
func plainLines(text string, emit func(*event.Event)) {
	for line := range strings.SplitSeq(text, "\n") {
		if line != "-" {
			emit(&event.Event{Msg: line, Text: line})
		}
	}
}

func TestRunSamples_ExplainsFailures(t *testing.T) {
	set := loadWithBase(t, `
signatures:
  - id: one
    title: One
    category: x
    severity: info
    when:
      - {msg: the first text}
      - {msg: {regex: "second .*text"}, hint: second time}
    unless: [{msg: not now}]
    samples:
      match: [the first text, the last text, "-", "the first text, not now", second great text, "one more\nthe first text"]
      other: [some text, the first text again, "-"]
`)
	want := []string{
		"",
		`alternative 1 failed: msg contains "the first text", but it is "the last text"`,
		"the line is not in a supported log format",
		`it is excluded by unless: msg contains "not now"`,
		"any failure",
		"",
		"",
		"the signature matched it",
		"",
	}

	proofs := set.RunSamples(plainLines, nil, map[string]bool{"a.yaml": true})

	if len(proofs) != len(want) {
		t.Fatalf("got %d results, want %d", len(proofs), len(want))
	}
	for i, p := range proofs {
		if i == 4 { // the line lacks the hint, so the prefilter misses it
			if p.Failure == "" {
				t.Errorf("%q passed, want a failure", p.Sample)
			}
			continue
		}
		if p.Failure != want[i] {
			t.Errorf("%q must %s: %q, want %q", p.Sample, p.Must, p.Failure, want[i])
		}
	}
}

func TestTestCase_Failures(t *testing.T) {
	r := &diagnosis.Result{Verdict: diagnosis.Problem, Diagnoses: []diagnosis.Diagnosis{{ID: "a-one"}, {ID: "b-two"}}, Signatures: []diagnosis.Signature{{ID: "s"}}}
	for _, c := range []struct {
		trial TestCase
		want  string
	}{
		{TestCase{Want: []string{"a-one"}, Matches: []string{"s"}, Verdict: "problem"}, ""},
		{TestCase{Want: []string{"c"}}, "expected c, but it was not reported"},
		{TestCase{Want: []string{"a-one"}, Not: []string{"*"}}, "b-two was reported, but the test forbids it (not: *)"},
		{TestCase{Not: []string{"a-*", "b-*"}}, "a-one was reported, but the test forbids it (not: a-*)|b-two was reported, but the test forbids it (not: b-*)"},
		{TestCase{Matches: []string{"x"}}, "expected a match of x, but no line matched"},
		{TestCase{Verdict: "healthy"}, "the verdict is problem; expected healthy"},
	} {
		if got := strings.Join(c.trial.Failures(r), "|"); got != c.want {
			t.Errorf("%+v: %q, want %q", c.trial, got, c.want)
		}
	}
}
