package bundle

import (
	"slices"

	"zlog/rules"
)

// ruleCommands returns the commands that the rules can suggest, with their placeholders.
func ruleCommands(set *rules.Set) []string {
	var commands []string
	for _, d := range set.Diagnoses {
		for _, c := range d.Confirm.Get() {
			commands = append(commands, c.Command)
		}
	}
	for _, s := range cachedSteps(set) {
		commands = append(commands, s.Command)
	}
	for _, a := range set.Actions() {
		commands = append(commands, a.Command)
		for _, form := range a.Forms {
			commands = append(commands, form.Command)
		}
	}

	slices.Sort(commands)
	return slices.Compact(commands)
}

// ruleSentences returns the prose of the rules, with its placeholders.
func ruleSentences(set *rules.Set) []string {
	var texts []string
	add := func(causes []rules.Cause, more ...string) {
		texts = append(texts, more...)
		for _, c := range causes {
			texts = append(texts, c.Cause, c.ResolvedMeaning, c.Check, c.Headline)
		}
	}

	for _, a := range set.Actions() {
		for _, form := range a.Forms {
			add(nil, form.Note, form.Expect)
		}
	}

	for _, d := range set.Diagnoses {
		add(d.Causes.Get(), d.Title, d.Headline, d.ResolvedHeadline, d.Summary, d.ResolvedSummary)
		add(nil, d.Cause, d.Prevention)
		for _, v := range d.When {
			add(nil, v.Title, v.Headline, v.ResolvedHeadline, v.Summary, v.ResolvedSummary)
		}
		for _, a := range d.Alternatives.Get() {
			add(nil, a.Cause, a.Check)
		}
		for _, c := range d.Confirm.Get() {
			add(nil, c.Expect)
		}
	}

	for _, s := range set.Signatures {
		add(s.Causes.Get(), s.Title, s.Headline, s.ResolvedHeadline, s.Meaning.Get(), s.ResolvedMeaning)
		add(nil, s.HarmlessNote, s.Remedy.Get())
	}

	for _, f := range set.FaultTexts() {
		add(f.Causes.Get(), f.Title, f.Claim, f.Headline, f.ResolvedHeadline, f.Summary, f.ResolvedSummary)
		for _, sign := range f.Signs {
			add(nil, sign.Says, sign.SaysMany, sign.SaysUndone, sign.Label)
		}
	}
	for _, r := range set.Reasons() {
		add(r.Causes.Get(), r.Summary, r.Meaning.Get(), r.ResolvedMeaning)
	}
	for _, r := range set.Recipes() {
		add(nil, r.Title, r.Summary)
	}
	for _, s := range cachedSteps(set) {
		add(s.Causes, s.Do, s.RunOn, s.Warning, s.Case, s.Write, s.Expect)
	}

	slices.Sort(texts)
	return slices.Compact(texts)
}

func ruleSteps(set *rules.Set) (steps []rules.RemediationStep) {
	for _, d := range set.Diagnoses {
		steps = append(steps, d.Remedy.Get()...)
		steps = append(steps, d.AfterRecovery.Get()...)
	}
	for _, s := range set.Signatures {
		steps = append(steps, s.Steps.Get()...)
	}
	for _, f := range set.FaultTexts() {
		steps = append(steps, f.Steps.Get()...)
		steps = append(steps, f.ResolvedSteps.Get()...)
	}
	for _, r := range set.Reasons() {
		steps = append(steps, r.Steps.Get()...)
	}
	for _, r := range set.Recipes() {
		steps = append(steps, r.Steps.Get()...)
	}
	return steps
}
