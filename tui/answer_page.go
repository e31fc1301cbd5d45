package tui

import (
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
	"zlog/internal/textutil"
)

// answerPage is page 1. It shows the selected finding with its evidence and next steps, below a list of incidents if
// there are several. Its cursor moves between items.
type answerPage struct {
	scroll
	items           []answerItem
	cur             int // index into items
	chosen          incidentKey
	showAllEvidence bool
	finding         *diagnosis.Diagnosis // the chosen incident; nil if there are no findings
	bestEvidenceKey string               // item key of the most informative evidence line
	w               int
	builtFor        answerCacheKey // inputs from which items was built
	atInitialCursor bool           // the user has not moved the cursor yet
	scrolled        bool           // the user scrolled, so the current item may be off screen
}

// answerCacheKey holds the inputs that the Answer page's items depend on.
type answerCacheKey struct {
	resultVersion, w int
	chosen           incidentKey
	showAllEvidence  bool
	records          int
	incomplete       bool
}

// answerItem is a block of lines on the Answer page. The cursor can select it unless key is empty.
type answerItem struct {
	key            string // identifies the item across rebuilds
	lines          []string
	finding        *diagnosis.Diagnosis // set if the item is an incident
	time           diagnosis.Time
	source         string // set, with line, if the item is a log line
	line           int
	commandNumber  int // 1-based index into shellCommands; 0 if there is no command
	ignorePattern  string
	incident       incidentKey // the incident that Enter selects
	inIncidentList bool
}

// incidentKey identifies an incident by its finding and, if the finding recurred, its start time.
type incidentKey struct{ finding, from string }

// incidentEntry is one row of the incident list.
type incidentEntry struct {
	key     incidentKey
	finding *diagnosis.Diagnosis // with the times of this occurrence
	row     summary.FindingRow
	mark    summary.Status
}

func findingKey(d *diagnosis.Diagnosis) string { return d.ID + " " + strings.Join(d.Nodes, " ") }

// maxOccurrenceRows is the number of occurrences above which a finding gets one row instead of one per occurrence.
const maxOccurrenceRows = 12

// incidents returns each occurrence of the main findings in found, and consequences and transient findings in others.
func (m *Model) incidents() (found, others []incidentEntry) {
	a := m.overallSummary()
	rows := a.Rows
	if len(rows) == 0 && a.Finding != nil {
		rows = []summary.FindingRow{{Finding: a.Finding, Status: a.Status, Title: a.Headline}}
	}
	for _, r := range rows {
		times := r.Finding.Occurrences
		if len(times) < 2 || len(times) > maxOccurrenceRows {
			t := incidentStart(r.Finding)
			if len(rows) > 1 && r.When != "now" && len(times) < 2 && a.Clock.Days && !t.IsZero() {
				r.When = a.Clock.Date(t) + " " + t.UTC().Format("15:04")
			}
			found = append(found, incidentEntry{
				key: incidentKey{findingKey(r.Finding), ""}, finding: r.Finding, row: r, mark: r.Status,
			})
			continue
		}
		for _, o := range times {
			d := *r.Finding
			d.From, d.Last, d.Until, d.Status = o.From, o.Last, o.Until, o.Status
			if len(o.Nodes) > 0 {
				d.Nodes = o.Nodes
			}
			row := summary.FindingRow{Finding: &d, Status: summary.StatusProblem, Title: summary.Title(&d), When: "now"}
			if o.Status == diagnosis.Resolved || r.Status == summary.StatusResolved {
				row.Status = summary.StatusResolved
			}
			if o.Status != diagnosis.Ongoing {
				row.When = a.Clock.Date(o.From) + " " + o.From.UTC().Format("15:04")
			}
			if len(d.Nodes) > 0 && len(d.Nodes) < 4 {
				row.Title += " (" + strings.Join(d.Nodes, ", ") + ")"
			}
			if !o.Until.IsZero() {
				row.Title += ", lasted " + textutil.Duration(o.Until.Sub(o.From.Time))
			}
			found = append(found, incidentEntry{incidentKey{findingKey(r.Finding), o.From.String()}, &d, row,
				row.Status})
		}
	}
	slices.SortStableFunc(found, func(x, y incidentEntry) int { // resolved incidents go last, newest first
		switch {
		case x.mark != summary.StatusResolved && y.mark != summary.StatusResolved:
			return 0
		case x.mark != summary.StatusResolved:
			return -1
		case y.mark != summary.StatusResolved:
			return 1
		}
		return incidentStart(y.finding).Compare(incidentStart(x.finding).Time)
	})
	for i := range m.result.Diagnoses {
		d := &m.result.Diagnoses[i]
		if !slices.ContainsFunc(rows, func(r summary.FindingRow) bool { return r.Finding == d }) {
			others = append(others, incidentEntry{
				key: incidentKey{findingKey(d), ""}, finding: d, row: summary.FindingRow{
					Finding: d, Title: summary.Title(d),
				},
			})
		}
	}
	return found, others
}

