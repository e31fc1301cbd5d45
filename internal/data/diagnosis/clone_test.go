package diagnosis

import (
	"reflect"
	"testing"
)

func TestClone_KeepsWhatRenderingNeeds(t *testing.T) {
	r := &Result{Sources: []Source{{Host: "secret"}}, Diagnoses: []Diagnosis{{
		Evidence: []Evidence{{Message: 7}}, Remediation: []Step{{Purpose: "Reset it.", ReadOnly: true}},
		SharedTitle: "Refresh failed",
	}}}
	c := r.Clone()
	if d := c.Diagnoses[0]; d.Evidence[0].Message != 7 || !reflect.DeepEqual(d.Remediation[0], r.Diagnoses[0].Remediation[0]) {
		t.Errorf("got %+v", d)
	}
	if got := c.Diagnoses[0].TitleOfAll(); got != "Refresh failed" {
		t.Errorf("the title of all occurrences is %q", got)
	}
	if c.Diagnoses[0].Evidence[0].Line = 1; r.Diagnoses[0].Evidence[0].Line != 0 || c.Sources[0].Host != "" {
		t.Error("the copy shares memory with the original, or has its host")
	}
}

func TestClone_KeepsInconclusiveAnswer(t *testing.T) {
	part := Step{Outline: Outline{Level: 1}}
	r := &Result{
		Excerpt:      &Excerpt{Routine: true},
		Inconclusive: []Diagnosis{{Interpreted: true, Remediation: []Step{{}, part}}},
	}

	c := r.Clone()
	if d := c.Inconclusive[0]; !c.Excerpt.Routine || !d.Interpreted || d.Remediation[1].Level != 1 {
		t.Errorf("got %+v and %+v", c.Excerpt, d)
	}
}
