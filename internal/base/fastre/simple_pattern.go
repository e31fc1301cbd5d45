package fastre

import (
	"regexp/syntax"
	"unicode/utf8"
)

// A simplePattern matches a regular expression in which only single characters repeat, as in nearly every capture:
//
//	dst_addr\[(?:\w+:)?(.*?)\]: incoming
//
// It compares whole literals and scans whole runs, whereas package regexp executes an instruction for each character.
// It backtracks, so it gives up on a text that takes too long, and package regexp decides that text.
type simplePattern struct {
	first  *patternStep
	prefix needle // the literal with which every match starts
}

// A patternStep is one element of a simplePattern. A nil step is the end of the pattern.
type patternStep struct {
	op       syntax.Op // OpLiteral, OpRepeat, OpAlternate, OpCapture, OpBeginText, OpEndText or OpWordBoundary
	text     string    // of a literal
	class    *[256]bool
	plain    *[256]bool // the bytes of class at which a lazy repeat cannot end; all of them for a greedy one
	min, max int        // occurrences of class; max is -1 if there is no limit
	lazy     bool
	choices  []*patternStep // in order of preference
	slot     int            // the index in groupOffsets that a capture sets
	next     *patternStep
}

// groupOffsets holds the start and end of each group of a match, as regexp.FindStringSubmatchIndex returns them, except
// that both are 0 for a group that did not take part. Group 0 is not set.
type groupOffsets [2 * (maxSimpleGroups + 1)]int

const (
	maxSimpleGroups = 5
	maxStepsPerByte = 8 // of the text, after which a simplePattern gives up
)

// newSimplePattern returns the pattern that is equivalent to re, or nil if re is not that simple.
func newSimplePattern(re *syntax.Regexp) *simplePattern {
	first, ok := compileSteps(re, nil)
	if !ok || re.MaxCap() > maxSimpleGroups {
		return nil
	}
	return &simplePattern{first, newNeedle(first.literalPrefix())}
}

// compileSteps returns the steps that match re and continue with next.
func compileSteps(re *syntax.Regexp, next *patternStep) (first *patternStep, ok bool) {
	lazy := re.Flags&syntax.NonGreedy != 0
	switch re.Op {
	case syntax.OpEmptyMatch:
		return next, true
	case syntax.OpBeginText, syntax.OpEndText, syntax.OpWordBoundary:
		return &patternStep{op: re.Op, next: next}, true
	case syntax.OpLiteral:
		text := string(re.Rune)
		return &patternStep{op: re.Op, text: text, next: next},
			re.Flags&syntax.FoldCase == 0 && len(text) == len(re.Rune)
	case syntax.OpCharClass, syntax.OpAnyChar, syntax.OpAnyCharNotNL:
		return compileRepeat(re, 1, 1, false, next)
	case syntax.OpStar:
		return compileRepeat(re.Sub[0], 0, -1, lazy, next)
	case syntax.OpPlus:
		return compileRepeat(re.Sub[0], 1, -1, lazy, next)
	case syntax.OpRepeat:
		return compileRepeat(re.Sub[0], re.Min, re.Max, lazy, next)
	case syntax.OpQuest:
		first, ok = compileSteps(re.Sub[0], next)
		return &patternStep{op: syntax.OpAlternate, choices: []*patternStep{first, next}}, ok && !lazy
	case syntax.OpCapture:
		first, ok = compileSteps(re.Sub[0], &patternStep{op: re.Op, slot: 2*re.Cap + 1, next: next})
		return &patternStep{op: re.Op, slot: 2 * re.Cap, next: first}, ok
	case syntax.OpConcat:
		first, ok = next, true
		for i := len(re.Sub) - 1; i >= 0 && ok; i-- {
			first, ok = compileSteps(re.Sub[i], first)
		}
		return first, ok
	case syntax.OpAlternate:
		first = &patternStep{op: re.Op, choices: make([]*patternStep, len(re.Sub))}
		for i, sub := range re.Sub {
			if first.choices[i], ok = compileSteps(sub, next); !ok {
				break
			}
		}
		return first, ok
	}
	return nil, false
}

