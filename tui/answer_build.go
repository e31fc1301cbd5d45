package tui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report"
	"zlog/internal/report/summary"
)

// An answerLayout says what the Answer page gives up so that its first screen has the first step.
type answerLayout struct {
	hidesLanes bool // the time strip has only its histogram
	stepsFirst bool // the steps follow the cause, and precede the impact and the evidence
}

// answerLayouts is in order of preference.
var answerLayouts = []answerLayout{{}, {hidesLanes: true}, {hidesLanes: true, stepsFirst: true}}

// build regenerates the page's items for width w, in the first layout that shows the first step. If none does, it uses
// the first.
func (p *answerPage) build(m *Model, w int) {
	for _, p.layout = range answerLayouts {
		if p.layOut(m, w) {
			return
		}
	}
	p.layout = answerLayouts[0]
	p.layOut(m, w)
}

// layOut regenerates the page's items, and reports whether the first screen has the first step, if there is one.
func (p *answerPage) layOut(m *Model, w int) (showsStep bool) {
	p.items, p.finding, p.laterIncident, p.bestEvidenceKey = nil, nil, nil, ""
	list := m.incidents()
	i := list.index(p.chosen)
	if i < 0 && list.count > 0 {
		i, p.chosen = 0, list.all[0].key()
	}
	var root *chainLink
	if i >= 0 {
		p.finding = list.all[i].occurrence(p.chosen)
		root = list.all[i].chain(p.finding)
	}
	if i > 0 && i < list.count {
		p.laterIncident = summary.ForFinding(m.result, list.all[i].Finding)
	}
	p.lanes = rankLanes(m.result, root)
	b := &answerBuilder{page: p, m: m, w: w}
	if list.count > 1 {
		b.addIncidentList(list.all[:list.count], i)
	}
	if i < 0 {
		b.addNoFindings(m.overallSummary())
	} else {
		listed := list.count > 1 && i < list.count
		if title := summary.Title(root.incident.Finding); !listed && !m.headlineShows(title) {
			b.addText(m.styles.bold.Render, title)
		}
		b.addFinding(root)
	}
	b.addOtherFindings(m.overallSummary(), list.all[list.count:])
	return !b.hidesStep
}

// answerBuilder lays out the items of the Answer page for one width.
type answerBuilder struct {
	page *answerPage
	m    *Model
	w    int

	unfoldedLines int  // the number of lines that only the user's unfolding has added
	hidesStep     bool // the first step is not on the first screen until something is unfolded
}

func (b *answerBuilder) add(u answerItem) { b.page.items = append(b.page.items, u) }

func (b *answerBuilder) addText(style func(...string) string, text string) {
	var lines []string
	for _, part := range sanitizeLines(text) {
		for _, l := range wrap(part, min(b.w-2, 100)) {
			lines = append(lines, style(l))
		}
	}
	b.add(answerItem{lines: lines})
}

func (b *answerBuilder) addHeading(title, right string) {
	b.add(answerItem{lines: []string{b.m.heading(title, right, b.w-1)}})
}

// unfolded reports whether the user has unfolded the row with the given key.
func (b *answerBuilder) unfolded(key string) bool { return b.page.unfolded[key] }

// lineCount returns the number of lines added so far.
func (b *answerBuilder) lineCount() int {
	n := 0
	for i := range b.page.items {
		n += len(b.page.items[i].lines)
	}
	return n
}

func (b *answerBuilder) addBlankLine() {
	if b.m.h >= 30 {
		b.add(answerItem{lines: []string{""}})
	}
}

// From these heights, the member table and the account of an outage leave room for the first step, and precede it.
const (
	minHeightForMembers = 32
	minHeightForTurns   = 44
)

// addFinding adds the cause, impact, evidence, effects, next steps and details of the incident that root leads.
func (b *answerBuilder) addFinding(root *chainLink) {
	d := root.incident.Finding
	a := summary.ForFinding(b.m.result, d)
	if root.finding == d {
		b.addCause(root.incident, a)
	} else { // the explanation describes only the reported occurrence
		b.addText(b.m.styles.dim.Render, string(d.Severity)+" · "+describeTime(a.Clock, root.finding))
	}
	if b.page.layout.stepsFirst {
		b.addCaveats()
		b.addActions(root, a)
	}
	if root.finding == d {
		b.addImpact(d, a)
	}
	if b.page.layout.stepsFirst {
		b.addChain(root, b.m.h)
	} else {
		b.addCaveats()
		b.addBlankLine()
		b.addChain(root, b.roomBeforeStep(d))
		b.addActions(root, a)
	}
	if root.finding == d && b.m.h < minHeightForMembers && a.Members != nil {
		b.addHeading(a.Members.Title, "")
		b.addMembers(a.Members)
	}
	if root.finding == d && b.m.h < minHeightForTurns {
		b.addTurns(a.Turns)
	}
	b.addDetails(d)
}

