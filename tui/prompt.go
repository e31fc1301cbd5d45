package tui

import (
	"context"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/search/query"

	"github.com/charmbracelet/bubbles/textinput"
	tea "github.com/charmbracelet/bubbletea"
	"github.com/sahilm/fuzzy"
)

// promptKind identifies what a prompt asks for.
type promptKind int

const (
	promptSearch  promptKind = iota
	promptFilter             // same syntax as a search
	promptPalette            // fuzzy search for an action
	promptHelp               // the keys, grouped by task
	promptIgnore             // the reason for ignoring a finding
	promptCompare            // an incident or path to compare with
	promptOpen               // the path of more logs
	promptTime               // a time to go to
	promptFocus              // fuzzy search for a subject
	promptList               // see lineList
)

var promptLabels = map[promptKind]string{
	promptSearch: "search /", promptFilter: "filter ", promptPalette: ":", promptHelp: "search help: ",
	promptIgnore: "reason: ", promptCompare: "compare with: ", promptOpen: "add logs: ",
	promptTime: "go to: ", promptFocus: "focus on: ", promptList: "j/k move, / narrows: ",
}

// prompt is the input line at the bottom of the screen, with its suggestions.
type prompt struct {
	kind          promptKind
	input         textinput.Model
	items         []promptItem // current choices, best first
	allItems      []promptItem
	cur           int    // index into items; -1 selects the typed text
	warning       string // parse error or warning about the typed text
	counts        matchCounts
	ignorePattern string   // for promptIgnore
	list          lineList // for promptList
	helpPages     []int    // for promptHelp: the screenful on which each item was last drawn
}

// promptItem is one choice in the list above a prompt.
type promptItem struct {
	name, key, desc string
	group           string // for the help
	enabled         bool
	run             func(*Model) tea.Cmd
	runByKey        map[string]func(*Model) tea.Cmd // for a row of the help, which can have several keys

	// These are for a lineList.
	source  string
	line    int
	at      time.Time
	isQuote bool // name ends with the message of the line
}

// openPrompt opens a prompt of the given kind. The filter prompt starts with the current filter.
func (m *Model) openPrompt(kind promptKind) tea.Cmd {
	in := textinput.New()
	in.Prompt = ""
	in.TextStyle, in.Cursor.Style = m.styles.plain, m.styles.cursor
	in.Cursor.SetMode(2) // no blinking, so that the screen is redrawn only on changes

	p := &prompt{kind: kind, input: in, cur: -1}
	m.prompt = p
	switch kind {
	case promptFilter:
		p.input.SetValue(m.initialFilterText())
		p.input.CursorEnd()
	case promptPalette:
		p.allItems = m.paletteItems()
	case promptHelp:
		p.allItems = m.helpItems()
	case promptFocus:
		p.allItems = m.focusChoices()
	case promptCompare:
		p.allItems, p.cur = m.compareChoices(), 0
		p.filterItems()
	}

	p.input.Focus()
	return p.refreshSuggestions(m)
}

// initialFilterText returns the initial text of the filter prompt: the current filter, plus the selected time range.
func (m *Model) initialFilterText() string {
	l := m.log
	text := ""
	if l.query != nil {
		text = l.query.Text
	} else if l.disabledQuery != nil {
		text = l.disabledQuery.Text
	}
	if m.view == viewLog && l.selecting && l.rowCount(m) > 0 {
		from, to := l.selection(m)
		a, b := m.opt.Log.CorrectedTime(l.idAt(m, from)), m.opt.Log.CorrectedTime(l.idAt(m, to))
		span := m.formatClockSeconds(a) + "-" + m.formatClockSeconds(b.Add(time.Second-1))
		text = strings.TrimSpace(text + " " + span)
	}
	return text
}

// promptMoveKeys maps keys to the number of items by which they move a prompt's cursor.
var promptMoveKeys = map[string]int{
	"down":      1,
	"tab":       1,
	"ctrl+n":    1,
	"up":        -1,
	"shift+tab": -1,
	"ctrl+p":    -1,
	"pgdown":    10,
	"pgup":      -10,
}

