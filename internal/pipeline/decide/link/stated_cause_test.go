package link

import (
	"cmp"
	"testing"

	"zlog/internal/pipeline/decide/finding"
)

func TestRun_Account(t *testing.T) {
	const refused = "; z edge 10-30 t1>r1 refused"
	check(t, onFirst(func(c *finding.Linked) any {
		return words(c.ID, cmp.Or(c.Incident.Fault, &finding.Fault{ID: "stated"}).ID, joined(c.Incident.Place))
	}), []row{
		{"an inference adds only the place", "a control 10-30 c1>r1 account" + refused, "a stated r1"},
		{"on the other end", "a control 10-30 r1>c1 account" + refused, "a stated r1"},
		{"after the repair", "a control 10-30 c1>r1 account resolved" + refused + " resolved", "a stated r1"},
		{"an undeclared line yields", "a control 10-30 c1>r1" + refused, "a refusing r1"},
		{"the fault outlasts the account", "a control 5-12 c1>r1 account" + refused, "a refusing r1"},
		{"the fault interrupts the account", "a control 1-9,31-35 c1>r1 account" + refused, "a refusing r1"},
		{"the fault is elsewhere", "a control 10-30 c1>r1 account; z control 10-30 r1,r2,r3>c2 refused", "a refusing c2"},
		{"an unnamed router", "a control 10-30 c1> account; y control 10-30 r1>" + refused, "a stated r1"},
		{"a conclusive bug", "a control 10-30 c1>r1 bug" + refused, "a stated"},
	})
}

func TestNewGroup_AccountLeads(t *testing.T) {
	check(t, func(s *scenario) any { return newGroup(s.failures()...).Lead().Of.ID }, []row{
		{"before a victim", "a edge 11 r1> account; z edge 10 t1>r1 closed", "a"},
		{"only if declared", "a edge 11 r1>; z edge 10 t1>r1 closed", "z"},
		{"before failed dials", "a control 11 c1>r1 account; z control 10 t1> rule path=t1,r1!", "a"},
		{"not before an earlier layer", "a edge 10 r1> account; z control 10 r1>c1 silence", "z"},
		{"before the exit of the rejected router", "a control 10 c1>r1 account; z process 10.5 r1> symptom", "a"},
		{"without a name, by its onset", "a control 10 c1> account; z process 10.5 r1> symptom", "a"},
		{"not before that of another", "a control 10 c1>r1 account; z process 10.5 r2> symptom", "z"},
	})
}
