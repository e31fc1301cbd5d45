package rules

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/logic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// This file translates, when a rule is loaded, the other ways in which rule files can state the conditions of causes
// and steps. The engine knows only a cause with its `if`, and a step with its `for` and its purpose.

// formerQuestions has, for each value of `finds`, the shared cause that the step is for.
var formerQuestions = map[string]SharedCause{
	"reason": ErrorUnknown, "peer-reason": PeerErrorUnknown, "running": Stopped, "recovery": "not " + Resolved,
}

// The IDs of the causes that a step has if it tests the line itself, with a key or with its opening words.
const (
	ownCause     = "its-own-condition"
	openingCause = "its-opening-words"
)

// upgrade moves the former conditions of a cause into its `if`.
func (c *Cause) upgrade() {
	rest, texts := cutOpeningCondition(c.Cause, ": ")
	if c.Stage == "" && c.Assumes == "" && texts == nil {
		return
	}

	c.If = copyOf(c.If)
	if len(c.If.Text) == 0 {
		c.Cause = rest
		c.If.Text = texts
	}
	c.If.State = append(c.If.State, formerStates(c.Stage, c.Assumes)...)
	c.Stage, c.Assumes = "", ""
}

// upgradeConditions moves the former conditions of a step into its `for`.
func (s *RemediationStep) upgradeConditions() {
	hasOnlyFormerKeys := s.Purpose == "" && len(s.For) == 0
	s.For = append(s.For, formerStates(s.Stage, s.Assumes)...)
	if s.Finds != "" {
		s.For = append(s.For, string(cmp.Or(formerQuestions[s.Finds], SharedCause(s.Finds))))
	}
	if s.Always {
		s.For = append(s.For, string(AnyCause))
	}

	own := Cause{ID: ownCause, If: &Precondition{}, ConfirmedBy: s.ConfirmedBy}
	if pre := s.If; pre != nil {
		own.If.Text = pre.Text
		own.If.NotText = pre.NotText
		own.If.Field = pre.Field
		pre.Text = nil
		pre.NotText = nil
		pre.Field = nil
	}

	if rest, texts := cutOpeningCondition(s.Do, ", "); texts != nil && len(own.If.Text) == 0 {
		s.Do = Capitalize(rest)
		s.For = append(s.For, openingCause)
		s.Causes = append(s.Causes, Cause{ID: openingCause, If: &Precondition{Text: texts}})
	}
	if len(own.ConfirmedBy) > 0 || own.If.phrase() != "" {
		s.For = append(s.For, ownCause)
		s.Causes = append(s.Causes, own)
	}

	s.Translated = hasOnlyFormerKeys && len(s.For) > 0
}

// A stepList is a kind of list of steps.
type stepList int

const (
	lineAdvice     stepList = iota // of a signature or a reason
	procedureSteps                 // of a diagnosis, a fault or a recipe
)

// keepsPlace reports whether a step stays where it was written although its cause is confirmed. The former conditions
// only select a step, except that `if` and `confirmed-by` move it forward in the advice for a line.
func (l *LineContext) keepsPlace(st *RemediationStep, kind stepList) bool {
	own := st.cause(ownCause)
	if !st.Translated || kind == procedureSteps || own == nil {
		return st.Translated
	}
	truth, _ := l.judgeCause(own)
	return truth != logic.Yes
}

func formerStates(stage, assumes string) (states []string) {
	if stage != "" {
		states = append(states, stage+stageSuffix)
	}
	if assumes != "" {
		states = append(states, assumes)
	}
	return states
}

// withStepsAfterRecovery returns steps, with others taking their place once the problem is resolved.
func withStepsAfterRecovery(steps, after []RemediationStep) []RemediationStep {
	for i := range steps {
		steps[i].For = append(steps[i].For, string("not "+Resolved))
	}
	for i := range after {
		after[i].For = append(after[i].For, string(Resolved))
		after[i].Purpose = diagnosis.ToInvestigate
		after[i].Translated = true
	}
	return append(steps, after...)
}

