package finding

import (
	"testing"

	"zlog/internal/data/event"
	"zlog/rules"
	"zlog/rules/solve"
)

// An incident asks each of its members for the error in its lines, and a diagnosis can be among them.
func TestReasonIn_DiagnosisHasNone(t *testing.T) {
	c := Candidate{Kind: Rule, Scope: NewScope(&rules.Set{}, solve.Input{})}
	if r := c.ReasonIn(&event.Match{Text: "dial failed: connection refused"}); r != nil {
		t.Errorf("the reason is %s", r.ID)
	}
}
