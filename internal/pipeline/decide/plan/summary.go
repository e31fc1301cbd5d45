package plan

import (
	"cmp"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// summarizeRemedy ends the explanation with the rule's sentence on its repair, which may begin below the first screen.
// The sentence has no guard, so the fault must be confirmed and ongoing, with the hard part of the repair still to do.
func (d *draft) summarizeRemedy() {
	isCurrent := d.Status == diagnosis.Ongoing && d.Confidence != diagnosis.Possible && !d.Advice.Unconfirmed
	if d.Advice.Summary == "" || !isCurrent || !d.set.HasBuiltinSteps(d.ID) {
		return
	}

	if slices.ContainsFunc(d.Remediation, d.isHardToUndo) {
		d.addAside(d.Advice.Summary)
	}
}

// addAside adds a sentence to the end of the finding's explanation.
func (d *draft) addAside(sentence string) {
	d.Unquoted = cmp.Or(d.Unquoted, d.Summary)
	d.Summary = textutil.AppendSentence(d.Summary, sentence)
	d.Aside = textutil.AppendSentence(d.Aside, sentence)
}