// handleKey handles a key while the prompt is open.
func (p *prompt) handleKey(m *Model, k tea.KeyMsg) tea.Cmd {
	key, was := k.String(), p.input.Value()
	if was == "" {
		key = p.shortcutFor(key)
	}

	switch {
	case key == "esc":
		p.stop()
		m.prompt = nil
		return nil
	case key == "enter":
		return p.submit(m)
	case key == "left" && p.list.resize != nil:
		return p.list.resize(m, -1)
	case key == "right" && p.list.resize != nil:
		return p.list.resize(m, 1)
	case p.kind == promptHelp && (key == "pgup" || key == "pgdown"):
		p.turnHelpPage(promptMoveKeys[key])
		return nil
	case promptMoveKeys[key] != 0 && len(p.items) > 0:
		p.step(promptMoveKeys[key])
		return nil
	}

	p.input, _ = p.input.Update(k)
	if p.input.Value() == was {
		return nil
	}
	return p.refreshSuggestions(m)
}

// shortcutFor returns the key that key stands for while nothing has been typed.
func (p *prompt) shortcutFor(key string) string {
	switch {
	case key == "backspace", key == "q" && p.fillsPage(), key == "?" && p.kind == promptHelp:
		return "esc"
	case key == "j" && p.kind == promptList:
		return "down"
	case key == "k" && p.kind == promptList:
		return "up"
	}
	return key
}

// fillsPage reports whether the prompt is a page to read, rather than a question.
func (p *prompt) fillsPage() bool { return p.kind == promptList || p.kind == promptHelp }

func (p *prompt) step(d int) { p.cur = max(p.minCursor(), min(p.cur+d, len(p.items)-1)) }

// minCursor returns the lowest cursor position: 0 if an item must be chosen, or -1 if the typed text is valid too.
func (p *prompt) minCursor() int {
	if p.kind == promptPalette || p.kind == promptHelp || p.kind == promptList || p.kind == promptFocus {
		return 0
	}
	return -1
}

// refreshSuggestions updates the suggestions after the typed text has changed.
func (p *prompt) refreshSuggestions(m *Model) tea.Cmd {
	switch p.kind {
	case promptList:
		p.narrowList()
	case promptHelp:
		p.narrowHelp()
	case promptPalette, promptCompare, promptFocus:
		p.filterItems()
	case promptFilter, promptSearch:
		return p.previewQuery(m)
	}
	return nil
}

func (p *prompt) submit(m *Model) tea.Cmd {
	if p.kind == promptList {
		return p.openListItem(m)
	}

	text := p.input.Value()
	if p.cur >= 0 && p.cur < len(p.items) && p.kind != promptFilter && p.kind != promptSearch {
		p.stop()
		m.prompt = nil
		return p.items[p.cur].run(m)
	}

	switch p.kind {
	case promptPalette, promptHelp:
		m.prompt = nil
		return m.notifyError("unknown command “" + sanitize(text) + "”")
	case promptIgnore:
		m.prompt = nil
		return m.addIgnore(p.ignorePattern, strings.TrimSpace(text))
	case promptCompare:
		m.prompt = nil
		return m.loadComparisonLogs(strings.TrimSpace(text))
	case promptTime:
		m.prompt = nil
		return m.goToTypedTime(strings.TrimSpace(text))
	case promptFocus:
		m.prompt = nil
		return m.focusOn(diagnosis.Subject{Kind: diagnosis.CircuitKind, Name: strings.TrimSpace(text)})
	case promptOpen:
		m.prompt = nil
		return m.restartWithLogs(strings.TrimSpace(text))
	}

	if p.cur >= 0 && p.cur < len(p.items) {
		text = p.items[p.cur].name
	}
	q, err := m.parseQuery(text)
	if err != nil {
		p.warning = err.Error()
		return nil
	}

	p.stop()
	m.prompt = nil
	if q != nil {
		if doubt := sanitize(q.Warning(m.knownNames())); doubt != "" {
			_ = m.notifyError(doubt)
		}
	}

	if q != nil || m.view == viewLog {
		_ = m.showPage(viewLog)
	}
	m.log.selecting = false
	if p.kind == promptSearch {
		return m.searchFor(q)
	}
	return m.filterBy(q)
}

func (p *prompt) stop() {
	if p.counts.cancel != nil {
		p.counts.cancel()
	}
}

// line renders the prompt's label and input field.
func (p *prompt) line(m *Model) string {
	label := promptLabels[p.kind]
	p.input.Width = max(4, m.w-width(label)-2)
	return m.styles.accent.Render(label) + p.input.View()
}

