package plan

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

func TestSelectForResolved_AfterRecovery(t *testing.T) {
	afterRecovery := func(purposes ...diagnosis.Purpose) any {
		d := draft{
			Planner: &Planner{set: &rules.Set{}}, Finding: linked("failed 0"),
			Status: diagnosis.Resolved,
		}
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
		d := draft{Planner: &Planner{set: &rules.Set{}}, Finding: linked("failed 0")}
		d.Status, d.Remediation = diagnosis.Resolved, []step{{Do: "List the locks.", Command: "lslocks", Purpose: purpose}}
		d.Finding.Incident = &finding.Incident{Cause: &event.Match{}}
		d.selectForResolved()
		return len(d.Remediation) == 1 && d.Remediation[0].Do == "If it recurs, list the locks."
	}
	check(t, []row{{"a check", isKept(diagnosis.ToCheck), true}, {"but no repair", isKept(diagnosis.ToRepair), false}})
}

func TestSelectForResolved_SearchesForAnOpenCause(t *testing.T) {
	searches := func(setups ...setup) bool {
		return strings.Contains(after((*draft).selectForResolved)("failed 0", append(list(isResolved, having(repair, prevent)), setups...)...), "Search.")
	}
	class := func(c rules.Class) setup { return func(d *draft) { d.Finding.Incident.Lead().Class = c } }
	fault := func(openCauses int) setup {
		return func(d *draft) {
			d.Advice.Fault, d.Alternatives = &finding.Procedure{}, make([]diagnosis.AlternativeCause, openCauses)
		}
	}
	endsWith := func(kind diagnosis.TurnKind) setup {
		return func(d *draft) {
			d.Finding.Incident.LastEdits, d.WhatHappened = list(finding.Change{}), list(diagnosis.Turn{Kind: kind, Time: stamp(5)})
		}
	}

	check(t, []row{
		{"a symptom", searches(isSymptom), true},
		{"a rule that names the cause", searches(), false},
		{"unless it is unconfirmed", searches(isUnconfirmed), true},
		{"or no step would remain", searches(having(repair)), true},
		{"a confirmed cause", searches(isSymptom, func(d *draft) { d.Cause = "A proxy." }), false},
		{"an error that names one", searches(isSymptom, class(rules.Resource)), false},
		{"a timeout names none", searches(class(rules.Silence)), true},
		{"a fault without open causes", searches(isSymptom, fault(0)), false},
		{"one with some", searches(fault(2)), true},
		{"an edit ended it", searches(isSymptom, endsWith(diagnosis.Edited)), false},
		{"a restart does not say what changed", searches(isSymptom, endsWith(diagnosis.NodeRestarted)), true},
		{"a known bug", searches(isSymptom, isBug), false},
		{"the rule has its own investigation", searches(isSymptom, having(investigate)), false},
		{"a consequence", searches(isSymptom, isConsequence), false},
	})
}

func TestOrderForOngoing(t *testing.T) {
	ordered := after((*draft).orderForOngoing)
	check(t, []row{
		{"restore first, and confirm last", ordered("failed 0", having(confirm, look, repair, restore)), "Restore. Look. Repair. Confirm."},
		{"prevention can wait", ordered("failed 0", having(repair, prevent, confirm)), "Repair. Confirm. Prevent."},
		{"not if a repair applies it", ordered("failed 0", having(repair, prevent, repair, confirm)), "Repair. Prevent. Repair. Confirm."},
		{"unless it is the only fix", ordered("failed 0", having(restore, prevent, confirm)), "Restore. Prevent. Confirm."},
		{"one confirmation is enough", ordered("failed 0", having(step{Purpose: diagnosis.ToConfirm}, repair, confirm)), "Repair. Confirm."},
		{"an alternative keeps its place", ordered("failed 0", having(look, restore.WithCase("down"), confirm)), "Look. If down, restore. Confirm."},
		{"a missing confirmation is added", ordered("unenrolled 0", having(repair)), "Repair. by-retry"},
		{"but not to a consequence", ordered("failed 0", having(repair), isConsequence), "Repair."},
		{"advice on prevention has no commands", newDraft("failed 0", having(prevent, step{Do: "Run.", Command: "ls", Purpose: diagnosis.ToPrevent}), (*draft).notePrevention).Prevention, "Prevent."},
	})
}

func TestRestoreConsequences(t *testing.T) {
	restored := after((*draft).restoreConsequences)
	causes := func(setups ...setup) setup {
		return func(d *draft) {
			follows := func(e *draft) { e.Finding.Origin = d.Finding }
			d.all = append(d.all, newDraft("failed 1", append(list(follows, having(look, on("c1", restore))), setups...)...))
		}
	}
	const log = "failed 1; started 0 id=c1"
	check(t, []row{
		{"an ongoing consequence is restored first", restored(log, having(repair), crashed, causes()), "Restore. Repair."},
		{"it is over", restored(log, causes(isResolved)), ""},
		{"its cause is over", restored(log, isResolved, causes()), ""},
		{"it has another cause", restored(log, causes(isConsequence)), ""},
		{"the process cannot start before the repair", restored(log, crashed, neverRan, causes()), ""},
	})
}

func TestRestoreOnce(t *testing.T) {
	kept := func(steps ...step) int {
		return len(newDraft("failed 0", having(steps...), (*draft).restoreOnce).Remediation)
	}
	reworded := func(st step) step { st.Do = "In other words."; return st }
	warned := func(st step) step { st.Danger = "Careful."; return st }
	start, startToo := step{Do: "Start.", Command: "ctl start", Purpose: diagnosis.ToRestore, StartsStopped: true}, step{StartsStopped: true}
	check(t, []row{
		{"the same restore", kept(restore, look, restore), 2},
		{"another one", kept(restore, reworded(restore)), 2},
		{"its command also applies a later change", kept(start, step{Command: start.Command, Purpose: diagnosis.ToRepair}), 2},
		{"a rule may repeat its other steps", kept(look, repair, look), 3},
		{"one start is enough", kept(start, on("c1", startToo)), 1},
		{"for each host", kept(on("c2", start), on("c1", startToo)), 2},
		{"and each program", kept(start, step{StartsStopped: true, Command: "rtr start"}), 2},
		{"a start with a warning stays", kept(start, warned(startToo)), 2},
		{"another way to restore starts nothing", kept(restore, startToo), 2},
	})
}

func TestOrderForOngoing_PreventionAfterStart(t *testing.T) {
	start := step{Do: "Restore.", Purpose: diagnosis.ToRestore, Does: diagnosis.StartProcess}
	ordered, steps := after((*draft).orderForOngoing), having(start, prevent, confirm)
	check(t, []row{
		{"the restore ends the outage", ordered("failed 0", steps), "Restore. Confirm. Prevent."},
		{"a crash would recur", ordered("failed 0", steps, crashed), "Restore. Prevent. Confirm."},
	})
}

func TestSelectForResolved_KeepsTheFixOfABug(t *testing.T) {
	upgrade := having(step{Do: "Install 1.2.0.", Purpose: diagnosis.ToRepair})
	selected := after((*draft).selectForResolved)
	const log = "bug 0 version=v1.1.0"
	check(t, []row{
		{"the repair names it", selected(log, isBug, upgrade, (*draft).takeBugFix), "Install 1.2.0."},
		{"the repair is dropped", selected(log, isBug, isResolved, upgrade, (*draft).takeBugFix),
			"Upgrade to 1.2.0 or a later patch release."},
	})
}
