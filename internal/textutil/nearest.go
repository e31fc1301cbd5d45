package textutil

import "iter"

// maxEdits is the largest edit distance at which a word counts as a misspelling of another.
const maxEdits = 2

// Nearest returns the candidate that word is most likely a misspelling of, or "" if none is close. Of equally close
// candidates it returns the first in lexical order.
func Nearest(word string, candidates iter.Seq[string]) string {
	best, least := "", maxEdits+1
	for c := range candidates {
		if edits := distance(word, c); edits < least || edits == least && best != "" && c < best {
			best, least = c, edits
		}
	}
	return best
}

// distance returns the Levenshtein distance over bytes, or maxEdits+1 if it is greater than maxEdits.
func distance(a, b string) int {
	if max(len(a), len(b))-min(len(a), len(b)) > maxEdits {
		return maxEdits + 1
	}
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := 1; i <= len(a); i++ {
		diag, least := row[0], i
		row[0] = i
		for j := 1; j <= len(b); j++ {
			cost := diag
			if a[i-1] != b[j-1] {
				cost++
			}
			diag = row[j]
			row[j] = min(cost, row[j]+1, row[j-1]+1)
			least = min(least, row[j])
		}
		if least > maxEdits {
			return maxEdits + 1
		}
	}
	return min(row[len(b)], maxEdits+1)
}
