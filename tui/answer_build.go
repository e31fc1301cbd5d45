package tui

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/report"
	"zlog/internal/report/summary"
	"zlog/internal/textutil"
)

// maxListedIncidents limits the incident list at the top of the Answer page.
const maxListedIncidents = 30

// build regenerates the page's items for width w.
func (p *answerPage) build(m *Model, w int) {
	p.items, p.finding, p.bestEvidenceKey = nil, nil, ""
	found, others := m.incidents()
	all := slices.Concat(found, others)
	i := slices.IndexFunc(all, func(o incidentEntry) bool { return o.key == p.chosen })
	a := m.overallSummary()
	if i < 0 && len(found) > 0 {
		i = max(0, slices.IndexFunc(found,
			func(o incidentEntry) bool { return a.Finding != nil && o.key.finding == findingKey(a.Finding) }))
	}
	b := &answerBuilder{page: p, m: m, w: w}
	if len(found) > 1 {
		b.addIncidentList(found, i)
	}
	if i >= 0 {
		p.chosen, p.finding = all[i].key, all[i].finding
		if len(found) == 1 && len(a.Rows) > 1 || i >= len(found) { // otherwise the list shows the title
			b.addTitle(summary.Title(p.finding))
		}
		b.addFinding(p.finding)
	} else {
		b.addNoFindings(a)
	}
	b.addOtherFindings(a, others)
}

// answerBuilder lays out the items of the Answer page for one width.
type answerBuilder struct {
	page         *answerPage
	m            *Model
	w            int
	commandCount int // commands added so far, in the order of shellCommands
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

// addTitle adds a heading, or wrapped bold text if the heading would be truncated.
func (b *answerBuilder) addTitle(text string) {
	if width(sanitize(text))+8 > b.w {
		b.addText(b.m.styles.bold.Render, text)
	} else {
		b.addHeading(text, "")
	}
}

func (b *answerBuilder) addBlankLine() {
	if b.m.h >= 30 {
		b.add(answerItem{lines: []string{""}})
	}
}

// addIncidentList adds one row per incident.
func (b *answerBuilder) addIncidentList(found []incidentEntry, chosen int) {
	timeWidth := 0
	for _, o := range found[:min(len(found), maxListedIncidents)] {
		timeWidth = max(timeWidth, width(o.row.When))
	}
	for i, o := range found {
		if i == maxListedIncidents {
			b.addText(b.m.styles.dim.Render, fmt.Sprintf("… and %d more", len(found)-i))
			break
		}
		sign, style := b.m.statusSymbol(o.mark)
		lead := style(sign + " " + fitWidth(o.row.When, timeWidth) + " ")
		textStyle, mark := b.m.styles.plain.Render, "  "
		if i == chosen {
			textStyle, mark = b.m.styles.bold.Render, b.m.symbols.pointer+" "
		}
		lead += mark
		u := answerItem{
			key:            "incident " + o.key.finding + "\x00" + o.key.from,
			finding:        o.finding,
			time:           incidentStart(o.finding),
			ignorePattern:  o.finding.ID,
			incident:       o.key,
			inIncidentList: true,
		}
		room := b.w - 1 - width(lead)
		rows := []string{truncate(sanitize(o.row.Title), room)}
		if i == chosen { // the chosen incident is wrapped, not truncated
			rows = wrap(sanitize(o.row.Title), room)
		}
		for _, l := range rows {
			u.lines = append(u.lines, lead+textStyle(l))
			lead = strings.Repeat(" ", width(lead))
		}
		b.add(u)
	}
}

func incidentStart(d *diagnosis.Diagnosis) diagnosis.Time {
	t, _ := latestOccurrenceRange(d)
	return diagnosis.Time{Time: t}
}

// addFinding adds the cause, evidence, next steps and details of d.
func (b *answerBuilder) addFinding(d *diagnosis.Diagnosis) {
	a := summary.ForFinding(b.m.result, d)
	if width(b.m.headline()) > b.m.w && len(b.page.items) == 0 { // the headline is truncated and no list repeats it
		b.addText(b.m.styles.bold.Render, a.Headline)
	}
	if aside := b.m.overflowSubtitle(); aside != "" {
		b.addText(b.m.styles.dim.Render, aside)
	}
	b.addText(b.m.styles.plain.Render, a.Explanation)
	if d.Dial != nil {
		b.addDialPath(d.Dial.Path)
	}
	b.addCaveats()
	b.addBlankLine()
	b.addEvidence(d, a)
	b.addBlankLine()
	b.addSteps(d)
	b.addDetails(d, a)
}

// addDialPath adds the hops of a failing dial, wrapping only between hops.
func (b *answerBuilder) addDialPath(hops []diagnosis.Hop) {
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
			lines = append(lines, hop)
		case width(lines[last]+" → "+hop) < b.w:
			lines[last] += " → " + hop
		default:
			lines = append(lines, "→ "+hop)
		}
	}
	b.addBlankLine()
	b.add(answerItem{lines: lines})
}

