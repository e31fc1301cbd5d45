package rules

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// ClosestSignature returns the signature whose message best fits a fragment, which may be truncated at either end or
// typed from memory. It returns nil if no message is close enough, or if several signatures are equally close.
func (s *Set) ClosestSignature(piece string) *Signature {
	words := splitWords(piece)
	if len(words) < minCommonWords {
		return nil
	}

	var best *Signature
	bestScore, ties := 0.0, 0
	for _, sig := range s.Signatures {
		for _, text := range sig.messages() {
			message := splitWords(text)
			common := longestCommonRun(words, message).words
			if common < minCommonWords {
				continue
			}

			messageShare := float64(common) / float64(len(message))
			score := float64(common) / float64(len(words)) // most of the fragment matches
			if common > minCommonWords {
				score = max(score, messageShare) // or most of the message does
			}
			if score < minCommonShare {
				continue
			}

			score += float64(common)/1000 + messageShare/10_000
			switch {
			case score > bestScore:
				best = sig
				bestScore = score
				ties = 1
			case score == bestScore && sig != best:
				ties++
			}
		}
	}

	if ties > 1 {
		return nil
	}
	return best
}

// messages returns the message and error texts that a signature spells out.
func (sig *Signature) messages() []string {
	var out []string
	for i := range sig.Texts {
		out = append(out, sig.Texts[i].Text)
	}
	for i := range sig.When {
		for _, f := range sig.When[i].ownFields() {
			isMessage := f.Field == "msg" || f.Field == "error"
			isSpelledOut := f.Text != "" && f.Op != OpRegex && f.Op != OpNot
			if isMessage && isSpelledOut {
				out = append(out, f.Text)
			}
		}
	}
	return out
}

const (
	minCommonWords = 3
	minCommonShare = 0.7
)

// splitWords returns the words of text in lowercase. A variable part becomes "".
func splitWords(text string) []string {
	words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool {
		return strings.ContainsRune(" \t\"'`:,;()[]{}=", r)
	})

	for i, w := range words {
		if strings.Contains(w, "%") || w == "…" || w == "..." {
			words[i] = ""
		}
	}
	return words
}

// A commonRun is a run of words that a piece of text shares with a message.
type commonRun struct {
	words    int  // not counting the message's variable parts
	from, to int  // its position among the words of the piece
	isCut    bool // the piece ends inside the last word
}

// longestCommonRun returns the longest run of words that both piece and text contain. The last word of piece may be
// truncated.
func longestCommonRun(piece, text []string) (longest commonRun) {
	row := make([]commonRun, len(text)+1)
	for i, word := range piece {
		mayBeTruncated := i == len(piece)-1 && len(word) > 1
		for j := len(text); j > 0; j-- {
			run := row[j-1]
			if run.to == 0 {
				run.from = i
			}
			run.to = i + 1

			switch w := text[j-1]; {
			case w == "":
			case w == word, mayBeTruncated && strings.HasPrefix(w, word):
				run.words++
				run.isCut = w != word
			default:
				run = commonRun{}
			}

			row[j] = run
			if run.words > 0 && run.words >= longest.words {
				longest = run
			}
		}
	}
	return longest
}

// minSimilarLen is how many literal characters a sentence or a cause's text needs to suggest its rule.
const minSimilarLen = 24

// SimilarSignature returns the one signature of a program that has a message whose first sentence is in text, or a
// cause that quotes a part of it. Case is ignored, since releases reword their messages. It returns nil otherwise.
func (s *Set) SimilarSignature(text, program string) (found *Signature) {
	text = strings.ToLower(text)
	occurs := func(message string) bool {
		sentence, _, _ := strings.Cut(message, ". ")
		t := Text{Text: strings.ToLower(sentence)}
		// Many unrelated messages end in the same generic error.
		return t.literalLen() >= minSimilarLen && containsParts(text, t.literalParts(), false) &&
			s.InnermostReason(sentence) == nil
	}
	quotes := func(c Cause) bool {
		return slices.ContainsFunc(c.ConfirmedBy, occurs) || c.If != nil && slices.ContainsFunc(c.If.Text, occurs)
	}

	for _, sig := range s.Signatures {
		if sig.Bug != nil || sig.Severity == diagnosis.Info || !s.canAppearIn(sig.Program, program) {
			continue
		}
		if slices.ContainsFunc(sig.messages(), occurs) || slices.ContainsFunc(sig.Causes.Get(), quotes) {
			if found != nil {
				return nil
			}
			found = sig
		}
	}
	return found
}
