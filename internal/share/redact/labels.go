package redact

import (
	"slices"
	"strings"
	"unicode/utf8"

	"zlog/internal/data/diagnosis"
)

// A label is a name in the wrapper of a line: a host, container, pod, namespace or unit. It is private whether or not
// it becomes the name of a node.

// DeclareLabels declares the labels that the parser found in the sources of res. namesIn returns the names that a step
// may derive from a label, such as the deployment of a pod. Call DeclareLabels after DeclareNodes and before learning.
func (r *Redactor) DeclareLabels(res *diagnosis.Result, namesIn func(label string) []string) {
	if r.mode < Standard {
		return
	}

	for i := range res.Sources {
		source := &res.Sources[i]
		r.noteDerivedNames(fileStem(source.Name), namesIn) // a log may be named after its pod
		for j := range source.Streams {
			stream := &source.Streams[j]
			r.declareLabel(r.labelClass(stream.Wrapper), stream.Host)
			r.noteDerivedNames(stream.Host, namesIn)
		}
		for _, lines := range source.Pods {
			r.declareLabel(r.classAtLevel(Namespace), lines.Namespace)
			r.declareLabel(r.classAtLevel(Pod), lines.Pod)
			r.noteDerivedNames(lines.Pod, namesIn)
		}
	}

	for i := range res.Nodes {
		r.declareLabel(Word, strings.TrimSuffix(res.Nodes[i].CustomUnit, ".service"))
	}
}

func (r *Redactor) declareLabel(c Class, label string) {
	for from, to := range r.unknownWords(label) {
		r.Declare(c, label[from:to])
	}
}

// labelClass returns the class of the label by which a wrapper names its streams.
func (r *Redactor) labelClass(wrapper string) Class {
	switch {
	case slices.Contains([]string{"kubectl", "stern"}, wrapper):
		return r.classAtLevel(Pod)
	case diagnosis.WrapperNamesHost(wrapper):
		return Host
	}
	return Node
}

// classAtLevel returns c, or Word if the level would keep the values of class c.
func (r *Redactor) classAtLevel(c Class) Class {
	if c.minMode() > r.mode {
		return Word
	}
	return c
}

// redactPrefixLabels replaces the labels in a collector's prefix that name no stream, such as a pod's container.
func (r *Redactor) redactPrefixLabels(prefix string) string {
	sp := splicer{src: prefix}
	for from, to := range r.unknownWords(prefix) {
		word := prefix[from:to]
		if !mayBeInDate(word, prefix[to:]) && (r.mode >= Strict || r.looksLikeName(word)) {
			sp.replace(from, to, r.replaceValue(wordClass(word), word))
		}
	}
	return sp.finish()
}

// mayBeInDate reports whether word, which precedes rest, may be a number, or a weekday, month or zone in any language.
func mayBeInDate(word, rest string) bool {
	length := utf8.RuneCountInString(word)
	if isDigit(word[0]) || length <= len("Sun") {
		return true
	}
	beforeDay := slices.Contains([]int{1, 2}, digitsEnd(strings.TrimLeft(rest, ". "), 0))
	return length <= len("avril") && (beforeDay || strings.ToUpper(word) == word)
}
