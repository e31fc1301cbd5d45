package tui

import (
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// answerPage is page 1. It shows the selected finding with its evidence and next steps, below a list of incidents if
// there are several. Its cursor moves between items.
type answerPage struct {
	scroll
	items           []answerItem
	cur             int // index into items
	chosen          incidentKey
	showAllEvidence bool
	strip           stripSize
	unfolded        map[string]bool      // by item key, the rows that the user has unfolded or folded
	lanes           []rankedLane         // ordered for the chosen incident
	services        []serviceLane        // those that fail in the chosen incident
	finding         *diagnosis.Diagnosis // the chosen incident; nil if there are no findings
	laterIncident   *summary.Answer      // of the chosen incident, if it is in the list but not the first
	bestEvidenceKey string               // item key of the most informative evidence line
	copiedKey       string               // item key of the step whose command was last copied
	builtFor        answerCacheKey       // inputs from which items was built
	atInitialCursor bool                 // the user has not moved the cursor yet
	scrolled        bool                 // the user scrolled, so the current item may be off screen

	marks map[incidentKey]stepMarks
	done  map[int]bool // those of the plan that is shown
}

// answerCacheKey holds the inputs that the Answer page's items depend on.
type answerCacheKey struct {
	resultVersion, w, h int
	chosen              incidentKey
	showAllEvidence     bool
	logVersion          uint64
	incomplete          bool
}

// answerItem is a block of lines on the Answer page. The cursor can select it unless key is empty.
type answerItem struct {
	key            string // identifies the item across rebuilds
	lines          []string
	finding        *diagnosis.Diagnosis // set if the item is an incident
	time           diagnosis.Time
	source         string // set, with line, if the item is a log line
	line           int
	ignorePattern  string
	incident       incidentKey // the incident that Enter selects
	inIncidentList bool
	folds, open    bool   // Enter unfolds or folds it; it is unfolded
	parent         string // key of the item that it is folded into

	step             summary.Item // has the command to copy, if there is one
	inPlan           bool
	procedure        []summary.Item // the steps that it unfolds into
	instructionLines int            // the number of lines above the warning and the command
	commandRows      map[int]bool   // by index, the lines of the command, with which nothing may share a row
}

// overallSummary returns the summary of the whole result. It is cached until the result changes.
func (m *Model) overallSummary() *summary.Answer {
	if m.cachedSummary == nil {
		m.cachedSummary = summary.ForResult(m.result)
	}
	return m.cachedSummary
}

// summaryOf returns the summary of one finding.
func (m *Model) summaryOf(d *diagnosis.Diagnosis) *summary.Answer {
	overall := m.overallSummary()
	about := overall.About(m.result, d)
	if d == overall.Finding && len(about.Steps) == 0 { // if it is too early to tell, the steps belong to the verdict
		about.Steps = overall.Steps
	}
	return about
}

// cite returns the Citer for the result. It is cached until the result changes.
func (m *Model) cite() *summary.Citer {
	if m.cachedCiter == nil {
		m.cachedCiter = summary.NewCiter(m.result)
	}
	return m.cachedCiter
}

func (p *answerPage) learn(m *Model) { p.sync(m) }

// sync rebuilds the items if the result, the chosen incident or the width changed. The cursor stays on its item.
func (p *answerPage) sync(m *Model) {
	incomplete := m.latest.Live || m.latest.Share < 1
	key := answerCacheKey{m.resultVersion, m.w, m.h, p.chosen, p.showAllEvidence, 0, incomplete}
	if m.latest.Live || p.finding == nil { // the page shows the latest lines
		key.logVersion = m.opt.Log.Version()
	}
	if key == p.builtFor && p.items != nil {
		return
	}

	was := ""
	if p.cur < len(p.items) {
		was = p.items[p.cur].key
	}
	isFirstBuild := p.items == nil
	hadFinding := p.finding != nil
	justLoaded := p.builtFor.incomplete && !incomplete && p.atInitialCursor
	strip := p.strip

	p.build(m, max(m.w, minWidth))
	key.chosen = p.chosen
	p.builtFor = key

	p.cur = slices.IndexFunc(p.items, func(u answerItem) bool { return u.key != "" && u.key == was })
	lostCursor := p.cur < 0 || isFirstBuild
	layoutChanged := p.atInitialCursor && p.strip != strip
	answerArrived := !hadFinding && (p.finding != nil || justLoaded)
	if lostCursor || layoutChanged || answerArrived {
		p.selectBestEvidence(m)
		p.atInitialCursor = true
	}
}

// selectBestEvidence moves the cursor to the most informative evidence line.
func (p *answerPage) selectBestEvidence(m *Model) {
	p.atInitialCursor = false
	p.scrolled = false

	p.cur = max(0, slices.IndexFunc(p.items, func(u answerItem) bool { return u.key != "" }))
	if i := slices.IndexFunc(p.items, func(u answerItem) bool {
		return u.key != "" && !u.inIncidentList &&
			u.key != foldIncidents
	}); i >= 0 {
		p.cur = i
	}
	isBest := func(u answerItem) bool { return u.key != "" && u.key == p.bestEvidenceKey }
	if i := slices.IndexFunc(p.items, isBest); i >= 0 {
		p.cur = i
	}
	p.top = 0
	if u := p.currentItem(); p.finding == nil && (u == nil || u.source == "") { // the lanes show how the logs end
		m.selectLine("", 0, m.result.Timeline.To.Time)
		return
	}
	p.shareCursorWithPages(m)
}

// shareCursorWithPages shares the line and time under the cursor with the other pages.
func (p *answerPage) shareCursorWithPages(m *Model) {
	u := p.currentItem()
	if u == nil || u.source == "" && u.time.IsZero() {
		return
	}
	at := u.time.Time
	if id, ok := m.locate(u.source, u.line); ok && !m.opt.Log.CorrectedTime(id).IsZero() {
		at = m.opt.Log.CorrectedTime(id)
	}
	m.selectLine(u.source, u.line, at)
}

func (p *answerPage) currentItem() *answerItem {
	if p.cur < len(p.items) && p.items[p.cur].key != "" {
		return &p.items[p.cur]
	}
	return nil
}

func (p *answerPage) enter(m *Model) { p.sync(m) }

// selectIncident makes the page show the incident with the given key.
func (p *answerPage) selectIncident(m *Model, key incidentKey) {
	if key != p.chosen {
		kept := map[string]bool{
			foldIncidents:   p.unfolded[foldIncidents],
			foldOccurrences: p.unfolded[foldOccurrences] && key.finding == p.chosen.finding,
		}
		p.chosen = key
		p.showAllEvidence = false
		p.unfolded = kept
		m.strip.zoomLevel = 0
		p.sync(m)
	}
}

// cycleIncident selects the next (step 1) or previous (step -1) incident in the list, wrapping around.
func (p *answerPage) cycleIncident(m *Model, step int) tea.Cmd {
	p.sync(m)
	list := m.incidents()
	if list.count < 2 {
		return m.notifyError("there is only one incident")
	}
	in := list.all[list.index(p.chosen)]
	for in.cause != nil {
		in = in.cause
	}
	next := 0
	if at := list.index(in.key()); at < list.count {
		next = (at + step + list.count) % list.count
	}
	p.selectIncident(m, list.all[next].key())
	p.selectBestEvidence(m)
	p.atInitialCursor = true
	return nil
}

func (p *answerPage) height() int { return max(1, p.h-1) } // excludes the "more lines" indicator
func (p *answerPage) row() int    { return p.cur }

func (p *answerPage) rowTexts(*Model) []string {
	var out []string
	for _, u := range p.items {
		text := ""
		if u.key != "" {
			text = stripANSI(strings.Join(u.lines, " "))
		}
		out = append(out, text)
	}
	return out
}

// draw renders the visible items.
func (p *answerPage) draw(m *Model, w, h int) []string {
	if m.resultVersion == 0 {
		return m.loadingMessage(w)
	}

	p.sync(m)
	var lines []string
	var itemAt []int // item index of each line
	for i, u := range p.items {
		for k := range u.lines {
			lines = append(lines, u.renderLine(m, k, i == p.cur && u.key != "", w))
			itemAt = append(itemAt, i)
		}
	}

	p.resize(len(lines), h)
	first, last := p.cursorLineRange()
	if at := p.incidentRow(); p.atInitialCursor && last > h && at >= 0 && at < p.cur { // too tall: start in the list
		p.cur = at
		p.top = 0
		p.atInitialCursor = false
		p.shareCursorWithPages(m)
		return p.draw(m, w, h)
	}
	if u := p.currentItem(); u != nil && u.key == p.copiedKey { // a step that is too tall gives up its instruction
		first += u.instructionLines
	}
	if !p.scrolled {
		p.top = min(max(p.top, last-h), first)
	}
	p.resize(len(lines), h)

	for y, i := range itemAt[p.top:min(p.top+h, len(lines))] {
		m.clickTargets = append(m.clickTargets,
			clickTarget{m.bodyTop + y, 0, m.w, func(m *Model) tea.Cmd { return p.click(m, i) }})
	}

	out := lines[p.top:min(p.top+h, len(lines))]
	if below := len(lines) - p.top - h; below > 0 && h > 4 {
		out = append(slices.Clone(out[:h-1]),
			m.styles.dim.Render(" "+m.symbols.downArrow+" "+plural(below+1, "more line")))
	}
	return out
}

// renderLine draws line k of the item in a row of w cells.
func (i *answerItem) renderLine(m *Model, k int, selected bool, w int) string {
	line := i.lines[k]
	switch {
	case i.commandRows[k]:
		if rest, hasMargin := strings.CutPrefix(line, " "); selected && hasMargin {
			return m.styles.cursor.Render(" ") + rest // the usual symbol would be pasted with the command
		}
		return line
	case selected && k > 0 && i.source == "":
		return m.symbols.cursor + truncate(line, w-1) // keep the color of a step's warning
	}
	return m.renderRow(line, selected, w)
}

// click selects item i, or opens it if it is already selected.
func (p *answerPage) click(m *Model, i int) tea.Cmd {
	switch {
	case p.cur == i:
		return m.openSelected()
	case p.items[i].key != "":
		p.cur = i
		p.scrolled = true
		if p.items[i].inIncidentList {
			p.selectIncident(m, p.items[i].incident)
		}
		p.shareCursorWithPages(m)
	}
	return nil
}

// incidentRow returns the item index of the chosen incident in the incident list, or -1 if there is no list.
func (p *answerPage) incidentRow() int {
	return slices.IndexFunc(p.items,
		func(u answerItem) bool { return u.inIncidentList && u.incident.finding == p.chosen.finding })
}

// openSelected opens the log line, incident or folded row under the cursor, or copies the command or text there.
func (p *answerPage) openSelected(m *Model) tea.Cmd {
	p.sync(m)
	u := p.currentItem()
	switch {
	case u == nil:
		return m.notifyError("nothing to open here")
	case u.folds:
		p.setUnfolded(m, !u.open)
		return nil
	case u.source != "":
		return m.openLine(u.source, u.line)
	case u.finding != nil:
		p.openIncident(m, u)
		return nil
	case u.step.Command != "":
		return m.copyCommand()
	case !u.time.IsZero():
		if id, ok := m.findFirstMatch(u); ok {
			e := m.opt.Log.Head(id)
			return m.openLine(e.Source, e.Line)
		}
		m.cursorTime = u.time.Time
		return m.showPage(viewLog)
	}
	return m.copy("the text", u.text())
}

// openIncident selects the incident that u stands for. Esc returns to the previous one.
func (p *answerPage) openIncident(m *Model, u *answerItem) {
	previous := p.chosen
	if previous != u.incident {
		m.pushUndo(func(m *Model) tea.Cmd {
			p.selectIncident(m, previous)
			p.selectBestEvidence(m)
			return nil
		})
	}

	p.selectIncident(m, u.incident)
	if u.inIncidentList {
		delete(p.unfolded, foldIncidents)
		p.rebuild(m)
	}
	p.selectBestEvidence(m)
	m.unseenKey = ""
}

// isText reports whether the item has nothing to unfold, no incident to select and no command.
func (i *answerItem) isText() bool { return !i.folds && i.finding == nil && i.step.Command == "" }

// leadsToLog reports whether Enter opens the Log page, at the item's line or at its time.
func (i *answerItem) leadsToLog() bool {
	if i.source != "" {
		return true
	}
	return i.isText() && !i.time.IsZero()
}

// text returns the item's text on one line, without styles.
func (i *answerItem) text() string {
	return strings.Join(strings.Fields(stripANSI(strings.Join(i.lines, " "))), " ")
}

// findFirstMatch returns the first record that matches the signature of u, searching near the item's time.
func (m *Model) findFirstMatch(u *answerItem) (uint32, bool) {
	if !strings.HasPrefix(u.key, "message ") || m.opt.Meaning == nil || m.opt.Log.Len() == 0 {
		return 0, false
	}
	from := max(0, m.opt.Log.RowAtTime(u.time.Time)-20)
	for row := from; row < min(from+500, m.opt.Log.Len()); row++ {
		id := m.opt.Log.At(row)
		if e := m.opt.Log.Events([]uint32{id})[0]; !m.opt.Log.CorrectedTime(id).Before(u.time.Time) {
			if k := m.opt.Meaning(&e); k != nil && k.ID == u.ignorePattern {
				return id, true
			}
		}
	}
	return 0, false
}

func (p *answerPage) status(*Model) string { return "" }