// drawPanel renders the suggestions or hints above the prompt.
func (p *prompt) drawPanel(m *Model, w, h int) []string {
	switch p.kind {
	case promptFilter, promptSearch:
		return p.drawPreview(m, w, h)
	case promptList:
		return p.drawList(m, w, h)
	case promptHelp:
		return p.drawHelp(m, w, h)
	case promptTime:
		return p.drawTimeHint(m, w)
	case promptIgnore:
		return []string{
			m.heading("Ignore", "Enter: add to .zlogignore", w),
			" zlog will no longer report " + sanitize(p.ignorePattern) + ".",
		}
	case promptOpen:
		return []string{m.heading("Open more logs", "file, directory or archive", w)}
	}

	title, right := "Commands", ""
	switch p.kind {
	case promptCompare:
		title, right = "Compare with", "or type the path to other logs"
	case promptFocus:
		title, right = "Focus on", "type a name, an ID or an address"
	}

	out := []string{m.heading(title, right, w)}
	rows := max(1, min(h-1, 12))
	top := max(0, p.cur-rows+1)
	for i := top; i < min(top+rows, len(p.items)); i++ {
		c := p.items[i]
		t := c.name
		if p.kind == promptFocus {
			t = fitWidth(c.key, 11) + c.name + "  " + m.styles.dim.Render(c.desc)
		} else if p.kind != promptCompare {
			t = fitWidth(c.key, 10) + fitWidth(c.name, 18) + " " + c.desc
		}
		if !c.enabled {
			t = m.styles.dim.Render(t)
		}
		out = append(out, m.renderRow(t, i == p.cur, w))
	}
	return out
}

// filterItems sets items to the fuzzy matches for the typed text, best first.
func (p *prompt) filterItems() {
	text := strings.TrimSpace(p.input.Value())
	p.items = p.allItems
	p.cur = min(0, len(p.items)-1)
	if text == "" {
		return
	}

	names := make([]string, len(p.allItems))
	for i, c := range p.allItems {
		names[i] = c.name + " " + c.desc + " " + c.key
	}
	p.items = nil
	for _, hit := range fuzzy.Find(text, names) {
		p.items = append(p.items, p.allItems[hit.Index])
	}

	rank := func(c promptItem) int { // prefix matches first, then enabled items
		if p.kind == promptFocus && c.name == text {
			return -1
		}
		n := 0
		if !strings.HasPrefix(c.name, text) {
			n = 2
		}
		if !c.enabled {
			n++
		}
		return n
	}
	slices.SortStableFunc(p.items, func(a, b promptItem) int { return rank(a) - rank(b) })

	p.cur = min(0, len(p.items)-1)
	if p.kind == promptCompare && strings.ContainsAny(text, "/.") {
		p.cur = -1 // the text looks like a path
	}
}

// paletteItems returns an item for each action and report format, enabled ones first.
func (m *Model) paletteItems() []promptItem {
	var here, not []promptItem
	for i := range m.actions {
		a := &m.actions[i]
		c := promptItem{
			name:    a.name,
			key:     a.key.Help().Key,
			desc:    a.key.Help().Desc,
			enabled: a.enabled == nil || a.enabled(m),
		}
		if c.enabled {
			c.run = a.run
			here = append(here, c)
			continue
		}
		c.desc += " (" + a.disabledHint + ")"
		c.run = func(m *Model) tea.Cmd { return m.notifyError(a.name + ": " + a.disabledHint) }
		not = append(not, c)
	}
	for _, kind := range append(slices.Clip(m.opt.Kinds), BundleFormat) {
		here = append(here, promptItem{name: "report " + kind, desc: "save a redacted report as " + kind, enabled: true,
			run: func(m *Model) tea.Cmd { return m.writeReport(kind) }})
	}
	return append(here, not...)
}

// matchCounts holds the live match counts of the query being typed. A count is -1 until it is known.
type matchCounts struct {
	query         *query.Query
	seq           int
	cancel        context.CancelFunc
	total         int   // lines that match the whole query
	perTerm       []int // lines that match each term alone
	perSuggestion []int // lines that match each suggestion
	phrase        int   // lines that contain the query as a phrase
}
