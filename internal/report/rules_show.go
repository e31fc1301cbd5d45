package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/plan"
	"zlog/internal/report/summary"
	"zlog/rules"
	"zlog/rules/authoring"
	"zlog/rules/fill"
)

// Procedure writes a recipe: what it achieves, its prerequisites and its steps. If the steps branch on a version or an
// installation that is unknown, it asks for that instead.
func Procedure(w io.Writer, proc *rules.Procedure, o TextOptions) error {
	tw := newTermWriter(o)
	if diagnosis.Branches(proc.Steps) {
		ask := proc.AskForBranch()
		tw.ruleTitle(proc.Title, proc.ID)
		tw.ruleText(proc.Summary)
		tw.blank()
		tw.step("  ", summary.Item{Text: ask.Do, Command: ask.Command}, map[string]bool{})
		return tw.flush(w, o)
	}

	tw.ruleTitle(proc.Title, proc.ID, textutil.Count(len(diagnosis.Numbered(proc.Steps)), "step", "steps"))
	tw.ruleText(proc.Summary)
	if proc.Installation == "" {
		tw.blank()
		tw.preface("Commands assume the Linux package.")
	}

	if len(proc.Instead)+len(proc.Requires)+len(proc.Setup) > 0 {
		tw.heading("Before you start", "")
		for _, text := range slices.Concat(proc.Instead, proc.Requires) {
			tw.wrapped(span{"  - ", bold}, summary.EnsurePeriod(text), plain)
		}
		for _, step := range summary.StepItems(proc.Setup) {
			tw.step("  - ", step, map[string]bool{})
		}
	}

	switch {
	case len(proc.Unavailable) > 0:
		tw.stepList("Steps without a command for this installation", proc.Unavailable)
		tw.blank()
		tw.wrapped(indentBy(0), "The other steps are withheld, because a partial procedure can do harm. "+
			"See OpenZiti's documentation at "+rules.DocumentationURL+
			", or use --installation package to read them.", plain)
	case len(proc.Steps) == 0:
		tw.ruleText("No step applies to this version and installation.")
	default:
		tw.stepList("Steps", proc.Steps)
	}

	var flags []string
	if slices.ContainsFunc(proc.Steps, func(s diagnosis.Step) bool { return s.Versions != "" }) {
		flags = append(flags, "--ziti-version VERSION")
	}
	if proc.Installation == "" {
		flags = append(flags, "--installation TYPE")
	}
	if len(flags) > 0 {
		tw.blank()
		tw.wrapped(indentBy(0), "Add "+strings.Join(flags, " and ")+" to show only the steps for your deployment.", dim)
	}
	return tw.flush(w, o)
}

// Rule writes the definitions of the diagnosis and the signature with the given ID; either may be absent. The
// commands are for an installation, which may be unknown.
func Rule(w io.Writer, set *rules.Set, id string, in rules.DetectedInstallation, o TextOptions) error {
	tw := newTermWriter(o)
	if d := set.Diagnosis(id); d != nil {
		tw.diagnosisRule(set, d, in)
	}
	if s := set.Signature(id); s != nil {
		tw.signatureRule(set, s, in)
	}
	return tw.flush(w, o)
}

func (tw *termWriter) signatureRule(set *rules.Set, s *rules.Signature, in rules.DetectedInstallation) {
	tw.ruleTitle(s.Title, s.ID, "signature", string(s.Severity), s.Category, disabledLabel(s.Enabled))
	tw.ruleText(fill.General(s.Meaning.Get()), s.HarmlessNote, s.Remedy.Get())
	if s.Bug != nil {
		tw.ruleText(s.Bug.DescribeCauseAndFix(""))
	}

	var causes []diagnosis.AlternativeCause
	for _, c := range s.Causes.Get() {
		check := c.Check
		c.Check = ""
		causes = append(causes, diagnosis.AlternativeCause{Cause: c.String(), Check: check})
	}
	tw.sections(summary.CauseList("Possible causes", causes, true))

	tw.stepList("Steps", plan.ForRule(set, s.Steps.Get(), in))
	tw.ruleSection("See also", s.SeeAlso.Get())
	tw.writeUnwrappedSection("References", s.References)

	tw.heading("Definition", "")
	tw.property("Program", s.Program)
	tw.property("Versions", s.Versions.String())
	tw.property("Operation", s.Operation)
	for i := range s.When {
		tw.property("When", s.When[i].String())
	}
	for i := range s.Unless {
		tw.property("Unless", s.Unless[i].String())
	}
	for _, t := range s.Texts {
		tw.property("Text", t.Text)
	}
	tw.property("Frames", s.Frames...)
	tw.property("Panic", s.Panic)
	for _, c := range s.Capture {
		tw.property("Capture", c.String())
	}
	tw.property("Effect", string(s.Effect))
	tw.property("Used by", authoring.UsedBy(set, s.ID)...)
	tw.writeRuleLocation(s.Files(), s.Position())

	tw.writeUnwrappedSection("Lines that must match", s.Samples.Get().Match)
	tw.writeUnwrappedSection("Lines that must not match", s.Samples.Get().NoMatch)
}

