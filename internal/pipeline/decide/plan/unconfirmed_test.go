package plan

import (
	"cmp"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestPutConfirmationFirst(t *testing.T) {
	first := func(setups ...setup) string {
		st := newDraft("failed 0", append(setups, (*draft).putConfirmationFirst)...).Remediation[0]
		return cmp.Or(st.Command, st.Do)
	}
	check(t, []row{
		{"an unconfirmed repair", first(isUnconfirmed, having(repair)), "Verify."},
		{"the rule has a command for that", first(isUnconfirmed, func(d *draft) { d.Confirm = list(diagnosis.Confirm{Command: "df"}) }), "df"},
		{"the plan begins with a check", first(isUnconfirmed, having(look)), "ls"},
		{"that check presumes a bug", first(isUnconfirmed, having(look), isBug), "Verify."},
		{"a confirmed finding", first(having(repair)), "Repair."},
		{"a resolved one", first(isUnconfirmed, having(prevent), isResolved), "Prevent."},
	})
}

func TestIsDecidedByTest(t *testing.T) {
	test := list(step{Purpose: diagnosis.ToCheck, Expect: "a connection."})
	check(t, []row{
		{"a condition after a test", isDecidedByTest(step{Conditional: true}, test), true},
		{"no condition", isDecidedByTest(step{}, test), false},
		{"a check without a result", isDecidedByTest(step{Conditional: true}, list(step{Purpose: diagnosis.ToCheck})), false},
		{"a reset", isDecidedByTest(step{Conditional: true, Impact: diagnosis.ImpactReset}, test), false},
	})
}

func TestDeferDestructiveSteps(t *testing.T) {
	// The result says whether the instruction got a condition, and has the command.
	deferred := func(st step, setups ...setup) string {
		st.Do = "Do it."
		got := newDraft("failed 0", append(setups, having(st), (*draft).deferDestructiveSteps)...).Remediation[0]
		return show(got.Do != st.Do, got.Command)
	}
	const hidden, pointer = "true zlog rules show failed", "zlog rules show x"
	wipe := step{Command: "rm", Risky: true}
	fromBug := func(d *draft) { d.Finding.Bugs.Confirmed = d.set.Signature("corrupt") }
	check(t, []row{
		{"a risky command cannot be pasted", deferred(wipe, isUnconfirmed), hidden},
		{"nor can a reset", deferred(step{Command: "rm", Impact: diagnosis.ImpactReset}, isUnconfirmed), hidden},
		{"nor a removal", deferred(step{Command: "rm", Impact: diagnosis.ImpactRemove}, isUnconfirmed), hidden},
		{"a stop destroys nothing", deferred(step{Command: "stop", Impact: diagnosis.ImpactStop, Danger: "Careful."}, isUnconfirmed), "false stop"},
		{"the finding is confirmed", deferred(wipe), "false rm"},
		{"a read-only command stays", deferred(step{Command: "ls", Risky: true, ReadOnly: true}, isUnconfirmed), "true ls"},
		{"a pointer with a warning", deferred(step{RefersTo: "x", Command: pointer, Danger: "Careful."}, isUnconfirmed), "true " + pointer},
		{"one without", deferred(step{RefersTo: "x", Command: pointer}, isUnconfirmed), "false " + pointer},
		{"the command is in a bug's rule", deferred(wipe, isUnconfirmed, fromBug), "true zlog rules show corrupt"},
		{"or in a fault's", deferred(wipe, isUnconfirmed, fromBug, func(d *draft) { d.Fault = "disk" }), "true zlog rules show disk"},
	})
}
