package tui

import (
	"slices"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
	"zlog/internal/watch/loader"
)

// The minimum terminal size. Below it, keys are ignored and only a message is shown.
const (
	minWidth  = 30
	minHeight = 8
)

// Model holds the entire state of the TUI.
type Model struct {
	opt     Options
	styles  *styles
	symbols *symbols
	w, h    int

	received      Update            // has the names by which filters and Options know the nodes
	latest        Update            // received, with display names
	result        *diagnosis.Result // never nil
	cachedCiter   *summary.Citer    // see cite
	cachedSummary *summary.Answer   // see overallSummary
	assumesZone   bool              // see Options.DoubtsZone
	resultVersion int               // incremented for each result; 0 before the first
	unseenKey     string            // findingKey of a new finding that has not been opened yet

	view       pageID
	pages      [viewCount]page
	answer     *answerPage
	log        *logPage
	time       *timePage
	strip      timeStrip
	compare    *compareView // overlays the page if not nil
	cursorTime time.Time    // shared by all pages
	selected   selectedLine

	history         []historyEntry // undo stack for Esc
	prompt          *prompt
	dialog          dialog
	note            string // shown in the footer until the next key
	noteIsError     bool
	hideExplanation bool
	mouseOn         bool
	clipboard       clipboard
	actions         []action

	pendingKeys  []tea.KeyMsg // typed before the screen size was known
	clickTargets []clickTarget
	bodyTop      int // screen row at which the page starts
	done         bool

	// Caches for values that every redraw needs.
	cachedIncidents *incidentList
	cachedNames     map[string]string // by ID
	survey          *loader.Survey
	unusualGap      time.Duration // 0 until it is computed
	cachedStates    []diagnosis.NodeState
	statesTime      time.Time
	statesVersion   int
	lastMeaning     *Meaning
	lastMeaningKey  [2]int
	cachedOutages   []outage
	outagesVersion  int
}

// selectedLine is the log line that was last selected on any page. It applies only while Model.cursorTime equals at.
type selectedLine struct {
	source string
	line   int
	at     time.Time
}

// selectLine makes a log line and its time the cursor of every page. source is empty for an event without a line.
func (m *Model) selectLine(source string, line int, at time.Time) {
	if !at.IsZero() {
		m.cursorTime = at
	}
	m.selected = selectedLine{source, line, m.cursorTime}
}

// New returns a Model. It draws nothing until it receives the window size.
func New(opt Options) *Model {
	if opt.Env == nil {
		opt.Env = func(string) string { return "" }
	}
	m := &Model{opt: opt, styles: newStyles(opt.Color), symbols: newSymbols(opt.ASCII), result: &diagnosis.Result{}}
	m.clipboard = clipboard{env: opt.Env, dir: opt.Dir}
	m.answer = &answerPage{}
	m.log = newLogPage()
	m.time = &timePage{}
	m.pages = [viewCount]page{m.answer, m.log, m.time, &filesPage{}}
	m.actions = actions()
	return m
}

// updateMsg carries the next Update; ok is false when there are no more.
type updateMsg struct {
	update Update
	ok     bool
}

func (m *Model) waitForUpdate() tea.Cmd {
	if m.opt.Updates == nil {
		return nil
	}
	return func() tea.Msg {
		u, ok := <-m.opt.Updates
		return updateMsg{u, ok}
	}
}

// Init implements tea.Model.
func (m *Model) Init() tea.Cmd { return m.waitForUpdate() }

// Update implements tea.Model.
func (m *Model) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	cmd := m.handleMsg(msg)
	if m.done || m.tooSmall() {
		return m, cmd
	}
	m.strip.updateWidthAndRange(m)
	return m, tea.Batch(cmd, m.strip.requestHistogram(m), m.log.requestFold(m))
}