// addEvidence adds the most informative evidence lines of d, or all of them after Space is pressed.
func (b *answerBuilder) addEvidence(d *diagnosis.Diagnosis, a *summary.Answer) {
	rows := slices.Clone(a.Evidence)
	for b.m.h < 30 && len(rows) > 3 { // leave room for the first step
		lightest := 0
		for i := range rows {
			if rows[i].Weight <= rows[lightest].Weight {
				lightest = i
			}
		}
		rows = slices.Delete(rows, lightest, lightest+1)
	}
	right := ""
	if n := len(d.Evidence); n > len(rows) {
		right = "Space: all " + plural(n, "line")
	}
	if b.page.showAllEvidence {
		rows, right = nil, plural(len(d.Evidence), "line")+", Space: fewer"
		for _, e := range d.Evidence {
			rows = append(rows, summary.EvidenceLine{Evidence: e, Description: e.Label})
		}
	}
	if len(rows) == 0 {
		return
	}
	clock, firstDay := a.Clock, formatDay(rows[0].Time.Time)
	if clock.Days &&
		!slices.ContainsFunc(rows, func(l summary.EvidenceLine) bool { return formatDay(l.Time.Time) != firstDay }) {
		clock.Days = false
		right = strings.TrimSuffix(firstDay+" "+b.m.symbols.dot+" "+right, " "+b.m.symbols.dot+" ")
	}
	b.addHeading("Evidence", right)
	places, placeWidth, timeWidth := make([]string, len(rows)), 0, 0
	for i, l := range rows {
		if l.Source != "" && b.w >= 60 {
			places[i] = truncateLeft(b.m.formatLocation(l.Source, l.Line), b.w/4) + "  "
		}
		placeWidth, timeWidth = max(placeWidth, width(places[i])), max(timeWidth, width(clock.At(l.Time)))
	}
	context, heaviest := a.Headline+" "+a.Explanation+" "+strings.Join(d.Nodes, " "), -1
	for i := range rows {
		l := &rows[i]
		key := fmt.Sprint("line ", l.Source, ":", l.Line, " ", l.Time.UnixNano())
		if l.Weight > heaviest && !b.page.showAllEvidence {
			heaviest, b.page.bestEvidenceKey = l.Weight, key
		}
		lead := fitWidth(places[i], placeWidth) + fitWidth(clock.At(l.Time), timeWidth) + "  "
		b.add(answerItem{
			key: key, lines: b.formatEvidence(lead, l, context), time: l.Time, source: l.Source, line: l.Line,
			ignorePattern: d.ID,
		})
	}
}

