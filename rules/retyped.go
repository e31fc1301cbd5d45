package rules

import (
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
)

// minCopiedWords is the length of a run of words that two unrelated messages rarely share.
const minCopiedWords = 6

// fillerWords are what people add to a message that they retype, and what a log puts before one.
var fillerWords = strings.Fields("a an the is was are to of for ziti error err warning warn fatal info msg")

// isCopiedIn reports whether text is a retyped or truncated copy of one of the signature's messages, rather than
// another message that shares a few words with it.
func (sig *Signature) isCopiedIn(text string) bool {
	words := splitWords(text)
	return slices.ContainsFunc(sig.messages(), func(message string) bool { return isCopy(words, splitWords(message)) })
}

// isCopy reports whether the words of piece follow those of message for long, or say nothing that message does not.
func isCopy(piece, message []string) bool {
	run := longestCommonRun(piece, message)
	if run.words < minCommonWords {
		return false
	}
	if run.words >= minCopiedWords || run.isCut {
		return true
	}

	others := piece[:run.from]
	literal := slices.DeleteFunc(slices.Clone(message), func(word string) bool { return word == "" })
	if run.words < len(literal) { // a whole message may be followed by its error
		others = slices.Concat(others, piece[run.to:])
	}
	return !slices.ContainsFunc(others, func(word string) bool { return isForeignWord(word, literal) })
}

// isForeignWord reports whether word says something that a message does not. Values, timestamps and typos say nothing.
func isForeignWord(word string, message []string) bool {
	const typedCorrectly = 2 // a typo is rarely in the first letters

	isValue := len(word) < typedCorrectly || strings.ContainsFunc(word, func(r rune) bool { return r < 'a' || r > 'z' })
	if isValue || slices.Contains(fillerWords, word) {
		return false
	}

	alike := generic.Filter(message, func(other string) bool { return strings.HasPrefix(other, word[:typedCorrectly]) })
	return textutil.ClosestSpelling(word, slices.Values(alike)) == ""
}