// addActions adds the steps of the incident that root leads, whose summary is a.
func (b *answerBuilder) addActions(root *chainLink, a *summary.Answer) {
	d := root.incident.Finding
	b.hidesStep = len(d.Remediation) > 0 && b.roomBeforeStep(d) < 0
	b.addBlankLine()
	for _, s := range summary.Actions(b.m.result, d) {
		if s.Kind == summary.KindSteps && root.finding != d { // they have the times and names of the reported one
			s.Title = "Next steps for the occurrence at " + a.Clock.At(d.From)
		}
		b.addSections(d.ID, s)
	}
}

func (b *answerBuilder) addLabeled(label, text string) {
	var u answerItem
	b.appendWrapped(&u, label+"  ", text, b.m.styles.bold.Render)
	b.add(u)
}

// addCause adds the status and the cause of in, whose summary is a.
func (b *answerBuilder) addCause(in *incident, a *summary.Answer) {
	if !b.m.headlineShows(a.Headline) || !b.m.headlineShows(afterSeparator(a.Subtitle, " · ")) {
		b.addText(b.m.styles.dim.Render, a.Subtitle)
	}
	if in.cause != nil {
		b.addLabeled("Caused by", summary.Title(in.cause.Finding))
	}
	b.addText(b.m.styles.plain.Render, a.Cause)
}

// addImpact adds the impact, members, dial path and phases of d, whose summary is a.
func (b *answerBuilder) addImpact(d *diagnosis.Diagnosis, a *summary.Answer) {
	b.addLabeled("Impact", a.Impact)
	if b.m.h >= minHeightForMembers {
		b.addMembers(a.Members)
	}
	if dial := d.Dial; dial != nil {
		b.addBlankLine()
		b.addDialPath(dial.Path, "")
	}
	if b.m.h >= minHeightForTurns {
		b.addTurns(a.Turns)
	}
}

// addTurns adds the account of an outage with several phases, if there is one.
func (b *answerBuilder) addTurns(rows []summary.TurnRow) {
	if len(rows) > 0 {
		b.addHeading(summary.TurnsTitle, "")
	}
	for _, row := range rows {
		var u answerItem
		b.appendWrapped(&u, row.At+"  ", row.What, b.m.styles.bold.Render)
		b.add(u)
	}
}

// addMembers adds the member table of a cluster, if there is one.
func (b *answerBuilder) addMembers(list *summary.MemberList) {
	if list == nil {
		return
	}
	b.addBlankLine()
	for i, lead := range list.Leads() {
		style := b.m.styles.plain
		if list.Rows[i].IsAway {
			style = b.m.styles.critical
		}
		var u answerItem
		b.appendWrapped(&u, sanitize(lead), list.Rows[i].State, style.Render)
		b.add(u)
	}
}

// roomBeforeStep returns the number of lines that can still be added before the first step of d leaves the first
// screen. Unfolded rows do not count, so that unfolding never changes the layout.
func (b *answerBuilder) roomBeforeStep(d *diagnosis.Diagnosis) int {
	frame := len(b.m.headlineRows()) + 3 // with the tabs, the "more lines" indicator and the footer
	frame += b.m.stripHeight(!b.page.layout.hidesLanes)
	trial := &answerBuilder{page: &answerPage{}, m: b.m, w: b.w}
	trial.addBlankLine()
	trial.addSections("", summary.StepList("", d.Remediation[:min(len(d.Remediation), 1)])...)
	return b.m.h - frame - (b.lineCount() - b.unfoldedLines) - min(trial.lineCount(), b.m.h/3)
}

