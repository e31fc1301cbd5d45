package tui

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/report"
	"zlog/internal/report/summary"
)

// maxListedIncidents limits the incident list at the top of the Answer page.
const mostShown = 30

// build regenerates the page's items for width w.
func (p *answerPage) build(m *Model, w int) {
	p.units, p.d, p.best = nil, nil, ""
	found, others := m.incidents()
	all := slices.Concat(found, others)
	i := slices.IndexFunc(all, func(o one) bool { return o.key == p.chosen })
	a := m.whole()
	if i < 0 && len(found) > 0 {
		i = max(0, slices.IndexFunc(found, func(o one) bool { return a.Finding != nil && o.key.finding == keyOf(a.Finding) }))
	}
	b := &builder{p: p, m: m, w: w}
	if len(found) > 1 {
		b.list(found, i)
	}
	if i >= 0 {
		p.chosen, p.d = all[i].key, all[i].d
		if len(found) == 1 && len(a.List) > 1 || i >= len(found) { // otherwise the list shows the title
			b.title(summary.Title(p.d))
		}
		b.finding(p.d)
	} else {
		b.nothing(a)
	}
	b.also(a, others)
}

// answerBuilder lays out the items of the Answer page for one width.
type builder struct {
	p        *answerPage
	m        *Model
	w        int
	commands int // commands added so far, in the order of shellCommands
}

func (b *builder) add(u unit) { b.p.units = append(b.p.units, u) }

func (b *builder) text(style func(...string) string, text string) {
	var lines []string
	for _, part := range cleanLines(text) {
		for _, l := range wrap(part, min(b.w-2, 100)) {
			lines = append(lines, style(l))
		}
	}
	b.add(unit{lines: lines})
}

func (b *builder) heading(title, right string) {
	b.add(unit{lines: []string{b.m.heading(title, right, b.w-1)}})
}

// addTitle adds a heading, or wrapped bold text if the heading would be truncated.
func (b *builder) title(text string) {
	if width(clean(text))+8 > b.w {
		b.text(b.m.st.bold.Render, text)
	} else {
		b.heading(text, "")
	}
}

func (b *builder) blank() {
	if b.m.h >= 30 {
		b.add(unit{lines: []string{""}})
	}
}

// addIncidentList adds one row per incident.
func (b *builder) list(found []one, chosen int) {
	when := 0
	for _, o := range found[:min(len(found), mostShown)] {
		when = max(when, width(o.row.When))
	}
	for i, o := range found {
		if i == mostShown {
			b.text(b.m.st.dim.Render, fmt.Sprintf("… and %d more", len(found)-i))
			break
		}
		sign, style := b.m.mark(o.mark)
		lead := style(sign + " " + fit(o.row.When, when) + " ")
		says, mark := b.m.st.plain.Render, "  "
		if i == chosen {
			says, mark = b.m.st.bold.Render, b.m.g.closed+" "
		}
		lead += mark
		u := unit{key: "incident " + o.key.finding + "\x00" + o.key.from, d: o.d, time: began(o.d), accept: o.d.ID, opens: o.key, listed: true}
		room := b.w - 1 - width(lead)
		rows := []string{cut(clean(o.row.Says), room)}
		if i == chosen { // the chosen incident is wrapped, not truncated
			rows = wrap(clean(o.row.Says), room)
		}
		for _, l := range rows {
			u.lines = append(u.lines, lead+says(l))
			lead = strings.Repeat(" ", width(lead))
		}
		b.add(u)
	}
}

func began(d *diagnosis.Diagnosis) diagnosis.Time {
	t, _ := incident(d)
	return diagnosis.Time{Time: t}
}

// addFinding adds the cause, evidence, next steps and details of d.
func (b *builder) finding(d *diagnosis.Diagnosis) {
	a := summary.About(b.m.result, d)
	if width(b.m.headline()) > b.m.w && len(b.p.units) == 0 { // the headline is truncated and no list repeats it
		b.text(b.m.st.bold.Render, a.Head)
	}
	if aside := b.m.untold(); aside != "" {
		b.text(b.m.st.dim.Render, aside)
	}
	b.text(b.m.st.plain.Render, a.Why)
	if d.Dial != nil {
		b.dialPath(d.Dial.Path)
	}
	b.doubts()
	b.blank()
	b.evidence(d, a)
	b.blank()
	b.steps(d)
	b.rest(d, a)
}

