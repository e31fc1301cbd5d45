package plan

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// literalBranchIn returns the index of the step to follow if a test refutes the finding's inference, or -1.
func (d *draft) literalBranchIn(steps []diagnosis.Step) int {
	if d.Advice.Literal == nil {
		return -1
	}
	return slices.IndexFunc(steps, func(st diagnosis.Step) bool { return st.ForInnerError })
}

// repeatsConfirmation reports whether a step of another plan adds nothing to the confirmation of d.
func (d *draft) repeatsConfirmation(st diagnosis.Step) bool {
	isGeneral := st.Command == "" || strings.Contains(st.Command, afterBlank)
	return st.ConfirmsPlan() && slices.ContainsFunc(d.Remediation, func(own diagnosis.Step) bool {
		return own.ConfirmsPlan() && (isGeneral || own.Command == st.Command)
	})
}

// includeLiteralReading puts the plan that an inference displaced below the step for its refutation. A wrong inference
// then costs the reader one check, and never the repair.
func (d *draft) includeLiteralReading() {
	branch := d.literalBranchIn(d.Remediation)
	if branch < 0 {
		return
	}

	parts := slices.DeleteFunc(d.run(d.use, *d.Advice.Literal)[0].Remediation, d.repeatsConfirmation)

	procedures := 0 // the parts get numbers that the plan's own procedures do not have
	for _, st := range d.Remediation {
		procedures = max(procedures, st.Procedure)
	}
	for i := range parts {
		part := &parts[i]
		if part.Level == 0 {
			part.OwnCase = part.Case
		}
		if part.Procedure != 0 {
			part.Procedure += procedures
		}
		if part.SameAs != 0 {
			part.SameAs += procedures
		}
		part.Level++
	}

	heading := &d.Remediation[branch]
	heading.Introduces = false
	heading.IsOptional = true
	heading.Replaces = diagnosis.RestOfRepair
	d.Remediation = slices.Insert(d.Remediation, branch+1, parts...)
	diagnosis.NumberSteps(d.Remediation)
}