// overallSummary returns the summary of the whole result. It is cached until the result changes.
func (m *Model) overallSummary() *summary.Answer {
	if m.cachedSummary == nil {
		m.cachedSummary = summary.ForResult(m.result)
	}
	return m.cachedSummary
}

func (p *answerPage) learn(m *Model) { p.sync(m) }

// sync rebuilds the items if the result, the chosen incident or the width changed. The cursor stays on its item.
func (p *answerPage) sync(m *Model) {
	key := answerCacheKey{m.resultVersion, p.w, p.chosen, p.showAllEvidence, 0, m.latest.Live || m.latest.Share < 1}
	if m.latest.Live {
		key.records = m.opt.Log.Len()
	}
	if key == p.builtFor && p.items != nil {
		return
	}
	was := ""
	if p.cur < len(p.items) {
		was = p.items[p.cur].key
	}
	first, had := p.items == nil, p.finding != nil
	p.build(m, max(p.w, minWidth))
	key.chosen = p.chosen
	p.builtFor = key
	p.cur = slices.IndexFunc(p.items, func(u answerItem) bool { return u.key != "" && u.key == was })
	if p.cur < 0 || first || !had && p.finding != nil {
		p.selectBestEvidence(m)
		p.atInitialCursor = true
	}
}

// selectBestEvidence moves the cursor to the most informative evidence line.
func (p *answerPage) selectBestEvidence(m *Model) {
	p.atInitialCursor, p.scrolled = false, false
	p.cur = max(0, slices.IndexFunc(p.items, func(u answerItem) bool { return u.key != "" }))
	isBest := func(u answerItem) bool { return u.key != "" && u.key == p.bestEvidenceKey }
	if i := slices.IndexFunc(p.items, isBest); i >= 0 {
		p.cur = i
	}
	p.top = 0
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
		p.chosen, p.showAllEvidence = key, false
		m.strip.zoomLevel = 0
		p.sync(m)
	}
}

