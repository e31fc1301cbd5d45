package summary

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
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
		} else if item.leadsTo(items[first]) {
			earlier.add(item.reminder(items[:i]))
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

	own.Preface, own.Note = Assumption(shown), CommandNote(shown)
	if last.Position.Label() == number && last.next == "" && last.resumesAt != "" {
		own.Note = join(" ", last.wayBack(), own.Note)
	}
	return nonEmpty(earlier, own)
}

// reminder returns the number and the first sentence of a step, and the earlier choices that skip it.
func (i Item) reminder(earlier []Item) Item {
	label := i.Position.Label()
	if i.Alternative > 1 && !i.Continues {
		label = "or " + label
	}

	var skipping []string
	for _, choice := range earlier {
		isEarlierChoice := choice.Alternative > 0 && choice.Within == i.Within && choice.Numeral() != i.Numeral()
		if isEarlierChoice && !choice.HeadsChoice && choice.Successor > i.Index {
			textutil.AppendUnique(&skipping, choice.Position.Label())
		}
	}
	if len(skipping) > 0 {
		label += ", unless you chose " + textutil.Or(skipping)
	}

	sentence, _, _ := strings.Cut(i.Text, ". ")
	return Item{Label: label, Text: EnsurePeriod(sentence)}
}

// leadsTo reports whether a reader may do i on the way to a later step. A procedure stands for its parts, and the
// alternatives of a choice stand for its heading.
func (i Item) leadsTo(later Item) bool {
	label := later.Position.Label()
	isWithin := func(step string) bool { return strings.HasPrefix(label, step+".") }
	if i.HeadsChoice || i.Successor > later.Index {
		return false
	}
	if i.Within != "" && !isWithin(i.Within) {
		return false
	}

	rest, sharesNumber := strings.CutPrefix(label, i.Numeral())
	isSameChoice := sharesNumber && strings.IndexAny(rest, "0123456789") != 0
	return !isSameChoice || isWithin(i.Position.Label())
}
