package tui

import (
	"context"
	"slices"
	"strings"
	"time"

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
	promptHelp               // full-page palette with syntax notes
	promptAccept             // the reason for ignoring a finding
	promptBeside             // an incident or path to compare with
	promptOpen               // the path of more logs
)

// prompt is the input line at the bottom of the screen, with its suggestions.
type prompt struct {
	kind  promptKind
	in    textinput.Model
	items []command // current choices, best first
	all   []command
	cur   int    // index into items; -1 selects the typed text
	bad   string // parse error or warning about the typed text
	live  counting
	about string // for promptIgnore
}

// promptItem is one choice in the list above a prompt.
type command struct {
	name, key, desc string
	here            bool
	do              func(*Model) tea.Cmd
}

// openPrompt opens a prompt of the given kind. The filter prompt starts with the current filter.
func (m *Model) ask(kind promptKind) tea.Cmd {
	in := textinput.New()
	in.Prompt = ""
	in.TextStyle, in.Cursor.Style = m.st.plain, m.st.cursor
	in.Cursor.SetMode(2) // no blinking, so that the screen is redrawn only on changes
	p := &prompt{kind: kind, in: in, cur: -1}
	m.prompt = p
	switch kind {
	case promptFilter:
		p.in.SetValue(m.filterText())
		p.in.CursorEnd()
	case promptPalette, promptHelp:
		p.all, p.cur = m.commands(kind == promptHelp), 0
		p.complete()
	case promptBeside:
		p.all, p.cur = m.besides(), 0
		p.complete()
	}
	p.in.Focus()
	return p.typed(m)
}

// filterText returns the initial text of the filter prompt: the current filter, plus the selected time range.
func (m *Model) filterText() string {
	l := m.log
	text := ""
	if l.query != nil {
		text = l.query.text
	} else if l.off != nil {
		text = l.off.text
	}
	if m.view == viewLog && l.anchor && l.count(m) > 0 {
		from, to := l.selection(m)
		a, b := m.opt.Log.Moment(l.at(m, from)), m.opt.Log.Moment(l.at(m, to))
		text = strings.TrimSpace(text + " " + seconds(a) + "-" + seconds(b.Add(time.Second-1)) + " ")
	}
	return text
}

// promptMoveKeys maps keys to the number of items by which they move a prompt's cursor.
var steps = map[string]int{"down": 1, "tab": 1, "ctrl+n": 1, "up": -1, "shift+tab": -1, "ctrl+p": -1, "pgdown": 10, "pgup": -10}

// handleKey handles a key while the prompt is open.
func (p *prompt) press(m *Model, k tea.KeyMsg) tea.Cmd {
	key, was := k.String(), p.in.Value()
	if was == "" && (key == "backspace" || p.kind == promptHelp && (key == "?" || key == "q")) {
		key = "esc"
	}
	switch {
	case key == "esc":
		p.stop()
		m.prompt = nil
		return nil
	case key == "enter":
		return p.accept(m)
	case steps[key] != 0 && len(p.items) > 0:
		p.step(steps[key])
		return nil
	}
	if p.in, _ = p.in.Update(k); p.in.Value() == was {
		return nil
	}
	return p.typed(m)
}

func (p *prompt) step(d int) { p.cur = max(p.least(), min(p.cur+d, len(p.items)-1)) }

// minCursor returns the lowest cursor position: 0 if an item must be chosen, or -1 if the typed text is valid too.
func (p *prompt) least() int {
	if p.kind == promptPalette || p.kind == promptHelp {
		return 0
	}
	return -1
}

// handleInput updates the suggestions after the typed text has changed.
func (p *prompt) typed(m *Model) tea.Cmd {
	switch p.kind {
	case promptPalette, promptHelp, promptBeside:
		p.complete()
	case promptFilter, promptSearch:
		return p.understand(m)
	}
	return nil
}

func (p *prompt) accept(m *Model) tea.Cmd {
	text := p.in.Value()
	if p.cur >= 0 && p.cur < len(p.items) && p.kind != promptFilter && p.kind != promptSearch {
		p.stop()
		m.prompt = nil
		return p.items[p.cur].do(m)
	}
	switch p.kind {
	case promptPalette, promptHelp:
		m.prompt = nil
		return m.refuse("unknown command “" + clean(text) + "”")
	case promptAccept:
		m.prompt = nil
		return m.accept(p.about, strings.TrimSpace(text))
	case promptBeside:
		m.prompt = nil
		return m.compareWith(strings.TrimSpace(text))
	case promptOpen:
		m.prompt = nil
		return m.reopen(strings.TrimSpace(text))
	}
	if p.cur >= 0 && p.cur < len(p.items) {
		text = p.items[p.cur].name
	}
	q, err := m.parse(text)
	if err != nil {
		p.bad = err.Error()
		return nil
	}
	p.stop()
	m.prompt = nil
	if q != nil {
		if doubt := q.doubt(m); doubt != "" {
			_ = m.refuse(doubt)
		}
	}
	if q != nil || m.view == viewLog {
		_ = m.show(viewLog)
	}
	m.log.anchor = false
	if p.kind == promptSearch {
		return m.searchFor(q)
	}
	return m.filterBy(q)
}