func (tw *termWriter) diagnosisRule(set *rules.Set, d *rules.Diagnosis, in rules.DetectedInstallation) {
	tw.ruleTitle(d.Title, d.ID, "diagnosis", string(d.Severity), d.Kind, disabledLabel(d.Enabled))
	tw.ruleText(d.Summary, d.Cause)
	tw.stepList("Steps", plan.ForRule(set, d.Remedy.Get(), in))

	var checks []diagnosis.Step
	for _, c := range d.Confirm.Get() {
		check := rules.RemediationStep{Do: "Run this check.", Command: c.Command, Expect: c.Expect}
		checks = append(checks, plan.ForRule(set, []rules.RemediationStep{check}, in)...)
	}
	tw.stepList("To confirm", checks)

	tw.sections(summary.CauseList("Alternative explanations", d.Alternatives.Get(), true))
	tw.writeUnwrappedSection("References", d.References)

	tw.heading("Definition", "")
	tw.property("Explains", d.Explains...)
	tw.property("Suppresses", d.Suppresses...)
	tw.property("Yields to", d.YieldsTo...)
	tw.property("Evidence", d.Evidence...)
	if d.Claim != "" {
		tw.property("Claim", string(d.Claim))
	}
	for i := range d.ResolvedBy {
		tw.property("Resolved by", d.ResolvedBy[i].String())
	}
	tw.writeRuleLocation(d.Files(), d.Position())

	for i := range d.When {
		tw.variantTitle(&d.When[i], i+1, "")
		for j := range d.When[i].Clauses {
			tw.wrapped(span{"  - ", plain}, d.When[i].Clauses[j].String(), plain)
		}
	}
}

// ruleTitle writes a title, and below it the attributes that are not empty.
func (tw *termWriter) ruleTitle(title string, attributes ...string) {
	tw.blank()
	tw.wrapped(indentBy(0), title, bold)
	tw.wrapped(indentBy(2), strings.Join(slices.DeleteFunc(attributes, func(a string) bool { return a == "" }), " · "),
		dim)
}

// ruleText writes texts as one paragraph, unless they are all empty.
func (tw *termWriter) ruleText(texts ...string) {
	if words := strings.Fields(strings.Join(texts, " ")); len(words) > 0 {
		tw.blank()
		tw.wrapped(indentBy(2), strings.Join(words, " "), plain)
	}
}

// ruleSection writes a titled paragraph, unless it is empty.
func (tw *termWriter) ruleSection(title, text string) {
	if text != "" {
		tw.heading(title, "")
		tw.wrapped(indentBy(2), strings.Join(strings.Fields(text), " "), plain)
	}
}

// writeUnwrappedSection writes titled lines without wrapping them, so that they can be copied.
func (tw *termWriter) writeUnwrappedSection(title string, texts []string) {
	if len(texts) > 0 {
		tw.heading(title, "")
	}
	for _, text := range texts {
		for line := range strings.Lines(text) {
			tw.line(indentBy(2), span{strings.TrimSuffix(line, "\n"), plain})
		}
	}
}

// property writes a label and its values, unless there are none.
func (tw *termWriter) property(label string, values ...string) {
	if text := strings.Join(values, ", "); text != "" {
		tw.wrapped(span{fmt.Sprintf("  %-13s", label), dim}, text, plain)
	}
}

// writeRuleLocation writes the files that define a rule. The last file is replaced by position, the rule's location in
// that file. files must not be empty.
func (tw *termWriter) writeRuleLocation(files []string, position string) {
	tw.property("Defined in", append(slices.Clone(files[:len(files)-1]), position)...)
}

func (tw *termWriter) variantTitle(v *rules.Variant, number int, result string) {
	title := fmt.Sprintf("Variant %d (%s)", number, v.Confidence) + result
	if v.Name != "" {
		title += ": " + v.Name
	}
	tw.blank()
	tw.wrapped(indentBy(0), title, bold)
}

func disabledLabel(enabled *bool) string {
	if enabled != nil && !*enabled {
		return "disabled"
	}
	return ""
}
