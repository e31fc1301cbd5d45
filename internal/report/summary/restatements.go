package summary

import (
	"slices"
	"strings"
	"unicode"

	"zlog/internal/base/generic"
)

var (
	// fillerWords add nothing to what a sentence states.
	fillerWords = strings.Fields("a an the this its their s is are was were has have had been be do does did of")
	// backReferences open a sentence that needs the one before it.
	backReferences = strings.Fields("It Its They Their These Those Both Each")
)

// withoutRestatements drops the sentences of a paragraph that say only what one of the shown texts does. It never
// empties the paragraph, because some views have nothing else.
func withoutRestatements(text string, shown []string) string {
	sentences := splitSentences(text)
	var kept []string
	for i, sentence := range sentences {
		isReferredTo := i+1 < len(sentences) && refersBack(sentences[i+1])
		if isReferredTo || !slices.ContainsFunc(shown, func(other string) bool { return restates(sentence, other) }) {
			kept = append(kept, sentence)
		}
	}
	if len(kept) == 0 {
		return text
	}
	return strings.TrimSpace(strings.Join(kept, ""))
}

func refersBack(sentence string) bool {
	first, _, _ := strings.Cut(sentence, " ")
	return slices.Contains(backReferences, first)
}

// restates reports whether other has every significant word of a sentence.
func restates(sentence, other string) bool {
	known := significantWords(other)
	return generic.Every(significantWords(sentence), func(word string) bool { return slices.Contains(known, word) })
}

var inability = strings.NewReplacer("could not", "cannot", "failed to", "cannot", "unable to", "cannot")

func significantWords(text string) []string {
	isSeparator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	words := strings.FieldsFunc(inability.Replace(strings.ToLower(text)), isSeparator)
	return slices.DeleteFunc(words, func(word string) bool { return slices.Contains(fillerWords, word) })
}
