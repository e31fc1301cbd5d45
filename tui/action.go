package tui

import (
	"slices"

	"github.com/charmbracelet/bubbles/key"
	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/event"
)

// action is a command bound to a key. The footer, the help and the palette are generated from the action table. If
// several actions share a key, the first enabled one runs.
type action struct {
	name   string // identifies the action in the palette and in tests
	key    key.Binding
	foot   int               // position in the footer, from 1; 0 omits it
	when   func(*Model) bool // nil means always enabled
	where  string            // shown when the key is pressed while the action is disabled
	do     func(*Model) tea.Cmd
	hidden bool // legacy key: it works but is not listed
}

func bind(help, desc string, keys ...string) key.Binding {
	return key.NewBinding(key.WithKeys(keys...), key.WithHelp(help, desc))
}

func in(views ...viewID) func(*Model) bool {
	return func(m *Model) bool { return m.beside == nil && slices.Contains(views, m.view) }
}

func (m *Model) here() []*action {
	var out []*action
	for i := range m.acts {
		if a := &m.acts[i]; !a.hidden && (a.when == nil || a.when(m)) {
			out = append(out, a)
		}
	}
	return out
}

const (
	inLog   = "only on the Log page"
	inJumps = "only on the Log and Time pages"
	inTime  = "only on the Time page"
	onLine  = "needs a selected row"
)

// both returns a predicate that holds when a and b both hold.
func also(a, b func(*Model) bool) func(*Model) bool {
	return func(m *Model) bool { return a(m) && b(m) }
}

// actions returns all key bindings, in order of precedence.
func actions() []action {
	var out []action
	for _, part := range [][]action{openActions(), besideActions(), logActions(), takeActions(), timeActions(), pageActions(), moveActions(), programActions()} {
		out = append(out, part...)
	}
	return out
}

// openActions returns the actions that open the selected row or go back.
func openActions() []action {
	onKind := func(test func(u *unit) bool) func(*Model) bool {
		return also(in(viewAnswer), func(m *Model) bool { u := m.answer.unit(); return u != nil && test(u) })
	}
	unfold := func(m *Model) tea.Cmd {
		m.answer.all = !m.answer.all
		m.answer.sync(m)
		return nil
	}
	into := (*Model).into
	several := also(in(viewAnswer), func(m *Model) bool { found, _ := m.incidents(); return len(found) > 1 })
	another := func(step int) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd { return m.answer.another(m, step) }
	}
	return []action{
		{name: "open-line", key: bind("Enter", "show in log", "enter"), foot: 1,
			when:  onKind(func(u *unit) bool { return u.source != "" || u.d == nil && u.offer == 0 && !u.time.IsZero() }),
			where: onLine, do: into},
		{name: "copy-step", key: bind("Enter", "copy command", "enter"), foot: 1,
			when: onKind(func(u *unit) bool { return u.offer > 0 }), where: onLine, do: into},
		{name: "copy-text", key: bind("Enter", "copy text", "enter"), foot: 1,
			when:  onKind(func(u *unit) bool { return u.source == "" && u.d == nil && u.offer == 0 && u.time.IsZero() }),
			where: onLine, do: into},
		{name: "open-incident", key: bind("Enter", "go to evidence", "enter"), foot: 1,
			when: onKind(func(u *unit) bool { return u.d != nil }), where: onLine, do: into},
		{name: "details", key: bind("Enter", "show details", "enter"), foot: 1,
			when: also(in(viewLog), (*Model).something), where: inLog, do: into},
		{name: "open", key: bind("Enter", "open in log", "enter"), foot: 1,
			when:  func(m *Model) bool { return m.beside != nil || in(viewTime, viewFiles)(m) && m.something() },
			where: onLine, do: into},
		{name: "next-incident", key: bind("J", "next incident", "J"), foot: 2,
			when: several, where: "needs several incidents, on the Answer page", do: another(1)},
		{name: "previous-incident", key: bind("K", "previous incident", "K"),
			when: several, where: "needs several incidents, on the Answer page", do: another(-1)},
		{name: "all-evidence", key: bind("Space", "all evidence", " "), foot: 3,
			when:  also(in(viewAnswer), func(m *Model) bool { return m.answer.d != nil && len(m.answer.d.Evidence) > 2 }),
			where: "needs a finding, on the Answer page", do: unfold},
		{name: "back", key: bind("Esc", "back/undo", "esc"), foot: 9,
			when:  func(m *Model) bool { return len(m.trail) > 0 || m.beside != nil || m.log.whole || m.log.anchor },
			where: "nothing to undo", do: (*Model).escape},
		{name: "quit", key: bind("q", "back, then quit", "q"), do: (*Model).quit},
	}
}

