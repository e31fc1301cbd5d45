package query

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
)

// plainWord matches a search term that may be misspelled. A term with a digit is an ID, an address or a count, of which
// a similar one is no substitute.
var plainWord = regexp.MustCompile(`^[a-zA-Z]{4,}$`)

// AsFuzzy returns q with a fuzzy term in place of each plain word, or nil if it has none.
func (q *Query) AsFuzzy() *Query {
	fuzzy := *q
	fuzzy.Terms = slices.Clone(q.Terms)
	hasWord := false
	for i, t := range q.Terms {
		if !t.IsInterpreted() && plainWord.MatchString(t.Text) {
			fuzzy.Terms[i] = fuzzyTerm(strings.ToLower(t.Text))
			fuzzy.Terms[i].Text = "~" + t.Text
			hasWord = true
		}
	}
	if !hasWord {
		return nil
	}

	fuzzy.compileHighlight()
	return &fuzzy
}

// fuzzyTerm returns the term ~letters. There must be at least two bytes of letters, in lower case.
func fuzzyTerm(letters string) Term {
	var quoted []string
	for _, letter := range letters {
		quoted = append(quoted, regexp.QuoteMeta(string(letter)))
	}

	text := []byte(letters)
	return Term{
		Description: "fuzzy match",
		matchLine:   func(_, low []byte) bool { return matchFuzzyWord(low, text) },
		highlight:   strings.Join(quoted, `[\w.:-]*?`),
	}
}

// matchFuzzyWord reports whether one word of line contains the bytes of w in order, within 2*len(w)+1 bytes.
func matchFuzzyWord(line, w []byte) bool {
	maxSpan := 2*len(w) + 1
	for i := 0; ; {
		k := bytes.IndexByte(line[i:], w[0])
		if k < 0 {
			return false
		}
		i += k
		at := 1
		for j := i + 1; j < len(line) && j-i < maxSpan && isWordByte(line[j]); j++ {
			if line[j] == w[at] {
				at++
				if at == len(w) {
					return true
				}
			}
		}
		i++
	}
}

func isWordByte(c byte) bool {
	isLower := c >= 'a' && c <= 'z'
	isDigit := c >= '0' && c <= '9'
	isJoiner := c == '-' || c == '_' || c == '.' || c == ':'
	return isLower || isDigit || isJoiner || c >= 0x80
}
