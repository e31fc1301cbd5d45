package redact

import (
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"
)

// lazyRegexp is a regular expression that is compiled on first use, because compiling every pattern takes longer than
// the rest of a short run. It is safe for concurrent use.
type lazyRegexp struct {
	text    string
	once    sync.Once
	re      *regexp.Regexp
	literal string // text that every match contains; may be empty
}

// builtinPatterns lists every pattern of this package, so that a test can compile them.
var builtinPatterns []*lazyRegexp

func newLazyRegexp(text string) *lazyRegexp {
	p := &lazyRegexp{text: text}
	builtinPatterns = append(builtinPatterns, p)
	return p
}

// get returns the compiled expression. It panics if the pattern is invalid.
func (r *lazyRegexp) get() *regexp.Regexp {
	r.once.Do(func() {
		r.re = regexp.MustCompile(r.text)
		r.literal = requiredLiteral(r.text)
	})
	return r.re
}

// findAll returns the submatch offsets of all matches in s. Package regexp searches quickly only for a literal prefix,
// so findAll first rules out texts that lack a literal from anywhere in the pattern.
func (r *lazyRegexp) findAll(s string) [][]int {
	re := r.get()
	if !strings.Contains(s, r.literal) {
		return nil
	}
	return re.FindAllStringSubmatchIndex(s, -1)
}

// requiredLiteral returns the longest case-sensitive literal in the top-level concatenation of pattern, or "".
func requiredLiteral(pattern string) string {
	re, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil || re.Op != syntax.OpConcat {
		return ""
	}

	var longest []rune
	for _, sub := range re.Sub {
		// U+FFFD also matches any invalid byte.
		exact := sub.Flags&syntax.FoldCase == 0 && !slices.Contains(sub.Rune, utf8.RuneError)
		if sub.Op == syntax.OpLiteral && exact && len(sub.Rune) > len(longest) {
			longest = sub.Rune
		}
	}
	return string(longest)
}