// compareActions returns the actions that open and navigate the comparison of two incidents.
func besideActions() []action {
	open := func(m *Model) bool { return m.beside != nil }
	differ := func(d int) func(*Model) tea.Cmd { return func(m *Model) tea.Cmd { return m.beside.differ(m, d) } }
	ask := func(m *Model) tea.Cmd { return m.ask(promptBeside) }
	compares := func(m *Model) bool { return m.changes > 0 }
	return []action{
		{name: "next-difference", key: bind("d", "next difference", "d"), foot: 2,
			when: open, where: "only while comparing; press c", do: differ(1)},
		{name: "previous-difference", key: bind("D", "previous difference", "D"),
			when: open, where: "only while comparing; press c", do: differ(-1)},
		{name: "compare", key: bind("c", "compare with another incident", "c"),
			when: compares, where: "not until the analysis finishes", do: ask},
		{name: "compare-here", key: bind("W", "compare with another incident", "W"),
			when: also(in(viewAnswer), compares), where: "only on the Answer page", do: ask, hidden: true},
	}
}

// logActions returns the actions that search, filter and jump through the log.
func logActions() []action {
	jumps := also(in(viewLog, viewTime), func(m *Model) bool { return m.log.count(m) > 0 })
	searched := func(m *Model) bool { return m.log.find != nil }
	filtered := func(m *Model) bool { return m.log.query != nil || m.log.off != nil }
	jump := func(do func(m *Model) tea.Cmd) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd { return m.inLog(func() tea.Cmd { return do(m) }) }
	}
	evidence := func(step int) func(*Model) tea.Cmd {
		return jump(func(m *Model) tea.Cmd { return m.log.among(m, m.log.evidence(m), step, "evidence lines") })
	}
	level := func(step int, least event.Level) func(*Model) tea.Cmd {
		return jump(func(m *Model) tea.Cmd { return m.log.level(m, step, least) })
	}
	silence := func(step int) func(*Model) tea.Cmd {
		return jump(func(m *Model) tea.Cmd { return m.log.silence(m, step) })
	}
	hit := func(step int) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd { _ = m.show(viewLog); return m.log.nextHit(m, step, false) }
	}
	return []action{
		{name: "search", key: bind("/", "search", "/"), foot: 4,
			do: func(m *Model) tea.Cmd { return m.ask(promptSearch) }},
		{name: "next-match", key: bind("n", "next match", "n"), foot: 2,
			when: searched, where: "needs a search; press /", do: hit(1)},
		{name: "previous-match", key: bind("N", "previous match", "N"),
			when: searched, where: "needs a search; press /", do: hit(-1)},
		{name: "same-message", key: bind("*", "next line with this message", "*"),
			when: also(in(viewLog), (*Model).something), where: inLog, do: (*Model).alike},
		{name: "filter", key: bind("f", "filter", "f"), foot: 4,
			do: func(m *Model) tea.Cmd { return m.ask(promptFilter) }},
		{name: "filter-off", key: bind("x", "toggle filter", "x"), foot: 3,
			when:  also(in(viewLog), filtered),
			where: "needs a filter; press f", do: func(m *Model) tea.Cmd { return m.log.toggle(m) }},
		{name: "next-error", key: bind("e", "error", "e"), foot: 5,
			when: jumps, where: inJumps, do: level(1, event.LevelError)},
		{name: "previous-error", key: bind("E", "previous error", "E"),
			when: jumps, where: inJumps, do: level(-1, event.LevelError)},
		{name: "next-warning", key: bind("w", "next warning", "w"),
			when: jumps, where: inJumps, do: level(1, event.LevelWarning)},
		{name: "previous-warning", key: bind("W", "previous warning", "W"),
			when: jumps, where: inJumps, do: level(-1, event.LevelWarning)},
		{name: "next-evidence", key: bind("d", "evidence", "d"), foot: 5,
			when: jumps, where: inJumps, do: evidence(1)},
		{name: "previous-evidence", key: bind("D", "previous evidence", "D"),
			when: jumps, where: inJumps, do: evidence(-1)},
		{name: "next-gap", key: bind("s", "gap", "s"), foot: 5, when: jumps, where: inJumps, do: silence(1)},
		{name: "previous-gap", key: bind("S", "previous gap", "S"), when: jumps, where: inJumps, do: silence(-1)},
		{name: "mark", key: bind("m", "toggle mark", "m"),
			when:  also(in(viewLog), (*Model).something),
			where: inLog, do: func(m *Model) tea.Cmd { return m.log.mark(m) }},
		{name: "next-mark", key: bind("'", "next mark", "'"),
			when:  func(m *Model) bool { return len(m.log.marks) > 0 },
			where: "needs a mark; press m on the Log page", do: func(m *Model) tea.Cmd {
				_ = m.show(viewLog)
				return m.log.among(m, m.log.marked(m), 1, "marks")
			}},
		{name: "explain", key: bind("p", "toggle explanation", "p"),
			when:  in(viewLog),
			where: inLog, do: func(m *Model) tea.Cmd { m.unexplained = !m.unexplained; return nil }},
		{name: "log-alone", key: bind("+", "toggle explanation", "+"),
			when:  in(viewLog),
			where: inLog, do: func(m *Model) tea.Cmd { m.unexplained = !m.unexplained; return nil }, hidden: true},
		{name: "select", key: bind("v", "select", "v"), foot: 6,
			when:  also(in(viewLog), (*Model).something),
			where: inLog, do: func(m *Model) tea.Cmd { return m.log.selects(m) }},
		{name: "follow", key: bind("F", "follow new lines", "F"), foot: 3,
			when:  func(m *Model) bool { return m.now.Live },
			where: "only with --follow or piped input", do: func(m *Model) tea.Cmd {
				_ = m.show(viewLog)
				m.log.edge(m, true)
				m.log.settle(m)
				return nil
			}},
	}
}

