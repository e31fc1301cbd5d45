package rules

import (
	"zlog/internal/base/logic"
	"zlog/rules/fill"
)

// OpenCauses returns the causes in a list that the logs do not refute, with their placeholders filled in.
func (s *Set) OpenCauses(list []Cause, value fill.ValueFunc, at LineContext) (open []Cause) {
	at.set = s
	for _, c := range list {
		if truth, _ := at.judgeCause(&c); truth != logic.No {
			open = append(open, Cause{Cause: fill.Prose(c.Cause, value), Check: fill.Prose(c.Check, value)})
		}
	}
	return open
}

// PossibleCauses returns what a diagnosis offers if it has no `cause`.
func (dg *Diagnosis) PossibleCauses() []Cause {
	causes := dg.Causes.Get()
	for _, a := range dg.Alternatives.Get() {
		causes = append(causes, Cause{Cause: a.Cause, Check: a.Check})
	}
	return causes
}

// CauseText returns the cause of a diagnosis or, if it leaves that open, the list of its possible causes.
func (dg *Diagnosis) CauseText() string {
	if dg.Cause != "" {
		return dg.Cause
	}
	text, _ := SplitCauses(&Meaning{Causes: dg.PossibleCauses()})
	return text
}
