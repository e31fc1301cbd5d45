package export

import (
	"fmt"
	"maps"
	"regexp/syntax"
	"slices"
	"strings"
)

// regexpDialect describes the regular expression syntax of a target language. Translations use only the basic
// operators: . [] [^] * + ? {n,m} | ().
type regexpDialect struct {
	escaped        string // characters that must be escaped with a backslash
	escapedInClass string // characters that must be escaped inside a character class
	anchored       bool   // patterns match the whole value, and there is no ^ or $
	inJSON         bool   // patterns match a value as it is encoded inside a JSON string; requires anchored
}

var (
	sigmaRegexp  = regexpDialect{escaped: `.^$*+?{}[]()|\`, escapedInClass: `]\^-[`}
	luceneRegexp = regexpDialect{escaped: `.?+*|{}[]()"\#@&<>~^$`, escapedInClass: `]\^-["`, anchored: true}
	luceneInJSON = regexpDialect{
		escaped: luceneRegexp.escaped, escapedInClass: luceneRegexp.escapedInClass, anchored: true, inJSON: true,
	}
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
		before := d.anyChar() + "*"
		after := d.anyChar() + "*"
		list := []*syntax.Regexp{way}
		if way.Op == syntax.OpConcat {
			list = way.Sub
		}
		if list[0].Op == syntax.OpBeginText {
			before = ""
			list = list[1:]
		}
		if n := len(list); n > 0 && list[n-1].Op == syntax.OpEndText {
			after = ""
			list = list[:n-1]
		}

		var text strings.Builder
		for _, sub := range list {
			s, err := d.formatOperand(sub)
			if err != nil {
				return "", err
			}
			text.WriteString(s)
		}
		out = append(out, before+text.String()+after)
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
		var s strings.Builder
		for _, r := range re.Rune {
			if re.Flags&syntax.FoldCase != 0 && strings.ToUpper(string(r)) != strings.ToLower(string(r)) {
				s.WriteString("[" + strings.ToLower(string(r)) + strings.ToUpper(string(r)) + "]")
			} else {
				s.WriteString(d.quote(string(r)))
			}
		}
		return s.String(), nil
	case syntax.OpCharClass:
		if d.inJSON {
			return d.formatJSONClass(re.Rune), nil
		}
		return d.formatClass(re.Rune), nil
	case syntax.OpAnyCharNotNL:
		if d.inJSON {
			return `([^\"\\]|\\[^n])`, nil
		}
		if d.anchored {
			return "[^\n]", nil
		}
		return ".", nil
	case syntax.OpAnyChar:
		if d.anchored {
			return d.anyChar(), nil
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

// anyChar returns the pattern for one character of a value, in a dialect whose dot matches a newline.
func (d regexpDialect) anyChar() string {
	if d.inJSON {
		return `([^\"\\]|\\.)`
	}
	return "."
}

// jsonEncodings holds the patterns for the characters that OpenZiti's loggers escape in JSON. logrus escapes <, >
// and &, and slog does not.
var jsonEncodings = map[rune]string{
	'"': `\\\"`, '\\': `\\\\`, '\n': `\\n`, '\r': `\\r`, '\t': `\\t`,
	'<': `(\<|\\u003c)`, '>': `(\>|\\u003e)`, '&': `(\&|\\u0026)`,
}

// formatJSONClass is like formatClass, but matches the members that JSON escapes in their encoded form.
func (d regexpDialect) formatJSONClass(pairs []rune) string {
	var ways []string
	for _, r := range slices.Sorted(maps.Keys(jsonEncodings)) {
		for i := 0; i < len(pairs); i += 2 {
			if from, to := pairs[i], pairs[i+1]; from <= r && r <= to {
				rest := [][]rune{{from, r - 1}, {r + 1, to}}
				rest = slices.DeleteFunc(rest, func(p []rune) bool { return p[0] > p[1] })
				pairs = slices.Concat(pairs[:i], slices.Concat(rest...), pairs[i+2:])
				ways = append(ways, jsonEncodings[r])
				break
			}
		}
	}

	if len(ways) == 0 {
		return d.formatClass(pairs)
	}
	if len(pairs) > 0 {
		ways = append(ways, d.formatClass(pairs))
	}
	return "(" + strings.Join(ways, "|") + ")"
}

func (d regexpDialect) quote(s string) string {
	var b strings.Builder
	for _, r := range s {
		if encoded := jsonEncodings[r]; d.inJSON && encoded != "" {
			b.WriteString(encoded)
			continue
		}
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