// exportActions returns the actions that copy, save, ignore findings or add logs.
func takeActions() []action {
	accepts := func(m *Model) bool { return m.opt.Accept != nil && m.acceptable() != "" }
	answered := func(m *Model) bool { return m.changes > 0 }
	return []action{
		{name: "copy", key: bind("y", "copy…", "y"), foot: 2, do: (*Model).copyMenu},
		{name: "copy-this", key: bind("Y", "copy row", "Y"), foot: 8,
			when: (*Model).something, where: onLine, do: (*Model).copyThis},
		{name: "ignore", key: bind("i", "ignore", "i"), foot: 6,
			when: accepts, where: "needs a finding or an unrecognized message", do: func(m *Model) tea.Cmd {
				cmd := m.ask(promptAccept)
				m.prompt.about = m.acceptable()
				return cmd
			}},
		{name: "save", key: bind("^s", "save this view (unredacted)", "ctrl+s"), do: (*Model).save},
		{name: "report", key: bind("r", "save report", "r"), foot: 7,
			when: answered,
			do:   func(m *Model) tea.Cmd { return m.writeReport("") }, where: "not until the analysis finishes"},
		{name: "open-more", key: bind("o", "open more logs", "o"),
			when:  func(m *Model) bool { return m.opt.Open != nil },
			where: "not with piped input", do: func(m *Model) tea.Cmd { return m.ask(promptOpen) }},
	}
}

// timeActions returns the actions that move horizontally and zoom.
func timeActions() []action {
	timed := also(in(viewTime), (*Model).timed)
	strip := func(m *Model) bool { return m.beside == nil && m.timed() }
	step := func(d int) func(*Model) tea.Cmd { return func(m *Model) tea.Cmd { return m.time.step(m, d) } }
	columns := func(d int) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd { m.log.left = max(0, min(m.log.left+d, 100_000)); return nil }
	}
	half := func(m *Model) tea.Cmd { return columns(max(8, m.w/2))(m) }
	scale := func(d int) func(*Model) tea.Cmd { return func(m *Model) tea.Cmd { return m.zoom(d) } }
	return []action{
		{name: "earlier", key: bind("h/←", "earlier", "h", "left"), foot: 3, when: timed, where: inTime, do: step(-1)},
		{name: "later", key: bind("l/→", "later", "l", "right"), foot: 3, when: timed, where: inTime, do: step(1)},
		{name: "left", key: bind("h/←", "scroll left", "h", "left"), when: in(viewLog), where: inLog, do: columns(-8)},
		{name: "right", key: bind("l/→", "scroll right", "l", "right"),
			when: in(viewLog), where: inLog, do: columns(8)},
		{name: "far-left", key: bind("H", "scroll to line start", "H"),
			when: in(viewLog), where: inLog, do: columns(-100_000)},
		{name: "far-right", key: bind("L", "scroll right half a screen", "L"),
			when: in(viewLog), where: inLog, do: half},
		{name: "far-earlier", key: bind("H", "ten columns earlier", "H"), when: timed, where: inTime, do: step(-10)},
		{name: "far-later", key: bind("L", "ten columns later", "L"), when: timed, where: inTime, do: step(10)},
		{name: "zoom-in", key: bind("z", "zoom", "z", ">"), foot: 6,
			when: strip, where: "needs timestamps", do: scale(1)},
		{name: "zoom-out", key: bind("Z", "zoom out", "Z", "<"),
			when: strip, where: "needs timestamps", do: scale(-1)},
	}
}

