package tui

import (
	"slices"
	"strconv"
	"strings"

	"zlog/internal/base/textutil"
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
		at = atoiOrZero(n) - 1
		if at < 0 || at >= len(all) {
			p.printWrapped("There is no command %s; the finding has %s.", sanitize(n), plural(len(all), "command"))
			return
		}
	}

	p.runTeaCmd(p.m.copy("“"+all[at].Command+"”", all[at].Paste))
	p.printLabeled("Warning", all[at].Warning)
}

// shellCommands returns the actions of the selected finding that have a command.
func (m *Model) shellCommands() (all []summary.Item) {
	if d := m.answer.finding; d != nil {
		for _, s := range summary.Actions(d) {
			all = append(all, s.Items...)
		}
	}
	return slices.DeleteFunc(all, func(item summary.Item) bool { return item.Command == "" })
}

// defaultCommandIndex returns the command to copy if none is selected: the first without a warning, or else the first.
func defaultCommandIndex(all []summary.Item) int {
	return max(0, slices.IndexFunc(all, func(item summary.Item) bool { return item.Warning == "" }))
}

func (p *plainSession) printEvidence() {
	d := p.currentFinding()
	if d == nil {
		p.printWrapped("No finding is selected.")
		return
	}
	for i, q := range p.m.cite().FullEvidence(d.Evidence) {
		p.printLabeled(strconv.Itoa(i+1), q.At+" "+summary.EnsurePeriod(q.String())+" "+q.Location)
	}
}

func (p *plainSession) openEvidence(n int) {
	d := p.currentFinding()
	if d == nil || n < 1 || n > len(d.Evidence) {
		p.printWrapped("There is no line %d in the evidence.", n)
		return
	}
	q := p.m.cite().FullEvidence(d.Evidence)[n-1]
	p.m.openLine(q.Source, q.Line)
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
	for i, e := range p.m.opt.Log.Events(ids) {
		p.printRecord(&e, ids[i])
	}
	p.printWrapped("Shown up to line %s of %s.", textutil.Thousands(l.cur+len(ids)), textutil.Thousands(n))
	l.goTo(p.m, l.cur+plainPageSize, false)
	p.lastCommand = "log"
}

func (p *plainSession) printRecord(e *event.Event, id uint32) {
	p.printUnwrapped("%s %s %s: %s", p.m.formatClock(p.m.opt.Log.CorrectedTime(id)),
		sanitize(p.m.nodeName(e.Source, e.Stream)), e.Level, p.m.formatMessage(e))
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
	p.printRecord(&e, l.id)
	p.printLabeled("Clock", p.m.describeCorrection(l.id))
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
		at := p.m.formatClock(o.Time.Time)
		if p.m.spansDays() {
			at = p.m.formatDay(o.Time.Time) + " " + at
		}
		p.printWrapped("%s %s %s%s", at, sanitize(o.Node), sanitize(o.What), times)
	}
}

func (p *plainSession) printNodes() {
	if p.m.latest.States == nil {
		p.printWrapped("No nodes found yet.")
		return
	}
	p.printWrapped("At %s:", p.m.formatTimestamp(p.m.cursorTime))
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
	p.printMessages(p.m.cite().UnrecognizedMessages())
}

func (p *plainSession) printKnown() {
	if len(p.m.result.OtherMessages()) == 0 {
		p.printWrapped("There are no known warnings or errors outside the findings.")
	}
	for _, list := range p.m.cite().KnownMessages() {
		p.printMessages(list)
	}
}

func (p *plainSession) printMessages(list summary.MessageList) {
	if len(list.Types) > 0 {
		p.printWrapped("%s:", list.Title)
	}
	for _, t := range list.Types {
		p.printWrapped("%s", sanitize(strings.TrimSpace(t.Text+" "+t.Facts+". "+t.Note)))
	}
}

// printSources prints the sources, their nodes and the input that is missing.
func (p *plainSession) printSources() {
	for _, t := range []summary.Table{p.m.cite().SourceTable(), summary.NodeTable(p.m.result.Nodes)} {
		p.printLabeled(t.Title, t.Caption)
		for _, row := range t.Rows {
			p.printLabeled(t.Columns[0].Name, describeRow(t, row))
			for _, warning := range row.Warnings {
				p.printLabeled("Warning", warning)
			}
			p.printWrapped("%s", sanitize(row.Detail))
		}
		for _, note := range t.Notes {
			p.printLabeled("Note", note)
		}
	}
	p.printSections(summary.MissingData(p.m.result))
}
