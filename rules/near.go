package rules

import "strings"

// ClosestSignature returns the signature whose message best fits a fragment, which may be truncated at either end or
// typed from memory. It returns nil if no message is close enough, or if several signatures are equally close.
func (s *Set) Near(piece string) *Signature {
	asked := wordsOf(piece)
	if len(asked) < leastWords {
		return nil
	}
	var best *Signature
	most, as := 0.0, 0
	for _, sig := range s.Signatures {
		for _, text := range sig.says() {
			has := wordsOf(text)
			n := inARow(asked, has)
			if n < leastWords {
				continue
			}
			of := float64(n) / float64(len(has))
			score := float64(n) / float64(len(asked)) // most of the fragment matches
			if n > leastWords {
				score = max(score, of) // or most of the message does
			}
			if score < leastShare {
				continue
			}
			score += float64(n)/1000 + of/10_000
			switch {
			case score > most:
				best, most, as = sig, score, 1
			case score == most && sig != best:
				as++
			}
		}
	}
	if as > 1 {
		return nil
	}
	return best
}

// messages returns the message and error texts that a signature matches.
func (sig *Signature) says() []string {
	var out []string
	for i := range sig.Texts {
		out = append(out, sig.Texts[i].Text)
	}
	for i := range sig.When {
		for _, f := range sig.When[i].Fields {
			if (f.Field == "msg" || f.Field == "error") && f.Text != "" && f.Op != OpRegex && f.Op != OpNot {
				out = append(out, f.Text)
			}
		}
	}
	return out
}

const (
	leastWords = 3
	leastShare = 0.7
)

// splitWords returns the words of text in lowercase. A variable part becomes "".
func wordsOf(text string) []string {
	words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return strings.ContainsRune(" \t\"'`:,;()[]{}=", r) })
	for i, w := range words {
		if strings.Contains(w, "%") || w == "…" || w == "..." {
			words[i] = ""
		}
	}
	return words
}

// longestCommonRun returns the length of the longest run of words that both piece and text contain. The last word of
// piece may be truncated.
func inARow(piece, text []string) int {
	row, most := make([]int, len(text)+1), 0
	for i, x := range piece {
		for j := len(text); j > 0; j-- {
			switch w := text[j-1]; {
			case w == "":
				row[j] = row[j-1]
			case w == x || i == len(piece)-1 && len(x) > 1 && strings.HasPrefix(w, x):
				row[j] = row[j-1] + 1
			default:
				row[j] = 0
			}
			most = max(most, row[j])
		}
	}
	return most
}
