package describe

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// An uncertainty is what the logs leave open about a finding, and how the answer says so.
type uncertainty struct {
	// before and after enclose a headline. They fit both a sentence and a noun phrase, since a title can be either.
	before, after string
	unproven      bool   // the rule's own explanation is in doubt
	check         string // the step that settles it, if the rule has none
}

const (
	showCommand   = "zlog rules show "
	checkFullLogs = "Confirm the diagnosis by running zlog on the full logs from that time."
)

// uncertaintyOf returns what is open about a finding, or nil if it is confirmed or offers no diagnosis.
func uncertaintyOf(d *diagnosis.Diagnosis, c *finding.Linked) *uncertainty {
	if d.Confidence != diagnosis.Possible || c.Kind == finding.Unknown {
		return nil
	}
	guess := &uncertainty{before: `The problem may be "`, after: `"`, unproven: true, check: checkFullLogs}
	isGuess := c.Kind == finding.Check || c.Kind == finding.Rule && c.Best.Variant.Confidence == diagnosis.Possible
	switch bug := suspectedBug(c); {
	case isGuess && c.Rule != nil && c.Rule.Symptom, c.Bugs.RuledOut: // the failure itself is a fact
		return &uncertainty{after: " (earlier lines may show the cause)", check: checkFullLogs}
	case isGuess:
		return guess
	case bug != nil:
		guess.check = "Confirm the bug by comparing your version and symptoms with " + bug.Bug.Issue + "."
		if strings.HasPrefix(d.Title, bug.Title) {
			return guess
		}
		return &uncertainty{after: " (may be a known bug)", check: guess.check} // the title only quotes the line
	case d.Permanent:
		return nil
	case c.Unconfirmed && d.Past():
		return &uncertainty{after: " (may have been harmless)"}
	case c.Unconfirmed:
		return &uncertainty{after: " (may be temporary)", check: "Confirm that the error still appears in the log."}
	}
	return &uncertainty{ // the text was pasted without the rest of its line
		after: " (the full log may show otherwise)", unproven: true,
		check: "Confirm the diagnosis by running zlog on the full log or output that contains this message.",
	}
}

// suspectedBug returns the signature of the bug to which c is attributed without proof, or nil.
func suspectedBug(c *finding.Linked) *rules.Signature {
	sig := cmp.Or(c.Bugs.Confirmed, c.Signature)
	if c.Kind != finding.Signature || sig.Bug == nil || sig.Bug.Explains(c.Scope.Node(c.LastLine().Node).Version) {
		return nil
	}
	return sig
}

// qualifyUnconfirmed keeps the headline, summary and cause of an unconfirmed finding from stating it as a fact.
func qualifyUnconfirmed(d *diagnosis.Diagnosis, c *finding.Linked) {
	open := uncertaintyOf(d, c)
	if open == nil {
		return
	}
	headline := &d.Headline
	if d.Headline == "" {
		headline = &d.Title
	}
	isQualified := c.Kind == finding.Rule && strings.Contains(*headline, " may ") // by the rule's author
	if !isQualified {
		*headline = open.enclose(*headline)
	}
	if d.SharedTitle != "" {
		d.SharedTitle = open.enclose(d.SharedTitle)
	}
	switch {
	case !open.unproven:
	case !isQualified:
		rest, isQuoted := strings.CutPrefix(d.Summary, d.Quotation)
		d.Summary = "The following is possible, but not confirmed. " + strings.TrimSpace(rest)
		if isQuoted {
			d.Summary = strings.TrimSpace(d.Quotation + " " + d.Summary)
		}
	case d.EstablishedCause() != "":
		d.Cause = "If confirmed: " + d.Cause
	}
}

// enclose qualifies a headline, and leaves its status in front.
func (u *uncertainty) enclose(headline string) string {
	claim := strings.TrimPrefix(headline, "Resolved: ")
	return strings.TrimSuffix(headline, claim) + u.before + claim + u.after
}

// putConfirmationFirst makes the plan of an unconfirmed, current incident begin with a step that confirms it.
func putConfirmationFirst(d *diagnosis.Diagnosis, c *finding.Linked) {
	open := uncertaintyOf(d, c)
	if open == nil || d.Past() || c.Origin != nil {
		return
	}
	hasOwnSteps := len(d.Remediation) > 0 && d.Defect == nil // those of a bug presume it
	if hasOwnSteps && withPurpose(diagnosis.ToCheck, diagnosis.ToInvestigate)(d.Remediation[0]) {
		return
	}
	first := diagnosis.Step{Do: open.check, Purpose: diagnosis.ToCheck}
	if len(d.Confirm) > 0 {
		first.Do = "Confirm the diagnosis (expected: " + strings.TrimSuffix(d.Confirm[0].Expect, ".") + ")."
		first.Command = d.Confirm[0].Command
	}
	d.Remediation = slices.Insert(d.Remediation, 0, first)
}

// deferDestructiveSteps makes each destructive repair of an unconfirmed finding conditional, and replaces its commands
// by the one that shows them. addKnown adds to a reference to a recipe the flags that are known.
func deferDestructiveSteps(d *diagnosis.Diagnosis, c *finding.Linked, addKnown func(diagnosis.Step) diagnosis.Step) {
	if uncertaintyOf(d, c) == nil {
		return
	}
	d.Remediation = diagnosis.ReplaceRecipes(d.Remediation, func(ref *diagnosis.Step, recipe []diagnosis.Step) bool {
		*ref = addKnown(*ref)
		ref.Risky = slices.ContainsFunc(recipe, isDestructive)
		return ref.Risky
	})
	for i := range d.Remediation {
		st := &d.Remediation[i]
		isReference := strings.HasPrefix(st.Command, showCommand)
		refersToRisk := isReference && st.Danger != "" && !st.Purpose.Looks()
		if !isDestructive(*st) && !refersToRisk {
			continue
		}
		if strings.HasPrefix(st.Do, "If ") {
			st.Do = "and " + diagnosis.LowerFirstWord(st.Do)
		}
		st.Do = "If confirmed, " + diagnosis.LowerFirstWord(st.Do)
		if st.Command != "" && !st.ReadOnly && !isReference {
			st.Do = appendSentence(st.Do, "The rule has the command.")
			st.Command = showCommand + sourceOfRepair(d, c)
		}
	}
}

func isDestructive(st diagnosis.Step) bool {
	return st.Risky || st.Impact == diagnosis.ImpactReset || st.Impact == diagnosis.ImpactRemove
}

// sourceOfRepair returns the ID of the rule from which a finding has its destructive steps.
func sourceOfRepair(d *diagnosis.Diagnosis, c *finding.Linked) string {
	destroys := func(steps []rules.RemediationStep) bool {
		return slices.ContainsFunc(c.Scope.Rules.ExpandSteps(steps), isDestructive)
	}
	for _, sig := range []*rules.Signature{c.Bugs.Confirmed, c.Signature} {
		if d.Fault == "" && sig != nil && destroys(sig.Steps.Get()) {
			return sig.ID
		}
	}
	if c.Reason != nil && destroys(c.Reason.Steps.Get()) {
		return c.Reason.ID
	}
	return d.Label()
}
