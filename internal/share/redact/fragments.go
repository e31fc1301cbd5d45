package redact

import (
	"slices"

	"zlog/internal/data/diagnosis"
)

// A finding's text and steps can have a part of a value that its evidence loses as a whole, such as the namespace in
// POD_NAMESPACE. That part was never learned as a value.

var fragmentPattern = newLazyRegexp(`[\pL\pN]+(?:-[\pL\pN]+)*`)

// fragmentsOf returns the words that redaction removes from the evidence of d, except common words, the names of
// nodes, and the values that are replaced anyway.
func (r *Redactor) fragmentsOf(d *diagnosis.Diagnosis) map[string]bool {
	if r.mode < Standard {
		return nil
	}
	fragments := map[string]bool{}
	for _, e := range d.Evidence {
		kept := map[string]bool{}
		for _, word := range fragmentPattern.get().FindAllString(r.redactClipped(e.Text), -1) {
			kept[word] = true
		}
		for _, word := range fragmentPattern.get().FindAllString(e.Text, -1) {
			if kept[word] || r.aliases.find(word) != nil || slices.Contains(r.serverNames, word) {
				continue
			}
			for range r.unknownWords(word) {
				fragments[word] = true
			}
		}
	}
	return fragments
}

// DeclareWrapperValues tells r the units, pods and namespaces that the steps of res may name. They come from the
// wrappers of lines, which evidence omits, so their unknown words count as fragments of every finding.
func (r *Redactor) DeclareWrapperValues(res *diagnosis.Result) {
	if r.mode < Standard {
		return
	}
	r.wrapperWords = map[string]bool{}
	declare := func(value string) {
		for _, word := range fragmentPattern.get().FindAllString(value, -1) {
			for range r.unknownWords(word) {
				r.wrapperWords[word] = true
			}
		}
	}
	for i := range res.Nodes {
		declare(res.Nodes[i].CustomUnit)
	}
	for i := range res.Sources {
		for _, lines := range res.Sources[i].Pods {
			declare(lines.Namespace + " " + lines.Pod)
		}
	}
}

// redactFragments replaces in s, which is otherwise redacted, the fragments of the finding that it belongs to.
func (r *Redactor) redactFragments(s string) string {
	if len(r.fragments) == 0 && len(r.wrapperWords) == 0 {
		return s
	}
	return fragmentPattern.get().ReplaceAllStringFunc(s, func(word string) string {
		if !r.fragments[word] && !r.wrapperWords[word] {
			return word
		}
		return r.replaceValue(Word, word)
	})
}
