package rules

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
	"zlog/rules/fill"
)

// CaptureWarnings returns the capture names and constant values in the users' rule files that a signature's effect does
// not accept, or that a fact does not provide. Such a rule still loads.
func (s *Set) CaptureWarnings() ValidationErrors {
	return slices.DeleteFunc(s.checkCaptures(), func(w ValidationError) bool { return s.builtin[w.File] })
}

// checkCaptures compares the captures of every signature with those that its effect accepts. A name that the effect
// does not accept is no mistake if a rule uses the name, for example in a placeholder. It also compares what every
// diagnosis reads from a fact with what the fact provides.
func (s *Set) checkCaptures() ValidationErrors {
	var warnings ValidationErrors
	uses := s.findCaptureUses()
	for _, sig := range s.Signatures {
		accepted := acceptedCaptures(sig)
		for _, c := range sig.Capture {
			// Only the compiled pack has no positions for captures.
			at := cmp.Or(c.pos, position{file: sig.files[0]})
			if want, ok := accepted[c.Name]; ok {
				for _, from := range c.From {
					checkConstant(&warnings, cmp.Or(from.pos, at), sig.ID, want, from.Text, uses.testedWords)
				}
			} else if sig.Effect != "" && !s.isCaptureUsed(sig, c.Name, uses) {
				warnings.add(at, sig.ID, "effect %q does not accept capture %q, and no rule uses it%s",
					sig.Effect, c.Name, suggest(c.Name, textutil.SortedKeys(accepted)))
			}
		}
	}

	for _, dg := range s.Diagnoses {
		warnings = append(warnings, s.checkFactUses(dg)...)
	}
	return warnings.sorted(s.Files)
}

// acceptedCaptures returns the captures that zlog reads from the lines of sig, by name.
func acceptedCaptures(sig *Signature) map[string]effect.Capture {
	var list []effect.Capture
	if sig.Effect != "" {
		list = sig.Effect.Captures()
	} else if slices.ContainsFunc(sig.Capture, func(c Capture) bool { return c.Name == capture.ConnectionType }) {
		list = effect.ConnectionCaptures
	}

	byName := map[string]effect.Capture{}
	for _, c := range list {
		byName[c.Name] = c
	}
	return byName
}

// checkConstant adds a warning for each word of the constant value that want does not accept. An open vocabulary also
// accepts the words in tested.
func checkConstant(warnings *ValidationErrors, at position, id string, want effect.Capture, value string,
	tested map[string]bool,
) {
	if value == "" {
		return
	}

	words := strings.SplitN(value, " ", len(want.Words)) // none, if any value is accepted
	if want.IsList {
		words = strings.Fields(value)
	}

	for i, word := range words {
		vocabulary := want.Words[min(i, len(want.Words)-1)]
		if !slices.Contains(vocabulary.Words, word) && (!vocabulary.IsOpen || !tested[word]) {
			warnings.add(at, id, "capture %q does not accept %q%s", want.Name, word, suggest(word, vocabulary.Words))
		}
	}
}

// suggest names the accepted word that is closest to word or, if none is close, all of them.
func suggest(word string, accepted []string) hint {
	return func() string {
		if near := textutil.ClosestSpelling(word, slices.Values(accepted)); near != "" {
			return `; did you mean "` + near + `"?`
		}
		return "; use " + textutil.Or(accepted)
	}
}

// captureUses records how the diagnoses use captures.
type captureUses struct {
	// names has the names that the diagnoses mention, by the ID of each signature or fact in their clauses.
	names map[string]map[string]bool
	// testedWords has the words with which a clause's where compares a capture.
	testedWords map[string]bool
}

func (s *Set) findCaptureUses() captureUses {
	uses := captureUses{names: map[string]map[string]bool{}, testedWords: map[string]bool{}}
	for _, dg := range s.Diagnoses {
		references := diagnosisReferences(dg)
		clauses := diagnosisClauses(dg)
		var ids []string
		for i := range clauses {
			clause := &clauses[i]
			ids = slices.Concat(ids, clause.See, clause.Maybe, clause.Absent)
			for _, t := range clause.Bind {
				references = append(references, t.Name)
			}
			for _, t := range clause.Where {
				references = append(references, t.Name)
				if strings.Contains(t.Value, "$") {
					references = append(references, t.Value)
				}
				addWords(uses.testedWords, t.Value)
			}
		}

		for _, id := range ids {
			if uses.names[id] == nil {
				uses.names[id] = map[string]bool{}
			}
			addWords(uses.names[id], references...)
		}
	}
	return uses
}

// diagnosisClauses returns the clauses of all variants of dg, and those that resolve it.
func diagnosisClauses(dg *Diagnosis) []Clause {
	clauses := slices.Clone(dg.ResolvedBy)
	for i := range dg.When {
		clauses = append(clauses, dg.When[i].Clauses...)
	}
	return clauses
}

// diagnosisReferences returns the names in the placeholders, preconditions and blame of dg.
func diagnosisReferences(dg *Diagnosis) []string {
	references := fill.Names(strings.Join(diagnosisTexts(dg), " "))
	references = append(references, testedNames(dg.Remedy.Get(), dg.Causes.Get())...)
	for i := range dg.When {
		references = append(references, dg.When[i].Blame...)
	}
	return references
}

// isCaptureUsed reports whether a diagnosis, or a text or condition of a signature, refers to the capture name of sig.
func (s *Set) isCaptureUsed(sig *Signature, name string, uses captureUses) bool {
	inDiagnosis := uses.names[sig.ID][name] || sig.Effect == effect.Dial && uses.names[fact.DialFails.ID][name]
	if inDiagnosis || s.IsSubject(sig.ID, name) {
		return true
	}

	texts := append(signatureTexts(sig), sig.Remedy.Get())
	for _, c := range sig.Causes.Get() {
		texts = append(texts, c.Cause, c.ResolvedMeaning, c.Check, c.Headline)
	}

	own := map[string]bool{}
	addWords(own, fill.Names(strings.Join(texts, " "))...)
	addWords(own, testedNames(sig.Steps.Get(), sig.Causes.Get())...)
	return own[name]
}

// testedNames returns the placeholders that the preconditions of steps and causes test.
func testedNames(steps []RemediationStep, causes []Cause) []string {
	var names []string
	add := func(pre *Precondition) {
		if pre != nil {
			names = slices.Concat(names, pre.Known, pre.Unknown)
		}
	}

	for i := range steps {
		add(steps[i].If)
	}
	for i := range causes {
		add(causes[i].If)
	}
	return names
}

// addWords adds the names in texts to set. "$link.from" has the names "link" and "from".
func addWords(set map[string]bool, texts ...string) {
	isSeparator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '-' && r != '_' }
	for _, text := range texts {
		for word := range strings.FieldsFuncSeq(text, isSeparator) {
			set[word] = true
		}
	}
}