// formatEvidence lays out one quoted log line, prefixed with lead.
func (b *answerBuilder) formatEvidence(lead string, l *summary.EvidenceLine, context string) []string {
	text, suffix := l.Description, ""
	if l.Source != "" {
		text = report.Quote(l.Text, context)
	}
	if nodes := b.m.result.Nodes; l.Source != "" && l.Node != "" && len(nodes) > 1 && !strings.Contains(lead, l.Node) {
		text = l.Node + ": " + text
	}
	if l.Count > 1 {
		suffix = " " + b.m.symbols.times + textutil.Thousands(l.Count)
	}
	room := max(b.w-1-width(lead), 8)
	fit := func(w int) string {
		return report.ShortenKeeping(sanitize(text), l.Phrase, func(s string) []string {
			if short := elideMiddle(s, w); strings.Contains(short, l.Phrase) || !strings.HasSuffix(s, l.Phrase+" …") {
				return []string{short}
			}
			return []string{textutil.ClipLeft(s, w)}
		})[0]
	}
	if b.m.h < 30 {
		return []string{b.m.styles.dim.Render(lead) + fit(room-width(suffix)) + suffix}
	}
	var lines []string
	for _, part := range wrap(fit(room*7/4)+suffix, room) {
		lines = append(lines, b.m.styles.dim.Render(lead)+part)
		lead = strings.Repeat(" ", width(lead))
	}
	return lines
}

