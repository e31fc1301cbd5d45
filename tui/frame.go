package tui

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// clickTarget is a range of cells in one screen row that responds to a mouse click.
type clickTarget struct {
	y, x0, x1 int
	do        func(*Model) tea.Cmd
}

// View implements tea.Model. It draws the headline, the tabs, the time strip, the page, and the footer or prompt.
func (m *Model) View() string {
	if m.done || m.w <= 0 || m.h <= 0 {
		return ""
	}
	m.clickTargets = m.clickTargets[:0]
	var lines []string
	switch {
	case m.tooSmall():
		lines = m.tooSmallMessage()
	default:
		lines = m.frame()
	}
	if len(lines) > m.h {
		lines = lines[:m.h]
	}
	for i := range lines {
		lines[i] = truncate(lines[i], m.w)
		if m.opt.ASCII {
			lines[i] = ansi.Truncate(m.toASCII(lines[i]), m.w, "~") // some ASCII substitutes are wider
		}
	}
	return strings.Join(lines, "\n")
}

func (m *Model) frame() []string {
	if m.view == viewAnswer {
		m.answer.sync(m) // the time strip depends on the chosen incident and the layout
	}

	lines := m.headlineRows()
	lines = append(lines, m.tabs(len(lines)))
	fillsPage := m.prompt != nil && m.prompt.fillsPage()
	if m.compare == nil && !fillsPage {
		lines = append(lines, m.drawStrip(m.w, len(lines))...)
	}

	bottom := m.bottomLines()
	lines = lines[:max(0, min(len(lines), m.h-len(bottom)))] // a dialog may cover the time strip
	m.bodyTop = len(lines)
	bodyHeight := m.h - len(lines) - len(bottom)

	var panel []string
	if m.prompt != nil {
		room := max(bodyHeight*2/3, 2)
		if fillsPage {
			room = bodyHeight
		}
		panel = m.prompt.drawPanel(m, m.w, room)
	}
	panel = panel[:min(len(panel), max(bodyHeight, 0))]

	pageHeight := max(bodyHeight-len(panel), 0)
	var page []string
	if pageHeight > 0 {
		page = m.page().draw(m, m.w, pageHeight)
	}
	for len(page) < pageHeight {
		page = append(page, "")
	}

	return slices.Concat(lines, page[:pageHeight], panel, bottom)
}

// tooSmallMessage returns the lines to show when the terminal is below the minimum size.
func (m *Model) tooSmallMessage() []string {
	const format = "Too small: %dx%d. zlog needs at least %dx%d. Press Ctrl-C to quit."
	return textutil.WrapVerbatim(fmt.Sprintf(format, m.w, m.h, minWidth, minHeight), max(m.w, 4))
}

// headline returns the top line of the screen, which names the selected incident. In follow mode it shows a new finding
// until the user opens it.
func (m *Model) headline() string {
	if m.latest.Err != nil {
		return m.styles.critical.Render(m.symbols.critical + " " + sanitize(m.latest.Err.Error()))
	}
	if m.resultVersion == 0 {
		return m.styles.bold.Render("Reading logs" + m.symbols.ellipsis)
	}

	a := cmp.Or(m.answer.laterIncident, m.overallSummary())
	head, aside := a.Headline, a.Subtitle
	mark := a.Status
	if d := m.unseenFinding(); d != nil {
		about := summary.ForFinding(m.result, d)
		head = "NEW: " + about.Headline
		aside = about.Subtitle + " " + m.symbols.dot + " press 1 to open"
		mark = about.Status
	} else if a.Status == summary.StatusHealthy && m.latest.Live {
		head += " so far"
	}
	if m.latest.Share < 1 {
		head = "Preliminary: " + head
		if mark == summary.StatusHealthy || mark == summary.StatusResolved {
			mark = summary.StatusInconclusive
		}
	}

	sign, style := m.statusSymbol(mark)
	left := style.Bold(true).Render(sign + " " + sanitize(head))
	for _, t := range []string{aside, afterSeparator(aside, " · "), m.shortStatus(aside)} {
		t = sanitize(t)
		if width(left)+2+width(t) <= m.w {
			return left + strings.Repeat(" ", m.w-width(left)-width(t)) + m.styles.dim.Render(t)
		}
	}
	return left // the Answer page shows the subtitle instead
}

// headlineRows returns the headline, on two rows if it is too long for one and the screen has room.
func (m *Model) headlineRows() []string {
	line := m.headline()
	if width(line) <= m.w || m.h < 24 || m.isLogCramped() {
		return []string{truncate(line, m.w)}
	}
	first := width(textutil.WrapVerbatim(stripANSI(line), m.w)[0])
	return []string{ansi.Truncate(line, first, ""), truncate(" "+skipCells(line, first), m.w)}
}