// addDialPath adds the hops of a failing dial, wrapping only between hops.
func (b *builder) dialPath(hops []diagnosis.Hop) {
	var lines []string
	for i, label := range report.DialPath(hops) {
		style := b.m.st.dim
		switch hops[i].State {
		case diagnosis.StepFailed:
			style = b.m.st.critical
		case diagnosis.StepOK:
			style = b.m.st.plain
		}
		hop, last := style.Render(clean(label)), len(lines)-1
		switch {
		case i == 0:
			lines = append(lines, hop)
		case width(lines[last]+" → "+hop) < b.w:
			lines[last] += " → " + hop
		default:
			lines = append(lines, "→ "+hop)
		}
	}
	b.blank()
	b.add(unit{lines: lines})
}

// addEvidence adds the most informative evidence lines of d, or all of them after Space is pressed.
func (b *builder) evidence(d *diagnosis.Diagnosis, a *summary.Answer) {
	rows := slices.Clone(a.Proof)
	for b.m.h < 30 && len(rows) > 3 { // leave room for the first step
		lightest := 0
		for i := range rows {
			if rows[i].Tells <= rows[lightest].Tells {
				lightest = i
			}
		}
		rows = slices.Delete(rows, lightest, lightest+1)
	}
	right := ""
	if n := len(d.Evidence); n > len(rows) {
		right = "Space: all " + plural(n, "line")
	}
	if b.p.all {
		rows, right = nil, plural(len(d.Evidence), "line")+", Space: fewer"
		for _, e := range d.Evidence {
			rows = append(rows, summary.Line{Evidence: e, Says: e.Says})
		}
	}
	if len(rows) == 0 {
		return
	}
	clock, firstDay := a.Clock, day(rows[0].Time.Time)
	if clock.Days && !slices.ContainsFunc(rows, func(l summary.Line) bool { return day(l.Time.Time) != firstDay }) {
		clock.Days = false
		right = strings.TrimSuffix(firstDay+" "+b.m.g.dot+" "+right, " "+b.m.g.dot+" ")
	}
	b.heading("Evidence", right)
	places, placeWidth, timeWidth := make([]string, len(rows)), 0, 0
	for i, l := range rows {
		if l.Source != "" && b.w >= 60 {
			places[i] = tail(b.m.place(l.Source, l.Line), b.w/4) + "  "
		}
		placeWidth, timeWidth = max(placeWidth, width(places[i])), max(timeWidth, width(clock.At(l.Time)))
	}
	context, heaviest := a.Head+" "+a.Why+" "+strings.Join(d.Nodes, " "), -1
	for i := range rows {
		l := &rows[i]
		key := fmt.Sprint("line ", l.Source, ":", l.Line, " ", l.Time.UnixNano())
		if l.Tells > heaviest && !b.p.all {
			heaviest, b.p.best = l.Tells, key
		}
		lead := fit(places[i], placeWidth) + fit(clock.At(l.Time), timeWidth) + "  "
		b.add(unit{key: key, lines: b.quote(lead, l, context), time: l.Time, source: l.Source, line: l.Line, accept: d.ID})
	}
}

// formatEvidence lays out one quoted log line, prefixed with lead.
func (b *builder) quote(lead string, l *summary.Line, context string) []string {
	text, suffix := l.Says, ""
	if l.Source != "" {
		text = report.Quote(l.Text, context)
	}
	if nodes := b.m.result.Nodes; l.Source != "" && l.Node != "" && len(nodes) > 1 && !strings.Contains(lead, l.Node) {
		text = l.Node + ": " + text
	}
	if l.Count > 1 {
		suffix = " " + b.m.g.times + count(l.Count)
	}
	room := max(b.w-1-width(lead), 8)
	if b.m.h < 30 {
		return []string{b.m.st.dim.Render(lead) + elideMiddle(clean(text), room-width(suffix)) + suffix}
	}
	var lines []string
	for _, part := range wrap(elideMiddle(clean(text), room*7/4)+suffix, room) {
		lines = append(lines, b.m.st.dim.Render(lead)+part)
		lead = strings.Repeat(" ", width(lead))
	}
	return lines
}

