package diagnosis

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// Neighboring steps with a Case are alternatives, of which the reader follows one. Together they are a choice.
// Neighbors with the same Case are the steps of one alternative.

// Otherwise is the Case of the alternative that applies if no earlier one does. It ends a choice.
const Otherwise = "otherwise"

// WithCase returns s as part of an alternative. Do then states the condition too, for readers of a flat list.
func (s Step) WithCase(condition string) Step {
	if condition == "" {
		return s
	}

	s.Case = condition
	s.Conditional = true
	s.Do = s.opening() + ", " + LowerFirstWord(s.Do)
	return s
}

// WithoutCase reverses WithCase. The instruction begins with a verb, so it can be capitalized.
func (s Step) WithoutCase() Step {
	if s.Case == "" {
		return s
	}

	s.Do = textutil.Capitalize(strings.TrimPrefix(s.Do, s.opening()+", "))
	s.Case = ""
	s.Conditional = false
	return s
}

// IsPreference reports whether the case of s is a goal, such as "to keep ctrl1's data", rather than a condition.
func (s Step) IsPreference() bool { return strings.HasPrefix(s.Case, "to ") }

// opening returns the words with which a sentence states the case of s.
func (s Step) opening() string {
	if s.Case == Otherwise || s.IsPreference() {
		return textutil.Capitalize(s.Case)
	}
	return "If " + s.Case
}

// InSameChoice reports whether two neighboring steps belong to one choice, given their cases.
func InSameChoice(previous, next string) bool {
	if previous == "" || next == "" {
		return false
	}
	return previous != Otherwise || next == Otherwise
}

// Numbered divides steps into the parts that get a number: single steps, and whole choices. The parts are subslices
// of steps.
func Numbered(steps []Step) (parts [][]Step) {
	start := 0
	for end := 1; end <= len(steps); end++ {
		if end == len(steps) || !InSameChoice(steps[end-1].Case, steps[end].Case) {
			parts = append(parts, steps[start:end:end])
			start = end
		}
	}
	return parts
}

// SettleChoices makes ordinary steps of each "otherwise" that has lost the alternatives before it.
func SettleChoices(steps []Step) []Step {
	steps = slices.Clone(steps)
	for _, part := range Numbered(steps) {
		if part[0].Case != Otherwise {
			continue
		}
		for i := range part {
			part[i] = part[i].WithoutCase()
		}
	}
	return steps
}