// headlineShows reports whether the top of the screen has all of text.
func (m *Model) headlineShows(text string) bool {
	shown := strings.Fields(stripANSI(strings.Join(m.headlineRows(), " ")))
	return strings.Contains(strings.Join(shown, " "), sanitize(text))
}

// afterSeparator returns the part of s after the first sep, or all of s if there is no sep.
func afterSeparator(s, sep string) string {
	if _, rest, ok := strings.Cut(s, sep); ok {
		return rest
	}
	return s
}

// unseenFinding returns the finding that appeared in follow mode and has not been opened yet, or nil.
func (m *Model) unseenFinding() *diagnosis.Diagnosis {
	for i := range m.result.Diagnoses {
		if d := &m.result.Diagnoses[i]; m.unseenKey != "" && findingKey(d) == m.unseenKey {
			return d
		}
	}
	return nil
}

// tabs renders the tab bar in row y, with the current page in brackets and the status text on the right.
func (m *Model) tabs(y int) string {
	var b strings.Builder
	x, short := 0, 9
	if m.w < 40 {
		short = 3
	}
	for i, n := range pageNames {
		v := pageID(i)
		label := fmt.Sprintf(" %d %s ", i+1, n[:min(len(n), short)])
		m.clickTargets = append(m.clickTargets,
			clickTarget{y, x, x + len(label), func(m *Model) tea.Cmd { return m.showPage(v) }})
		x += len(label)
		if v == m.view {
			b.WriteString(m.styles.bold.Render("[" + strings.TrimSpace(label) + "]"))
		} else {
			b.WriteString(m.styles.dim.Render(label))
		}
	}
	right := m.statusText()
	for width(right) > m.w-x-1 && len(right) > 0 {
		_, rest, more := strings.Cut(right, " "+m.symbols.dot+" ")
		if !more {
			rest = ""
		}
		right = rest
	}
	return b.String() + strings.Repeat(" ", max(1, m.w-x-width(right))) + right
}

// statusText combines the loading progress, the follow state and the current page's status.
func (m *Model) statusText() string {
	var parts []string
	if p := m.progressText(); p != "" {
		parts = append(parts, p)
	}
	if live := m.followStatus(); live != "" {
		parts = append(parts, live)
	}
	status := m.page().status(m)
	if status == "" && m.resultVersion > 0 {
		status = m.inputSizeText()
	}
	if zone := m.zoneLabel(); zone != "" {
		status = strings.TrimPrefix(status+" "+m.symbols.dot+" "+zone, " "+m.symbols.dot+" ")
	}
	if status != "" {
		parts = append(parts, m.styles.dim.Render(status))
	}
	return strings.Join(parts, " "+m.symbols.dot+" ")
}

// inputSizeText returns the number of nodes, lines and unreadable files.
func (m *Model) inputSizeText() string {
	lines, failed := 0, 0
	for _, s := range m.result.Sources {
		lines += s.Lines
		if s.Error != "" {
			failed++
		}
	}
	t := plural(len(diagnosis.WithoutOutputs(m.result.Nodes)), "node")
	if len(m.result.Timeline.Lanes) > len(m.result.Nodes) { // an involved node has a lane even without a log
		t = "logs of " + t
	}
	t += " " + m.symbols.dot + " " + plural(lines, "line")
	if failed > 0 {
		t += fmt.Sprintf(", %s unreadable (page 4)", plural(failed, "file"))
	}
	return t
}

// progressText describes the loading progress. It returns "" when loading is complete.
func (m *Model) progressText() string {
	if m.resultVersion > 0 && m.latest.Share < 1 {
		return fmt.Sprintf("first %.0f%% analyzed", 100*m.latest.Share)
	}
	if len(m.latest.Loading) == 0 {
		return ""
	}
	var done, total int64
	known := true
	for _, p := range m.latest.Loading {
		done += p.Done
		total += p.Total
		known = known && p.Total > 0
	}
	t := "reading " + summary.FormatBytes(done)
	if known {
		t = fmt.Sprintf("reading %d%% of %s", 100*done/max(total, 1), summary.FormatBytes(total))
	}
	return t
}

func (m *Model) followStatus() string {
	if !m.latest.Live {
		return ""
	}
	if m.log.follow {
		return m.styles.good.Render("FOLLOW")
	}
	t := "paused"
	if n := m.log.unseenCount(m); n > 0 {
		t += ", " + textutil.Thousands(n) + " new"
	}
	return m.styles.warning.Render(t + " (F)")
}