func (p *prompt) stop() {
	if p.live.cancel != nil {
		p.live.cancel()
	}
}

// line renders the prompt's label and input field.
func (p *prompt) line(m *Model) string {
	label := [...]string{"search /", "filter ", ":", "search help: ", "reason: ", "compare with: ", "add logs: "}[p.kind]
	p.in.Width = max(4, m.w-width(label)-2)
	return m.st.accent.Render(label) + p.in.View()
}

// drawPanel renders the suggestions or hints above the prompt.
func (p *prompt) suggest(m *Model, w, h int) []string {
	switch p.kind {
	case promptFilter, promptSearch:
		return p.understood(m, w, h)
	case promptAccept:
		return []string{m.heading("Ignore", "Enter: add to .zlogignore", w), " zlog will no longer report " + clean(p.about) + "."}
	case promptOpen:
		return []string{m.heading("Open more logs", "file, directory or archive", w)}
	}
	title, right, n := "Commands", "", min(h-1, 12)
	switch p.kind {
	case promptBeside:
		title, right = "Compare with", "or type the path to other logs"
	case promptHelp:
		title, right, n = "Keys: "+viewNames[m.view], "Enter: run, Esc: close", h-1
	}
	out := []string{m.heading(title, right, w)}
	n = max(1, n)
	top := max(0, p.cur-n+1)
	for i := top; i < min(top+n, len(p.items)); i++ {
		c := p.items[i]
		t := c.name
		if p.kind != promptBeside {
			t = fit(c.key, 10) + fit(c.name, 18) + " " + c.desc
		}
		if !c.here {
			t = m.st.dim.Render(t)
		}
		out = append(out, m.line(t, i == p.cur, w))
	}
	return out
}

// filterItems sets items to the fuzzy matches for the typed text, best first.
func (p *prompt) complete() {
	text := strings.TrimSpace(p.in.Value())
	p.items = p.all
	p.cur = min(0, len(p.items)-1)
	if text == "" {
		return
	}
	names := make([]string, len(p.all))
	for i, c := range p.all {
		names[i] = c.name + " " + c.desc + " " + c.key
	}
	p.items = nil
	for _, hit := range fuzzy.Find(text, names) {
		p.items = append(p.items, p.all[hit.Index])
	}
	rank := func(c command) int { // prefix matches first, then enabled items
		n := 0
		if !strings.HasPrefix(c.name, text) {
			n = 2
		}
		if !c.here {
			n++
		}
		return n
	}
	slices.SortStableFunc(p.items, func(a, b command) int { return rank(a) - rank(b) })
	if p.cur = min(0, len(p.items)-1); p.kind == promptBeside && strings.ContainsAny(text, "/.") {
		p.cur = -1 // the text looks like a path
	}
}

// paletteItems returns an item for each action and report format, enabled ones first. If notes is true, it appends
// notes on the query syntax and the symbols.
func (m *Model) commands(notes bool) []command {
	var here, not []command
	for i := range m.acts {
		a := &m.acts[i]
		if a.hidden {
			continue
		}
		c := command{name: a.name, key: a.key.Help().Key, desc: a.key.Help().Desc, here: a.when == nil || a.when(m)}
		if c.here {
			c.do = a.do
			here = append(here, c)
			continue
		}
		c.desc += " (" + a.where + ")"
		c.do = func(m *Model) tea.Cmd { return m.refuse(a.name + ": " + a.where) }
		not = append(not, c)
	}
	for _, kind := range m.opt.Kinds {
		here = append(here, command{name: "report " + kind, desc: "save a redacted report as " + kind, here: true,
			do: func(m *Model) tea.Cmd { return m.writeReport(kind) }})
	}
	here = append(here, not...)
	if notes {
		for _, n := range [][2]string{
			{"filter, search", `word  this|that  !not  "exact text"`},
			{"filter, search", "key=value  /regex/  ~fuzzy"},
			{"filter, search", "ctrl2  error  20:00-20:05 (quote to match as text)"},
			{"filter, search", "level=error  node!=ctrl1  rule:raft-*  source:ctrl1*"},
			{"filter, search", "since:10m (last 10 minutes)  until:19:40"},
			{"timeline", m.g.leader + " leader  " + m.g.follower + " running  " + m.g.cut + " connection down"},
			{"timeline", m.g.candidate + " no leader  " + m.g.down + " down  " + m.g.incident + " incident"},
			{"log", m.g.critical + " error  " + m.g.warning + " warning  " + m.g.evidence + " evidence  " + m.g.mark + " mark"},
			{"mouse", "drag to select text; F2 enables clicks and scrolling"},
		} {
			here = append(here, command{name: n[0], desc: n[1], here: true, do: func(*Model) tea.Cmd { return nil }})
		}
	}
	return here
}

// matchCounts holds the live match counts of the query being typed. A count is -1 until it is known.
type counting struct {
	q      *query
	seq    int
	cancel context.CancelFunc
	all    int   // lines that match the whole query
	each   []int // lines that match each term alone
	offers []int // lines that match each suggestion
	phrase int   // lines that contain the query as a phrase
}