// cycleIncident selects the next (step 1) or previous (step -1) incident in the list, wrapping around.
func (p *answerPage) cycleIncident(m *Model, step int) tea.Cmd {
	p.sync(m)
	var list []int
	at := 0
	for i := range p.items {
		if u := &p.items[i]; u.inIncidentList {
			if u.incident == p.chosen {
				at = len(list)
			}
			list = append(list, i)
		}
	}
	if len(list) == 0 {
		return m.notifyError("there is only one incident")
	}
	p.selectIncident(m, p.items[list[(at+step+len(list))%len(list)]].incident)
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

// draw renders the items and, on a wide screen, an explanation of the selected log line beside them.
func (p *answerPage) draw(m *Model, w, h int) []string {
	if m.resultVersion == 0 {
		return m.loadingMessage(w)
	}
	if w < 140 {
		return p.drawItems(m, w, h)
	}
	side := min(w/3, 80)
	left := p.drawItems(m, w-side-3, h)
	var right []string
	if u := p.currentItem(); u != nil {
		if id, ok := m.locate(u.source, u.line); ok {
			right = m.explanation(id, side, h)
		}
	}
	return m.joinColumns(left, w-side-3, right, side, h)
}

func (p *answerPage) drawItems(m *Model, w, h int) []string {
	p.w = w
	p.sync(m)
	var lines []string
	var unitAt []int // item index of each line
	for i, u := range p.items {
		for k, l := range u.lines {
			if here := i == p.cur && u.key != ""; here && k > 0 && u.source == "" {
				l = m.symbols.cursor + truncate(l, w-1) // keep the colors of a step's command and warning
			} else {
				l = m.renderRow(l, here, w)
			}
			lines, unitAt = append(lines, l), append(unitAt, i)
		}
	}
	p.resize(len(lines), h)
	first, last := p.cursorLineRange()
	if at := p.incidentRow(); p.atInitialCursor && last > h && at >= 0 && at < p.cur { // too tall: start in the list
		p.cur, p.top, p.atInitialCursor = at, 0, false
		p.shareCursorWithPages(m)
		return p.drawItems(m, w, h)
	}
	if !p.scrolled {
		p.top = min(max(p.top, last-h), first)
	}
	p.resize(len(lines), h)
	for y, i := range unitAt[p.top:min(p.top+h, len(lines))] {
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

// click selects item i, or opens it if it is already selected.
func (p *answerPage) click(m *Model, i int) tea.Cmd {
	switch {
	case p.cur == i:
		return m.openSelected()
	case p.items[i].key != "":
		if p.cur, p.scrolled = i, true; p.items[i].inIncidentList {
			p.selectIncident(m, p.items[i].incident)
		}
		p.shareCursorWithPages(m)
	}
	return nil
}

// incidentRow returns the item index of the chosen incident in the incident list, or -1 if there is no list.
func (p *answerPage) incidentRow() int {
	return slices.IndexFunc(p.items, func(u answerItem) bool { return u.inIncidentList && u.incident == p.chosen })
}

// openSelected opens the log line or incident under the cursor, or copies the command or text there.
func (p *answerPage) openSelected(m *Model) tea.Cmd {
	p.sync(m)
	u := p.currentItem()
	switch {
	case u == nil:
		return m.notifyError("nothing to open here")
	case u.source != "":
		return m.openLine(u.source, u.line)
	case u.finding != nil:
		was := p.chosen
		if was != u.incident {
			m.pushUndo(func(m *Model) tea.Cmd { p.selectIncident(m, was); p.selectBestEvidence(m); return nil })
		}
		p.selectIncident(m, u.incident)
		p.selectBestEvidence(m)
		m.unseenKey = ""
		return nil
	case u.commandNumber > 0:
		return m.copyShellCommand(shellCommands(p.finding)[u.commandNumber-1])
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

// text returns the item's text on one line, without styles.
func (i *answerItem) text() string {
	return strings.Join(strings.Fields(stripANSI(strings.Join(i.lines, " "))), " ")
}

// findFirstMatch returns the first record that matches the signature of u, searching near the item's time.
func (m *Model) findFirstMatch(u *answerItem) (uint32, bool) {
	kind, ok := strings.CutPrefix(u.key, "known ")
	if !ok || m.opt.Meaning == nil || m.opt.Log.Len() == 0 {
		return 0, false
	}
	from := max(0, m.opt.Log.RowAtTime(u.time.Time)-20)
	for row := from; row < min(from+500, m.opt.Log.Len()); row++ {
		id := m.opt.Log.At(row)
		if e := m.opt.Log.Events([]uint32{id})[0]; !e.Time.Before(u.time.Time) {
			if k := m.opt.Meaning(&e); k != nil && k.ID == kind {
				return id, true
			}
		}
	}
	return 0, false
}

// currentCommand returns the command under the cursor, or else the finding's default command.
func (p *answerPage) currentCommand() (shellCommand, bool) {
	all := shellCommands(p.finding)
	if len(all) == 0 {
		return shellCommand{}, false
	}
	if u := p.currentItem(); u != nil && u.commandNumber > 0 {
		return all[u.commandNumber-1], true
	}
	return all[defaultCommandIndex(all)], true
}

func (p *answerPage) status(*Model) string { return "" }
