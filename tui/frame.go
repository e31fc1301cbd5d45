package tui

import (
	"fmt"
	"sort"
	"strings"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

// clickable is a span of the screen that answers a click.
type clickable struct {
	y, x0, x1 int
	do        func(*Model) tea.Cmd
}

// View implements tea.Model. Above every page stand the answer, the tabs and the strip; below it the keys, or what is typed.
func (m *Model) View() string {
	if m.done || m.w <= 0 || m.h <= 0 {
		return ""
	}
	m.click = m.click[:0]
	var lines []string
	switch {
	case m.tooSmall():
		lines = m.small()
	default:
		lines = m.frame()
	}
	if len(lines) > m.h {
		lines = lines[:m.h]
	}
	for i := range lines {
		lines[i] = cut(lines[i], m.w)
		if m.opt.ASCII {
			lines[i] = ansi.Truncate(m.fold(lines[i]), m.w, "~") // some stand-ins are wider
		}
	}
	return strings.Join(lines, "\n")
}

func (m *Model) frame() []string {
	if m.view == viewAnswer {
		m.answer.sync(m) // the strip shows the time of what is chosen
	}
	lines := []string{m.headline(), m.tabs()}
	if m.beside == nil {
		lines = append(lines, m.drawStrip(m.w, m.laneRoom())...)
	}
	feet := m.feet()
	m.bodyTop = len(lines)
	body := m.h - len(lines) - len(feet)
	var over []string
	if m.prompt != nil {
		room := max(body*2/3, 2)
		if m.prompt.kind == promptHelp {
			room = body
		}
		over = m.prompt.suggest(m, m.w, room)
	}
	over = over[:min(len(over), max(body, 0))]
	left := max(body-len(over), 0)
	var page []string
	if left > 0 {
		page = m.page().draw(m, m.w, left)
	}
	for len(page) < left {
		page = append(page, "")
	}
	return append(append(append(lines, page[:left]...), over...), feet...)
}

// small says that the screen is too small, in whatever room there is.
func (m *Model) small() []string {
	return wrap(fmt.Sprintf("Too small: %dx%d. zlog needs at least %dx%d. Press Ctrl-C to quit.", m.w, m.h, leastWidth, leastHeight), max(m.w, 4))
}

// headline is the answer in a line. What came new while a log is followed stays there until it is opened.
func (m *Model) headline() string {
	if m.now.Err != nil {
		return m.st.critical.Render(m.g.critical + " " + clean(m.now.Err.Error()))
	}
	if m.changes == 0 {
		return m.st.bold.Render("Reading logs" + m.g.dots)
	}
	a := m.whole()
	head, aside := a.Head, a.Aside
	mark := a.Mark
	if d := m.fresh(); d != nil {
		about := summary.About(m.result, d)
		head, aside, mark = "NEW: "+about.Head, about.Aside+" "+m.g.dot+" press 1 to open", about.Mark
	} else if a.Mark == summary.Well && (m.now.Live || m.now.Share < 1) {
		head += " so far"
	}
	sign, style := m.mark(mark)
	left := style(sign + " " + clean(head))
	for _, t := range []string{aside, after(aside, " · ")} {
		if t = clean(t); width(left)+2+width(t) <= m.w {
			return left + strings.Repeat(" ", m.w-width(left)-width(t)) + m.st.dim.Render(t)
		}
	}
	return left // the page has room for the rest
}

// untold gives where and when the answer is about if the headline has no room for it.
func (m *Model) untold() string {
	a := m.whole()
	if strings.Contains(bare(m.headline()), after(a.Aside, " · ")) {
		return ""
	}
	return a.Aside
}

// after gives what stands behind a sign, or all if it is not there.
func after(s, sep string) string {
	if _, rest, ok := strings.Cut(s, sep); ok {
		return rest
	}
	return s
}

// fresh gives the finding that came new and was not opened yet, nil if there is none.
func (m *Model) fresh() *diagnosis.Diagnosis {
	for i := range m.result.Diagnoses {
		if d := &m.result.Diagnoses[i]; m.news != "" && keyOf(d) == m.news {
			return d
		}
	}
	return nil
}

// tabs names the pages with their keys, the shown one in brackets, and at the right what the page has to say of itself.
func (m *Model) tabs() string {
	var b strings.Builder
	x, short := 0, 9
	if m.w < 40 {
		short = 3
	}
	for i, n := range viewNames {
		v := viewID(i)
		label := fmt.Sprintf(" %d %s ", i+1, n[:min(len(n), short)])
		m.click = append(m.click, clickable{1, x, x + len(label), func(m *Model) tea.Cmd { return m.show(v) }})
		x += len(label)
		if v == m.view {
			b.WriteString(m.st.bold.Render("[" + strings.TrimSpace(label) + "]"))
		} else {
			b.WriteString(m.st.dim.Render(label))
		}
	}
	right := m.about()
	for width(right) > m.w-x-1 && len(right) > 0 {
		_, rest, more := strings.Cut(right, " "+m.g.dot+" ")
		if !more {
			rest = ""
		}
		right = rest
	}
	return b.String() + strings.Repeat(" ", max(1, m.w-x-width(right))) + right
}

// about tells how far the logs are read, whether they are followed, and where the page is.
func (m *Model) about() string {
	var parts []string
	if p := m.loading(); p != "" {
		parts = append(parts, p)
	}
	if live := m.liveness(); live != "" {
		parts = append(parts, live)
	}
	status := m.page().status(m)
	if status == "" && m.changes > 0 {
		status = m.extent()
	}
	if m.w >= 72 {
		status = strings.TrimPrefix(status+" "+m.g.dot+" UTC", " "+m.g.dot+" ")
	}
	if status != "" {
		parts = append(parts, m.st.dim.Render(status))
	}
	return strings.Join(parts, " "+m.g.dot+" ")
}

// extent tells how much was read.
func (m *Model) extent() string {
	lines, failed := 0, 0
	for _, s := range m.result.Sources {
		lines += s.Lines
		if s.Error != "" {
			failed++
		}
	}
	t := plural(len(m.result.Nodes), "node") + " " + m.g.dot + " " + plural(lines, "line")
	if failed > 0 {
		t += fmt.Sprintf(", %s unreadable (page 4)", plural(failed, "file"))
	}
	return t
}

// loading tells how far the sources are read.
func (m *Model) loading() string {
	if len(m.now.Loading) == 0 {
		return ""
	}
	var done, total int64
	known := true
	for _, p := range m.now.Loading {
		done += p.Done
		total += p.Total
		known = known && p.Total > 0
	}
	t := "reading " + bytesText(done)
	if known {
		t = fmt.Sprintf("reading %d%% of %s", 100*done/max(total, 1), bytesText(total))
	}
	if m.changes > 0 && m.now.Share < 1 {
		t += fmt.Sprintf(", first %.0f%% analyzed", 100*m.now.Share)
	}
	return t
}

func (m *Model) liveness() string {
	if !m.now.Live {
		return ""
	}
	if m.log.follow {
		return m.st.good.Render("FOLLOW")
	}
	t := "paused"
	if n := m.log.unseen(m); n > 0 {
		t += ", " + count(n) + " new"
	}
	return m.st.warning.Render(t + " (F)")
}

// reading says that there is no answer yet.
func (m *Model) reading(w int) []string {
	text := "Reading logs. Press 2 to browse them while the analysis runs."
	switch {
	case m.now.Err != nil:
		text = m.now.Err.Error()
	case m.now.Live && len(m.now.Loading) == 0:
		text = "Waiting for input."
	}
	var out []string
	for _, l := range wrap(clean(text), min(w-1, 90)) {
		out = append(out, " "+l)
	}
	return out
}

// feet shows a prompt, or what the last key did (whole: it may be a path), or the keys that act here.
func (m *Model) feet() []string {
	if m.prompt != nil {
		return []string{m.prompt.line(m)}
	}
	if m.menu != nil {
		return []string{m.menu.line(m)}
	}
	note, style := m.note, m.st.good
	if m.warn {
		style = m.st.warning
	}
	if note == "" && m.view == viewLog && m.log.anchor {
		from, to := m.log.selection(m)
		note = plural(to-from+1, "line") + " selected: y copy, f filter by this time range, z zoom, Esc cancel"
	}
	if note == "" {
		return []string{m.footer()}
	}
	lines := wrap(clean(note), m.w)
	if len(lines) > 4 {
		lines = append(lines[:3], cut(strings.Join(lines[3:], " "), m.w))
	}
	for i := range lines {
		lines[i] = style.Render(lines[i])
	}
	return lines
}

// footer names the keys that act here.
func (m *Model) footer() string {
	help := m.st.bold.Render("?") + " help"
	room := m.w - width(help)
	acts := m.here()
	sort.SliceStable(acts, func(i, j int) bool { return acts[i].foot < acts[j].foot })
	var b strings.Builder
	for _, a := range acts {
		if a.foot == 0 {
			continue
		}
		h := a.key.Help()
		if a.foot == 1 && m.w >= 72 { // what comes after it stays where it is
			h.Desc = fit(h.Desc, len("show details"))
		}
		t := m.st.bold.Render(h.Key) + " " + h.Desc + "  "
		if width(b.String())+width(t) > room {
			continue
		}
		b.WriteString(t)
	}
	return b.String() + help
}

// heading is the title line of a part, with a word at its end.
func (m *Model) heading(title, right string, w int) string {
	title = cut(clean(title), w-7)
	if right = clean(right); width(title)+width(right)+12 > w {
		right = ""
	}
	out := m.st.dim.Render(strings.Repeat(m.g.rule, 2)) + " " + m.st.bold.Render(title) + " "
	if right != "" {
		right = " " + right + " " + strings.Repeat(m.g.rule, 2)
	}
	return out + m.st.dim.Render(strings.Repeat(m.g.rule, max(2, w-width(out)-width(right)))+right)
}

// side puts two blocks beside each other with a line between them.
func (m *Model) side(a []string, aw int, b []string, bw, h int) []string {
	out := make([]string, h)
	for i := range out {
		var l, r string
		if i < len(a) {
			l = a[i]
		}
		if i < len(b) {
			r = b[i]
		}
		out[i] = fit(l, aw) + m.st.dim.Render(" "+m.g.here+" ") + cut(r, bw)
	}
	return out
}

// line draws a row. The selected row is shown in reverse video, which also works without color.
func (m *Model) line(text string, selected bool, w int) string {
	if !selected {
		return " " + cut(text, w-1)
	}
	return m.st.cursor.Render(m.g.cursor + fit(bare(text), w-1))
}
