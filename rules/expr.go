package rules

import (
	"regexp"
	"regexp/syntax"
	"sync"

	"zlog/internal/textutil"
)

// An expr is a regular expression in a rule, in Go's syntax. Most are simple enough for a literalChain, which is
// faster. The others are compiled on first use.
type expr struct {
	text     string
	once     sync.Once // guards the fields below
	groups   int
	re       func() *regexp.Regexp
	chain    *literalChain   // equivalent to the pattern; nil if it needs package regexp
	required []*literalChain // every match contains one of these
}

// newExpr parses a pattern.
func newExpr(text string) (x *expr, err error) {
	x = &expr{text: text}
	x.once.Do(func() { err = x.parse() })
	return x, err
}

func (e *expr) parse() error {
	tree, err := syntax.Parse(e.text, syntax.Perl)
	if err != nil {
		return err
	}
	e.groups, e.chain, e.required = tree.MaxCap(), newLiteralChain(tree), requiredChains(tree)
	e.re = textutil.LazyRegexp(e.text)
	return nil
}

// ensureParsed parses the pattern on first use. Patterns in the compiled pack are known to be valid.
func (e *expr) ensureParsed() { e.once.Do(func() { _ = e.parse() }) }

// concatParts returns the operands of a concatenation, or else re itself.
func concatParts(re *syntax.Regexp) []*syntax.Regexp {
	if re.Op == syntax.OpConcat {
		return re.Sub
	}
	return []*syntax.Regexp{re}
}

// groupCount returns the number of capturing groups.
func (e *expr) groupCount() int {
	e.ensureParsed()
	return e.groups
}

// matches reports whether text contains a match.
func (e *expr) matches(text string) bool {
	e.ensureParsed()
	if e.chain != nil {
		return e.chain.matches(text)
	}
	return e.mayMatch(text) && e.re().MatchString(text)
}

// mayMatch reports whether text contains the literals that a match requires. It rejects most texts in a tenth of the
// time that package regexp takes.
func (e *expr) mayMatch(text string) bool {
	for _, c := range e.required {
		if c.matchesLine(text) {
			return true
		}
	}
	return len(e.required) == 0
}

// firstGroup returns the first group of the first match, or "" if there is no match.
func (e *expr) firstGroup(text string) string {
	e.ensureParsed()
	if !e.mayMatch(text) {
		return ""
	}
	if m := e.re().FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return ""
}
