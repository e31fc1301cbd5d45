package summary

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// OneStep returns the sections that show a step, a choice or a part on its own: what must be done already, and then the
// step below those that it belongs to, whose warnings apply to it. It returns none if no step has the number.
func OneStep(steps []diagnosis.Step, number string) []Section {
	items := StepItems(steps)
	isSelected := func(i Item) bool { return i.Position.Label() == number || i.Numeral() == number }
	first := slices.IndexFunc(items, isSelected)
	if first < 0 {
		return nil
	}

	earlier := Section{Kind: KindList, Title: "Do these earlier steps first"}
	own := Section{Kind: KindSteps, Title: "Step " + number}
	for i, item := range items[:first] {
		if i+len(itemParts(items, i)) >= first {
			item.headsBranch = false
			item.Continues = false
			own.add(item)
		} else if item.leadsTo(items[first].Position) {
			sentence, _, _ := strings.Cut(item.Text, ". ")
			earlier.add(Item{Label: item.Position.Label(), Text: join(" ", EnsurePeriod(sentence), item.next)})
		}
	}

	var shown []diagnosis.Step
	var last Item
	for i := first; i < len(items) && isSelected(items[i]); i += 1 + len(itemParts(items, i)) {
		last = items[i]
		last.headsBranch = last.headsBranch && last.Position.Label() != number
		own.Items = slices.Concat(own.Items, []Item{last}, itemParts(items, i))
		shown = append(shown, FirstStep(steps[last.Index:])...)
	}

	own.Note = Assumption(shown)
	if last.Position.Label() == number && last.next == "" && last.resumesAt != "" {
		own.Note = join(" ", last.wayBack(), own.Note)
	}
	return nonEmpty(earlier, own)
}

// leadsTo reports whether a reader passes i on the way to a later position. A procedure stands for its parts, and the
// alternatives of a choice stand for its heading.
func (i Item) leadsTo(later diagnosis.Position) bool {
	isWithin := func(label string) bool { return strings.HasPrefix(later.Label(), label+".") }
	if i.HeadsChoice || i.Within != "" && !isWithin(i.Within) {
		return false
	}

	rest, sharesNumber := strings.CutPrefix(later.Label(), i.Numeral())
	isSameChoice := sharesNumber && strings.IndexAny(rest, "0123456789") != 0
	return !isSameChoice || isWithin(i.Position.Label())
}
