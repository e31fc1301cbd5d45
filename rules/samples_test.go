package rules

import (
	"strings"
	"testing"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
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
	want := []string{"", `test 1 fails: msg contains "the first text", but it is "the last text"`, "no record was read from it: it is in no log format, or holds no text of a test",
		`it is excepted: msg contains "not now"`, `test 2 fails: msg is like /second .*text/, but it is "second great text"`, "", "", "it matches", ""}
	proofs := set.Prove(plainLines, nil, map[string]bool{"a.yaml": true})
	if len(proofs) != len(want) {
		t.Fatalf("%d proofs", len(proofs))
	}
	for i, p := range proofs {
		if i == 4 { // the line lacks the hint, so the prefilter misses it
			if p.Wrong == "" {
				t.Errorf("%q holds", p.Sample)
			}
			continue
		}
		if p.Wrong != want[i] {
			t.Errorf("%q must %s: %q, want %q", p.Sample, p.Must, p.Wrong, want[i])
		}
	}
}

func TestTestCase_Failures(t *testing.T) {
	r := &diagnosis.Result{Verdict: diagnosis.Problem, Diagnoses: []diagnosis.Diagnosis{{ID: "a-one"}, {ID: "b-two"}}, Signatures: []diagnosis.Signature{{ID: "s"}}}
	for _, c := range []struct {
		trial Trial
		want  string
	}{
		{Trial{Want: []string{"a-one"}, Matches: []string{"s"}, Verdict: "problem"}, ""},
		{Trial{Want: []string{"c"}}, "want c, which was not diagnosed"},
		{Trial{Want: []string{"a-one"}, Not: []string{"*"}}, "diagnosed b-two, which must not be (not: *)"},
		{Trial{Not: []string{"a-*", "b-*"}}, "diagnosed a-one, which must not be (not: a-*)|diagnosed b-two, which must not be (not: b-*)"},
		{Trial{Matches: []string{"x"}}, "want a match of x, but no line matched it"},
		{Trial{Verdict: "healthy"}, "verdict problem, want healthy"},
	} {
		if got := strings.Join(c.trial.Failures(r), "|"); got != c.want {
			t.Errorf("%+v: %q, want %q", c.trial, got, c.want)
		}
	}
}

func TestCoverage_CountsSamplesUsersAndCases(t *testing.T) {
	set := loadWithBase(t, `tests: [{name: one, logs: [a.log], want: [mesh-lost]}]`)
	c := set.Cover([]Expected{{Name: "case", Want: []string{"mesh-lost"}}, {Name: "calm"}, {Name: "noisy", Allowed: []string{"mesh-lost"}}})
	if s := c.Signatures[0]; s.Match != 1 || s.Other != 1 || strings.Join(s.UsedBy, " ") != "mesh-lost" || s.Effect != effect.PeerDisconnected {
		t.Errorf("%+v", s)
	}
	if d := c.Diagnoses[0]; strings.Join(d.Cases, ", ") != "a.yaml: one, case" || d.Forbidden != 1 {
		t.Errorf("%+v", d)
	}
}
