package rules

import (
	"regexp"
	"strings"

	"zlog/internal/base/textutil"
)

// Before `if` existed, the opening words of a cause or a step stated its condition: "`EOF`: the peer hung up", "With
// `EOF`, …". Rule files that use this form keep working.

// quoteOpening and ifOpening match openings that are removed once they hold. keptOpening matches an opening that is
// kept.
var (
	quoteOpening = textutil.LazyRegexp("^(?:[Ww]ith |[Ff]or )?((?:`[^`]+`(?: \\([^)]*\\))?(?:, or |, | or )?)+)(: |, )")
	ifOpening    = textutil.LazyRegexp(
		"^If (?:the text|the line|the reason|it|`error`) (?:says|has|is|speaks of|ends in) " +
			"(`[^`]+`(?:(?:, or |, | or )`[^`]+`)*)(, )",
	)
	keptOpening = textutil.LazyRegexp("^with (`[^`]+`)[^:]*(: )")
	backquoted  = textutil.LazyRegexp("`([^`]+)`")
	wildcard    = textutil.LazyRegexp(`…|%s|\b[NXY]\b`)
)

// evalOpeningCondition reports whether sentence opens with a condition that quotes log text and ends in separator, and
// whether the lowercase log text meets it. rest is sentence, without a condition that holds unless keptOpening matches
// it.
func evalOpeningCondition(sentence, separator, text string) (rest string, conditional, holds bool) {
	var m []string
	keep := false
	for i, form := range []func() *regexp.Regexp{quoteOpening, ifOpening, keptOpening} {
		if m = form().FindStringSubmatch(sentence); m != nil && m[2] == separator {
			keep = i == 2
			break
		}
		m = nil
	}
	if m == nil {
		return sentence, false, false
	}
	for _, q := range backquoted().FindAllStringSubmatch(m[1], -1) {
		if containsWordsInOrder(text, wildcard().Split(strings.ToLower(q[1]), -1)) {
			if keep {
				return sentence, true, true
			}
			return sentence[len(m[0]):], true, true
		}
	}
	return sentence, true, false
}

// containsWordsInOrder reports whether text contains the parts in order, beginning and ending at word boundaries.
func containsWordsInOrder(text string, parts []string) bool {
	inWord := func(at int) bool {
		return at > 0 && at < len(text) && isLowerASCII(text[at-1]) && isLowerASCII(text[at])
	}
	for {
		from, to, ok := findParts(text, parts)
		if !ok {
			return false
		}
		if !inWord(from) && !inWord(to) {
			return true
		}
		text = text[from+1:]
	}
}

func isLowerASCII(b byte) bool { return b >= 'a' && b <= 'z' }
