package rules

import (
	"regexp/syntax"
	"slices"
	"strings"
)

// A literalChain matches a simple pattern like package regexp, but several times faster. The pattern is a sequence of
// literals, or alternations of literals, separated by ".*":
//
//	unable to dial tls:.*(i/o timeout|deadline exceeded)
type chain struct{ links [][]string }

// newLiteralChain returns the chain that is equivalent to re, or nil if re is not that simple.
func newChain(re *syntax.Regexp) *chain {
	c, texts := new(chain), []string(nil)
	for _, p := range sequence(re) {
		if p.Op == syntax.OpStar && p.Sub[0].Op == syntax.OpAnyCharNotNL {
			c.link(texts)
			texts = nil
			continue
		}
		if texts = each(texts, choice(p)); texts == nil {
			return nil
		}
	}
	if c.link(texts); len(c.links) == 0 {
		return nil
	}
	return c
}

// requiredChains returns chains of which at least one occurs in every match of re, ignoring line breaks. It returns nil
// if re requires no literals.
func newNeeds(re *syntax.Regexp) []*chain {
	for re.Op == syntax.OpCapture {
		re = re.Sub[0]
	}
	ways := []*syntax.Regexp{re}
	if re.Op == syntax.OpAlternate {
		ways = re.Sub
	}
	var out []*chain
	for _, way := range ways {
		c := new(chain)
		c.need(way)
		if len(c.links) == 0 {
			return nil
		}
		out = append(out, c)
	}
	return out
}

// addRequired appends the literals that every match of re contains.
func (c *chain) need(re *syntax.Regexp) {
	if texts := choice(re); texts != nil {
		c.link(texts)
		return
	}
	switch re.Op {
	case syntax.OpCapture, syntax.OpConcat, syntax.OpPlus:
		for _, sub := range re.Sub {
			c.need(sub)
		}
	}
}

// addLink appends a set of alternative literals, unless one of them is empty and so always matches.
func (c *chain) link(texts []string) {
	if texts != nil && !slices.Contains(texts, "") {
		c.links = append(c.links, texts)
	}
}

// expandLiterals returns all strings that re matches, or nil if re is not a small set of literals.
func choice(re *syntax.Regexp) []string {
	switch re.Op {
	case syntax.OpCapture:
		return choice(re.Sub[0])
	case syntax.OpLiteral:
		if text := string(re.Rune); re.Flags&syntax.FoldCase == 0 && !strings.ContainsAny(text, "\n\uFFFD") {
			return []string{text}
		}
	case syntax.OpEmptyMatch:
		return []string{""}
	case syntax.OpQuest:
		if texts := choice(re.Sub[0]); texts != nil {
			return append(texts, "")
		}
	case syntax.OpConcat:
		var out []string
		for _, sub := range re.Sub {
			if out = each(out, choice(sub)); out == nil {
				return nil
			}
		}
		return out
	case syntax.OpAlternate:
		var out []string
		for _, sub := range re.Sub {
			texts := choice(sub)
			if out = append(out, texts...); texts == nil || len(out) > mostTexts {
				return nil
			}
		}
		return out
	}
	return nil
}

// maxAlternatives limits the literals in one link. With more, package regexp is just as fast.
const mostTexts = 16

// crossProduct returns each of texts followed by each of next. A nil texts is the empty prefix. The result is nil if
// next is nil or there would be more than maxAlternatives.
func each(texts, next []string) []string {
	if texts == nil {
		return next
	}
	if len(texts)*len(next) > mostTexts {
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
func (c *chain) in(text string) bool {
	for more := true; more; {
		var line string
		line, text, more = strings.Cut(text, "\n")
		if c.inLine(line) {
			return true
		}
	}
	return false
}

// matchesLine is like matches, but treats line breaks as ordinary characters. For each link it takes the literal that
// ends first, which leaves the most room for the rest.
func (c *chain) inLine(line string) bool {
	for _, texts := range c.links {
		end := -1
		for _, t := range texts {
			if i := strings.Index(line, t); i >= 0 && (end < 0 || i+len(t) < end) {
				end = i + len(t)
			}
		}
		if end < 0 {
			return false
		}
		line = line[end:]
	}
	return true
}
