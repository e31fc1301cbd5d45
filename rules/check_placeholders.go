package rules

import (
	"maps"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/rules/fill"
)

// suppliedNames returns the first part of each placeholder that zlog supplies, such as "node" for {node.datadir}.
func suppliedNames(contexts []fill.Reference) []string {
	var names []string
	for _, context := range contexts {
		for _, entry := range context.Entries {
			head, _, _ := strings.Cut(strings.TrimPrefix(entry.Name, "."), ".")
			textutil.AppendUnique(&names, head)
		}
	}
	return names
}

// warnOnly lists the supplied names whose misspellings passed "rules check" in a released version, and so still must.
var warnOnly = []string{"configuration", "datadir", "dial", "identity", "stopped-voters"}

// Misspellings returns the placeholders that nothing can fill, and that resemble one that something can. Any other
// unknown placeholder is a value for the reader to supply. A rule with a misspelling still loads.
func (s *Set) Misspellings(contexts []fill.Reference) (errs, warnings ValidationErrors) {
	supplied := suppliedNames(contexts)
	check := func(p position, id string, known map[string]bool, texts ...string) {
		for _, name := range fill.Names(strings.Join(texts, " ")) {
			head, part, _ := strings.Cut(strings.TrimPrefix(name, "."), ".")
			if known[head+"."] && part != "" { // a match whose captures are all known
				part, _, _ = strings.Cut(part, ".")
				head += "." + part
			}
			if known[head] || slices.Contains(supplied, head) || strings.HasPrefix(name, fieldPrefix) {
				continue
			}

			names := slices.Concat(textutil.SortedKeys(known), supplied)
			i := slices.IndexFunc(names, func(want string) bool { return isTypoOf(head, want) })
			if i < 0 {
				continue
			}

			want := names[i]
			list := &errs
			if !known[want] && slices.Contains(warnOnly, want) {
				list = &warnings
			}
			list.add(p, id, "unknown placeholder {%s}; did you mean {%s}?", name, strings.Replace(name, head, want, 1))
		}
	}

	for _, sig := range s.Signatures {
		known := map[string]bool{}
		for _, c := range sig.Capture {
			known[c.Name] = true
		}
		for i := range sig.Texts {
			addWords(known, sig.Texts[i].Values...)
		}
		check(sig.pos, sig.ID, known, signatureTexts(sig)...)
	}

	for _, dg := range s.Diagnoses {
		check(dg.pos, dg.ID, s.boundNames(dg), diagnosisTexts(dg)...)
	}
	return errs, warnings
}

// boundNames returns the names that any variant of a diagnosis binds. A match of signatures also has "MATCH.CAPTURE"
// for each capture, and "MATCH.". checkFactUses covers the matches of facts.
func (s *Set) boundNames(dg *Diagnosis) map[string]bool {
	names := newScope()
	ofFact := map[string]bool{}
	known := map[string]bool{}
	for i := range dg.When {
		for k := range dg.When[i].Clauses {
			clause := &dg.When[i].Clauses[k]
			names.add(clause)
			for _, id := range slices.Concat(clause.See, clause.Maybe) {
				sig := s.byID[id]
				known[clause.As+"."] = true
				ofFact[clause.As+"."] = ofFact[clause.As+"."] || sig == nil
				for i := 0; sig != nil && i < len(sig.Capture); i++ {
					known[clause.As+"."+sig.Capture[i].Name] = true
				}
			}
		}
	}

	maps.DeleteFunc(known, func(name string, _ bool) bool { return ofFact[name] })
	maps.Copy(known, names.all())
	return known
}

// signatureTexts returns the texts of sig that may contain placeholders.
func signatureTexts(sig *Signature) []string {
	return append(stepTexts(sig.Steps.Get()),
		sig.Meaning.Get(), sig.ResolvedMeaning, sig.Headline, sig.ResolvedHeadline)
}

// diagnosisTexts returns the texts of dg that may contain placeholders.
func diagnosisTexts(dg *Diagnosis) []string {
	texts := slices.Concat(stepTexts(dg.Remedy.Get()), dg.Labels.values(), dg.RemedySummary,
		[]string{dg.Summary, dg.ResolvedSummary, dg.Cause, dg.Headline, dg.ResolvedHeadline})
	for _, c := range dg.Confirm.Get() {
		texts = append(texts, c.Command, c.Expect)
	}
	for i := range dg.When {
		v := &dg.When[i]
		texts = append(texts, v.Summary, v.ResolvedSummary, v.Headline, v.ResolvedHeadline)
	}
	return texts
}

func stepTexts(steps []RemediationStep) []string {
	var texts []string
	for _, st := range steps {
		texts = append(texts, st.Do, st.Command, st.RunOn, st.Warning, st.Member, st.LastResort)
		texts = append(texts, st.Case, st.Write, st.Expect)
		texts = append(texts, st.With.values()...)
	}
	return texts
}

// isTypoOf reports whether a name differs from a longer word only in case, or by one letter that is added, missing,
// replaced or swapped with the next. Short names and plurals differ that little on purpose.
func isTypoOf(name, word string) bool {
	const minLetters, minLettersToReplace = 4, 6
	if len(word) < minLetters || strings.HasSuffix(word, ".") || name == word+"s" || word == name+"s" {
		return false
	}

	a, b := strings.ToLower(name), strings.ToLower(word)
	for a != "" && b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for a != "" && b != "" && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}

	// Only the parts that differ are left.
	switch {
	case len(a) == 1 && len(b) == 1: // a letter was replaced
		return len(word) >= minLettersToReplace
	case len(a) == 2 && len(b) == 2: // two letters may have been swapped
		return a[0] == b[1] && a[1] == b[0]
	default: // a letter may be added or missing
		return len(a)+len(b) <= 1
	}
}