// addSteps adds one item per remediation step and confirmation command.
func (b *builder) steps(d *diagnosis.Diagnosis) {
	if len(d.Remediation) > 0 {
		b.heading("Next steps", "")
	}
	for i, s := range d.Remediation {
		u := unit{key: fmt.Sprint("step ", i), accept: d.ID}
		b.lead(&u, fmt.Sprintf("%d  ", i+1), s.Says(), b.m.st.plain.Render)
		if s.Danger != "" { // above the command, so that scrolling never shows the command alone
			b.lead(&u, "   ", "Warning: "+summary.Sentence(s.Danger), b.m.st.danger.Render)
		}
		if s.Command != "" {
			b.command(&u, s.Command)
		}
		b.add(u)
	}
	for i, c := range d.Confirm {
		if i == 0 {
			b.heading("Confirm the diagnosis", "read-only commands")
		}
		u := unit{key: fmt.Sprint("confirm ", i), accept: d.ID}
		b.lead(&u, "", "Expected result: "+c.Expect, b.m.st.plain.Render)
		b.command(&u, c.Command)
		b.add(u)
	}
}

// appendWrapped appends text to u, prefixed with lead and wrapped with a hanging indent.
func (b *builder) lead(u *unit, lead, text string, style func(...string) string) {
	for i, l := range wrap(clean(text), min(b.w-2-width(lead), 100)) {
		if i > 0 {
			lead = strings.Repeat(" ", width(lead))
		}
		u.lines = append(u.lines, b.m.st.accent.Render(lead)+style(l))
	}
}

// appendCommand appends a shell command to u. Commands are wrapped, never truncated.
func (b *builder) command(u *unit, text string) {
	b.commands++
	u.offer = b.commands
	for _, l := range wrap(clean(text), b.w-8) {
		u.lines = append(u.lines, "       "+b.m.st.command.Render(l))
	}
}

// addDetails adds the full cause, alternative causes, prevention advice and references.
func (b *builder) rest(d *diagnosis.Diagnosis, a *summary.Answer) {
	b.heading("Details", "")
	add := func(key, label, text string) {
		if text != "" {
			u := unit{key: key, accept: d.ID}
			b.lead(&u, fit(label, 12), text, b.m.st.plain.Render)
			b.add(u)
		}
	}
	if cause := d.EstablishedCause(); !strings.Contains(a.Why, cause) {
		add("cause", "Cause", cause)
	}
	for i, r := range d.Rivals {
		text := summary.Sentence(r.Cause)
		if r.Tell != "" {
			text += " Check: " + summary.Sentence(r.Tell)
		}
		add(fmt.Sprint("rival ", i), "Possibly", text)
	}
	add("prevent", "Prevention", d.Prevention)
	if len(d.Explains) > 0 {
		add("explains", "Led to", b.m.titles(d.Explains))
	}
	if d.ExplainedBy != "" {
		add("follows", "Caused by", b.m.titles([]string{d.ExplainedBy}))
	}
	role := strings.ReplaceAll(string(d.Role), "-", " ")
	add("rated", "Rule", fmt.Sprintf("%s (%s, %s, %s)", d.ID, d.Severity, role, d.Confidence))
	for i, r := range d.References {
		add(fmt.Sprint("see ", i), "See", r)
	}
}

// addNoFindings explains that no problem was found, or why the logs could not be assessed.
func (b *builder) nothing(a *summary.Answer) {
	if a.Why != "" {
		b.text(b.m.st.plain.Render, a.Why)
	}
	if a.Mark == summary.Well {
		says := "No rule found a problem in these logs."
		if b.m.now.Live || b.m.now.Share < 1 {
			says = "A new finding will stay at the top of every page until you open it."
		}
		b.text(b.m.st.plain.Render, says)
	}
	b.doubts()
	for i := range b.m.result.Sources {
		if s := &b.m.result.Sources[i]; s.Error != "" || s.Lines > 0 && s.Known() == 0 || s.Lines == 0 {
			b.text(b.m.st.warning.Render, b.m.describe(s))
		}
	}
}

// addCaveats adds the warnings that limit confidence in the result.
func (b *builder) doubts() {
	for _, d := range slices.Concat(b.m.whole().Alerts, b.m.whole().Doubts) {
		b.text(b.m.st.warning.Render, b.m.g.danger+" "+d)
	}
}

