package tui

import (
	"cmp"
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/search/query"
)

// helpEntry describes one or more related actions. Their keys come from the action table.
type helpEntry struct {
	actions string // their names, separated by spaces
	text    string
}

// keyHelp lists every action, grouped by task. The help and the man page are generated from it.
var keyHelp = []struct {
	title   string
	entries []helpEntry
}{
	{"Understand an incident", []helpEntry{
		{"next-incident previous-incident", "Select the next or previous incident"},
		{"reasoning", "Show why zlog reached this conclusion"},
		{"changes services", "Show what changed around now; all services"},
		{"all-evidence", "Show all the evidence, or less"},
		{"steps step-done", "Go to the repair; mark a step as done"},
		{"tree-in tree-out", "Expand or collapse an effect or procedure"},
		{"about about-line", "Focus on a node or service; on this line's"},
		{"compare next-difference previous-difference", "Compare; next or previous difference"},
	}},
	{"Move around", []helpEntry{
		{"expand collapse open-line copy-step copy-text open-incident details open", "Open, expand or copy this row"},
		{"back back-or-quit", "Go back or undo; q quits the Answer page"},
		{"page-Answer page-Log page-Time page-Files", "Show the Answer, Log, Time or Files page"},
		{"next-page previous-page", "Show the next or previous page"},
		{"down up half-down half-up", "Move by a row; by half a screen"},
		{"page-down page-up", "Move by a screen"},
		{"first last", "Go to the first or last row"},
		{"go-to zoom-in zoom-out", "Go to a time; zoom the time strip in, out"},
		{"earlier later far-earlier far-later", "Move in time on the Time page; further"},
	}},
	{"Read the log", []helpEntry{
		{"wrap fold", "Wrap long lines; fold repeated messages"},
		{"explain states", "Toggle the line's meaning; nodes' states"},
		{"left right far-left far-right", "Scroll left or right; further"},
		{"follow open-more", "Follow new lines; add more logs"},
	}},
	{"Find lines", []helpEntry{
		{"search next-match previous-match same-message", "Search; next, previous match; same message"},
		{"filter filter-off", "Filter the lines; turn the filter off or on"},
		{"next-error previous-error next-warning previous-warning", "Go to the next or previous error; warning"},
		{"next-evidence previous-evidence next-gap previous-gap", "Go to the next or previous evidence; gap"},
		{"mark next-mark", "Mark this line, or go to the next mark"},
	}},
	{"Copy, save and ignore", []helpEntry{
		{"copy-command copy copy-this select", "Copy; copy this row; select several lines"},
		{"ticket report", "Export a ticket or bundle; HTML at once"},
		{"save", "Save this view, unredacted"},
		{"ignore", "Ignore this finding from now on"},
	}},
	{"Control zlog", []helpEntry{
		{"commands help", "Run a command by name; show this help"},
		{"mouse", "Use the mouse to click, or to select text"},
		{"redraw suspend", "Redraw; suspend zlog until you run fg"},
		{"quit-now", "Quit immediately"},
	}},
}

var filterHelp = HelpGroup{"Filter and search terms", query.TermHelp}

func symbolHelp(s *symbols) HelpGroup {
	return HelpGroup{"Symbols", [][2]string{
		{s.leader + " " + s.follower, "The node is the Raft leader; is running"},
		{s.candidate + " " + s.disconnected, "The node has no leader; lost a connection"},
		{s.down + " " + s.incident, "The node is down; an incident"},
		{s.follower + " " + s.disconnected + " " + s.down, "A service's dials work; some fail; all fail"},
		{s.critical + " " + s.warning + " " + s.bullet + " " + s.dot, "Error, warning, info and other log levels"},
		{s.evidence + " " + s.mark, "Evidence; a line that you marked"},
	}}
}

// A HelpGroup is a section of the help. Each row holds what to type and what that does.
type HelpGroup struct {
	Title string
	Rows  [][2]string
}

// Help returns the keys, grouped by task, and the terms of a filter.
func Help() (groups []HelpGroup) {
	all := actions()
	for _, g := range keyHelp {
		group := HelpGroup{Title: g.title}
		for _, e := range g.entries {
			group.Rows = append(group.Rows, [2]string{keysOf(e.actionsIn(all)), e.text})
		}
		groups = append(groups, group)
	}
	return append(groups, filterHelp)
}

func (e helpEntry) actionsIn(all []action) (found []action) {
	for name := range strings.FieldsSeq(e.actions) {
		found = append(found, all[slices.IndexFunc(all, func(a action) bool { return a.name == name })])
	}
	return found
}