// pageActions returns the actions that switch pages.
func pageActions() []action {
	view := func(v viewID, k string) action {
		return action{name: "page-" + viewNames[v], key: bind(k, viewNames[v], k), do: func(m *Model) tea.Cmd { return m.show(v) }}
	}
	old := func(k string, v viewID) action { // keys of pages that earlier releases had
		a := view(v, k)
		a.name, a.hidden = "former-"+k, true
		return a
	}
	turn := func(d viewID) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd { return m.show((m.view + d) % viewCount) }
	}
	return []action{
		view(viewAnswer, "1"), view(viewLog, "2"), view(viewTime, "3"), view(viewFiles, "4"),
		old("5", viewTime), old("6", viewAnswer), old("7", viewFiles),
		{name: "next-page", key: bind("Tab", "next page", "tab"), do: turn(1)},
		{name: "previous-page", key: bind("S-Tab", "previous page", "shift+tab"), do: turn(viewCount - 1)},
	}
}

func moveActions() []action {
	move := func(rows int) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd {
			m.page().move(m, rows)
			return nil
		}
	}
	pages := func(n, of int) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd {
			return move(n * max(1, m.page().height()/of))(m)
		}
	}
	edge := func(end bool) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd {
			m.page().edge(m, end)
			return nil
		}
	}
	return []action{
		{name: "down", key: bind("j/↓", "down", "j", "down"), do: move(1)},
		{name: "up", key: bind("k/↑", "up", "k", "up"), do: move(-1)},
		{name: "half-down", key: bind("^d", "half a page down", "ctrl+d"), do: pages(1, 2)},
		{name: "half-up", key: bind("^u", "half a page up", "ctrl+u"), do: pages(-1, 2)},
		{name: "page-down", key: bind("PgDn/^f", "page down", "pgdown", "ctrl+f"), do: pages(1, 1)},
		{name: "page-up", key: bind("PgUp/^b", "page up", "pgup", "ctrl+b"), do: pages(-1, 1)},
		{name: "first", key: bind("g/Home", "first row", "g", "home"), do: edge(false)},
		{name: "last", key: bind("G/End", "last row", "G", "end"), do: edge(true)},
	}
}

func programActions() []action {
	return []action{
		{name: "commands", key: bind(":", "commands", ":"), foot: 8,
			do: func(m *Model) tea.Cmd { return m.ask(promptPalette) }},
		{name: "help", key: bind("?", "help", "?"), do: func(m *Model) tea.Cmd { return m.ask(promptHelp) }},
		{name: "mouse", key: bind("F2", "toggle mouse capture", "f2"), do: (*Model).takeMouse},
		{name: "quit-now", key: bind("^c", "quit immediately", "ctrl+c"),
			do: func(m *Model) tea.Cmd { m.done = true; return tea.Quit }},
		{name: "suspend", key: bind("^z", "suspend (resume with fg)", "ctrl+z"),
			do: func(*Model) tea.Cmd { return tea.Suspend }},
		{name: "redraw", key: bind("^l", "redraw the screen", "ctrl+l"),
			do: func(*Model) tea.Cmd { return tea.ClearScreen }},
	}
}

// withLogCursor moves the log cursor to the selected time and calls do. The Time page then follows the log cursor.
func (m *Model) inLog(do func() tea.Cmd) tea.Cmd {
	m.log.enter(m)
	cmd := do()
	if m.view == viewTime {
		m.time.sync(m)
	}
	return cmd
}

// zoom zooms the time strip in (d > 0) or out, around the cursor or to the selected lines.
func (m *Model) zoom(d int) tea.Cmd {
	if l := m.log; d > 0 && m.view == viewLog && l.anchor {
		from, to := l.selection(m)
		a, b := m.opt.Log.Moment(l.at(m, from)), m.opt.Log.Moment(l.at(m, to))
		l.anchor = false
		return m.strip.fit(m, a, b)
	}
	return m.strip.scale(m, d)
}
