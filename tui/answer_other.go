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
	b.addBlankLine()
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
	b.addUnrecognized()
	b.addKnownMessages()
	b.addSections("", summary.MissingData(b.m.result)...)
	if b.m.latest.Live || b.page.finding == nil {
		b.addLatestLines()
	}
}

// addUnrecognized lists the warning and error templates that match no rule.
func (b *answerBuilder) addUnrecognized() {
	all := b.m.result.Unrecognized
	if len(all) == 0 {
		if b.m.hasParsedLines() {
			b.addText(b.m.styles.dim.Render, b.m.symbols.info+" No unrecognized warnings or errors.")
		}
		return
	}
	b.addHeading("Unrecognized warnings and errors ("+textutil.Thousands(len(all))+")", "i: ignore")
	for i := range all {
		u := &all[i]
		sign, style := b.m.levelSymbol(u.Level)
		lead := style(sign) + " " + fitWidth(b.m.symbols.times+textutil.Thousands(u.Count), 6) + " "
		b.add(answerItem{
			key: "unknown " + u.Level + u.Template, source: u.Source, line: u.Line, time: u.First,
			ignorePattern: "unrecognised:" + u.Template,
			lines:         []string{lead + truncate(sanitize(u.Template), b.w-1-width(lead))},
		})
	}
}

// addKnownMessages lists the known warnings and errors that are not part of a finding, most frequent first.
func (b *answerBuilder) addKnownMessages() {
	all := b.m.result.OtherMessages()
	if len(all) == 0 {
		return
	}
	slices.SortStableFunc(all, func(x, y *diagnosis.Signature) int { return y.Count - x.Count })
	b.addHeading("Other known warnings and errors ("+textutil.Thousands(len(all))+")", "")
	for _, s := range all {
		lead := b.m.symbols.info + " " + fitWidth(b.m.symbols.times+textutil.Thousands(s.Count), 6) + " "
		right := ""
		switch {
		case b.w < 60:
		case s.InIncident:
			right = " mostly during an incident"
		case s.Normal != "":
			right = " can be harmless"
		}
		b.add(answerItem{
			key: "known " + s.ID, time: s.First, ignorePattern: s.ID,
			lines: []string{
				lead + fitWidth(sanitize(s.Title), b.w-1-width(lead)-width(right)) + b.m.styles.dim.Render(right),
			},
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
			key: fmt.Sprint("last ", ids[i]), source: e.Source, line: e.Line, time: diagnosis.Time{Time: e.Time},
			lines: []string{b.m.log.formatRecord(b.m, &e, ids[i], b.w-1, b.m.nodeWidth())},
		})
	}
}
