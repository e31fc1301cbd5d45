package tui

import (
	"fmt"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/report"
	"zlog/internal/report/summary"
	"zlog/internal/textutil"
)

func (p *plainSession) printOverview() {
	r := p.m.result
	share := ""
	if p.m.latest.Share < 1 {
		share = fmt.Sprintf(" Based on the first %.0f percent of the input; still reading.", 100*p.m.latest.Share)
	}
	p.printWrapped("Verdict: %s. %s. %s.%s", r.Verdict, plural(len(r.Diagnoses), "finding"),
		strings.ReplaceAll(stripANSI(p.m.inputSizeText()), " "+p.m.symbols.dot+" ", ", "), share)
}

func (p *plainSession) stepFinding(d int) { p.printFinding(p.findingIndex + 1 + d) }

func (p *plainSession) printFindings() {
	p.printOverview()
	for i := range p.m.result.Diagnoses {
		d := &p.m.result.Diagnoses[i]
		p.printWrapped("%d: %s, %s, %s. %s", i+1, d.Severity, d.Role, sanitize(summary.Title(d)),
			sanitize(strings.Join(d.Nodes, ", ")))
	}
}

// printFinding prints finding n, counting from 1, and makes it the current finding.
func (p *plainSession) printFinding(n int) {
	all := p.m.result.Diagnoses
	if n < 1 || n > len(all) {
		p.printWrapped("There is no finding %d. The logs have %s.", n, plural(len(all), "finding"))
		return
	}
	d := &all[n-1]
	p.findingIndex = n - 1
	if !d.First.IsZero() {
		p.m.cursorTime = d.First.Time
	}
	p.printWrapped("Finding %d of %d: %s.", n, len(all), sanitize(summary.Title(d)))
	p.printWrapped("Severity %s, %s, %s, on %s, %s.", d.Severity, strings.ReplaceAll(string(d.Role), "-", " "),
		d.Confidence, sanitize(strings.Join(d.Nodes, ", ")), formatTimeRange(d.First.Time, d.Last.Time))
	p.printLabeled("Summary", d.Summary)
	p.printLabeled("Cause", d.Cause)
	for i, s := range d.Remediation {
		p.printLabeled(fmt.Sprintf("Step %d", i+1), s.Instruction())
		p.printLabeled("Warning", s.Danger)
		p.printCommand("Command", s.Command)
	}
	for _, c := range d.Confirm {
		p.printCommand("To confirm, run this read-only command", c.Command)
		p.printLabeled("Expected result", c.Expect)
	}
	for _, r := range d.Alternatives {
		p.printLabeled("Other possible cause", r.Cause)
		p.printLabeled("Check", r.Check)
	}
	p.printLabeled("Prevention", d.Prevention)
	for _, r := range d.References {
		p.printLabeled("See", r)
	}
	p.printWrapped("Evidence: %s.", plural(len(d.Evidence), "line"))
}

func (p *plainSession) printLabeled(label, text string) {
	if text != "" {
		p.printWrapped("%s: %s", label, sanitize(text))
	}
}

func (p *plainSession) printCommand(label, text string) {
	if text != "" {
		p.printUnwrapped("%s: %s", label, sanitize(text))
	}
}

// currentFinding returns the finding that commands apply to, or nil if there are no findings.
func (p *plainSession) currentFinding() *diagnosis.Diagnosis {
	if all := p.m.result.Diagnoses; p.findingIndex < len(all) {
		return &all[p.findingIndex]
	}
	return nil
}

// copy copies command n of the current finding, or its default command if n is empty.
func (p *plainSession) copy(n string) {
	all := shellCommands(p.currentFinding())
	if len(all) == 0 {
		p.printWrapped("This finding has no command.")
		return
	}
	at := defaultCommandIndex(all)
	if n != "" {
		if at = atoiOrZero(n) - 1; at < 0 || at >= len(all) {
			p.printWrapped("There is no command %s; the finding has %s.", sanitize(n), plural(len(all), "command"))
			return
		}
	}
	p.runTeaCmd(p.m.copyShellCommand(all[at]))
}

func (p *plainSession) printEvidence() {
	d := p.currentFinding()
	if d == nil {
		p.printWrapped("There are no findings.")
		return
	}
	for i := range d.Evidence {
		e := &d.Evidence[i]
		p.printWrapped("%d: %s %s, %s. %s", i+1, formatTimestamp(e.Time.Time), sanitize(e.Node),
			sanitize(report.ReadableMessage(e.Text)), p.m.formatLocation(e.Source, e.Line))
	}
}

func (p *plainSession) openEvidence(n int) {
	d := p.currentFinding()
	if d == nil || n < 1 || n > len(d.Evidence) {
		p.printWrapped("There is no line %d in the evidence.", n)
		return
	}
	p.m.openLine(d.Evidence[n-1].Source, d.Evidence[n-1].Line)
	p.printNote()
	p.printLogPage()
}

const plainPageSize = 20