func keysOf(list []action) string {
	var keys []string
	for _, a := range list {
		keys = append(keys, a.key.Help().Key)
	}
	return strings.Join(slices.Compact(keys), " ")
}

// helpItems returns the rows of the help. Enter runs the enabled action whose key was typed, or else a row's first.
func (m *Model) helpItems() (items []promptItem) {
	for _, g := range keyHelp {
		for _, e := range g.entries {
			list := e.actionsIn(m.actions)
			item := promptItem{group: g.title, name: e.actions, key: keysOf(list), desc: e.text}
			item.runByKey = map[string]func(*Model) tea.Cmd{}
			item.run = func(m *Model) tea.Cmd { return m.notifyError(item.key + ": " + list[0].disabledHint) }
			if i := slices.IndexFunc(list, func(a action) bool { return a.enabled == nil || a.enabled(m) }); i >= 0 {
				item.enabled = true
				item.run = list[i].run
				for _, a := range slices.Backward(list) {
					if a.enabled == nil || a.enabled(m) {
						item.runByKey[a.key.Keys()[0]] = a.run
					}
				}
			}
			items = append(items, item)
		}
	}

	for _, g := range []HelpGroup{filterHelp, symbolHelp(m.symbols)} {
		for _, row := range g.Rows {
			items = append(items, promptItem{
				group: g.Title, key: row[0], desc: row[1], enabled: true, run: func(*Model) tea.Cmd { return nil },
			})
		}
	}
	return items
}

// narrowHelp keeps the rows that contain every typed word, in their groups. A single character selects a key.
func (p *prompt) narrowHelp() {
	typed := strings.TrimSpace(p.input.Value())
	p.items = slices.DeleteFunc(slices.Clone(p.allItems), func(item promptItem) bool {
		if len(typed) == 1 {
			return !slices.Contains(strings.Fields(strings.ReplaceAll(item.key, "/", " ")+" "+item.key), typed)
		}
		text := strings.ToLower(item.group + " " + item.key + " " + item.desc + " " + item.name)
		return slices.ContainsFunc(strings.Fields(strings.ToLower(typed)),
			func(word string) bool { return !strings.Contains(text, word) })
	})
	for i, item := range p.items {
		if run := item.runByKey[typed]; run != nil {
			p.items[i].run = run
		}
	}
	p.cur = min(0, len(p.items)-1)
}

// turnHelpPage moves the cursor to the top of the next screenful if step is positive, or else of the previous one.
func (p *prompt) turnHelpPage(step int) {
	if p.cur >= 0 && len(p.helpPages) == len(p.items) {
		first, _ := slices.BinarySearch(p.helpPages, p.helpPages[p.cur]+cmp.Compare(step, 0))
		p.cur = min(first, len(p.items)-1)
	}
}

// The widths of the column of keys, and of the narrowest column that holds a whole row of the help.
const (
	helpKeyWidth    = 16
	helpColumnWidth = 64
)

// drawHelp renders the screenful of the help that has the cursor, in two columns if there is room.
func (p *prompt) drawHelp(m *Model, w, h int) []string {
	rows := max(h-1, 1)
	columns := 1
	columnWidth := w
	if w >= 2*helpColumnWidth {
		columns = 2
		columnWidth = (w - 3) / 2
	}

	var lines []string
	cursor := 0
	p.helpPages = nil
	for i, item := range p.items {
		if i == 0 || item.group != p.items[i-1].group {
			if (len(lines)+1)%rows == 0 { // keep a title with its first row
				lines = append(lines, "")
			}
			lines = append(lines, " "+m.styles.accent.Render(item.group))
		}
		text := m.styles.accent.Render(fitWidth(item.key, helpKeyWidth)) + item.desc
		if !item.enabled {
			text = m.styles.dim.Render(stripANSI(text))
		}
		p.helpPages = append(p.helpPages, len(lines)/(rows*columns))
		if i == p.cur {
			cursor = len(lines)
		}
		lines = append(lines, m.renderRow("  "+text, i == p.cur, columnWidth))
	}

	lines = lines[cursor-cursor%(rows*columns):]
	hint := "Enter: run, Esc: close"
	if len(lines) > rows*columns {
		hint = "PgDn: more, " + hint
	}

	out := []string{m.heading("Keys", hint, w)}
	lines = append(lines, make([]string, rows*columns)...)
	if columns == 1 {
		return append(out, lines[:rows]...)
	}
	return append(out, m.joinColumns(lines, columnWidth, lines[rows:], columnWidth, rows)...)
}
