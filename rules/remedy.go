package rules

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/logic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// Recipe is a list of steps that several remedies share.
type Recipe struct {
	ID       string   `yaml:"id"`
	Title    string   `yaml:"title"`
	Summary  string   `yaml:"summary"`  // when to use the procedure, and what it does
	Requires []string `yaml:"requires"` // what must be true before the first step
	// Instead says when another recipe fits better. Only "rules show" prints it, since a rule has made that choice.
	Instead []string `yaml:"instead"`
	// Prepare holds requirements that have a command. Like Requires, they are omitted if a step inserts the recipe.
	Prepare []RemediationStep `yaml:"prepare"`
	// Purpose is that of all its steps, unless the step that inserts it has one.
	Purpose diagnosis.Purpose `yaml:"purpose"`
	// Clustered says that the recipe is only for controllers that run Raft. A call of @cluster implies it.
	Clustered bool `yaml:"clustered"`
	// Inline makes its steps those of the rule that includes it, unless the including step summarizes them.
	Inline bool `yaml:"inline"`
	// Once marks a setup recipe, which is inserted once per remedy, and listed first by "rules show".
	Once  bool                    `yaml:"once"`
	Steps Lazy[[]RemediationStep] `yaml:"steps"`

	pos position
}

// Recipe returns the recipe with the given ID, or nil if there is none.
func (s *Set) Recipe(id string) *Recipe { return s.recipes[id] }

// Recipes returns all recipes, sorted by ID.
func (s *Set) Recipes() []*Recipe {
	var out []*Recipe
	for _, id := range textutil.SortedKeys(s.recipes) {
		out = append(out, s.recipes[id])
	}
	return out
}

// Reasons returns all reasons, sorted by ID.
func (s *Set) Reasons() []*Reason {
	var out []*Reason
	for _, id := range textutil.SortedKeys(s.reasonByID) {
		out = append(out, s.reasonByID[id])
	}
	return out
}

// ExpandSteps replaces the recipe references in list with their steps, for display without a log. Placeholders are left
// unfilled.
func (s *Set) ExpandSteps(list []RemediationStep) []diagnosis.Step {
	l := &LineContext{set: s, partial: true, isReference: true}
	list = slices.Clone(list)
	for i, st := range list {
		_, tests := l.judgeAll(st.For, &st)
		list[i] = st.withOpenTests(*copyOf(st.If), tests)
	}

	return s.GuardWithoutLogs(s.prepareUnfilledSteps(l.expand(list, map[string]bool{})), 0)
}

// prepareUnfilledSteps prepares unfilled steps for display. Placeholders stay in prose, and become shell variables in
// commands so that these are safe to paste.
func (s *Set) prepareUnfilledSteps(out []diagnosis.Step) []diagnosis.Step {
	out = diagnosis.SettleChoices(out)
	for i := range out {
		st := &out[i]
		s.WarnOfUpgrade(st, PathFrom(AnyVersion, st))
		if st.ForInnerError && st.Do == "" {
			st.Do = "Fix the error that the message reports."
		}

		for _, text := range append(proseOf(st), &st.Summary, &st.Risk) {
			*text = stripFallbacks(*text)
		}
		place, manner := fill.SplitRunOn(st.Machine)
		st.SetRunOn(diagnosis.RunOn{Place: stripFallbacks(place), Manner: stripFallbacks(manner)})
		s.FillCommand(st, st.Command, noValues, &LineContext{})
	}
	return out
}

// proseOf returns the texts of a step that are neither a command nor a host.
func proseOf(st *diagnosis.Step) []*string {
	return []*string{&st.Do, &st.Danger, &st.Case, &st.RecipeCase, &st.Write, &st.Expect, &st.UpgradesTo}
}

// stripFallbacks removes the fallback text from placeholders. An unsupplied recipe parameter becomes its fallback text
// instead, since its name means nothing outside the recipe.
func stripFallbacks(text string) string {
	return fill.ReplacePlaceholders(text, func(_, name, words string) string {
		if name[0] == '.' {
			return fill.FallbackText(name, words)
		}
		return "{" + name + "}"
	})
}

