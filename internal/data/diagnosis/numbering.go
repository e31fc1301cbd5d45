package diagnosis

import (
	"fmt"
	"slices"
	"strconv"
)

// A plan is a flat list. A step that stands for a procedure is followed by its parts, whose Level is one higher.

// A Scope is what a step takes the place of, so that a reader who follows the step must skip it.
type Scope string

// The scopes.
const (
	RestOfProcedure Scope = "procedure" // the later steps of its own recipe
	RestOfRepair    Scope = "repair"    // the later steps of the plan, up to its confirmation
)

// A Position is where a step stands in its plan. Every view numbers a step by its Position.
type Position struct {
	Within      string // the label of the step that it is a part of, or ""
	Number      int    // of the step, or of the choice that it is part of
	Alternative int    // its position in that choice, from 1; 0 outside a choice
	Continues   bool   // it is a further step of the previous step's alternative
	Parts       int    // how many numbers its parts have

	parent int // the index of the step that it is a part of, or -1
	end    int // the index that follows its last part
}

// Letter returns the letter of the step's alternative, or "".
func (p Position) Letter() string {
	const letters = 26
	if p.Alternative == 0 {
		return ""
	}
	return string(rune('a' + (p.Alternative-1)%letters))
}

// Numeral returns the label without its own letter, such as 3 or 2b.4.
func (p Position) Numeral() string {
	if p.Within == "" {
		return strconv.Itoa(p.Number)
	}
	return p.Within + "." + strconv.Itoa(p.Number)
}

// Label returns what a sentence calls the step, such as 3, 2b or 2b.4.
func (p Position) Label() string { return p.Numeral() + p.Letter() }

// Positions returns the position of each step of a plan.
func Positions(steps []Step) []Position {
	n := numbering{steps: steps, at: make([]Position, len(steps))}
	n.number(-1, len(steps), 0)
	return n.at
}

// Successors returns, for each step of a plan, the index of the one that a reader follows after it and its parts, or
// the plan's length if there is none.
func Successors(steps []Step) []int {
	n := numbering{steps: steps, at: Positions(steps)}
	successors := make([]int, len(steps))
	for i := range steps {
		successors[i] = n.resumeAfter(i)
	}
	return successors
}

// NumberSteps sets the Number and Next of each step, and gives each part the condition of its procedure, for readers of
// the flat list. It must be called again after a step is added or removed.
func NumberSteps(steps []Step) {
	n := numbering{steps: steps, at: Positions(steps)}
	for i := range steps {
		steps[i].Number = n.at[i].Label()
		steps[i].Next = ""
		if parent := n.at[i].parent; parent >= 0 {
			steps[i] = steps[i].InProcedure().WithCase(n.conditionOf(parent, steps[i]))
		}
	}

	for i := range steps {
		n.sayWhereToContinue(i)
	}
}

// InProcedure returns a part as it reads below the step that it belongs to, without the condition of that step.
func (s Step) InProcedure() Step {
	if s.Level > 0 && s.Case != s.OwnCase {
		s = s.WithoutCase()
		s.Case = s.OwnCase
		s.Conditional = s.OwnCase != ""
	}
	return s
}

type numbering struct {
	steps []Step
	at    []Position
}

// number gives positions to the steps between the indexes parent and end, and returns the last number that it used.
// Those up to last are taken.
func (n *numbering) number(parent, end, last int) int {
	siblings := n.partsOf(parent, end)
	own := make([]Step, len(siblings))
	for k, i := range siblings {
		own[k] = n.steps[i].InProcedure()
	}

	within := ""
	if parent >= 0 {
		within = n.at[parent].Label()
	}
	bounds := slices.Concat(siblings, []int{end})
	for _, group := range Numbered(own) {
		last++
		isChoice := group[0].Case != group[len(group)-1].Case
		alternative, partsSoFar := 0, 0
		for k, st := range group {
			continues := k > 0 && group[k-1].Case == st.Case
			if isChoice && !continues {
				alternative++
				partsSoFar = 0
			}

			i := bounds[0]
			bounds = bounds[1:]
			n.at[i] = Position{within, last, alternative, continues, 0, parent, bounds[0]}
			n.at[i].Parts = n.number(i, bounds[0], partsSoFar) - partsSoFar
			partsSoFar += n.at[i].Parts
		}
	}
	return last
}

