package tui

import (
	"slices"

	"github.com/charmbracelet/bubbles/key"
	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/data/event"
)

// action is a command bound to a key. The footer and the palette are generated from the action table, and keyHelp
// describes each action. If several actions share a key, the first enabled one runs.
type action struct {
	name         string // identifies the action in the palette and in tests
	key          key.Binding
	footerRank   int               // position in the footer, from 1; 0 omits it
	enabled      func(*Model) bool // nil means always enabled
	disabledHint string            // shown when the key is pressed while the action is disabled
	run          func(*Model) tea.Cmd
}

func newBinding(help, desc string, keys ...string) key.Binding {
	return key.NewBinding(key.WithKeys(keys...), key.WithHelp(help, desc))
}

func onPage(views ...pageID) func(*Model) bool {
	return func(m *Model) bool { return m.compare == nil && slices.Contains(views, m.view) }
}

func (m *Model) availableActions() []*action {
	var out []*action
	for i := range m.actions {
		if a := &m.actions[i]; a.enabled == nil || a.enabled(m) {
			out = append(out, a)
		}
	}
	return out
}

const (
	hintLogOnly   = "only on the Log page"
	hintLogOrTime = "only on the Log and Time pages"
	hintTimeOnly  = "only on the Time page"
	hintNeedsRow  = "needs a selected row"
)

// both returns a predicate that holds when a and b both hold.
func both(a, b func(*Model) bool) func(*Model) bool {
	return func(m *Model) bool { return a(m) && b(m) }
}

// actions returns all key bindings, in order of precedence.
func actions() []action {
	return slices.Concat(openActions(), compareActions(), investigateActions(), logActions(), exportActions(),
		timeActions(), pageActions(), moveActions(), globalActions())
}

