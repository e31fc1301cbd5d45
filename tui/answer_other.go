package tui

import (
	"fmt"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// addOtherFindings adds notes, the findings that belong to no incident, other warnings and errors, and missing logs.
func (b *answerBuilder) addOtherFindings(a *summary.Answer, others []*incident) {
	b.addHeading("Also in these logs", "")
	for i, n := range slices.Concat(a.Suppressed, a.Notes, a.Details) {
		u := answerItem{key: fmt.Sprint("note ", i)}
		b.appendWrapped(&u, b.m.symbols.info+" ", n, b.m.styles.plain.Render)
		b.add(u)
	}

	timeWidth := 0
	for _, in := range others {
		timeWidth = max(timeWidth, width(a.Clock.At(incidentStart(in.Finding))))
	}
	for _, in := range others {
		if in.cause != nil {
			continue
		}

		d := in.Finding
		u := b.incidentItem("also ", d, in.key())
		right := " " + summary.Words(d.Role)
		if n := len(d.Occurrences); n > 1 {
			right = " last of " + textutil.Thousands(n) + " ·" + right
		}
		lead := b.m.symbols.severity(d.Severity) + " " + fitWidth(a.Clock.At(u.time), timeWidth) + "  "
		u.lines = []string{
			lead + fitWidth(sanitize(in.Title), b.w-1-width(lead)-width(right)) + b.m.styles.dim.Render(right),
		}
		b.add(u)
	}

	if len(b.m.result.Unrecognized) == 0 && b.m.hasParsedLines() {
		b.addText(b.m.styles.dim.Render, b.m.symbols.info+" No unrecognized warnings or errors.")
	}
	b.addMessages(b.m.cite().UnrecognizedMessages(), "i: ignore")
	for _, list := range b.m.cite().KnownMessages() {
		b.addMessages(list, "")
	}

	b.addSections("", summary.MissingData(b.m.result)...)
	if b.m.latest.Live || b.page.finding == nil {
		b.addLatestLines()
	}
}

// addMessages adds a row for each type of message. One that is not known to be harmless is marked with its level.
func (b *answerBuilder) addMessages(list summary.MessageList, hint string) {
	if len(list.Types) > 0 {
		b.addHeading(list.Title+" ("+textutil.Thousands(len(list.Types))+")", hint)
	}
	for _, t := range list.Types {
		mark := b.m.styles.failure.Render(b.m.symbols.critical)
		if t.Note != "" {
			mark = b.m.symbols.info
		} else if t.Level == "warning" {
			mark = b.m.styles.warning.Render(b.m.symbols.warning)
		}
		lead := mark + " " + fitWidth(b.m.symbols.times+textutil.Thousands(t.Count), 6) + " "
		b.add(answerItem{
			key: "message " + t.Level + t.Pattern, ignorePattern: t.Pattern,
			source: t.Source, line: t.Line, time: t.First,
			lines: []string{lead + truncate(sanitize(t.Text), b.w-1-width(lead))},
		})
	}
}

// addLatestLines adds the last few lines of the log.
func (b *answerBuilder) addLatestLines() {
	log := b.m.opt.Log
	n := log.Len()
	if n == 0 {
		return
	}
	b.addHeading("Latest lines", "")
	var ids []uint32
	for row := max(0, n-8); row < n; row++ {
		ids = append(ids, log.At(row))
	}
	for i, e := range log.Events(ids) {
		b.add(answerItem{
			key: fmt.Sprint("last ", ids[i]), source: e.Source, line: e.Line,
			time:  diagnosis.Time{Time: log.CorrectedTime(ids[i])},
			lines: []string{b.m.log.formatRecord(b.m, &e, b.m.log.formatLead(b.m, &e, ids[i], b.w-1), b.w-1)},
		})
	}
}
