package fastre

import (
	"regexp/syntax"
	"slices"
	"strings"
	"unicode"

	"zlog/internal/base/generic"
)

// A literalChain matches a simple pattern like package regexp, but several times faster. The pattern is a sequence of
// literals, or alternations of literals, separated by ".*":
//
//	unable to dial tls:.*(i/o timeout|deadline exceeded)
type literalChain struct{ links [][]needle }

// newLiteralChain returns the chain that is equivalent to re, or nil if re is not that simple.
func newLiteralChain(re *syntax.Regexp) *literalChain {
	c := new(literalChain)
	var texts []string
	for _, p := range concatParts(re) {
		if p.Op == syntax.OpStar && p.Sub[0].Op == syntax.OpAnyCharNotNL {
			c.addLink(texts)
			texts = nil
			continue
		}
		texts = crossProduct(texts, expandLiterals(p))
		if texts == nil {
			return nil
		}
	}

	c.addLink(texts)
	if len(c.links) == 0 {
		return nil
	}
	return c
}

// requiredChains returns chains of which at least one occurs in every match of re, ignoring line breaks. It returns nil
// if re requires no literals.
func requiredChains(re *syntax.Regexp) []*literalChain {
	for re.Op == syntax.OpCapture {
		re = re.Sub[0]
	}

	branches := []*syntax.Regexp{re}
	if re.Op == syntax.OpAlternate {
		branches = re.Sub
	}

	var out []*literalChain
	for _, branch := range branches {
		c := new(literalChain)
		c.addRequired(branch)
		if len(c.links) == 0 {
			return nil
		}
		out = append(out, c)
	}
	return out
}

// withLowercaseLiterals returns a copy of re whose literals are case-sensitive and in lowercase.
func withLowercaseLiterals(re *syntax.Regexp) *syntax.Regexp {
	lower := *re
	lower.Sub = generic.Map(re.Sub, withLowercaseLiterals)
	if re.Op == syntax.OpLiteral {
		lower.Rune = generic.Map(re.Rune, unicode.ToLower)
		lower.Flags &^= syntax.FoldCase
	}
	return &lower
}

// addRequired appends the literals that every match of re contains.
func (c *literalChain) addRequired(re *syntax.Regexp) {
	if texts := expandLiterals(re); texts != nil {
		c.addLink(texts)
		return
	}

	switch re.Op {
	case syntax.OpCapture, syntax.OpConcat, syntax.OpPlus:
		for _, sub := range re.Sub {
			c.addRequired(sub)
		}
	case syntax.OpAlternate:
		var link []needle
		for _, branch := range requiredChains(re) {
			link = append(link, branch.links[0]...)
		}
		if len(link) > 0 && len(link) <= maxAlternatives {
			c.links = append(c.links, link)
		}
	}
}

// addLink appends a set of alternative literals, unless one of them is empty and so always matches.
func (c *literalChain) addLink(texts []string) {
	if texts != nil && !slices.Contains(texts, "") {
		link := make([]needle, len(texts))
		for i, text := range texts {
			link[i] = newNeedle(text)
		}
		c.links = append(c.links, link)
	}
}

// expandLiterals returns all strings that re matches, or nil if re is not a small set of literals.
func expandLiterals(re *syntax.Regexp) []string {
	switch re.Op {
	case syntax.OpCapture:
		return expandLiterals(re.Sub[0])
	case syntax.OpLiteral:
		if text := string(re.Rune); re.Flags&syntax.FoldCase == 0 && !strings.ContainsAny(text, "\n\uFFFD") {
			return []string{text}
		}
	case syntax.OpEmptyMatch:
		return []string{""}
	case syntax.OpQuest:
		if texts := expandLiterals(re.Sub[0]); texts != nil {
			return append(texts, "")
		}
	case syntax.OpConcat:
		var out []string
		for _, sub := range re.Sub {
			out = crossProduct(out, expandLiterals(sub))
			if out == nil {
				return nil
			}
		}
		return out
	case syntax.OpAlternate:
		var out []string
		for _, sub := range re.Sub {
			texts := expandLiterals(sub)
			out = append(out, texts...)
			if texts == nil || len(out) > maxAlternatives {
				return nil
			}
		}
		return out
	}
	return nil
}

// maxAlternatives limits the literals in one link. With more, package regexp is just as fast.
const maxAlternatives = 16

// crossProduct returns each of texts followed by each of next. A nil texts is the empty prefix. The result is nil if
// next is nil or there would be more than maxAlternatives.
func crossProduct(texts, next []string) []string {
	if texts == nil {
		return next
	}
	if len(texts)*len(next) > maxAlternatives {
		return nil
	}

	var out []string
	for _, a := range texts {
		for _, b := range next {
			out = append(out, a+b)
		}
	}
	return out
}

// matches reports whether one line of text contains the chain's links in order.
func (c *literalChain) matches(text string) bool {
	if len(c.links) == 1 { // no literal has a line break
		return c.matchesLine(text)
	}

	for more := true; more; {
		var line string
		line, text, more = strings.Cut(text, "\n")
		if c.matchesLine(line) {
			return true
		}
	}
	return false
}

// matchesLine is like matches, but treats line breaks as ordinary characters. For each link it takes the literal that
// ends first, which leaves the most room for the rest.
func (c *literalChain) matchesLine(line string) bool {
	for i, texts := range c.links {
		if i == len(c.links)-1 && strings.HasSuffix(line, texts[0].text) { // far cheaper than a search
			break
		}

		end := -1
		for _, t := range texts {
			if i := t.index(line); i >= 0 && (end < 0 || i+len(t.text) < end) {
				end = i + len(t.text)
			}
		}
		if end < 0 {
			return false
		}
		line = line[end:]
	}
	return true
}
