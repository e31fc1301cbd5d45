package describe

import (
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// explainPanic explains a diagnosis that says only that a process panicked by the value of the panic, if that
// is a known error.
func explainPanic(d *diagnosis.Diagnosis, advice *finding.Advice, c *finding.Linked) {
	line, _ := decisiveEvidence(d, c)
	if line == nil {
		return
	}

	set := c.Scope.Rules
	reason := set.ReasonOfPanic(line.Text)
	if reason == nil {
		return
	}

	m := set.DescribePanic(reason, line.Text, advice.Rule.At)
	d.Summary = strings.TrimSpace(d.Summary + " " + m.Summary)
	d.Cause, d.Alternatives = rules.SplitCauses(m)
	advice.Error = m
}
