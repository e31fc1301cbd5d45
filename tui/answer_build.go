package tui

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report"
	"zlog/internal/report/summary"
)

// A stripSize says how much of the time strip is shown.
type stripSize int

const (
	wholeStrip   stripSize = iota
	compactStrip           // the first failing service, or else the histogram
	noStrip
)

// build regenerates the page's items for width w, below the largest time strip that leaves room for the first step.
func (p *answerPage) build(m *Model, w int) {
	for _, p.strip = range []stripSize{wholeStrip, compactStrip, noStrip} {
		if p.layOut(m, w) {
			return
		}
	}
}

// layOut regenerates the page's items, and reports whether the first screen has the first step, if there is one.
func (p *answerPage) layOut(m *Model, w int) (showsStep bool) {
	p.items = nil
	p.finding = nil
	p.laterIncident = nil
	p.bestEvidenceKey = ""

	list := m.incidents()
	i := list.index(p.chosen)
	if i < 0 && list.count > 0 {
		i = 0
		p.chosen = list.all[0].key()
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
	p.services = m.failingServices(root)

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

	inset         int  // the width of what will be put before each line, such as the bar of a procedure
	unfoldedLines int  // the number of lines that only the user's unfolding has added
	hidesStep     bool // the first step is not on the first screen until something is unfolded
}

func (b *answerBuilder) add(u answerItem) { b.page.items = append(b.page.items, u) }

func (b *answerBuilder) addText(style func(...string) string, text string) {
	var lines []string
	for _, part := range sanitizeLines(text) {
		for _, l := range textutil.WrapVerbatim(part, min(b.w-2, 100)) {
			lines = append(lines, style(l))
		}
	}
	b.add(answerItem{lines: lines})
}

func (b *answerBuilder) addHeading(title, right string) {
	b.addBlankLine()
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

// addFinding adds the sections of the incident that root leads. Their order is the same on every screen.
func (b *answerBuilder) addFinding(root *chainLink) {
	d := root.incident.Finding
	a := b.m.summaryOf(d)
	plan := summary.StepList(summary.StepsTitle(d), a.Steps)
	b.page.done = b.page.useMarksOf(plan)
	isReported := root.finding == d // the explanation and the steps describe only the reported occurrence
	b.addWarnings(b.m.overallSummary().Alerts)
	if isReported {
		b.addCause(root.incident, a)
		b.addLabeled("Impact", a.Impact)
		if d.Dial != nil {
			b.addDialPath(d.Dial.Path, "")
		}
	} else {
		when := summary.WithZone(describeTime(a.Clock, root.finding), summary.ZoneLabelOf(b.m.result, d))
		b.addText(b.m.styles.dim.Render, string(d.Severity)+" · "+when)
		b.addText(b.m.styles.plain.Render, root.finding.Title)
		for i := range plan {
			plan[i].Title = "Next steps for the occurrence at " + a.Clock.At(d.From)
		}
	}
	b.addChain(root, b.roomBeforeStep(plan))
	b.hidesStep = len(plan) > 0 && b.roomBeforeStep(plan) < 0
	b.addPlan(d.ID, plan)
	b.addPlanNote(a.Steps)
	b.addWarnings(b.m.overallSummary().Limitations)
	if isReported {
		b.addMembers(a.Members)
		b.addTurns(a.TurnsBelowHeadline())
	}
	b.addSections(d.ID, summary.Confirmation(d)...)
	b.addDetails(d)
}

func (b *answerBuilder) addLabeled(label, text string) {
	var u answerItem
	b.appendWrapped(&u, label+"  ", text, b.m.styles.plain.Render)
	b.add(u)
}

// addCause adds the status and the cause of in, whose summary is a.
func (b *answerBuilder) addCause(in *incident, a *summary.Answer) {
	showsStatus := b.m.headlineShows(afterSeparator(a.Subtitle, " · ")) ||
		b.m.headlineShows(b.m.shortStatus(a.Subtitle))
	if !b.m.headlineShows(a.Headline) || !showsStatus {
		b.addText(b.m.styles.dim.Render, a.Subtitle)
	}
	if in.cause != nil {
		b.addLabeled("Caused by", summary.Title(in.cause.Finding))
	}
	b.addText(b.m.styles.plain.Render, a.Cause)
}

// addTurns adds the account of an outage, if there is one.
func (b *answerBuilder) addTurns(rows []summary.TurnRow) {
	if len(rows) > 0 {
		b.addHeading(summary.TurnsTitle, "")
	}
	for _, row := range rows {
		var u answerItem
		b.appendWrapped(&u, row.At+"  ", row.What, b.m.styles.plain.Render)
		b.add(u)
	}
}

// addMembers adds the member table of a cluster, if there is one.
func (b *answerBuilder) addMembers(list *summary.MemberList) {
	if list == nil {
		return
	}
	b.addHeading(list.Title, "")
	for i, lead := range list.Leads() {
		style := b.m.styles.plain
		if list.Rows[i].IsAway {
			style = b.m.styles.failure
		}
		var u answerItem
		b.appendWrapped(&u, sanitize(lead), list.Rows[i].State, style.Render)
		b.add(u)
	}
}

// addDialPath adds the hops of a failing dial after indent, wrapping only between hops.
func (b *answerBuilder) addDialPath(hops []diagnosis.Hop, indent string) {
	indent = b.m.styles.dim.Render(indent)
	var lines []string
	for i, label := range report.HopLabels(hops) {
		style := b.m.styles.dim
		switch hops[i].State {
		case diagnosis.StepFailed:
			style = b.m.styles.failure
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

// appendWrapped appends text to u, prefixed with lead and wrapped with a hanging indent.
func (b *answerBuilder) appendWrapped(u *answerItem, lead, text string, style func(...string) string) {
	for i, l := range textutil.WrapVerbatim(sanitize(text), min(b.w-2-width(lead), 100)) {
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
	b.addWarnings(slices.Concat(a.Alerts, a.Limitations))
	for i, row := range b.m.cite().SourceTable().Rows {
		s := &b.m.result.Sources[i]
		gaveNothing := s.Lines == 0 || s.UsableEvents() == 0
		if s.Error != "" || gaveNothing {
			b.addText(b.m.styles.warning.Render, strings.Join(append(row.Warnings, row.Detail), " "))
		}
	}
}

// addWarnings adds notes that limit confidence in the result.
func (b *answerBuilder) addWarnings(notes []string) {
	for _, d := range notes {
		b.addText(b.m.styles.warning.Render, b.m.symbols.danger+" "+d)
	}
}
