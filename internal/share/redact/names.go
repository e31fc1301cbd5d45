package redact

import (
	"iter"
	"strings"
	"unicode"

	"zlog/internal/base/textutil"
)

// A name can be any text, such as "anna@acme.com (Anna Lindqvist)". It gets one alias where it appears in full, and its
// distinctive words are replaced where they appear alone.

// isChosenName reports whether values of class c are names that may contain the name of a person.
func (c Class) isChosenName() bool {
	return c.isPersonal() || c == Tunneler || c == Client || c == Service || c == Name
}

// distinctiveWords iterates over the runs of letters in s that are not in the dictionary.
func (r *Redactor) distinctiveWords(s string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for word := range strings.FieldsFuncSeq(s, func(c rune) bool { return !unicode.IsLetter(c) }) {
			if len(word) >= minSearchBytes && !r.isCommonCompound(word) && !yield(word) {
				return
			}
		}
	}
}

// indexName records the words of a name, and the name itself if a pattern could match only a part of it.
func (r *Redactor) indexName(name string) {
	if isGeneratedID(name) {
		return
	}

	distinctive := false
	for word := range r.distinctiveWords(name) {
		r.nameWords[strings.ToLower(word)] = true
		distinctive = true
	}

	// A value made of common words, or a word with punctuation around it, could match the fixed text of a message.
	inner := strings.TrimFunc(name, func(c rune) bool { return !textutil.IsLetterOrDigit(c) })
	if distinctive && !looksLikeHost(inner) {
		r.compoundIndex.add(lowerASCII(name))
	}
}

// hasNameWord reports whether s contains a distinctive word of a known name.
func (r *Redactor) hasNameWord(s string) bool {
	if r.learning || r.learningWorker { // the set is incomplete, and another goroutine may be adding to it
		return false
	}
	for word := range r.distinctiveWords(s) {
		if r.nameWords[strings.ToLower(word)] {
			return true
		}
	}
	return false
}

// redactCompoundNames replaces the known names that have spaces or punctuation. It must precede any pattern, which
// would replace an address within such a name and leave the rest unrecognizable.
func (r *Redactor) redactCompoundNames(s string) string {
	if r.mode < Standard {
		return s
	}
	return r.redactIndexed(&r.compoundIndex, s)
}
