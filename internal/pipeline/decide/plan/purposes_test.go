package plan

import (
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

func TestSelectForResolved_AfterRecovery(t *testing.T) {
	afterRecovery := func(purposes ...diagnosis.Purpose) any {
		d := draft{Described: finding.Described{Finding: linked("failed 0")}}
		d.Status = diagnosis.Resolved
		for _, purpose := range purposes {
			d.Remediation = append(d.Remediation, step{Purpose: purpose})
		}
		d.selectForResolved()
		return d.AfterRecovery
	}
	check(t, []row{
		{"steps without a purpose are for a recurrence", afterRecovery(""), false},
		{"also beside advice on prevention", afterRecovery("", diagnosis.ToPrevent), false},
		{"prevention alone is for now", afterRecovery(diagnosis.ToPrevent), true},
		{"and so is what remains of a repair", afterRecovery(diagnosis.ToRepair, diagnosis.ToPrevent), true},
		{"and an investigation", afterRecovery("", diagnosis.ToInvestigate), true},
	})
}

func TestSelectForResolved_KeepsTheFirstCheck(t *testing.T) {
	isKept := func(purpose diagnosis.Purpose) any {
		d := draft{Described: finding.Described{Finding: linked("failed 0")}}
		d.Status, d.Remediation = diagnosis.Resolved, []step{{Do: "List the locks.", Command: "lslocks", Purpose: purpose}}
		d.Finding.Incident = &finding.Incident{Cause: &event.Match{}}
		d.selectForResolved()
		return len(d.Remediation) == 1 && d.Remediation[0].Do == "If it recurs, list the locks."
	}
	check(t, []row{{"a check", isKept(diagnosis.ToCheck), true}, {"but no repair", isKept(diagnosis.ToRepair), false}})
}

func TestSelectForResolved_ChecksTheConfirmedCause(t *testing.T) {
	isOnlyStep := func(cause rules.Cause) any {
		d := draft{Described: finding.Described{Finding: linked("failed 0")}}
		d.Status, d.Remediation = diagnosis.Resolved, []step{{Do: "Free some space.", Purpose: diagnosis.ToRepair}}
		d.Advice.Meaning = &rules.Meaning{Causes: []rules.Cause{cause}}
		d.selectForResolved()
		return len(d.Remediation) == 1 && d.Remediation[0].Do == "If it recurs, "+cause.Check
	}
	check(t, []row{
		{"an instruction", isOnlyStep(rules.Cause{Check: "run `df`.", Confirmed: true}), true},
		{"but no observation", isOnlyStep(rules.Cause{Check: "writes fail.", Confirmed: true}), false},
		{"and no open cause", isOnlyStep(rules.Cause{Check: "run `df`."}), false},
	})
}