// addSteps adds one item per remediation step and confirmation command.
func (b *answerBuilder) addSteps(d *diagnosis.Diagnosis) {
	if len(d.Remediation) > 0 {
		b.addHeading("Next steps", "")
	}
	for i, s := range d.Remediation {
		u := answerItem{key: fmt.Sprint("step ", i), ignorePattern: d.ID}
		b.appendWrapped(&u, fmt.Sprintf("%d  ", i+1), s.Instruction(), b.m.styles.plain.Render)
		if s.Danger != "" { // above the command, so that scrolling never shows the command alone
			b.appendWrapped(&u, "   ", "Warning: "+summary.EnsurePeriod(s.Danger), b.m.styles.danger.Render)
		}
		if s.Command != "" {
			b.appendCommand(&u, s.Command)
		}
		b.add(u)
	}
	for i, c := range d.Confirm {
		if i == 0 {
			b.addHeading("Confirm the diagnosis", "read-only commands")
		}
		u := answerItem{key: fmt.Sprint("confirm ", i), ignorePattern: d.ID}
		b.appendWrapped(&u, "", "Expected result: "+c.Expect, b.m.styles.plain.Render)
		b.appendCommand(&u, c.Command)
		b.add(u)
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

// appendCommand appends a shell command to u. Commands are wrapped, never truncated.
func (b *answerBuilder) appendCommand(u *answerItem, text string) {
	b.commandCount++
	u.commandNumber = b.commandCount
	for _, l := range wrap(sanitize(text), b.w-8) {
		u.lines = append(u.lines, "       "+b.m.styles.command.Render(l))
	}
}

// addDetails adds the full cause, alternative causes, prevention advice and references.
func (b *answerBuilder) addDetails(d *diagnosis.Diagnosis, a *summary.Answer) {
	b.addHeading("Details", "")
	add := func(key, label, text string) {
		if text != "" {
			u := answerItem{key: key, ignorePattern: d.ID}
			b.appendWrapped(&u, fitWidth(label, 12), text, b.m.styles.plain.Render)
			b.add(u)
		}
	}
	if cause := d.EstablishedCause(); !strings.Contains(a.Explanation, cause) {
		add("cause", "Cause", cause)
	}
	for i, r := range d.Alternatives {
		text := summary.EnsurePeriod(r.Cause)
		if r.Check != "" {
			text += " Check: " + summary.EnsurePeriod(r.Check)
		}
		add(fmt.Sprint("rival ", i), "Possibly", text)
	}
	add("prevent", "Prevention", d.Prevention)
	if len(d.Explains) > 0 {
		add("explains", "Led to", b.m.findingTitles(d.Explains))
	}
	if d.ExplainedBy != "" {
		add("follows", "Caused by", b.m.findingTitles([]string{d.ExplainedBy}))
	}
	role := strings.ReplaceAll(string(d.Role), "-", " ")
	add("rated", "Rule", fmt.Sprintf("%s (%s, %s, %s)", d.ID, d.Severity, role, d.Confidence))
	for i, r := range d.References {
		add(fmt.Sprint("see ", i), "See", r)
	}
}

// addNoFindings explains that no problem was found, or why the logs could not be assessed.
func (b *answerBuilder) addNoFindings(a *summary.Answer) {
	if a.Explanation != "" {
		b.addText(b.m.styles.plain.Render, a.Explanation)
	}
	if a.Status == summary.StatusHealthy {
		text := "No rule found a problem in these logs."
		if b.m.latest.Live || b.m.latest.Share < 1 {
			text = "A new finding will stay at the top of every page until you open it."
		}
		b.addText(b.m.styles.plain.Render, text)
	}
	b.addCaveats()
	for i := range b.m.result.Sources {
		if s := &b.m.result.Sources[i]; s.Error != "" || s.Lines > 0 && s.UsableEvents() == 0 || s.Lines == 0 {
			b.addText(b.m.styles.warning.Render, b.m.describeSource(s))
		}
	}
}

// addCaveats adds the warnings that limit confidence in the result.
func (b *answerBuilder) addCaveats() {
	for _, d := range slices.Concat(b.m.overallSummary().Alerts, b.m.overallSummary().Limitations) {
		b.addText(b.m.styles.warning.Render, b.m.symbols.danger+" "+d)
	}
}

// addOtherFindings adds transient findings, consequences, other warnings and errors, and missing logs.
func (b *answerBuilder) addOtherFindings(a *summary.Answer, others []incidentEntry) {
	b.addBlankLine()
	notes := slices.Concat(a.Suppressed, a.Notes)
	b.addHeading("Also in these logs", "")
	for _, o := range others {
		right := strings.ReplaceAll(string(o.finding.Role), "-", " ")
		if o.finding.Role == diagnosis.Transient {
			right = "transient"
		}
		timeWidth := len("15:04:05")
		if a.Clock.Days {
			timeWidth = len("02 Jan 15:04:05")
		}
		lead := b.m.symbols.severity(o.finding.Severity) + " " + fitWidth(a.Clock.At(o.finding.First), timeWidth) + "  "
		title := fitWidth(sanitize(o.row.Title), b.w-2-width(lead)-width(right))
		b.add(answerItem{
			key: "also " + o.key.finding, finding: o.finding, time: incidentStart(o.finding), incident: o.key,
			ignorePattern: o.finding.ID, lines: []string{lead + title + b.m.styles.dim.Render(" "+right)},
		})
	}
	b.addUnrecognized()
	b.addKnownMessages()
	for i, n := range notes {
		u := answerItem{key: fmt.Sprint("note ", i)}
		b.appendWrapped(&u, b.m.symbols.info+" ", n, b.m.styles.plain.Render)
		b.add(u)
	}
	for i, n := range b.m.result.Wanted {
		u := answerItem{key: fmt.Sprint("wanted ", i)}
		b.appendWrapped(&u, b.m.symbols.missing+" ", "Missing: "+n.What+". "+capitalize(summary.EnsurePeriod(n.Why)),
			b.m.styles.plain.Render)
		b.add(u)
	}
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
	cited := map[string]bool{} // signatures that are evidence for a finding
	for i := range b.m.result.Diagnoses {
		for _, e := range b.m.result.Diagnoses[i].Evidence {
			cited[e.Signature] = true
		}
	}
	var all []*diagnosis.Signature
	for i := range b.m.result.Signatures {
		if s := &b.m.result.Signatures[i]; s.AliasOf == "" && s.ExplainedBy == "" &&
			s.Severity.Rank() >= diagnosis.Warning.Rank() && !cited[s.ID] {
			all = append(all, s)
		}
	}
	if len(all) == 0 {
		return
	}
	slices.SortStableFunc(all, func(x, y *diagnosis.Signature) int { return y.Count - x.Count })
	b.addHeading("Other known warnings and errors ("+textutil.Thousands(len(all))+")", "")
	for _, s := range all {
		lead := b.m.symbols.info + " " + fitWidth(b.m.symbols.times+textutil.Thousands(s.Count), 6) + " "
		b.add(answerItem{
			key: "known " + s.ID, time: s.First, ignorePattern: s.ID,
			lines: []string{lead + truncate(sanitize(s.Title), b.w-1-width(lead))},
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
