package tui

import (
	"slices"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

// The minimum terminal size. Below it, keys are ignored and only a message is shown.
const (
	leastWidth  = 30
	leastHeight = 8
)

// Model holds the entire state of the TUI.
type Model struct {
	opt  Options
	st   *styles
	g    *signs
	w, h int

	now     Update
	result  *diagnosis.Result // never nil
	head    *summary.Answer   // see overallSummary
	changes int               // incremented for each result; 0 before the first
	news    string            // findingKey of a new finding that has not been opened yet

	view     viewID
	pages    [viewCount]page
	answer   *answerPage
	log      *logPage
	time     *timePage
	strip    strip
	beside   *beside   // overlays the page if not nil
	at       time.Time // shared by all pages
	selected selectedLine

	trail       []step // undo stack for Esc
	prompt      *prompt
	menu        *menu
	note        string // shown in the footer until the next key
	warn        bool
	unexplained bool
	mouseOn     bool
	clip        clipboard
	acts        []action

	early   []tea.KeyMsg // typed before the screen size was known
	click   []clickable
	bodyTop int // screen row at which the page starts
	done    bool

	// Caches for values that every redraw needs.
	stateKept []diagnosis.State
	stateAt   time.Time
	stateOf   int
	meant     *Meaning
	meantOf   [2]int
	quiet     []silence
	quietOf   int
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
		m.at = at
	}
	m.selected = selectedLine{source, line, m.at}
}

// New returns a Model. It draws nothing until it receives the window size.
func New(opt Options) *Model {
	if opt.Env == nil {
		opt.Env = func(string) string { return "" }
	}
	m := &Model{opt: opt, st: newStyles(opt.Color), g: newSigns(opt.ASCII), result: &diagnosis.Result{}}
	m.clip = clipboard{env: opt.Env, dir: opt.Dir}
	m.answer, m.log, m.time = &answerPage{}, newLogPage(), &timePage{}
	m.pages = [viewCount]page{m.answer, m.log, m.time, &filesPage{}}
	m.acts = actions()
	return m
}

// updateMsg carries the next Update; ok is false when there are no more.
type updateMsg struct {
	u  Update
	ok bool
}

func (m *Model) wait() tea.Cmd {
	if m.opt.Updates == nil {
		return nil
	}
	return func() tea.Msg {
		u, ok := <-m.opt.Updates
		return updateMsg{u, ok}
	}
}

// Init implements tea.Model.
func (m *Model) Init() tea.Cmd { return m.wait() }

// Update implements tea.Model.
func (m *Model) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	cmd := m.take(msg)
	if m.done || m.tooSmall() {
		return m, cmd
	}
	m.strip.measure(m)
	return m, tea.Batch(cmd, m.strip.count(m))
}

func (m *Model) take(msg tea.Msg) tea.Cmd {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		m.w, m.h = msg.Width, msg.Height
		early := m.early
		m.early = nil
		return m.typed(early)
	case updateMsg:
		if !msg.ok {
			return nil
		}
		m.learn(msg.u)
		return tea.Batch(m.wait(), m.log.refresh(m), m.log.widenSearch(m), m.begin())
	case jobMsg:
		return m.log.job(m, msg)
	case rerunMsg:
		j := &m.log.filter
		if msg.kind == jobSearch {
			j = &m.log.search
		}
		if msg.seq == j.seq && j.query != nil {
			return j.rerun(m, msg.kind)
		}
	case spreadMsg:
		m.strip.counts, m.strip.counted, m.strip.asked = msg.counts, msg.key, msg.key
	case countMsg:
		if m.prompt != nil {
			return m.prompt.counted(m, msg)
		}
	case blameMsg:
		if msg.seq == m.log.filter.seq {
			m.log.blamed = msg.term
		}
	case besideMsg:
		return m.compared(msg)
	case noteMsg:
		m.note, m.warn = msg.text, msg.bad
	case tea.KeyMsg:
		if m.w == 0 { // replay the key once the screen size is known
			m.early = append(m.early, msg)
			return nil
		}
		return m.typed([]tea.KeyMsg{msg})
	case tea.MouseMsg:
		return m.mouse(msg)
	}
	return nil
}