// openActions returns the actions that open the selected row or go back.
func openActions() []action {
	onKind := func(test func(u *answerItem) bool) func(*Model) bool {
		return both(onPage(viewAnswer), func(m *Model) bool { u := m.answer.currentItem(); return u != nil && test(u) })
	}
	into := (*Model).openSelected
	several := both(onPage(viewAnswer), func(m *Model) bool { return m.incidents().count > 1 })
	another := func(step int) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd { return m.answer.cycleIncident(m, step) }
	}
	const hintTree = "needs an effect or a procedure"

	return []action{
		{name: "expand", key: newBinding("Enter", "expand", "enter"), footerRank: 1,
			enabled: onKind(func(u *answerItem) bool { return u.folds && !u.open }), disabledHint: hintTree, run: into},
		{name: "collapse", key: newBinding("Enter", "collapse", "enter"), footerRank: 1,
			enabled: onKind(func(u *answerItem) bool { return u.open }), disabledHint: hintTree, run: into},
		{name: "tree-in", key: newBinding("l/→", "expand, or go to the first row inside", "l", "right"),
			enabled:      onKind(func(u *answerItem) bool { return u.folds }),
			disabledHint: hintTree, run: func(m *Model) tea.Cmd { return m.answer.unfold(m) }},
		{name: "tree-out", key: newBinding("h/←", "collapse, or go to the parent row", "h", "left"),
			enabled:      onKind(func(u *answerItem) bool { return u.open || u.parent != "" }),
			disabledHint: hintTree, run: func(m *Model) tea.Cmd { return m.answer.fold(m) }},
		{name: "open-line", key: newBinding("Enter", "show in log", "enter"), footerRank: 1,
			enabled:      onKind((*answerItem).leadsToLog),
			disabledHint: hintNeedsRow, run: into},
		{
			name:         "copy-step",
			key:          newBinding("Enter", "copy command", "enter"),
			enabled:      onKind(func(u *answerItem) bool { return u.step.Command != "" }),
			disabledHint: hintNeedsRow,
			run:          into,
		},
		{name: "copy-text", key: newBinding("Enter", "copy text", "enter"), footerRank: 1,
			enabled:      onKind(func(u *answerItem) bool { return u.isText() && !u.leadsToLog() }),
			disabledHint: hintNeedsRow, run: into},
		{
			name:         "open-incident",
			key:          newBinding("Enter", "select", "enter"),
			footerRank:   1,
			enabled:      onKind(func(u *answerItem) bool { return u.finding != nil }),
			disabledHint: hintNeedsRow,
			run:          into,
		},
		{name: "details", key: newBinding("Enter", "show details", "enter"), footerRank: 1,
			enabled: both(onPage(viewLog), (*Model).hasRowUnderCursor), disabledHint: hintLogOnly, run: into},
		{
			name:       "open",
			key:        newBinding("Enter", "open in log", "enter"),
			footerRank: 1,
			enabled: func(m *Model) bool {
				return m.compare != nil ||
					onPage(viewTime, viewFiles)(m) && m.hasRowUnderCursor()
			},
			disabledHint: hintNeedsRow,
			run:          into,
		},
		{name: "next-incident", key: newBinding("J", "next incident", "J"), footerRank: 2,
			enabled: several, disabledHint: "needs several incidents, on the Answer page", run: another(1)},
		{name: "previous-incident", key: newBinding("K", "previous incident", "K"),
			enabled: several, disabledHint: "needs several incidents, on the Answer page", run: another(-1)},
		{name: "steps", key: newBinding("s", "steps", "s"), footerRank: 2,
			enabled:      both(onPage(viewAnswer), func(m *Model) bool { return m.answer.firstStep() >= 0 }),
			disabledHint: "needs a finding with steps, on the Answer page",
			run:          func(m *Model) tea.Cmd { m.answer.selectFirstStep(); return nil }},
		{name: "step-done", key: newBinding("m", "done", "m"), footerRank: 1,
			enabled: (*Model).isOnStep, disabledHint: "needs a step, or a line on the Log page",
			run: func(m *Model) tea.Cmd { return m.answer.markStep(m) }},
		{
			name:       "all-evidence",
			key:        newBinding("Space", "all evidence", " "),
			footerRank: 5,
			enabled: both(onPage(viewAnswer), func(m *Model) bool {
				d := m.answer.finding
				return d != nil && (len(d.Evidence) > 1 || len(d.Explains) > 0)
			}),
			disabledHint: "needs a finding, on the Answer page",
			run:          func(m *Model) tea.Cmd { return m.answer.toggleAllEvidence(m) },
		},
		{name: "back", key: newBinding("Esc", "back/undo", "esc"), footerRank: 9,
			enabled: func(m *Model) bool {
				return len(m.history) > 0 || m.compare != nil || m.log.showDetails || m.log.selecting
			},
			disabledHint: "nothing to undo", run: (*Model).escape},
		{name: "back-or-quit", key: newBinding("q", "back, then quit", "q"), run: (*Model).quitOrGoBack},
	}
}

// compareActions returns the actions that open and navigate the comparison of two incidents.
func compareActions() []action {
	open := func(m *Model) bool { return m.compare != nil }
	differ := func(d int) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd { return m.compare.nextDifference(m, d) }
	}
	ask := func(m *Model) tea.Cmd { return m.openPrompt(promptCompare) }
	compares := func(m *Model) bool { return m.resultVersion > 0 }
	return []action{
		{name: "next-difference", key: newBinding("d", "next difference", "d"), footerRank: 2,
			enabled: open, disabledHint: "only while comparing; press c", run: differ(1)},
		{name: "previous-difference", key: newBinding("D", "previous difference", "D"),
			enabled: open, disabledHint: "only while comparing; press c", run: differ(-1)},
		{name: "compare", key: newBinding("c", "compare with another incident", "c"),
			enabled: compares, disabledHint: "not until the analysis finishes", run: ask},
	}
}