func (m *Model) handleMsg(msg tea.Msg) tea.Cmd {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		m.w, m.h = msg.Width, msg.Height
		early := m.pendingKeys
		m.pendingKeys = nil
		return m.handleKeys(early)
	case updateMsg:
		if !msg.ok {
			return nil
		}
		m.applyUpdate(msg.update)
		return tea.Batch(m.waitForUpdate(), m.log.refresh(m), m.log.widenSearch(m), m.applyInitialView())
	case reanalyzedMsg:
		return m.applyReanalysis(msg)
	case scanProgressMsg:
		return m.log.handleScanProgress(m, msg)
	case rerunMsg:
		j := &m.log.filterJob
		if msg.kind == jobSearch {
			j = &m.log.searchJob
		}
		if msg.seq == j.seq && j.query != nil {
			return j.rerun(m, msg.kind)
		}
	case *foldedRows:
		m.log.applyFold(m, msg)
	case histogramMsg:
		m.strip.counts = msg.counts
		m.strip.countedKey = msg.key
		m.strip.requestedKey = msg.key
	case countMsg:
		if m.prompt != nil {
			return m.prompt.handleCount(m, msg)
		}
	case emptyFilterMsg:
		if msg.seq == m.log.filterJob.seq {
			m.log.emptyingTerm = msg.term
		}
	case surveyMsg:
		if msg.survey != nil && msg.prompt == m.prompt {
			m.survey = msg.survey
			return m.listChanges(m.cursorTime, 0)
		}
	case compareLoadedMsg:
		return m.handleCompareMsg(msg)
	case noteMsg:
		m.note, m.noteIsError = msg.text, msg.isError
	case *receipt:
		m.dialog = msg
		m.note = ""
	case savingMsg:
		m.notify(msg.text)
		return msg.next
	case tea.KeyMsg:
		if m.w == 0 { // replay the key once the screen size is known
			m.pendingKeys = append(m.pendingKeys, msg)
			return nil
		}
		return m.handleKeys([]tea.KeyMsg{msg})
	case tea.MouseMsg:
		return m.handleMouse(msg)
	}
	return nil
}

// handleKeys handles keys in order, splitting messages that contain several runes.
func (m *Model) handleKeys(keys []tea.KeyMsg) tea.Cmd {
	var cmds []tea.Cmd
	for _, k := range keys {
		switch {
		case k.Type == tea.KeyCtrlJ: // Enter, typed before the terminal was in raw mode
			k = tea.KeyMsg{Type: tea.KeyEnter}
		case k.Type == tea.KeyRunes && !k.Paste:
			for _, r := range k.Runes {
				cmds = append(cmds, m.handleKey(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune{r}, Alt: k.Alt}))
			}
			continue
		}
		cmds = append(cmds, m.handleKey(k))
	}
	return tea.Batch(cmds...)
}

// noteMsg sets the note that the footer shows until the next key.
type noteMsg struct {
	text    string
	isError bool
}

func (m *Model) notify(text string) { m.note, m.noteIsError = text, false }

// notifyError shows text as an error in the footer. It always returns nil, so that handlers can return its result.
func (m *Model) notifyError(text string) tea.Cmd {
	m.note, m.noteIsError = text, true
	return nil
}

// assumedZone is short enough for the status line.
const assumedZone = "--tz assumed that the logs are in UTC; if they are not, add --zone"

// applyUpdate applies u, keeping the selection. It announces new findings and the end of the input.
func (m *Model) applyUpdate(u Update) {
	if u.Serial < m.latest.Serial { // a reanalysis and the loader can overtake each other
		return
	}

	changed := u.Result != nil && u.Result != m.received.Result
	m.received, u = u, u.ForPeople(m.opt.Zone)
	if changed && m.opt.DoubtsZone && !m.assumesZone && m.received.Result.AssumesZone() {
		m.assumesZone = true
		m.notify(assumedZone)
	}
	if m.latest.Live && !u.Live && u.Err == nil {
		m.notify(endOfInput)
	}
	if d := m.firstNewRootCause(u.Result); changed && u.Live && m.resultVersion > 0 && d != nil {
		m.unseenKey = findingKey(d)
	}

	m.latest = u
	if changed {
		m.setResult(u.Result)
	}
	if m.view == viewAnswer && m.answer.finding != nil && findingKey(m.answer.finding) == m.unseenKey {
		m.unseenKey = "" // the finding is already on screen
	}
}

