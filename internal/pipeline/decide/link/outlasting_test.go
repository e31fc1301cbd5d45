package link

import (
	"slices"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
	"zlog/rules/solve"
)

func TestSettleOutlasted(t *testing.T) {
	for _, c := range []struct {
		name, effectLast string
		stalls           int
		status           diagnosis.Status
		isLinked         bool
	}{
		{"a process that keeps failing has not recovered", "21", 3, diagnosis.Ongoing, true},
		{"one that failed once has", "21", 1, diagnosis.Resolved, false},
		{"one that ended long ago explains nothing", "40", 3, diagnosis.Resolved, false},
	} {
		cause, effect := &finding.Linked{Explains: []string{"effect"}}, &finding.Linked{}
		cause.Incident = &finding.Incident{Members: []*finding.Failure{{Own: true}}}
		stalls := slices.Repeat([]*event.Match{{Signature: "fact:frozen"}}, c.stalls)
		cause.Subjects = []*solve.Subject{{Solutions: []*solve.Solution{{Evidence: stalls}}}}
		at := func(minutes string) diagnosis.Time { return diagnosis.Time{Time: minute(minutes)} }
		cause.SetOccurrences([]diagnosis.Occurrence{{From: at("10"), Last: at("20"), Until: at("20"), Status: diagnosis.Resolved}})
		effect.ID, effect.Origin, effect.Severity = "effect", cause, diagnosis.Error
		effect.Last = at(c.effectLast)
		logtest.SetStatus(&effect.Course, diagnosis.Ongoing)
		settleOutlasted([]*finding.Linked{cause, effect})
		if cause.Status() != c.status || (effect.Origin == cause) != c.isLinked || (len(cause.Explains) == 1) != c.isLinked {
			t.Errorf("%s: the cause is %s and explains %v", c.name, cause.Status(), cause.Explains)
		}
	}
}
