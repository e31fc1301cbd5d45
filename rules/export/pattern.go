package export

import (
	"fmt"
	"regexp/syntax"
	"strings"
)

// regexpDialect describes the regular expression syntax of a target language. Translations use only the basic
// operators: . [] [^] * + ? {n,m} | ().
type regexpDialect struct {
	escaped        string // characters that must be escaped with a backslash
	escapedInClass string // characters that must be escaped inside a character class
	anchored       bool   // patterns match the whole value, and there is no ^ or $
}

var (
	sigmaRegexp  = regexpDialect{escaped: `.^$*+?{}[]()|\`, escapedInClass: `]\^-[`}
	luceneRegexp = regexpDialect{escaped: `.?+*|{}[]()"\#@&<>~^$`, escapedInClass: `]\^-["`, anchored: true}
)

// translate converts a Go regular expression to dialect d. It fails if d cannot express the pattern.
func (d regexpDialect) translate(re string) (string, error) {
	tree, err := syntax.Parse(re, syntax.Perl)
	if err != nil {
		return "", err
	}
	if !d.anchored {
		return d.format(tree)
	}
	ways := []*syntax.Regexp{tree}
	if tree.Op == syntax.OpAlternate {
		ways = tree.Sub
	}
	var out []string
	for _, way := range ways {
		before, after := ".*", ".*"
		list := []*syntax.Regexp{way}
		if way.Op == syntax.OpConcat {
			list = way.Sub
		}
		if list[0].Op == syntax.OpBeginText {
			before, list = "", list[1:]
		}
		if n := len(list); n > 0 && list[n-1].Op == syntax.OpEndText {
			after, list = "", list[:n-1]
		}
		text := ""
		for _, sub := range list {
			s, err := d.formatOperand(sub)
			if err != nil {
				return "", err
			}
			text += s
		}
		out = append(out, before+text+after)
	}
	return strings.Join(out, "|"), nil
}

// formatOperand formats re as an operand of a concatenation, in parentheses if necessary.
func (d regexpDialect) formatOperand(re *syntax.Regexp) (string, error) {
	s, err := d.format(re)
	if err == nil && re.Op == syntax.OpAlternate {
		s = "(" + s + ")"
	}
	return s, err
}

func (d regexpDialect) format(re *syntax.Regexp) (string, error) {
	switch re.Op {
	case syntax.OpEmptyMatch:
		return "", nil
	case syntax.OpLiteral:
		s := ""
		for _, r := range re.Rune {
			if re.Flags&syntax.FoldCase != 0 && strings.ToUpper(string(r)) != strings.ToLower(string(r)) {
				s += "[" + strings.ToLower(string(r)) + strings.ToUpper(string(r)) + "]"
			} else {
				s += d.quote(string(r))
			}
		}
		return s, nil
	case syntax.OpCharClass:
		return d.formatClass(re.Rune), nil
	case syntax.OpAnyCharNotNL:
		if d.anchored {
			return "[^\n]", nil
		}
		return ".", nil
	case syntax.OpAnyChar:
		if d.anchored {
			return ".", nil
		}
		return "(.|\n)", nil
	case syntax.OpBeginText:
		if !d.anchored {
			return "^", nil
		}
	case syntax.OpEndText:
		if !d.anchored {
			return "$", nil
		}
	case syntax.OpCapture:
		s, err := d.format(re.Sub[0])
		return "(" + s + ")", err
	case syntax.OpConcat, syntax.OpAlternate:
		list := make([]string, len(re.Sub))
		for i, sub := range re.Sub {
			var err error
			if list[i], err = d.formatOperand(sub); err != nil {
				return "", err
			}
		}
		if re.Op == syntax.OpAlternate {
			return strings.Join(list, "|"), nil
		}
		return strings.Join(list, ""), nil
	case syntax.OpStar, syntax.OpPlus, syntax.OpQuest, syntax.OpRepeat: // greediness does not affect whether it matches
		s, err := d.format(re.Sub[0])
		if err != nil {
			return "", err
		}
		switch re.Sub[0].Op {
		case syntax.OpCharClass, syntax.OpAnyChar, syntax.OpAnyCharNotNL, syntax.OpCapture:
		default:
			s = "(" + s + ")"
		}
		switch re.Op {
		case syntax.OpStar:
			return s + "*", nil
		case syntax.OpPlus:
			return s + "+", nil
		case syntax.OpQuest:
			return s + "?", nil
		}
		switch re.Max {
		case re.Min:
			return fmt.Sprintf("%s{%d}", s, re.Min), nil
		case -1:
			return fmt.Sprintf("%s{%d,}", s, re.Min), nil
		}
		return fmt.Sprintf("%s{%d,%d}", s, re.Min, re.Max), nil
	}
	return "", fmt.Errorf("the target language does not support %s in this position", re)
}

func (d regexpDialect) quote(s string) string {
	var b strings.Builder
	for _, r := range s {
		if strings.ContainsRune(d.escaped, r) {
			b.WriteByte('\\')
		}
		b.WriteRune(r)
	}
	return b.String()
}

// formatClass formats a character class from a list of inclusive ranges, as in syntax.Regexp.Rune.
func (d regexpDialect) formatClass(pairs []rune) string {
	var b strings.Builder
	b.WriteByte('[')
	const last = 0x10FFFF
	if n := len(pairs); n > 2 && pairs[0] == 0 && pairs[n-1] == last { // negated class
		b.WriteByte('^')
		pairs = pairs[1 : n-1]
		for i := 0; i < len(pairs); i += 2 {
			d.writeRange(&b, pairs[i]+1, pairs[i+1]-1)
		}
	} else {
		for i := 0; i < len(pairs); i += 2 {
			d.writeRange(&b, pairs[i], pairs[i+1])
		}
	}
	b.WriteByte(']')
	return b.String()
}

func (d regexpDialect) writeRange(b *strings.Builder, from, to rune) {
	letter := func(r rune) {
		if strings.ContainsRune(d.escapedInClass, r) {
			b.WriteByte('\\')
		}
		b.WriteRune(r)
	}
	letter(from)
	if to > from {
		if to > from+1 {
			b.WriteByte('-')
		}
		letter(to)
	}
}