// expand expands recipes, drops their steps that the context rules out, and states the conditions that remain open. The
// caller has already resolved the conditions of list itself. used records the recipes that were expanded.
func (l *LineContext) expand(list []RemediationStep, used map[string]bool) []diagnosis.Step {
	var out []diagnosis.Step
	for _, written := range list {
		var open Precondition
		if written.If != nil {
			open = *written.If
		}
		written.Versions = intersectRanges(written.Versions, open.Versions)
		open.Versions = ""
		if written.ClusterWarning != "" && l.judgeShared(string(Clustered), nil) == logic.No {
			written.Warning = strings.TrimSpace(strings.TrimSuffix(written.Warning, written.ClusterWarning))
		}

		r := l.set.recipes[written.Recipe]
		if r == nil {
			st := written.unfilled(&open)
			st.Does = l.set.kindsOfStep(st.Command)
			st.Hazard = written.hazard(st.Does)
			st.Guards = written.guardedHazards()
			st.WarnsOfQuorum = written.ClusterWarning != ""
			l.set.addActionTexts(&st)
			out = append(out, st)
			out = append(out, l.stepsAfter(written, used)...)
			continue
		}

		if r.Once && used[r.ID] {
			continue
		}
		used[r.ID] = true

		inner := *l
		inner.value = l.set.withFileValues(written.With.valuesFrom(l.value), l.Text) // for a literal path
		inner.Lists = written.With.listsFrom(l)
		out = append(out, written.insert(r, inner.expand(inner.applicableSteps(l.stepsOf(r)), used), &open)...)
		l.platformsOf = inner.platformsOf
	}
	return out
}

// insert returns the expanded steps of the recipe r as the step s includes them. open has the conditions of s that are
// left to the reader.
func (s *RemediationStep) insert(r *Recipe, steps []diagnosis.Step, open *Precondition) []diagnosis.Step {
	steps = diagnosis.SettleChoices(steps)
	steps = diagnosis.WarnInRecipes(steps, len(steps)) // a nested recipe has no summary to show its warning

	confirmation := len(steps) - 1
	if confirmation < 0 || steps[confirmation].Purpose != diagnosis.ToConfirm {
		confirmation = len(steps)
	}
	if s.Case != "" && confirmation > 0 { // one step after the choice confirms whichever alternative was followed
		steps = steps[:confirmation]
	}

	for i, st := range steps {
		inner := st.Case
		st = st.WithoutCase()
		open.unstatedIn(s.Case).applyTo(&st)
		st = st.WithCase(inner)

		s.With.substituteInStep(&st)
		st.Versions = intersectRanges(s.Versions, st.Versions)
		// A phrase such as "each of the others" names no member.
		if strings.Contains(st.Member, " ") && len(fill.Names(st.Member)) == 0 {
			st.Impact = ""
			st.Member = ""
		}

		switch {
		case i == confirmation: // it is that of the plan, so a summary shows it too
		case r.Inline && s.Do == "" && s.Warning == "":
			st.Purpose = cmp.Or(r.Purpose, st.Purpose)
			st.Risky = st.Risky || s.Risky
		default:
			st.Recipe = &diagnosis.Recipe{ID: r.ID, Title: r.Title}
			st.Setup = st.Setup || r.Once
			st.Purpose = cmp.Or(s.Purpose, r.Purpose, st.Purpose)
			st.Risky = s.Risky
			st.Summary = s.Do
			st.Risk = s.Warning
			st.RecipeCase = s.Case
			st.RecipeArguments = s.With.arguments()
		}
		st.StandardGuard = cmp.Or(st.StandardGuard, standardGuardOf(r))
		st.Resumes = st.Resumes || s.Resumes
		steps[i] = st.WithCase(s.Case)
	}
	return steps
}

// substituteInStep applies substitute to each text of a step.
func (ts Terms) substituteInStep(st *diagnosis.Step) {
	for _, text := range append(proseOf(st), &st.Command, &st.Machine, &st.Member) {
		*text = ts.substitute(*text)
	}
	st.Arguments = mapArguments(st.Arguments, ts.substitute)
}

