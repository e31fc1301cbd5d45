package rules

import (
	"slices"

	"zlog/internal/base/logic"
	"zlog/internal/data/diagnosis"
)

// decidedCase returns the alternative that the logs confirm in the choice that list[i] belongs to. It returns "" if
// they confirm none or several, so that the reader must choose.
func (l *LineContext) decidedCase(list []RemediationStep, i int) string {
	from, to := i, i+1
	for from > 0 && diagnosis.InSameChoice(list[from-1].Case, list[from].Case) {
		from--
	}
	for to < len(list) && diagnosis.InSameChoice(list[to-1].Case, list[to].Case) {
		to++
	}

	var confirmed []string
	for _, st := range list[from:to] {
		if st.Case != "" && l.confirms(&st) {
			confirmed = append(confirmed, st.Case)
		}
	}

	confirmed = slices.Compact(confirmed)
	if len(confirmed) != 1 {
		return ""
	}
	return confirmed[0]
}

// selectors are the entries of `for` that only say when a step is offered. ownCause is the step's own `if`.
var selectors = []SharedCause{Resolved, JustBegan, ErrorUnknown, PeerErrorUnknown, ownCause}

// confirms reports whether the logs confirm a cause that a step is for.
func (l *LineContext) confirms(st *RemediationStep) bool {
	if all, _ := l.judgeAll(st.For, st); all != logic.Yes || l.checkApplicability(st.If).ruledOut {
		return false
	}

	causes := slices.DeleteFunc(slices.Clone(st.For), func(entry string) bool {
		return slices.Contains(selectors, SharedCause(entry))
	})
	truth, _ := l.judgeAll(causes, st)
	return truth == logic.Yes
}

// inChoice returns what becomes of an alternative's step, given the result of decidedCase.
func (s RemediationStep) inChoice(decided string) []RemediationStep {
	if decided != "" && decided != s.Case {
		return nil
	}
	if decided != "" {
		s.Case = ""
	}
	return []RemediationStep{s}
}
