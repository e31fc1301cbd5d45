package follow

import (
	"slices"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestLedger_SymptomsOfProvisionalLeadAreOneIncident(t *testing.T) {
	lead := diagnosisAt("lead", 1)
	lead.ProvisionalAt = at(2)
	symptom := func(id, cause string) diagnosis.Diagnosis {
		d := diagnosisAt(id, 2)
		d.Role, d.ExplainedBy = diagnosis.Consequence, cause
		return d
	}

	for name, c := range map[string]struct {
		findings []diagnosis.Diagnosis
		want     []string
	}{
		"two of one exit":    {[]diagnosis.Diagnosis{lead, symptom("exit", "lead"), symptom("failed", "lead")}, []string{"exit"}},
		"one behind another": {[]diagnosis.Diagnosis{lead, symptom("failed", "exit"), symptom("exit", "lead")}, []string{"exit"}},
		"another problem":    {[]diagnosis.Diagnosis{lead, diagnosisAt("disk", 2), symptom("exit", "lead")}, []string{"disk", "exit"}},
	} {
		events, _ := NewLedger().Observe(c.findings, func(*diagnosis.Diagnosis) string { return "" }, at(0))

		var opened []string
		for _, e := range events {
			opened = append(opened, e.Diagnosis.ID)
		}
		if !slices.Equal(opened, c.want) {
			t.Errorf("%s: opened %q, want %q", name, opened, c.want)
		}
	}
}