// investigateActions returns the actions that answer the questions after the first one.
func investigateActions() []action {
	analyzed := func(m *Model) bool { return m.resultVersion > 0 }
	return []action{
		{name: "reasoning", key: newBinding("R", "why", "R"), footerRank: 3,
			enabled:      func(m *Model) bool { return m.answer.finding != nil },
			disabledHint: "needs a finding", run: (*Model).showReasoning},
		{name: "changes", key: newBinding("C", "what changed", "C"), footerRank: 3,
			enabled: (*Model).hasTimeRange, disabledHint: "needs timestamps", run: (*Model).showChanges},
		{name: "services", key: newBinding("O", "services", "O"), footerRank: 5,
			enabled: analyzed, disabledHint: "not until the analysis finishes", run: (*Model).showOverview},
		{name: "about", key: newBinding("a", "focus", "a"), footerRank: 5,
			enabled: analyzed, disabledHint: "not until the analysis finishes",
			run: func(m *Model) tea.Cmd { return m.openPrompt(promptFocus) }},
		{name: "about-line", key: newBinding("A", "focus on this line's circuit, service or node", "A"),
			enabled: analyzed, disabledHint: "not until the analysis finishes", run: (*Model).focusOnLine},
		{name: "go-to", key: newBinding("t", "go to time", "t"), footerRank: 5,
			enabled: (*Model).hasTimeRange, disabledHint: "needs timestamps",
			run: func(m *Model) tea.Cmd { return m.openPrompt(promptTime) }},
	}
}