// partsOf returns the indexes of the steps of the outermost level between the indexes parent and end.
func (n *numbering) partsOf(parent, end int) (indexes []int) {
	for i := parent + 1; i < end; i++ {
		if n.steps[i].Level <= n.steps[parent+1].Level {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// conditionOf returns the case under which a part of step i is followed, or "" if it always is. The result differs from
// any case that the part has itself, such as another "otherwise", because InProcedure must tell the two apart.
func (n *numbering) conditionOf(i int, part Step) string {
	st := n.steps[i]
	isOwnCase := st.Level == 0 && st.Case != ""
	isAmbiguous := st.Case != "" && st.Case == part.OwnCase
	mayBeSkipped := st.IsOptional || st.OwnCase != ""
	if isAmbiguous || mayBeSkipped && !isOwnCase {
		return "step " + n.at[i].Label() + " applies"
	}
	return st.Case
}

// sayWhereToContinue sets Next for a step after which the reader must not simply go on, and for its last part.
func (n *numbering) sayWhereToContinue(i int) {
	st := &n.steps[i]
	if st.SameAs != 0 {
		first := slices.IndexFunc(n.steps, func(other Step) bool { return other.Procedure == st.SameAs })
		st.Next = fmt.Sprintf("Follow steps %s to %s.", n.at[first+1].Numeral(), n.lastPart(first).Numeral())
		if n.at[first].Parts == 1 {
			st.Next = "Follow step " + n.at[first+1].Numeral() + "."
		}
		return
	}

	if st.EndsLikelyRepair {
		st.Next = "If so, stop here, because the other steps are for other causes."
	}

	hasParts := n.at[i].Parts > 0
	if st.Replaces == "" || st.Replaces == RestOfProcedure && !hasParts {
		return
	}
	st.Next = "Afterward, stop here."
	if resume := n.resumeAfter(i); resume < len(n.steps) {
		st.Next = "Afterward, skip to step " + n.at[resume].Numeral() + "."
	}
	n.steps[n.at[i].end-1].Next = st.Next
}

func (n *numbering) lastPart(i int) Position {
	parts := n.partsOf(i, n.at[i].end)
	return n.at[parts[len(parts)-1]]
}

// resumeAfter returns the index of the step that the reader follows after step i and its parts, or the plan's length.
func (n *numbering) resumeAfter(i int) int {
	st, at := n.steps[i], n.at[i]
	skips := func(k int) bool { // the other alternatives of its choice
		isInChoice := n.at[k].parent == at.parent && n.at[k].Number == at.Number
		return isInChoice && n.at[k].Alternative != at.Alternative
	}
	switch {
	case st.Replaces == RestOfRepair:
		skips = func(k int) bool { return !n.steps[k].ConfirmsPlan() }
	case st.Replaces == RestOfProcedure && at.parent >= 0:
		return n.resumeAfter(at.parent)
	case st.Replaces == RestOfProcedure && st.Recipe != nil:
		skips = func(k int) bool { return n.steps[k].SharesRecipeWith(st) }
	}

	next := at.end
	for next < len(n.steps) && skips(next) {
		next = n.at[next].end
	}
	if at.parent >= 0 && next == n.at[at.parent].end && st.Replaces == "" {
		return n.resumeAfter(at.parent)
	}
	return next
}

// ConfirmsPlan reports whether the step shows that the whole plan worked, and not only an alternative or a procedure.
func (s Step) ConfirmsPlan() bool {
	return s.Purpose == ToConfirm && s.Case == "" && s.Recipe == nil && s.Level == 0
}
