package textutil

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// proseWord matches a word with the space after it. Quoted text is part of one word, so that it never changes.
	proseWord = regexp.MustCompile("(?:\"[^\"]*\"|`[^`]*`|\\([^)]*\\)|\\S)+\\s*")
	// stillTrue matches a sentence about the logs themselves, a requirement, or the time since the incident.
	stillTrue = regexp.MustCompile(
		`^The (error|message) |\b(requires|must|since|now|shows?|says?|means|suggests|recovered)\b`)

	irregularPast = strings.Fields("was were had could Could did became began fell found gave got kept left lost " +
		"made met ran saw sent shut took went wrote")
	determiners      = strings.Fields("a an the every each its their no new of so")
	beforeInfinitive = strings.Fields("not to may must can cannot could will would")
)

var pastAuxiliaries = map[string]string{
	"cannot": "could not", "Cannot": "Could not", "is": "was", "are": "were", "has": "had", "have": "had",
	"does": "did", "do": "did",
}

var conjunctions = []string{
	"after", "and", "because", "before", "but", "if", "or", "so", "that", "until", "when", "which", "while",
}

// PastTense returns a title in the past tense, or unchanged if it has a verb that cannot be changed safely.
func PastTense(title string) string {
	past, ok := pastSentence(splitClauses(proseWord.FindAllString(title, -1)))
	if ok && !stillTrue.MatchString(title) {
		return past
	}
	return title
}

// bareWord returns a match of proseWord without its punctuation.
func bareWord(w string) string { return strings.TrimRight(w, " \n.,;:") }

// splitClauses splits a sentence before each conjunction. Without a comma, "and" and "or" begin a clause only before a
// word that may be a verb in the present tense.
func splitClauses(words []string) (clauses [][]string) {
	start := 0
	for i := 1; i < len(words)-1; i++ {
		w, before := bareWord(words[i]), words[i-1]
		followsComma := strings.HasSuffix(before, ", ")
		canJoinNouns := (w == "and" || w == "or") && !followsComma
		joinsNouns := canJoinNouns && !strings.HasSuffix(bareWord(words[i+1]), "s")
		joinsClauses := slices.Contains(conjunctions, w) && !joinsNouns
		if joinsClauses || strings.HasSuffix(before, "; ") {
			clauses, start = append(clauses, words[start:i]), i
		}
		// An error or a comparison with the general case keeps its tense, so it counts as one word.
		opensComparison := w == "as" && followsComma
		if strings.HasSuffix(before, ": ") || opensComparison {
			return append(clauses, slices.Concat(words[start:i], []string{strings.Join(words[i:], "")}))
		}
	}
	return append(clauses, words[start:])
}

// pastSentence joins clauses with their auxiliary verbs in the past tense. It fails if one has another verb in the
// present tense. A relative clause agrees with either tense.
func pastSentence(clauses [][]string) (string, bool) {
	var out []string
	for _, clause := range clauses {
		if len(clause) == 0 || clause[0] == "that " || clause[0] == "which " {
			out = append(out, clause...)
			continue
		}
		clause = slices.Clone(clause)
		for i := range clause {
			w := bareWord(clause[i])
			isInfinitive := i > 0 && slices.Contains(beforeInfinitive, bareWord(clause[i-1]))
			if past := pastAuxiliaries[w]; past != "" && !isInfinitive {
				clause[i] = past + clause[i][len(w):]
			}
		}
		if !isPastClause(clause) {
			return "", false
		}
		out = append(out, clause...)
	}
	return strings.Join(out, ""), true
}

// isPastClause reports whether the first recognizable verb of a clause is in the past tense.
func isPastClause(clause []string) bool {
	for i := range clause {
		w, _, _ := strings.Cut(bareWord(clause[i]), " ")
		isAdjective := i == 0 || slices.Contains(determiners, strings.ToLower(bareWord(clause[i-1])))
		switch {
		case pastAuxiliaries[w] != "":
			return false
		case slices.Contains(irregularPast, w), strings.HasSuffix(w, "ed") && !isAdjective:
			return true
		}
	}
	return false
}
