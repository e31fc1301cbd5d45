package describe

import (
	"cmp"
	"fmt"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// rewriteAsUnaffected describes a line that only a bug's rule matches, in a version that does not have the bug.
func rewriteAsUnaffected(d *diagnosis.Diagnosis, bug *rules.Bug, version string) {
	d.Title = "An error resembles a bug that " + cmp.Or(version, "this build") + " does not have"
	d.Summary = fmt.Sprintf("Other versions log this message because of %s. Here the cause is unknown.", bug.Issue)
	d.Cause = ""
	d.Alternatives = []diagnosis.AlternativeCause{}
	d.Defect = nil

	if m := bug.Unaffected; m != nil {
		d.Title = cmp.Or(m.Title, d.Title)
		d.Summary = cmp.Or(m.Meaning, d.Summary)
	}
}

// listPossibleBugs adds the bugs that an unknown version may have to a finding's possible causes.
func listPossibleBugs(d *diagnosis.Diagnosis, bugs finding.Bugs) {
	for _, sig := range bugs.Possible {
		c := sig.AsPossibleCause()
		at := len(d.Alternatives)
		if sig == bugs.Likely || len(sig.Frames) > 0 { // the causes of any crash say less
			at = 0
		}
		d.Alternatives = slices.Insert(d.Alternatives, at, diagnosis.AlternativeCause{Cause: c.Cause, Check: c.Check})
		d.References = append(d.References, sig.Bug.URL())
	}
}

// noteResemblingBugs names the known bugs whose frames are in the stack trace of a crash, but do not prove its cause.
func noteResemblingBugs(d *diagnosis.Diagnosis, bugs finding.Bugs) {
	for _, sig := range bugs.Possible {
		if len(sig.Frames) == 0 {
			continue
		}
		addAside(d, "The stack trace resembles that of "+diagnosis.LowerFirstWord(sig.AsPossibleCause().Cause)+".")
		textutil.AppendUnique(&d.References, sig.Bug.URL())
	}
}

// attributeToBug makes a known bug the explanation of a finding. The ordinary explanation becomes an alternative.
func attributeToBug(d *diagnosis.Diagnosis, bug *rules.Meaning) {
	ordinary := *d
	d.Title = bug.Title
	d.Summary = bug.SummaryWithBug()
	d.Defect = bug.Signature.Bug.ForReport()
	d.References = slices.Concat(bug.References, d.References)

	other := diagnosis.AlternativeCause{Cause: ordinary.Title, Check: ordinary.EstablishedCause()}
	d.Cause = "The same message can also have an ordinary cause."
	d.Alternatives = slices.Insert(d.Alternatives, 0, other)
}