// addOtherFindings adds transient findings, consequences, other warnings and errors, and missing logs.
func (b *builder) also(a *summary.Answer, others []one) {
	b.blank()
	notes := slices.Concat(a.Hidden, a.Notes)
	b.heading("Also in these logs", "")
	for _, o := range others {
		right := strings.ReplaceAll(string(o.d.Role), "-", " ")
		if o.d.Role == diagnosis.Transient {
			right = "transient"
		}
		lead := b.m.g.severity(o.d.Severity) + " " + fit(a.Clock.At(o.d.First), map[bool]int{true: 15, false: 8}[a.Clock.Days]) + "  "
		b.add(unit{key: "also " + o.key.finding, d: o.d, time: began(o.d), accept: o.d.ID, opens: o.key,
			lines: []string{lead + fit(clean(o.row.Says), b.w-2-width(lead)-width(right)) + b.m.st.dim.Render(" "+right)}})
	}
	b.unknown()
	b.ordinary()
	for i, n := range notes {
		u := unit{key: fmt.Sprint("note ", i)}
		b.lead(&u, b.m.g.info+" ", n, b.m.st.plain.Render)
		b.add(u)
	}
	for i, n := range b.m.result.Wanted {
		u := unit{key: fmt.Sprint("wanted ", i)}
		b.lead(&u, b.m.g.wanted+" ", "Missing: "+n.What+". "+capitalize(summary.Sentence(n.Why)), b.m.st.plain.Render)
		b.add(u)
	}
	if b.m.now.Live || b.p.d == nil {
		b.last()
	}
}

// addUnrecognized lists the warning and error templates that match no rule.
func (b *builder) unknown() {
	all := b.m.result.Unrecognised
	if len(all) == 0 {
		if b.m.understood() {
			b.text(b.m.st.dim.Render, b.m.g.info+" No unrecognized warnings or errors.")
		}
		return
	}
	b.heading("Unrecognized warnings and errors ("+count(len(all))+")", "i: ignore")
	for i := range all {
		u := &all[i]
		sign, style := b.m.levelSign(u.Level)
		lead := style(sign) + " " + fit(b.m.g.times+count(u.Count), 6) + " "
		b.add(unit{key: "unknown " + u.Level + u.Template, source: u.Source, line: u.Line, time: u.First, accept: "unrecognised:" + u.Template,
			lines: []string{lead + cut(clean(u.Template), b.w-1-width(lead))}})
	}
}

// addKnownMessages lists the known warnings and errors that are not part of a finding, most frequent first.
func (b *builder) ordinary() {
	told := map[string]bool{} // signatures that are evidence for a finding
	for i := range b.m.result.Diagnoses {
		for _, e := range b.m.result.Diagnoses[i].Evidence {
			told[e.Signature] = true
		}
	}
	var all []*diagnosis.Signature
	for i := range b.m.result.Signatures {
		if s := &b.m.result.Signatures[i]; s.AliasOf == "" && s.ExplainedBy == "" &&
			s.Severity.Rank() >= diagnosis.Warning.Rank() && !told[s.ID] {
			all = append(all, s)
		}
	}
	if len(all) == 0 {
		return
	}
	slices.SortStableFunc(all, func(x, y *diagnosis.Signature) int { return y.Count - x.Count })
	b.heading("Other known warnings and errors ("+count(len(all))+")", "")
	for _, s := range all {
		lead := b.m.g.info + " " + fit(b.m.g.times+count(s.Count), 6) + " "
		b.add(unit{key: "known " + s.ID, time: s.First, accept: s.ID, lines: []string{lead + cut(clean(s.Title), b.w-1-width(lead))}})
	}
}

// addLatestLines adds the last few lines of the log.
func (b *builder) last() {
	log := b.m.opt.Log
	n := log.Len()
	if n == 0 {
		return
	}
	b.heading("Latest lines", "")
	var ids []uint32
	for row := max(0, n-8); row < n; row++ {
		ids = append(ids, log.At(row))
	}
	for i, e := range log.Events(ids) {
		b.add(unit{key: fmt.Sprint("last ", ids[i]), source: e.Source, line: e.Line, time: diagnosis.Time{Time: e.Time},
			lines: []string{b.m.log.text(b.m, &e, ids[i], b.w-1, b.m.nodeWidth())}})
	}
}