// logActions returns the actions that search, filter and jump through the log.
func logActions() []action {
	jumps := both(onPage(viewLog, viewTime), func(m *Model) bool { return m.log.rowCount(m) > 0 })
	searched := func(m *Model) bool { return m.log.activeSearch != nil }
	filtered := func(m *Model) bool { return m.log.query != nil || m.log.disabledQuery != nil }
	jump := func(do func(m *Model) tea.Cmd) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd { return m.withLogCursor(func() tea.Cmd { return do(m) }) }
	}
	evidence := func(step int) func(*Model) tea.Cmd {
		return jump(func(m *Model) tea.Cmd { return m.log.jumpAmong(m, m.log.evidenceIDs(m), step, "evidence lines") })
	}
	level := func(step int, least event.Level) func(*Model) tea.Cmd {
		return jump(func(m *Model) tea.Cmd { return m.log.jumpToLevel(m, step, least) })
	}
	silence := func(step int) func(*Model) tea.Cmd {
		return jump(func(m *Model) tea.Cmd { return m.log.jumpToGap(m, step) })
	}
	hit := func(step int) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd { _ = m.showPage(viewLog); return m.log.jumpToNextHit(m, step, false) }
	}

	return []action{
		{name: "search", key: newBinding("/", "search", "/"), footerRank: 4,
			run: func(m *Model) tea.Cmd { return m.openPrompt(promptSearch) }},
		{name: "next-match", key: newBinding("n", "next match", "n"), footerRank: 2,
			enabled: searched, disabledHint: "needs a search; press /", run: hit(1)},
		{name: "previous-match", key: newBinding("N", "previous match", "N"),
			enabled: searched, disabledHint: "needs a search; press /", run: hit(-1)},
		{
			name:         "same-message",
			key:          newBinding("*", "next line with this message", "*"),
			enabled:      both(onPage(viewLog), (*Model).hasRowUnderCursor),
			disabledHint: hintLogOnly,
			run:          (*Model).searchSameMessage,
		},
		{name: "filter", key: newBinding("f", "filter", "f"), footerRank: 4,
			run: func(m *Model) tea.Cmd { return m.openPrompt(promptFilter) }},
		{name: "filter-off", key: newBinding("x", "toggle filter", "x"), footerRank: 3,
			enabled:      both(onPage(viewLog), filtered),
			disabledHint: "needs a filter; press f", run: func(m *Model) tea.Cmd { return m.log.toggleFilter(m) }},
		{name: "next-error", key: newBinding("e", "error", "e"), footerRank: 5,
			enabled: jumps, disabledHint: hintLogOrTime, run: level(1, event.LevelError)},
		{name: "previous-error", key: newBinding("E", "previous error", "E"),
			enabled: jumps, disabledHint: hintLogOrTime, run: level(-1, event.LevelError)},
		{name: "next-warning", key: newBinding("w", "next warning", "w"),
			enabled: jumps, disabledHint: hintLogOrTime, run: level(1, event.LevelWarning)},
		{name: "previous-warning", key: newBinding("W", "previous warning", "W"),
			enabled: jumps, disabledHint: hintLogOrTime, run: level(-1, event.LevelWarning)},
		{name: "next-evidence", key: newBinding("d", "evidence", "d"), footerRank: 5,
			enabled: jumps, disabledHint: hintLogOrTime, run: evidence(1)},
		{name: "previous-evidence", key: newBinding("D", "previous evidence", "D"),
			enabled: jumps, disabledHint: hintLogOrTime, run: evidence(-1)},
		{
			name:         "next-gap",
			key:          newBinding("s", "gap", "s"),
			footerRank:   5,
			enabled:      jumps,
			disabledHint: hintLogOrTime,
			run:          silence(1),
		},
		{
			name:         "previous-gap",
			key:          newBinding("S", "previous gap", "S"),
			enabled:      jumps,
			disabledHint: hintLogOrTime,
			run:          silence(-1),
		},
		{name: "mark", key: newBinding("m", "toggle mark", "m"),
			enabled:      both(onPage(viewLog), (*Model).hasRowUnderCursor),
			disabledHint: hintLogOnly, run: func(m *Model) tea.Cmd { return m.log.toggleMark(m) }},
		{name: "next-mark", key: newBinding("'", "next mark", "'"),
			enabled:      func(m *Model) bool { return len(m.log.marks) > 0 },
			disabledHint: "needs a mark; press m on the Log page", run: func(m *Model) tea.Cmd {
				_ = m.showPage(viewLog)
				return m.log.jumpAmong(m, m.log.markedIDs(m), 1, "marks")
			}},
		{
			name:         "explain",
			key:          newBinding("p", "toggle explanation", "p"),
			enabled:      onPage(viewLog),
			disabledHint: hintLogOnly,
			run:          func(m *Model) tea.Cmd { m.hideExplanation = !m.hideExplanation; return nil },
		},
		{name: "wrap", key: newBinding("b", "toggle line wrap", "b"),
			enabled: onPage(viewLog), disabledHint: hintLogOnly,
			run: func(m *Model) tea.Cmd { return m.log.toggleWrap(m) }},
		{name: "states", key: newBinding("|", "toggle state columns", "|"),
			enabled: onPage(viewLog), disabledHint: hintLogOnly,
			run: func(m *Model) tea.Cmd { return m.log.toggleStates(m) }},
		{name: "fold", key: newBinding("u", "toggle folding of repeats", "u"),
			enabled: onPage(viewLog), disabledHint: hintLogOnly,
			run: func(m *Model) tea.Cmd { return m.log.toggleFold(m) }},
		{name: "select", key: newBinding("v", "select", "v"), footerRank: 6,
			enabled:      both(onPage(viewLog), (*Model).hasRowUnderCursor),
			disabledHint: hintLogOnly, run: func(m *Model) tea.Cmd { return m.log.toggleSelection(m) }},
		{name: "follow", key: newBinding("F", "follow new lines", "F"), footerRank: 3,
			enabled:      func(m *Model) bool { return m.latest.Live },
			disabledHint: "only with --follow or piped input", run: func(m *Model) tea.Cmd {
				_ = m.showPage(viewLog)
				m.log.moveToEdge(m, true)
				m.log.restoreCursor(m)
				return nil
			}},
	}
}

