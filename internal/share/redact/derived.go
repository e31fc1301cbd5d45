package redact

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// A value that is derived from a private value is private, although no line has it alone. A step cuts the deployment
// from the label of a pod, and a rule cuts the namespace from POD_NAMESPACE, which its evidence loses as a whole.

var (
	derivedNamePattern = newLazyRegexp(`[\pL\pN]+(?:[-_.]+[\pL\pN]+)*`)
	fragmentPattern    = newLazyRegexp(`[\pL\pN]+(?:-[\pL\pN]+)*`)
)

// noteDerivedNames records the names that a step may derive from label.
func (r *Redactor) noteDerivedNames(label string, namesIn func(string) []string) {
	for _, name := range namesIn(label) {
		if name != label && !r.isGenericName(name, true) {
			r.derivedFrom[name] = append(r.derivedFrom[name], label)
		}
	}
}

// redactDerivedNames replaces in s the names that were derived from private labels. It must precede other replacements,
// which could take a part of such a name and leave the rest.
func (r *Redactor) redactDerivedNames(s string) string {
	if len(r.derivedFrom) == 0 {
		return s
	}
	return r.replaceFilledWords(s, derivedNamePattern, func(name string) bool {
		return slices.ContainsFunc(r.derivedFrom[name], func(label string) bool {
			v := r.aliases.find(label)
			return v != nil && v.alias != "" && !r.isExempt(v.class, label)
		})
	})
}

// fragmentsOf returns the words that redaction removes from the evidence of d, and their beginnings up to any dash. It
// also returns what is left of the evidence.
func (r *Redactor) fragmentsOf(d *diagnosis.Diagnosis) (fragments map[string]bool, left string) {
	if r.mode < Standard {
		return nil, ""
	}

	fragments = map[string]bool{}
	for _, e := range d.Evidence {
		text := r.redactClipped(e.Text)
		if !isSummary(&e) {
			left += text + "\n"
		}
		kept := map[string]bool{}
		for _, word := range fragmentPattern.get().FindAllString(text, -1) {
			kept[word] = true
		}

		for _, word := range fragmentPattern.get().FindAllString(e.Text, -1) {
			if kept[word] || len(word) > maxLabelBytes {
				continue
			}
			for end := len(word); end > 0; end = strings.LastIndexByte(word[:end], '-') {
				if part := word[:end]; !kept[part] && r.isUnlearnedName(part) {
					fragments[part] = true
				}
			}
		}
	}
	return fragments, left
}

// isSummary reports whether zlog wrote the text of e, from a list or a configuration.
func isSummary(e *diagnosis.Evidence) bool { return strings.HasPrefix(e.Signature, "evidence:") }

// maxLabelBytes is the length of the longest name in DNS and Kubernetes.
const maxLabelBytes = 253

// isUnlearnedName reports whether word is neither common, nor the name of a server, nor replaced anyway.
func (r *Redactor) isUnlearnedName(word string) bool {
	for range r.unknownWords(word) {
		return r.aliases.find(word) == nil && !slices.Contains(r.serverNames, word)
	}
	return false
}

// redactFragments replaces in s, which is otherwise redacted, the fragments of the finding that it belongs to.
func (r *Redactor) redactFragments(s string) string {
	if len(r.fragments) == 0 {
		return s
	}
	return r.replaceFilledWords(s, fragmentPattern, func(word string) bool { return r.fragments[word] })
}

// replaceFilledWords replaces the private matches of pattern in s, unless a rule wrote them.
func (r *Redactor) replaceFilledWords(s string, pattern *lazyRegexp, isPrivate func(string) bool) string {
	sp := splicer{src: s}
	for _, m := range pattern.findAll(s) {
		if word := s[m[0]:m[1]]; isPrivate(word) && !r.isOwnWord(s, m[0], m[1]) {
			sp.replace(m[0], m[1], r.replaceValue(Word, word))
		}
	}
	return sp.finish()
}
