package tui

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// Keys of the rows that unfold a list.
const (
	foldIncidents   = "fold incidents"
	foldOccurrences = "fold occurrences"
	foldEffects     = "fold effects"
)

// addIncidentList adds one row per incident. Only the rows around the chosen one are shown until the list is unfolded,
// which leaves room for the explanation.
func (b *answerBuilder) addIncidentList(found []*incident, chosen int) {
	from, to := 0, len(found)
	rows := max(b.m.h/4-3, 2)
	folds := len(found) > rows+1
	if folds && !b.page.unfolded[foldIncidents] {
		if chosen < len(found) {
			from = max(0, min(chosen-rows/2, len(found)-rows))
		}
		to = from + rows
	}

	timeWidth := 0
	for _, in := range found {
		timeWidth = max(timeWidth, width(in.When))
	}

	for i := from; i < to; i++ {
		in := found[i]
		sign, style := b.m.statusSymbol(in.Status)
		mark, textStyle := " ", b.m.styles.plain.Render
		if i == chosen {
			mark = b.m.symbols.chosen
		}
		isHeadline := i == chosen && !b.m.headlineShows(in.Title)
		if isHeadline {
			textStyle = b.m.styles.bold.Render
		}

		lead := fmt.Sprintf("%s %*d ", mark, len(strconv.Itoa(len(found))), i+1) +
			style.Render(sign+" "+fitWidth(in.When, timeWidth)) + "  "
		room := b.w - 1 - width(lead)
		effects := ""
		if n := in.countEffects(); n > 0 && i != chosen && b.w >= 60 {
			effects = "  +" + plural(n, "effect")
		}
		lines := []string{
			fitWidth(sanitize(in.Title), room-width(effects)) + b.m.styles.dim.Render(effects),
		}
		if isHeadline {
			lines = textutil.WrapVerbatim(sanitize(in.Title), room)
		}

		u := b.incidentItem("incident ", in.Finding, in.key())
		u.inIncidentList = true
		for _, l := range lines {
			u.lines = append(u.lines, lead+textStyle(l))
			lead = strings.Repeat(" ", width(lead))
		}
		b.add(u)
	}

	if folds {
		b.unfoldedLines += to - from - rows
		label := "Show fewer incidents"
		if to-from < len(found) {
			label = textutil.Count(len(found)-rows, "more incident", "more incidents")
		}
		b.addFold(foldIncidents, "", label)
	}
}

// addOccurrences adds a row that unfolds into the occurrences of a finding that recurred. effects is the number of
// effects in the selected one.
func (b *answerBuilder) addOccurrences(in *incident, effects int) {
	all := in.Finding.Occurrences
	if len(all) < 2 {
		return
	}

	label := plural(len(all), "occurrence")
	for i, o := range all {
		if in.occurrenceKey(o) == b.page.chosen {
			label = fmt.Sprintf("Occurrence %d of %d", i+1, len(all))
		}
	}
	if n := in.countEffects() - effects; n > 0 {
		label += " · " + plural(n, "effect") + " at other times"
	}
	b.addFold(foldOccurrences, "", label)

	if !b.unfolded(foldOccurrences) {
		return
	}
	for i, o := range all {
		d, mark := during(in.Finding, o), " "
		u := b.incidentItem("occurrence ", d, in.occurrenceKey(o))
		if u.incident == b.page.chosen {
			mark = b.m.symbols.chosen
		}
		u.parent = foldOccurrences
		b.appendWrapped(&u, fmt.Sprintf("  %s %*d  ", mark, len(strconv.Itoa(len(all))), i+1),
			b.m.describeOccurrence(in, o), b.m.styles.plain.Render)
		b.add(u)
	}
}

// describeOccurrence returns the start, length, nodes, number of effects and errors of occurrence o of in.
func (m *Model) describeOccurrence(in *incident, o diagnosis.Occurrence) string {
	parts := []string{m.overallSummary().Clock.At(o.From)}
	switch length := o.End().Sub(o.From.Time); {
	case o.Status == diagnosis.Ongoing:
		parts = append(parts, "ongoing")
	case length > 0:
		parts[0] += " for " + textutil.Duration(length)
	}
	if len(o.Nodes) > 0 && len(m.result.Nodes) > 1 {
		parts = append(parts, nodeList(o.Nodes))
	}
	if n := len(in.chain(during(in.Finding, o)).descendants()); n > 0 {
		parts = append(parts, plural(n, "effect"))
	}
	if errors, ok := strings.CutPrefix(o.Title, in.Finding.SharedTitle+": "); ok || in.Finding.PlacesDiffer {
		parts = append(parts, cmp.Or(errors, in.Finding.Title))
	}
	return strings.Join(parts, " · ")
}

// nodeList names one or two nodes, and counts more.
func nodeList(nodes []string) string {
	if len(nodes) > 2 {
		return plural(len(nodes), "node")
	}
	return strings.Join(nodes, ", ")
}

// incidentItem returns an item, without text, on which Enter selects the incident with the given key.
func (b *answerBuilder) incidentItem(kind string, d *diagnosis.Diagnosis, key incidentKey) answerItem {
	return answerItem{
		key: kind + key.finding + "\x00" + key.from, finding: d, time: incidentStart(d), ignorePattern: d.ID,
		incident: key,
	}
}

// addFold adds a row that Enter unfolds and folds.
func (b *answerBuilder) addFold(key, lead, label string) {
	open := b.unfolded(key)
	b.add(answerItem{key: key, folds: true, open: open, lines: []string{
		b.m.styles.dim.Render(lead) + b.foldSymbol(open) + " " + b.m.styles.dim.Render(label),
	}})
}

func (b *answerBuilder) foldSymbol(open bool) string {
	if open {
		return b.m.styles.accent.Render(b.m.symbols.unfolded)
	}
	return b.m.styles.accent.Render(b.m.symbols.folded)
}