// exportActions returns the actions that copy, save, ignore findings or add logs.
func exportActions() []action {
	accepts := func(m *Model) bool { return m.opt.Accept != nil && m.ignorePattern() != "" }
	answered := func(m *Model) bool { return m.resultVersion > 0 }
	return []action{
		{name: "copy-command", key: newBinding("y", "copy command", "y"), footerRank: 1,
			enabled: (*Model).isOnCommand, disabledHint: "needs a step with a command", run: (*Model).openCopyMenu},
		{name: "copy", key: newBinding("y", "copy…", "y"), footerRank: 4,
			enabled:      func(m *Model) bool { return !m.isOnCommand() },
			disabledHint: "not on a command", run: (*Model).openCopyMenu},
		{name: "copy-this", key: newBinding("Y", "copy row", "Y"), footerRank: 8,
			enabled: (*Model).hasRowUnderCursor, disabledHint: hintNeedsRow, run: (*Model).copyCurrent},
		{name: "ignore", key: newBinding("i", "ignore", "i"), footerRank: 6,
			enabled: accepts, disabledHint: "needs a finding or an unrecognized message", run: func(m *Model) tea.Cmd {
				cmd := m.openPrompt(promptIgnore)
				m.prompt.ignorePattern = m.ignorePattern()
				return cmd
			}},
		{name: "save", key: newBinding("^s", "save this view (unredacted)", "ctrl+s"), run: (*Model).save},
		{name: "ticket", key: newBinding("T", "ticket", "T"), footerRank: 2,
			enabled: answered, disabledHint: "not until the analysis finishes",
			run: func(m *Model) tea.Cmd { m.dialog = &ticketDialog{}; return nil }},
		{
			name:         "report",
			key:          newBinding("r", "report", "r"),
			enabled:      answered,
			run:          func(m *Model) tea.Cmd { return m.writeReport("") },
			disabledHint: "not until the analysis finishes",
		},
		{name: "open-more", key: newBinding("o", "open more logs", "o"),
			enabled:      func(m *Model) bool { return m.opt.Open != nil },
			disabledHint: "not with piped input or the demo",
			run:          func(m *Model) tea.Cmd { return m.openPrompt(promptOpen) }},
	}
}

// timeActions returns the actions that move horizontally and zoom.
func timeActions() []action {
	timed := both(onPage(viewTime), (*Model).hasTimeRange)
	strip := func(m *Model) bool { return m.compare == nil && m.hasTimeRange() }
	step := func(d int) func(*Model) tea.Cmd { return func(m *Model) tea.Cmd { return m.time.moveByColumns(m, d) } }
	columns := func(d int) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd {
			if m.log.wraps {
				return m.notifyError("lines are wrapped; press b to scroll sideways")
			}
			m.log.scrollX = max(0, min(m.log.scrollX+d, 100_000))
			return nil
		}
	}
	half := func(m *Model) tea.Cmd { return columns(max(8, m.w/2))(m) }
	scale := func(d int) func(*Model) tea.Cmd { return func(m *Model) tea.Cmd { return m.zoom(d) } }

	return []action{
		{
			name:         "earlier",
			key:          newBinding("h/←", "earlier", "h", "left"),
			footerRank:   2,
			enabled:      timed,
			disabledHint: hintTimeOnly,
			run:          step(-1),
		},
		{
			name:         "later",
			key:          newBinding("l/→", "later", "l", "right"),
			footerRank:   2,
			enabled:      timed,
			disabledHint: hintTimeOnly,
			run:          step(1),
		},
		{
			name:         "left",
			key:          newBinding("h/←", "scroll left", "h", "left"),
			enabled:      onPage(viewLog),
			disabledHint: hintLogOnly,
			run:          columns(-8),
		},
		{name: "right", key: newBinding("l/→", "scroll right", "l", "right"),
			enabled: onPage(viewLog), disabledHint: hintLogOnly, run: columns(8)},
		{name: "far-left", key: newBinding("H", "scroll to line start", "H"),
			enabled: onPage(viewLog), disabledHint: hintLogOnly, run: columns(-100_000)},
		{name: "far-right", key: newBinding("L", "scroll right half a screen", "L"),
			enabled: onPage(viewLog), disabledHint: hintLogOnly, run: half},
		{
			name:         "far-earlier",
			key:          newBinding("H", "ten columns earlier", "H"),
			enabled:      timed,
			disabledHint: hintTimeOnly,
			run:          step(-10),
		},
		{
			name:         "far-later",
			key:          newBinding("L", "ten columns later", "L"),
			enabled:      timed,
			disabledHint: hintTimeOnly,
			run:          step(10),
		},
		{name: "zoom-in", key: newBinding("z", "zoom", "z", ">"), footerRank: 6,
			enabled: strip, disabledHint: "needs timestamps", run: scale(1)},
		{name: "zoom-out", key: newBinding("Z", "zoom out", "Z", "<"),
			enabled: strip, disabledHint: "needs timestamps", run: scale(-1)},
	}
}

