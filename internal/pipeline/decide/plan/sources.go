package plan

import (
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// takeOwnSteps starts the plan with the steps of the finding's own rule.
func (d *draft) takeOwnSteps() {
	switch c := d.Finding; c.Kind {
	case finding.Rule, finding.Check:
		own := d.Advice.Rule
		d.replace(procedure(d.Advice.Subject, own.Steps, own.Value, own.At, d.nodes))
		for _, check := range c.Rule.Confirm.Get() {
			check.Script = rules.FillCommand(check.Command, own.Value)
			check.Command = d.set.DefaultCommand(check.Script)
			check.Expect = rules.Fill(check.Expect, own.Value)
			d.Confirm = append(d.Confirm, check)
		}
	case finding.Signature:
		m := d.Advice.Meaning
		d.replace(stepsOrRemedy(fitNodeVersion(m.Steps, c.Scope, c.LastLine().Node), m.Remedy))
	case finding.Unknown:
		d.replace(d.stepsOfUnknown())
	case finding.Doubt:
		d.replace(d.stepsOfDoubt())
	}
}

// repeatOnOtherNodes extends the steps for one node to the others with its fault. The steps have the values of the
// first node, so they cannot simply name all.
func (d *draft) repeatOnOtherNodes() {
	others := d.Advice.RepeatOn
	if len(others) == 0 {
		return
	}
	st := diagnosis.Step{Do: "Repeat these steps, because the same fault is logged there.", Purpose: diagnosis.ToRepair}
	st.SetRunOn(diagnosis.RunOn{Place: textutil.And(others), Hosts: others})
	d.Remediation = append(d.Remediation, st)
}

// preferFault replaces the lead's steps, which are about one connection, by those of the inferred fault.
func (d *draft) preferFault() {
	if fault := d.Advice.Fault; fault != nil {
		d.replace(d.expand(fault))
	}
}

// addErrorSteps adds the steps for the underlying error of a diagnosis.
func (d *draft) addErrorSteps() {
	if d.Advice.Error == nil {
		return
	}
	if d.Advice.RulePrepares {
		d.Remediation = append(d.Remediation, d.Advice.Error.Steps...)
		return
	}
	d.prepend(d.Advice.Error.Steps...)
}

// addScheduleStep asks for the job behind an incident that recurs on a schedule.
func (d *draft) addScheduleStep() {
	inc := d.Finding.Incident
	if inc == nil || inc.Schedule == nil {
		return
	}
	every, last := inc.Schedule.Interval(), inc.From.Format("15:04")
	d.prepend(diagnosis.Step{
		Do:      "Find the scheduled job that runs every " + every + ", last at " + last + ".",
		Purpose: diagnosis.ToInvestigate,
	})
}

// addTriggerSteps puts first the steps for the line that produced the incident, and then those for a related change.
func (d *draft) addTriggerSteps() {
	d.prepend(slices.Concat(d.expand(d.Advice.Cause), d.expand(d.Advice.Change))...)
}

// preferSettledCause replaces the steps for all open causes by those for the one that the ziti CLI's output confirms.
func (d *draft) preferSettledCause() {
	if cause := d.Advice.Settled; cause != nil {
		d.replace(d.expand(cause))
	}
}

// expand returns the steps of p, which may be nil.
func (d *draft) expand(p *finding.Procedure) []diagnosis.Step {
	if p == nil {
		return nil
	}
	return d.set.Steps(p.Steps, p.Value, p.At)
}

// replace starts the plan again with a copy of steps. Neither list is nil, which would be null in JSON.
func (d *draft) replace(steps []diagnosis.Step) {
	d.Remediation, d.Confirm = append([]diagnosis.Step{}, steps...), []diagnosis.Confirm{}
}

func (d *draft) prepend(steps ...diagnosis.Step) {
	d.Remediation = slices.Insert(d.Remediation, 0, steps...)
}

// stepsOrRemedy returns a copy of a rule's steps or, if it has none, its remedy in prose as one step.
func stepsOrRemedy(steps []diagnosis.Step, remedy string) []diagnosis.Step {
	if len(steps) == 0 && remedy != "" {
		return []diagnosis.Step{{Do: remedy}}
	}
	return slices.Clone(steps)
}