// handleKeys handles keys in order, splitting messages that contain several runes.
func (m *Model) typed(keys []tea.KeyMsg) tea.Cmd {
	var cmds []tea.Cmd
	for _, k := range keys {
		switch {
		case k.Type == tea.KeyCtrlJ: // Enter, typed before the terminal was in raw mode
			k = tea.KeyMsg{Type: tea.KeyEnter}
		case k.Type == tea.KeyRunes && !k.Paste:
			for _, r := range k.Runes {
				cmds = append(cmds, m.press(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune{r}, Alt: k.Alt}))
			}
			continue
		}
		cmds = append(cmds, m.press(k))
	}
	return tea.Batch(cmds...)
}

// noteMsg sets the note that the footer shows until the next key.
type noteMsg struct {
	text string
	bad  bool
}

func (m *Model) say(text string) { m.note, m.warn = text, false }

// notifyError shows text as an error in the footer. It always returns nil, so that handlers can return its result.
func (m *Model) refuse(text string) tea.Cmd {
	m.note, m.warn = text, true
	return nil
}

// applyUpdate applies u, keeping the selection. It announces new findings and the end of the input.
func (m *Model) learn(u Update) {
	fresh := u.Result != nil && u.Result != m.now.Result
	if m.now.Live && !u.Live && u.Err == nil {
		m.say("end of input")
	}
	if d := m.newest(u.Result); fresh && u.Live && m.changes > 0 && d != nil {
		m.news = keyOf(d)
	}
	m.now = u
	if fresh {
		m.set(u.Result)
	}
	if m.view == viewAnswer && m.answer.d != nil && keyOf(m.answer.d) == m.news {
		m.news = "" // the finding is already on screen
	}
}

// setResult replaces the displayed result and invalidates the caches that depend on it.
func (m *Model) set(r *diagnosis.Result) {
	m.result, m.head = r, nil
	m.changes++
	m.log.places = nil
	m.answer.learn(m)
}

// firstNewRootCause returns the first root cause in r that is not in the current result, or nil.
func (m *Model) newest(r *diagnosis.Result) *diagnosis.Diagnosis {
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
func (m *Model) dates() bool { return m.changes > 0 && m.whole().Clock.Days }

// stop cancels all background scans.
func (m *Model) stop() {
	m.log.search.stop()
	m.log.filter.stop()
	if m.prompt != nil {
		m.prompt.stop()
	}
}

// handleKey sends k to the open prompt or menu, or else runs the enabled action that is bound to it.
func (m *Model) press(k tea.KeyMsg) tea.Cmd {
	if k.Type == tea.KeyCtrlC {
		m.done = true
		return tea.Quit
	}
	if m.tooSmall() {
		return nil
	}
	m.note = ""
	if m.log.find != nil {
		m.log.find.pending = 0 // any key cancels a pending jump to a match
	}
	switch {
	case k.Paste && m.prompt == nil:
		return m.refuse("open a prompt with /, f or : before pasting")
	case m.prompt != nil:
		return m.prompt.press(m, k)
	case m.menu != nil:
		return m.menu.press(m, k)
	}
	name := k.String()
	var other *action
	several := false
	for i := range m.acts {
		a := &m.acts[i]
		if !slices.Contains(a.key.Keys(), name) {
			continue
		}
		if a.when == nil || a.when(m) {
			return a.do(m)
		}
		several = other != nil
		other = a
	}
	if several {
		return m.refuse(other.key.Help().Key + " does not apply here")
	}
	if other != nil {
		return m.refuse(other.key.Help().Key + " (" + other.key.Help().Desc + "): " + other.where)
	}
	return m.refuse(clean(name) + " is not bound; press ? for help")
}

func (m *Model) tooSmall() bool { return m.w < leastWidth || m.h < leastHeight }

func (m *Model) page() page {
	if m.beside != nil {
		return m.beside
	}
	return m.pages[m.view]
}

// node returns the name of the node that wrote the given source and stream.
func (m *Model) node(source, stream string) string {
	if m.now.NodeOf == nil {
		return ""
	}
	return m.now.NodeOf(source, stream)
}

func (m *Model) nodeWidth() int {
	n := 5
	for i := range m.result.Nodes {
		n = max(n, width(clean(m.result.Nodes[i].Name)))
	}
	return min(n, 14)
}

// nodeStyle renders text in the color assigned to node.
func (m *Model) nodeStyle(node, text string) string {
	for i := range m.result.Nodes {
		if m.result.Nodes[i].Name == node {
			return m.st.node(i).Render(text)
		}
	}
	return text
}