// pageActions returns the actions that switch pages.
func pageActions() []action {
	view := func(v pageID, k string) action {
		return action{
			name: "page-" + pageNames[v],
			key:  newBinding(k, pageNames[v], k),
			run:  func(m *Model) tea.Cmd { return m.showPage(v) },
		}
	}
	turn := func(d pageID) func(*Model) tea.Cmd {
		return func(m *Model) tea.Cmd { return m.showPage((m.view + d) % viewCount) }
	}
	return []action{
		view(viewAnswer, "1"), view(viewLog, "2"), view(viewTime, "3"), view(viewFiles, "4"),
		{name: "next-page", key: newBinding("Tab", "next page", "tab"), run: turn(1)},
		{name: "previous-page", key: newBinding("S-Tab", "previous page", "shift+tab"), run: turn(viewCount - 1)},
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
			m.page().moveToEdge(m, end)
			return nil
		}
	}
	return []action{
		{name: "down", key: newBinding("j/↓", "down", "j", "down"), run: move(1)},
		{name: "up", key: newBinding("k/↑", "up", "k", "up"), run: move(-1)},
		{name: "half-down", key: newBinding("^d", "half a page down", "ctrl+d"), run: pages(1, 2)},
		{name: "half-up", key: newBinding("^u", "half a page up", "ctrl+u"), run: pages(-1, 2)},
		{name: "page-down", key: newBinding("PgDn/^f", "page down", "pgdown", "ctrl+f"), run: pages(1, 1)},
		{name: "page-up", key: newBinding("PgUp/^b", "page up", "pgup", "ctrl+b"), run: pages(-1, 1)},
		{name: "first", key: newBinding("g/Home", "first row", "g", "home"), run: edge(false)},
		{name: "last", key: newBinding("G/End", "last row", "G", "end"), run: edge(true)},
	}
}

func globalActions() []action {
	return []action{
		{name: "commands", key: newBinding(":", "commands", ":"), footerRank: 8,
			run: func(m *Model) tea.Cmd { return m.openPrompt(promptPalette) }},
		{
			name: "help",
			key:  newBinding("?", "help", "?"),
			run:  func(m *Model) tea.Cmd { return m.openPrompt(promptHelp) },
		},
		{name: "mouse", key: newBinding("F2", "toggle mouse capture", "f2"), run: (*Model).toggleMouse},
		{name: "quit-now", key: newBinding("^c", "quit immediately", "ctrl+c"),
			run: func(m *Model) tea.Cmd { m.done = true; return tea.Quit }},
		{name: "suspend", key: newBinding("^z", "suspend (resume with fg)", "ctrl+z"),
			run: func(*Model) tea.Cmd { return tea.Suspend }},
		{name: "redraw", key: newBinding("^l", "redraw the screen", "ctrl+l"),
			run: func(*Model) tea.Cmd { return tea.ClearScreen }},
	}
}

// withLogCursor moves the Log page's cursor to the selected time and calls do, which may move it further. If the Time
// page is showing, its cursor is then moved to match.
func (m *Model) withLogCursor(do func() tea.Cmd) tea.Cmd {
	m.log.enter(m)
	cmd := do()
	if m.view == viewTime {
		m.time.sync(m)
	}
	return cmd
}

// zoom zooms the time strip in (d > 0) or out, around the cursor or to the selected lines.
func (m *Model) zoom(d int) tea.Cmd {
	if l := m.log; d > 0 && m.view == viewLog && l.selecting {
		from, to := l.selection(m)
		a, b := m.opt.Log.CorrectedTime(l.idAt(m, from)), m.opt.Log.CorrectedTime(l.idAt(m, to))
		l.selecting = false
		return m.strip.zoomToRange(m, a, b)
	}
	return m.strip.zoomBy(m, d)
}