// addDialPath adds the hops of a failing dial after indent, wrapping only between hops.
func (b *answerBuilder) addDialPath(hops []diagnosis.Hop, indent string) {
	indent = b.m.styles.dim.Render(indent)
	var lines []string
	for i, label := range report.HopLabels(hops) {
		style := b.m.styles.dim
		switch hops[i].State {
		case diagnosis.StepFailed:
			style = b.m.styles.critical
		case diagnosis.StepOK:
			style = b.m.styles.plain
		}
		hop, last := style.Render(sanitize(label)), len(lines)-1
		switch {
		case i == 0:
			lines = append(lines, indent+hop)
		case width(lines[last]+" → "+hop) < b.w:
			lines[last] += " → " + hop
		default:
			lines = append(lines, indent+"→ "+hop)
		}
	}
	b.add(answerItem{lines: lines})
}

// addSections adds each section under its title. ignorePattern is what the ignore key hides on its items.
func (b *answerBuilder) addSections(ignorePattern string, sections ...summary.Section) {
	for _, s := range sections {
		b.addHeading(s.Title, "")
		for i, item := range s.Items {
			lead := b.m.symbols.missing + " "
			if s.Kind == summary.KindSteps {
				lead = fmt.Sprintf("%d  ", i+1)
			}
			u := answerItem{key: fmt.Sprint(cmp.Or(s.Label, s.Title), i), ignorePattern: ignorePattern, step: item}
			b.appendWrapped(&u, lead, item.Text, b.m.styles.plain.Render)
			b.appendWrapped(&u, "", item.Check, b.m.styles.plain.Render)
			if item.Warning != "" { // above the command, so that scrolling never shows the command alone
				style := b.m.styles.danger
				if item.LosesData {
					style = b.m.styles.critical
				}
				b.appendWrapped(&u, "   ", "Warning: "+item.Warning, style.Render)
			}
			for _, l := range wrap(sanitize(item.Command), b.w-8) { // never truncated
				u.lines = append(u.lines, "       "+b.m.styles.command.Render(l))
			}
			b.add(u)
		}
	}
}

// appendWrapped appends text to u, prefixed with lead and wrapped with a hanging indent.
func (b *answerBuilder) appendWrapped(u *answerItem, lead, text string, style func(...string) string) {
	for i, l := range wrap(sanitize(text), min(b.w-2-width(lead), 100)) {
		if i > 0 {
			lead = strings.Repeat(" ", width(lead))
		}
		u.lines = append(u.lines, b.m.styles.accent.Render(lead)+style(l))
	}
}

// addDetails adds the possible causes, the background and the rule of d, with labels in place of titles.
func (b *answerBuilder) addDetails(d *diagnosis.Diagnosis) {
	b.addHeading("Details", "")
	add := func(label string, i int, text string) {
		u := answerItem{key: fmt.Sprint(label, i), ignorePattern: d.ID}
		b.appendWrapped(&u, fitWidth(label, 12), text, b.m.styles.plain.Render)
		b.add(u)
	}
	for _, s := range slices.Concat(summary.Causes(d), summary.Background(d)) {
		for i, item := range s.Items {
			add(s.Label, i, strings.TrimSpace(item.Text+" "+item.Check))
		}
	}
	add("Rule", 0, summary.DescribeRule(d))
}

// addNoFindings explains that no problem was found, or why the logs could not be assessed.
func (b *answerBuilder) addNoFindings(a *summary.Answer) {
	if a.Explanation != "" {
		b.addText(b.m.styles.plain.Render, a.Explanation)
		b.addMembers(a.Members)
	}
	if a.Status == summary.StatusHealthy {
		text := "No rule found a problem in these logs."
		if b.m.latest.Live || b.m.latest.Share < 1 {
			text = "A new finding will stay at the top of every page until you open it."
		}
		b.addText(b.m.styles.plain.Render, text)
	}
	b.addCaveats()
	for i, row := range b.m.cite().SourceTable().Rows {
		if s := &b.m.result.Sources[i]; s.Error != "" || s.Lines > 0 && s.UsableEvents() == 0 || s.Lines == 0 {
			b.addText(b.m.styles.warning.Render, strings.Join(append(row.Warnings, row.Detail), " "))
		}
	}
}

// addCaveats adds the warnings that limit confidence in the result.
func (b *answerBuilder) addCaveats() {
	for _, d := range slices.Concat(b.m.overallSummary().Alerts, b.m.overallSummary().Limitations) {
		b.addText(b.m.styles.warning.Render, b.m.symbols.danger+" "+d)
	}
}
