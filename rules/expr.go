package rules

import (
	"regexp"
	"regexp/syntax"
	"slices"
	"sync"

	"zlog/internal/base/textutil"
)

// An expr is a regular expression in a rule, in Go's syntax. Most are simple enough for a literalChain or a
// simplePattern, which are faster. The others are compiled on first use.
type expr struct {
	text     string
	once     sync.Once // guards the fields below
	groups   []string  // their names, by number
	re       func() *regexp.Regexp
	chain    *literalChain   // equivalent to the pattern; nil if it needs package regexp
	simple   *simplePattern  // likewise
	required []*literalChain // every match contains one of these
}

// newExpr parses a pattern.
func newExpr(text string) (x *expr, err error) {
	x = &expr{text: text}
	x.once.Do(func() { err = x.parse() })
	return x, err
}

// exprCache holds the patterns of cachedExpr by their text.
var exprCache sync.Map

// cachedExpr returns the shared expr for a pattern that is known to be valid.
func cachedExpr(text string) *expr {
	x, ok := exprCache.Load(text)
	if !ok {
		x, _ = exprCache.LoadOrStore(text, &expr{text: text})
	}
	return x.(*expr)
}

func (e *expr) parse() error {
	tree, err := syntax.Parse(e.text, syntax.Perl)
	if err != nil {
		return err
	}
	e.groups, e.chain, e.required = tree.CapNames(), newLiteralChain(tree), requiredChains(tree)
	e.simple, e.re = newSimplePattern(tree), textutil.LazyRegexp(e.text)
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

// compiled returns the pattern for package regexp.
func (e *expr) compiled() *regexp.Regexp {
	e.ensureParsed()
	return e.re()
}

// groupCount returns the number of capturing groups.
func (e *expr) groupCount() int {
	e.ensureParsed()
	return len(e.groups) - 1
}

// matches reports whether text contains a match.
func (e *expr) matches(text string) bool {
	e.ensureParsed()
	if e.chain != nil {
		return e.chain.matches(text)
	}
	if !e.mayMatch(text) {
		return false
	}
	if found, decided := e.simple.find(text, new(groupOffsets)); decided {
		return found
	}
	return e.re().MatchString(text)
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
	if (e.simple == nil || e.simple.prefix.text == "") && !e.mayMatch(text) {
		return ""
	}
	var groups groupOffsets
	if _, decided := e.simple.find(text, &groups); decided {
		return text[groups[2]:groups[3]]
	}
	if m := e.re().FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return ""
}

// namedGroups returns a function that looks up the groups of the first match by name, or nil if there is no match.
func (e *expr) namedGroups(text string) func(name string) string {
	e.ensureParsed()
	var groups groupOffsets
	found, decided := e.simple.find(text, &groups)
	offsets := groups[:]
	if !decided {
		offsets = e.re().FindStringSubmatchIndex(text)
		found = offsets != nil
	}
	if !found {
		return nil
	}
	return func(name string) string {
		if i := slices.Index(e.groups, name); i > 0 && offsets[2*i] >= 0 {
			return text[offsets[2*i]:offsets[2*i+1]]
		}
		return ""
	}
}
