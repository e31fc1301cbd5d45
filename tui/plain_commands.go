package tui

import (
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/report/summary"
)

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

// copy copies command n of the current finding, or its default command if n is empty.
func (p *plainSession) copy(n string) {
	all := p.m.shellCommands()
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
		p.printWrapped("No finding is selected.")
		return
	}
	for i := range d.Evidence {
		e := &d.Evidence[i]
		p.printWrapped("%d: %s %s, %s. %s", i+1, formatTimestamp(e.Time.Time), sanitize(e.Node),
			sanitize(summary.ReadableMessage(e.Text)), p.m.formatLocation(e.Source, e.Line))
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
		p.printLabeled("Harmless?", harmlessVerdictText(k, &e))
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
		if doubt := sanitize(q.Warning(p.m.knownNames())); doubt != "" {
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
		at := formatClock(o.Time.Time)
		if p.m.spansDays() {
			at = formatDay(o.Time.Time) + " " + at
		}
		p.printWrapped("%s %s %s%s", at, sanitize(o.Node), sanitize(o.What), times)
	}
}

func (p *plainSession) printNodes() {
	if p.m.latest.States == nil {
		p.printWrapped("No nodes found yet.")
		return
	}
	p.printWrapped("At %s:", formatTimestamp(p.m.cursorTime))
	states := p.m.rankedStates()
	if len(states) == 0 {
		states = p.m.nodeStatesAtCursor()
	}
	for i := range states {
		p.printWrapped("%s", stateText(&states[i]))
	}
	p.printLanes()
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
	t += summary.SourceLines(s)
	for _, loss := range summary.SourceLosses(s, m.overallSummary().Clock.At) {
		t += "; " + sanitize(loss)
	}
	return t + "."
}