// compileRepeat returns the step that matches between least and most occurrences of re, which must be one character.
func compileRepeat(re *syntax.Regexp, least, most int, lazy bool, next *patternStep) (*patternStep, bool) {
	var ranges []rune
	switch {
	case re.Op == syntax.OpCharClass:
		ranges = re.Rune
	case re.Op == syntax.OpAnyChar:
		ranges = []rune{0, utf8.MaxRune}
	case re.Op == syntax.OpAnyCharNotNL:
		ranges = []rune{0, '\n' - 1, '\n' + 1, utf8.MaxRune}
	case re.Op == syntax.OpLiteral && len(re.Rune) == 1 && re.Flags&syntax.FoldCase == 0:
		ranges = []rune{re.Rune[0], re.Rune[0]}
	default:
		return nil, false
	}

	class := new([256]bool)
	for i := 0; i < len(ranges); i += 2 {
		for r := ranges[i]; r <= min(ranges[i+1], utf8.RuneSelf-1); r++ {
			class[r] = true
		}
	}

	step := &patternStep{op: syntax.OpRepeat, class: class, plain: class, min: least, max: most, lazy: lazy, next: next}
	if lazy {
		step.plain = new([256]bool)
		if follows := next.literalPrefix(); follows != "" {
			*step.plain = *class
			step.plain[follows[0]] = false
		}
	}
	return step, true
}

// literalPrefix returns the literal with which every match of s starts, or "".
func (s *patternStep) literalPrefix() string {
	for s != nil && (s.op == syntax.OpCapture || s.op == syntax.OpWordBoundary) {
		s = s.next
	}
	if s == nil {
		return ""
	}
	return s.text
}

// find looks for the leftmost match in text, and sets groups, which must be zero. If decided is false, the results mean
// nothing: p is nil, the search took too long, or it depends on a character beyond ASCII.
func (p *simplePattern) find(text string, groups *groupOffsets) (found, decided bool) {
	if p == nil {
		return false, false
	}

	var s patternSearch
	s.text = text
	s.groups = groups
	s.budget = maxStepsPerByte * (len(text) + 16)

	for at := 0; at <= len(text) && !found && s.budget > 0; at++ {
		skip := p.prefix.index(text[at:])
		if skip < 0 || at > 0 && p.first.op == syntax.OpBeginText {
			break
		}

		at += skip
		if p.first != nil && p.first.op == syntax.OpLiteral { // the first step is the prefix, which has just matched
			found = s.match(p.first.next, at+len(p.first.text))
		} else {
			found = s.match(p.first, at)
		}
	}

	return found, s.budget > 0
}

// A patternSearch is the state of one call of simplePattern.find.
type patternSearch struct {
	text   string
	groups *groupOffsets
	budget int // the steps that are left
}

// match reports whether step and its successors match at an offset.
func (s *patternSearch) match(step *patternStep, at int) bool {
	s.budget--
	if step == nil || s.budget <= 0 {
		return step == nil
	}

	switch step.op {
	case syntax.OpLiteral:
		return hasPrefix(s.text[at:], step.text) && (step.next == nil || s.match(step.next, at+len(step.text)))
	case syntax.OpRepeat:
		return s.matchRepeat(step, at)
	case syntax.OpCapture:
		if s.match(step.next, at) {
			s.groups[step.slot] = at
			return true
		}
	case syntax.OpAlternate:
		for _, choice := range step.choices {
			if s.match(choice, at) {
				return true
			}
		}
	case syntax.OpBeginText:
		return at == 0 && s.match(step.next, at)
	case syntax.OpEndText:
		return at == len(s.text) && s.match(step.next, at)
	case syntax.OpWordBoundary:
		return s.isWordAt(at-1) != s.isWordAt(at) && s.match(step.next, at)
	}
	return false
}

func (s *patternSearch) isWordAt(at int) bool {
	return at >= 0 && at < len(s.text) && syntax.IsWordChar(rune(s.text[at]))
}

// matchRepeat is match for a repeat. A lazy repeat tries each length as it scans the run, and a greedy one afterwards.
func (s *patternSearch) matchRepeat(step *patternStep, at int) bool {
	limit := len(s.text)
	if step.max >= 0 {
		limit = min(limit, at+step.max)
	}

	end := at
	for {
		from := end
		for text, plain := s.text[:limit], step.plain; end < len(text) && plain[text[end]]; {
			end++
		}
		s.budget -= end - from

		if step.lazy && end-at >= step.min && s.match(step.next, end) {
			return true
		}
		if end < limit && s.text[end] >= utf8.RuneSelf || s.budget <= 0 {
			s.budget = 0
			return false
		}
		if end == limit || !step.class[s.text[end]] {
			break
		}
		end++
	}

	for follows := step.next.literalPrefix(); !step.lazy && end-at >= step.min; end-- {
		if hasPrefix(s.text[end:], follows) && s.match(step.next, end) {
			return true
		}
	}
	return false
}
