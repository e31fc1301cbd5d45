package authoring

import (
	"strings"
	"testing"

	"zlog/internal/data/event/effect"
	"zlog/rules"
)

func load(t *testing.T, text string) *rules.Set {
	t.Helper()
	set, err := rules.Load([]rules.File{{Name: "a.yaml", Text: text}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return set
}

func TestCoverage_CountsSamplesUsersAndCases(t *testing.T) {
	set := load(t, `
signatures:
  - {id: gone, title: Gone, category: site, severity: warning, effect: peer-disconnected, when: [{msg: peer gone}], samples: {match: [a], no-match: [b]}}
diagnoses:
  - {id: mesh-lost, title: Lost, kind: fault, severity: error, summary: S, cause: C, when: [{confidence: likely, steps: [{see: gone}]}]}
tests: [{name: one, logs: [a.log], want: [mesh-lost]}]`)
	c := MeasureCoverage(set, []LabeledCase{{Name: "case", Want: []string{"mesh-lost"}}, {Name: "calm"}, {Name: "noisy", Allowed: []string{"mesh-lost"}}})
	if s := c.Signatures[0]; s.Match != 1 || s.NoMatch != 1 || strings.Join(s.UsedBy, " ") != "mesh-lost" || s.Effect != effect.PeerDisconnected {
		t.Errorf("%+v", s)
	}
	if d := c.Diagnoses[0]; strings.Join(d.Cases, ", ") != "a.yaml: one, case" || d.Forbidden != 1 {
		t.Errorf("%+v", d)
	}
}