// upgradeSteps moves `after-recovery` and `prevention` into the remedy, where they replace what is there for them.
func (dg *Diagnosis) upgradeSteps() {
	if after := dg.AfterRecovery.Get(); len(after) > 0 {
		dg.Remedy.set(withStepsAfterRecovery(dg.Remedy.Get(), after))
	}
	if dg.Prevention != "" {
		prevents := func(st RemediationStep) bool { return st.Purpose == diagnosis.ToPrevent }
		advice := RemediationStep{Do: dg.Prevention, Purpose: diagnosis.ToPrevent}
		dg.Remedy.set(append(slices.DeleteFunc(dg.Remedy.Get(), prevents), advice))
	}

	dg.AfterRecovery = Lazy[[]RemediationStep]{}
	dg.Prevention = ""
}

// inheritLaterSteps completes the override n, if its remedy does not say which steps are for a resolved incident. Such
// a remedy replaces only the repair, so the inherited steps that find the cause and that prevent it remain.
func (dg *Diagnosis) inheritLaterSteps(inherited []RemediationStep, n *yaml.Node) {
	remedy := mappingValue(n, "remedy")
	if remedy == nil || len(inherited) == 0 {
		return
	}

	steps := dg.Remedy.Get()
	count := 1 // a single step needs no list
	if remedy.Kind == yaml.SequenceNode {
		count = len(remedy.Content)
	}
	written := steps[:min(count, len(steps))] // upgradeSteps appends the others
	if slices.ContainsFunc(written, func(st RemediationStep) bool { return st.Purpose != "" || st.isFor(Resolved) }) {
		return
	}

	var kept []RemediationStep
	for _, st := range inherited {
		prevents := st.Purpose == diagnosis.ToPrevent
		switch {
		case st.Risky, prevents && mappingValue(n, "prevention") != nil:
		case prevents && st.Command == "" && st.Recipe == "":
			kept = append(kept, st)
		case mappingValue(n, "after-recovery") != nil:
		case prevents, st.Purpose == diagnosis.ToInvestigate, st.isFor(Resolved):
			textutil.AppendUnique(&st.For, string(Resolved))
			kept = append(kept, st)
		}
	}
	if len(kept) == 0 {
		return
	}

	for i := range written {
		textutil.AppendUnique(&written[i].For, string("not "+Resolved))
	}
	dg.Remedy.set(append(steps, kept...))
}

// quoteOpening and ifOpening match opening words that are a condition: "`EOF`: the peer hung up", "With `EOF`, …".
// keptOpening matches those that also belong to the sentence.
var (
	quoteOpening = textutil.LazyRegexp("^(?:[Ww]ith |[Ff]or )?((?:`[^`]+`(?: \\([^)]*\\))?(?:, or |, | or )?)+)(: |, )")
	ifOpening    = textutil.LazyRegexp(
		"^If (?:the text|the line|the reason|it|`error`) (?:says|has|is|speaks of|ends in) " +
			"(`[^`]+`(?:(?:, or |, | or )`[^`]+`)*)(, )",
	)
	keptOpening = textutil.LazyRegexp("^with (`[^`]+`)[^:]*(: )")
	backquoted  = textutil.LazyRegexp("`([^`]+)`")
)

// cutOpeningCondition returns the log texts that the opening words of a sentence quote, if those end in separator, and
// the sentence without them.
func cutOpeningCondition(sentence, separator string) (rest string, texts []string) {
	if !strings.Contains(sentence, "`") {
		return sentence, nil
	}

	for _, form := range []*regexp.Regexp{quoteOpening(), ifOpening(), keptOpening()} {
		m := form.FindStringSubmatch(sentence)
		if m == nil || m[2] != separator {
			continue
		}

		for _, quote := range backquoted().FindAllStringSubmatch(m[1], -1) {
			texts = append(texts, quote[1])
		}
		if form == keptOpening() {
			return sentence, texts
		}
		return sentence[len(m[0]):], texts
	}
	return sentence, nil
}
