package textutil

import (
	"slices"
	"strings"
)

var pastAuxiliaries = map[string]string{
	"cannot": "could not", "Cannot": "Could not", "is": "was", "are": "were", "has": "had", "have": "had",
	"does": "did", "do": "did",
}

var conjunctions = []string{
	"after", "and", "because", "before", "but", "if", "or", "so", "that", "until", "when", "which", "while",
}

// PastTense returns a title with its auxiliary verb in the past tense. The error after a colon stays as it is. So does
// a title with a conjunction, which may have a second verb that would no longer agree.
func PastTense(title string) string {
	clause, _, _ := strings.Cut(title, ": ")
	words := strings.Split(clause, " ")
	i := slices.IndexFunc(words, func(w string) bool { return pastAuxiliaries[w] != "" })
	if i < 0 || strings.ContainsAny(clause, `",;`) ||
		slices.ContainsFunc(words, func(w string) bool { return slices.Contains(conjunctions, w) }) {
		return title
	}
	words[i] = pastAuxiliaries[words[i]]
	return strings.Join(words, " ") + title[len(clause):]
}
