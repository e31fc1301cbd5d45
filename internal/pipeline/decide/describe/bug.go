package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// addBugAndFix adds a known bug and its fix to a finding.
func addBugAndFix(d *diagnosis.Diagnosis, bug *rules.Bug, version string) {
	d.Summary += " " + bug.DescribeCauseAndFix(version)
	fix := bug.NearestFix(version)
	mentionsFix := func(s diagnosis.Step) bool { return strings.Contains(s.Do, fix) }
	if fix != "" && !bug.IsAbsentFrom(version) && !slices.ContainsFunc(d.Remediation, mentionsFix) {
		upgrade := diagnosis.Step{
			Do: "Upgrade to " + bug.WithProduct(fix) + " or a later patch release.", Purpose: diagnosis.ToPrevent,
		}
		if version == "" && len(bug.Fixed) > 1 {
			upgrade.Do = "Upgrade to at least " + bug.WithProduct(textutil.Or(bug.Fixed)) +
				", whichever is in or follows your release series."
		}
		// It is the fix, so it belongs on the first screen.
		d.Remediation = slices.Insert(d.Remediation, min(len(d.Remediation), 1), upgrade)
	}
}

// rewriteAsUnaffected describes a line that only a bug's rule matches, in a version that does not have the bug.
func rewriteAsUnaffected(d *diagnosis.Diagnosis, bug *rules.Bug, version string) {
	d.Title = "An error resembles a bug that " + cmp.Or(version, "this build") + " does not have"
	d.Summary = fmt.Sprintf("Other versions log this message because of %s. Here the cause is unknown.", bug.Issue)
	d.Cause = ""
	d.Alternatives = []diagnosis.AlternativeCause{}
	d.Defect = nil
	d.Remediation = []diagnosis.Step{
		{Do: "Read the lines before the first occurrence, and the other components' logs from the same time."},
	}
	if m := bug.Unaffected; m != nil {
		d.Title = cmp.Or(m.Title, d.Title)
		d.Summary = cmp.Or(m.Meaning, d.Summary)
		d.Remediation[0].Do = cmp.Or(m.Remedy, d.Remediation[0].Do)
	}
}

// listPossibleBugs adds the bugs that an unknown version may have to a finding's possible causes.
func listPossibleBugs(d *diagnosis.Diagnosis, bugs finding.Bugs) {
	for _, sig := range bugs.Possible {
		c := sig.AsPossibleCause()
		at := len(d.Alternatives)
		if sig == bugs.Likely {
			at = 0
		}
		d.Alternatives = slices.Insert(d.Alternatives, at, diagnosis.AlternativeCause{Cause: c.Cause, Check: c.Check})
		d.References = append(d.References, sig.Bug.URL())
	}
	upgrades := func(s diagnosis.Step) bool { return strings.HasPrefix(s.Do, "Upgrade") }
	if sig := bugs.Likely; sig != nil && len(sig.Bug.Fixed) > 0 && !slices.ContainsFunc(d.Remediation, upgrades) {
		fixed := sig.Bug.WithProduct(textutil.And(sig.Bug.Fixed))
		d.Remediation = slices.Insert(d.Remediation, min(len(d.Remediation), 1), diagnosis.Step{
			Do: "Check the version, and upgrade if it lacks the fix for " + sig.Bug.Issue +
				", which is in " + fixed + ".",
			Purpose: diagnosis.ToPrevent,
		})
	}
}

// attributeToBug makes a known bug the explanation of a finding. The ordinary explanation becomes an alternative, and
// its steps follow those for the bug.
func attributeToBug(d *diagnosis.Diagnosis, bug *rules.Meaning, version string) {
	ordinary := *d
	d.Title = bug.Title
	d.Summary = bug.Summary
	d.Defect = bug.Signature.Bug.ForReport()
	d.References = slices.Concat(bug.References, d.References)
	d.Remediation = slices.Clone(bug.Steps)
	if len(bug.Steps) == 0 && bug.Remedy != "" {
		d.Remediation = []diagnosis.Step{{Do: bug.Remedy}}
	}
	addBugAndFix(d, bug.Signature.Bug, version)
	d.Remediation = append(d.Remediation, ordinary.Remediation...)
	other := diagnosis.AlternativeCause{Cause: ordinary.Title, Check: ordinary.EstablishedCause()}
	d.Cause = "The same message can also have an ordinary cause."
	d.Alternatives = slices.Insert(d.Alternatives, 0, other)
}