// setResult replaces the displayed result and invalidates the caches that depend on it.
func (m *Model) setResult(r *diagnosis.Result) {
	m.result = r
	m.resultVersion++

	m.cachedSummary = nil
	m.cachedIncidents = nil
	m.cachedNames = nil
	m.cachedCiter = nil
	m.unusualGap = 0
	m.log.evidenceCache = nil
	m.log.timeCache = time.Time{}

	m.answer.learn(m)
}

// firstNewRootCause returns the first root cause in r that is not in the current result, or nil.
func (m *Model) firstNewRootCause(r *diagnosis.Result) *diagnosis.Diagnosis {
	if r == nil {
		return nil
	}
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		if d.Role == diagnosis.RootCause && d.Severity.Rank() >= diagnosis.Warning.Rank() &&
			!slices.ContainsFunc(m.result.Diagnoses, func(o diagnosis.Diagnosis) bool { return o.ID == d.ID }) {
			return d
		}
	}
	return nil
}

// spansDays reports whether the logs cover more than one day.
func (m *Model) spansDays() bool { return m.resultVersion > 0 && m.overallSummary().Clock.Days }

// cancelScans cancels all background scans.
func (m *Model) cancelScans() {
	m.log.searchJob.stop()
	m.log.filterJob.stop()
	if m.prompt != nil {
		m.prompt.stop()
	}
}

// handleKey sends k to the open prompt or dialog, or else runs the enabled action that is bound to it.
func (m *Model) handleKey(k tea.KeyMsg) tea.Cmd {
	if k.Type == tea.KeyCtrlC {
		m.done = true
		return tea.Quit
	}
	if m.tooSmall() {
		return nil
	}

	if m.dialog == nil { // a dialog may show the note
		m.note = ""
	}
	if m.log.activeSearch != nil {
		m.log.activeSearch.pendingStep = 0 // any key cancels a pending jump to a match
	}

	switch {
	case k.Paste && m.prompt == nil:
		return m.notifyError("open a prompt with /, f or : before pasting")
	case m.prompt != nil:
		return m.prompt.handleKey(m, k)
	case m.dialog != nil:
		return m.dialog.handleKey(m, k)
	}

	name := k.String()
	var disabled *action // the last one that is bound to the key
	several := false
	for i := range m.actions {
		a := &m.actions[i]
		if !slices.Contains(a.key.Keys(), name) {
			continue
		}
		if a.enabled == nil || a.enabled(m) {
			return a.run(m)
		}
		several = disabled != nil
		disabled = a
	}

	if several {
		return m.notifyError(disabled.key.Help().Key + " does not apply here")
	}
	if disabled != nil {
		help := disabled.key.Help()
		return m.notifyError(help.Key + " (" + help.Desc + "): " + disabled.disabledHint)
	}
	return m.notifyError(sanitize(name) + " is not bound; press ? for help")
}

func (m *Model) tooSmall() bool { return m.w < minWidth || m.h < minHeight }

func (m *Model) page() page {
	if m.compare != nil {
		return m.compare
	}
	return m.pages[m.view]
}

// nodeName returns the name of the node that wrote the given source and stream.
func (m *Model) nodeName(source, stream string) string {
	if m.latest.NodeOf == nil {
		return ""
	}
	return m.latest.NodeOf(source, stream)
}

func (m *Model) nodeWidth() int {
	n := 5
	for i := range m.result.Nodes {
		n = max(n, width(sanitize(m.result.Nodes[i].Name)))
	}
	return min(n, 14)
}

// renderInNodeColor renders text in the color assigned to node.
func (m *Model) renderInNodeColor(node, text string) string {
	for i := range m.result.Nodes {
		if m.result.Nodes[i].Name == node {
			return m.styles.node(i).Render(text)
		}
	}
	return text
}
