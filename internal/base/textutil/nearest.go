package textutil

import (
	"iter"

	"github.com/agnivade/levenshtein"
)

// maxEdits is the largest edit distance at which a word counts as a misspelling of another.
const maxEdits = 2

// ClosestSpelling returns the candidate that word is most likely a misspelling of, or "" if none is close. Of equally
// close candidates it returns the first in lexical order.
func ClosestSpelling(word string, candidates iter.Seq[string]) string {
	best, least := "", maxEdits+1
	for c := range candidates {
		if max(len(word), len(c))-min(len(word), len(c)) > maxEdits {
			continue // also bounds the cost of a very long word
		}
		edits := levenshtein.ComputeDistance(word, c)
		winsTie := edits == least && best != "" && c < best
		if edits < least || winsTie {
			best, least = c, edits
		}
	}
	return best
}