// printLogPage prints plainPageSize records starting at the cursor and moves the cursor past them.
func (p *plainSession) printLogPage() {
	l, n := p.m.log, p.m.log.rowCount(p.m)
	l.n = n
	if n == 0 {
		for _, t := range l.emptyMessage(p.m, 100) {
			p.printWrapped("%s", strings.TrimSpace(t))
		}
		return
	}
	if !l.hasID && !p.m.cursorTime.IsZero() {
		l.enter(p.m)
	}
	var ids []uint32
	for r := l.cur; r < min(l.cur+plainPageSize, n); r++ {
		ids = append(ids, l.idAt(p.m, r))
	}
	for _, e := range p.m.opt.Log.Events(ids) {
		p.printUnwrapped("%s %s %s: %s", formatClock(e.Time), sanitize(p.m.nodeName(e.Source, e.Stream)), e.Level,
			p.m.formatMessage(&e))
	}
	p.printWrapped("Shown up to line %s of %s.", textutil.Thousands(l.cur+len(ids)), textutil.Thousands(n))
	l.goTo(p.m, l.cur+plainPageSize, false)
	p.lastCommand = "log"
}

func (p *plainSession) jumpToLevel(minLevel event.Level) {
	p.m.log.n = p.m.log.rowCount(p.m)
	p.runTeaCmd(p.m.log.jumpToLevel(p.m, 1, minLevel))
	p.printCurrentLine()
}

// printCurrentLine prints the record under the cursor and its meaning.
func (p *plainSession) printCurrentLine() {
	l := p.m.log
	if !l.hasID {
		return
	}
	e := p.m.opt.Log.Events([]uint32{l.id})[0]
	p.printUnwrapped("%s %s %s: %s", formatClock(e.Time), sanitize(p.m.nodeName(e.Source, e.Stream)), e.Level,
		p.m.formatMessage(&e))
	if k := p.m.cachedMeaning(l.id, &e); k.ID != "" {
		p.printLabeled("Meaning", k.Title+". "+k.Means)
		p.printLabeled("Harmless?", p.m.harmlessVerdictText(k, &e))
	}
}

func (p *plainSession) search(text string) {
	p.m.view = viewLog
	if text == "" {
		p.runTeaCmd(p.m.log.jumpToNextHit(p.m, 1, false))
	} else {
		q, err := p.m.parseQuery(text)
		if err != nil {
			p.printWrapped("%s", err)
			return
		}
		p.runTeaCmd(p.m.searchFor(q))
	}
	if len(p.m.log.searchJob.ids) > 0 {
		p.printWrapped("%s.", p.m.log.searchStatus(p.m))
		p.printCurrentLine()
	}
	p.lastCommand = "search"
}

func (p *plainSession) filter(text string) {
	p.m.view = viewLog
	q, err := p.m.parseQuery(text)
	if err != nil {
		p.printWrapped("%s", err)
		return
	}
	p.runTeaCmd(p.m.filterBy(q))
	if q != nil {
		p.printWrapped("%s.", p.m.log.filterStatus(p.m))
		if doubt := q.warningText(p.m); doubt != "" {
			p.printWrapped("%s", doubt)
		}
	}
	p.m.log.cur = 0
}

func (p *plainSession) printTimeline() {
	if len(p.m.latest.Events) == 0 {
		p.printWrapped("No events found.")
	}
	for i := range p.m.latest.Events {
		o := &p.m.latest.Events[i]
		times := ""
		if o.Count > 1 {
			times = ", " + textutil.Thousands(o.Count) + " times"
		}
		p.printWrapped("%s %s %s%s", formatClock(o.Time.Time), sanitize(o.Node), sanitize(o.What), times)
	}
}

func (p *plainSession) printNodes() {
	if p.m.latest.States == nil {
		p.printWrapped("No nodes found yet.")
		return
	}
	p.printWrapped("At %s:", formatTimestamp(p.m.cursorTime))
	for _, s := range p.m.latest.States(p.m.cursorTime) {
		p.printWrapped("%s", stateText(&s))
	}
}

func (p *plainSession) printUnrecognized() {
	if !p.m.hasParsedLines() {
		p.printWrapped("No lines could be parsed.")
	} else if len(p.m.result.Unrecognized) == 0 {
		p.printWrapped("There are no unrecognized warnings or errors.")
	}
	for i := range p.m.result.Unrecognized {
		u := &p.m.result.Unrecognized[i]
		p.printWrapped("%s, %s: %s. First at %s.", plural(u.Count, "line"), u.Level, sanitize(u.Template),
			p.m.formatLocation(u.Source, u.Line))
	}
}

func (p *plainSession) printSources() {
	for i := range p.m.result.Sources {
		p.printWrapped("%s", p.m.describeSource(&p.m.result.Sources[i]))
	}
}

func (m *Model) describeSource(s *diagnosis.Source) string {
	t := m.sourceLabel(s.Name) + ": "
	if s.Error != "" {
		t += "error: " + sanitize(s.Error) + "; "
	}
	t += plural(s.Lines, "line") + ", " + plural(s.Events, "event") + ", " + textutil.Thousands(s.Unparsed) +
		" not parsed"
	for _, g := range s.Gaps {
		t += "; gap " + formatTimeRange(g.From.Time, g.To.Time) + ": " + sanitize(g.Reason)
	}
	return t + "."
}
