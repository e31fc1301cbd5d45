package link

import (
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
)

func TestSettleOutlasted_CauseThatIsOverExplainsNothingOngoing(t *testing.T) {
	cause, effect := &finding.Linked{Explains: []string{"effect"}}, &finding.Linked{}
	logtest.SetStatus(&cause.Course, diagnosis.Resolved)
	effect.ID, effect.Origin, effect.Severity = "effect", cause, diagnosis.Error
	logtest.SetStatus(&effect.Course, diagnosis.Ongoing)

	settleOutlasted([]*finding.Linked{cause, effect})
	if effect.Origin != nil || len(cause.Explains) > 0 {
		t.Errorf("the cause still explains %v", cause.Explains)
	}
}