// substitute replaces a recipe's placeholders in text with the arguments in ts.
func (ts Terms) substitute(text string) string {
	return fill.ReplacePlaceholders(text, func(_, names, words string) string {
		var outer []string
		for name := range strings.SplitSeq(names, ",") {
			argument, _ := ts.argument(name)
			inner := fill.WholePlaceholder(argument)
			if inner == nil {
				return argument
			}

			outer = append(outer, inner.Names)
			words = cmp.Or(inner.Fallback, words)
		}
		return "{" + strings.TrimSuffix(strings.Join(outer, ",")+"|"+words, "|") + "}"
	})
}

// argument returns what a recipe's placeholder stands for in the caller. With the argument node: {joiner}, node.address
// is {joiner.address}. A name without an argument gets a leading dot, as in {.node}, so that the diagnosis does not
// fill it: the same name may refer to a different node there.
func (ts Terms) argument(name string) (text string, given bool) {
	head, part, _ := strings.Cut(name, ".")
	for _, t := range ts {
		if t.Name == name {
			return t.Value, true
		}
		if t.Name != head {
			continue
		}
		if inner := fill.WholePlaceholder(t.Value); inner != nil {
			return "{" + strings.ReplaceAll(inner.Names, ",", "."+part+",") + "." + part + "}", true
		}
	}
	return "{." + strings.TrimPrefix(name, ".") + "}", false
}

// valuesFrom returns the values of a recipe's placeholders, given those of its caller, which may be nil.
func (ts Terms) valuesFrom(caller fill.ValueFunc) fill.ValueFunc {
	return func(name string) string {
		argument, given := ts.argument(name)
		inner := fill.WholePlaceholder(argument)
		switch {
		case inner == nil:
			return argument
		case !given || caller == nil:
			return ""
		}
		return caller.First(inner.Names)
	}
}

// listsFrom is valuesFrom for lists of nodes.
func (ts Terms) listsFrom(caller *LineContext) fill.ListFunc {
	return func(name string) []string {
		argument, given := ts.argument(name)
		inner := fill.WholePlaceholder(argument)
		if inner == nil || !given || caller.value == nil {
			return nil
		}
		return caller.Lists.First(inner.Names, caller.value)
	}
}

// Steps returns the steps of a procedure with values filled in, without those that the context rules out.
func (s *Set) Steps(list []RemediationStep, value fill.ValueFunc, at LineContext) []diagnosis.Step {
	value = s.withFileValues(value, at.Text)
	at.set = s
	at.value = value
	return at.fillFromLine(at.applicableSteps(list), value)
}

// applicableSteps is selectSteps for a procedure.
func (l *LineContext) applicableSteps(list []RemediationStep) []RemediationStep {
	steps, _ := l.selectSteps(list, procedureSteps)
	return steps
}

// fillSteps returns a copy of expanded steps with values filled in.
func (l *LineContext) fillSteps(unfilled []diagnosis.Step, value fill.ValueFunc) []diagnosis.Step {
	inProse := func(name string) string {
		isCapture := strings.Contains(name, ".") // the file may be named after {dial.service}
		if v := value(name); v == "" || v != l.Nameless || isCapture {
			return v
		}
		return diagnosis.ThisNode
	}
	inSummary := func(name string) string {
		if v := value(name); l.set.IsGenericName(v) {
			return "this " + diagnosis.Unmarked(v)
		}
		return inProse(name)
	}

	out := slices.Clone(unfilled)
	for i := range out {
		st := &out[i]
		for _, text := range proseOf(st) {
			*text = fill.Prose(*text, inProse)
		}
		st.SetRunOn(fill.RunOn(st.Machine, value, l.Lists))
		st.Summary = fill.Prose(st.Summary, inSummary)
		st.Risk = fill.Prose(st.Risk, inSummary)

		l.set.FillCommand(st, st.Command, value, l)
		l.set.clearImpactOfOtherProgram(st)
		st.Arguments = fillArguments(st.Arguments, value)
		st.RecipeArguments = fillArguments(st.RecipeArguments, value)

		if st.Member != "" {
			st.Member = fill.Substitute(st.Member, value.First)
			if st.Member == "" { // the member is unknown, and may not be an affected node
				st.Risky = st.Risky || st.Impact != diagnosis.ImpactStop
				st.Impact = ""
			}
		}
	}
	return out
}