// loadingMessage returns the placeholder that a page shows before the first result.
func (m *Model) loadingMessage(w int) []string {
	text := "Reading logs. Press 2 to browse them while the analysis runs."
	switch {
	case m.latest.Err != nil:
		text = m.latest.Err.Error()
	case m.latest.Live && len(m.latest.Loading) == 0:
		text = "Waiting for input."
	}
	var out []string
	for _, l := range textutil.WrapVerbatim(sanitize(text), min(w-1, 90)) {
		out = append(out, " "+l)
	}
	return out
}

// bottomLines renders the open prompt or dialog, or else the current note, or else the footer.
func (m *Model) bottomLines() []string {
	switch {
	case m.prompt != nil:
		return []string{m.prompt.line(m)}
	case m.dialog != nil:
		return m.dialog.draw(m)
	case m.note == endOfInput: // it answers no key, so it must not hide them
		return []string{m.styles.good.Render(m.note) + "  " + m.footer(m.w-len(m.note)-2)}
	case m.note != "":
		return m.noteLines(m.note)
	case m.view == viewLog && m.log.selecting:
		from, to := m.log.selection(m)
		const keys = "y copy, f filter by this time range, z zoom, Esc cancel"
		return m.noteLines(plural(to-from+1, "line") + " selected: " + keys)
	}
	return []string{m.footer(m.w)}
}

// noteLines renders a note. It is wrapped, because it may contain a path.
func (m *Model) noteLines(note string) []string {
	style := m.styles.good
	if m.noteIsError {
		style = m.styles.warning
	}
	lines := textutil.WrapVerbatim(sanitize(note), m.w)
	if len(lines) > 4 {
		lines = append(lines[:3], truncate(strings.Join(lines[3:], " "), m.w))
	}
	for i := range lines {
		lines[i] = style.Render(lines[i])
	}
	return lines
}

const endOfInput = "end of input"

// footer lists as many of the enabled keys as fit in w cells. It always says how to get help and how to quit.
func (m *Model) footer(w int) string {
	quit := "q"
	if m.canGoBack() {
		quit = "^c"
	}
	help := m.styles.accent.Render("?") + " help  " + m.styles.accent.Render(quit) + " quit"
	room := w - width(help)
	acts := m.availableActions()
	sort.SliceStable(acts, func(i, j int) bool { return acts[i].footerRank < acts[j].footerRank })
	var b strings.Builder
	for _, a := range acts {
		if a.footerRank == 0 {
			continue
		}
		h := a.key.Help()
		if a.footerRank == 1 && m.w >= 72 { // pad, so that the following keys do not shift
			h.Desc = fmt.Sprintf("%-*s", len("show details"), h.Desc)
		}
		t := m.keyHint(h.Key, h.Desc)
		if width(b.String())+width(t) > room {
			continue
		}
		b.WriteString(t)
	}
	return b.String() + help
}

// keyHint renders a key and what it does, followed by a gap.
func (m *Model) keyHint(key, desc string) string {
	return m.styles.accent.Render(key) + " " + desc + "  "
}

// heading renders title in a horizontal rule of w cells. The string right is placed at the end of the rule if it fits.
func (m *Model) heading(title, right string, w int) string {
	title = truncate(sanitize(title), w-7)
	right = sanitize(right)
	if width(title)+width(right)+12 > w {
		right = ""
	}

	out := m.styles.dim.Render(strings.Repeat(m.symbols.rule, 2)) + " " + m.styles.bold.Render(title) + " "
	if right != "" {
		right = " " + right + " " + strings.Repeat(m.symbols.rule, 2)
	}
	return out + m.styles.dim.Render(strings.Repeat(m.symbols.rule, max(2, w-width(out)-width(right)))+right)
}

// joinColumns places the blocks a and b, which are aw and bw cells wide, side by side in h lines, separated by a
// vertical line.
func (m *Model) joinColumns(a []string, aw int, b []string, bw, h int) []string {
	out := make([]string, h)
	for i := range out {
		var l, r string
		if i < len(a) {
			l = a[i]
		}
		if i < len(b) {
			r = b[i]
		}
		out[i] = fitWidth(l, aw) + m.styles.dim.Render(" "+m.symbols.verticalBar+" ") + truncate(r, bw)
	}
	return out
}

// renderRow draws a row. The selected row is shown in reverse video, which also works without color.
func (m *Model) renderRow(text string, selected bool, w int) string {
	if !selected {
		return " " + truncate(text, w-1)
	}
	return m.styles.cursor.Render(m.symbols.cursor + fitWidth(stripANSI(text), w-1))
}
