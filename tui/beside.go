package tui

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/diagnosis"
)

// compareView is an overlay that aligns the events of two incidents side by side. One side may be a healthy run.
type beside struct {
	rows
	a, b  tale
	pairs []pair
	first int // index of the first differing row, or -1
}

// compareSide holds the events in one column of a compareView.
type tale struct {
	name string
	all  []diagnosis.Moment
	zero time.Time
	here bool // the events come from the logs that are open in the TUI
}

// eventPair is one row of a comparison. Either event is nil if it occurred on the other side only.
type pair struct{ a, b *diagnosis.Moment }

func (p *pair) sign() string {
	switch {
	case p.b == nil:
		return "<"
	case p.a == nil:
		return ">"
	}
	return "="
}

// compareMsg delivers the logs that were loaded for comparison.
type besideMsg struct {
	path string
	u    *Update
	err  error
}

// compareChoices returns a prompt item for each incident other than the chosen one.
func (m *Model) besides() []command {
	found, others := m.incidents()
	var out []command
	for _, o := range slices.Concat(found, others) {
		if o.key == m.answer.chosen {
			continue
		}
		out = append(out, command{name: strings.TrimSpace(o.row.When + "  " + o.row.Says), here: true, do: func(m *Model) tea.Cmd {
			if m.answer.d == nil {
				return m.refuse("no incident to compare")
			}
			return m.lay(m.tale(m.answer.d), m.tale(o.d))
		}})
	}
	return out
}

// incidentEvents returns the events during the incident d, with a margin before and after it.
func (m *Model) tale(d *diagnosis.Diagnosis) tale {
	t := tale{name: d.Title, here: true}
	from, to := incident(d)
	if len(d.Occurrences) == 0 && len(m.result.Diagnoses) == 1 {
		t.all = m.now.Story
		return t
	}
	around := max(to.Sub(from)/2, time.Minute)
	for _, o := range m.now.Story {
		if !o.Time.Before(from.Add(-around)) && !o.Time.After(to.Add(around)) {
			t.all = append(t.all, o)
		}
	}
	return t
}

// compareWith returns a command that loads the logs at path for comparison.
func (m *Model) compareWith(path string) tea.Cmd {
	if path == "" {
		return nil
	}
	m.say("reading " + path + m.g.dots)
	load := m.opt.Load
	return func() tea.Msg {
		u, err := load(path)
		return besideMsg{path, u, err}
	}
}

func (m *Model) compared(msg besideMsg) tea.Cmd {
	if msg.err != nil {
		return m.refuse(msg.err.Error())
	}
	m.note = ""
	a := tale{name: "these logs", all: m.now.Story, here: true}
	if m.answer.d != nil {
		a.name = m.answer.d.Title
	}
	return m.lay(a, tale{name: msg.path, all: msg.u.Story})
}

// openCompareView aligns a and b and shows them side by side.
func (m *Model) lay(a, b tale) tea.Cmd {
	p := &beside{a: a, b: b, first: -1}
	p.a.all, p.b.all = single(a.all), single(b.all)
	p.pair()
	if len(p.pairs) == 0 {
		return m.refuse("no events to compare")
	}
	p.cur = max(p.first, 0)
	m.beside = p
	return nil
}

// splitByNode replaces each event that names several nodes with one event per node.
func single(all []diagnosis.Moment) []diagnosis.Moment {
	var out []diagnosis.Moment
	for _, o := range all {
		names := strings.Split(o.Node, ", ")
		slices.Sort(names)
		for _, n := range names {
			o := o
			o.Node = n
			out = append(out, o)
		}
	}
	return out
}

var numbers = regexp.MustCompile(`[0-9]+(\.[0-9]+)?(ms|s|m|h)?|tls:\S+|[0-9a-f]{8}-[0-9a-f-]{20,}`)

// comparisonKeys returns a key for each event such that equivalent events have equal keys. Numbers and addresses are
// ignored. Nodes are identified by name if the two sides share any, otherwise by order of appearance.
func alike(all []diagnosis.Moment, shared map[string]bool) []string {
	names, order := map[string]string{}, []string{}
	for i := range all {
		if n := all[i].Node; names[n] == "" && n != "" {
			if names[n] = fmt.Sprintf("<%c>", 'a'+len(names)%26); len(shared) > 0 {
				names[n] = "<" + n + ">"
			}
			order = append(order, n)
		}
	}
	slices.SortFunc(order, func(a, b string) int { return len(b) - len(a) })
	var out []string
	for i := range all {
		what := all[i].What
		for _, n := range order {
			what = strings.ReplaceAll(what, n, "<node>")
		}
		out = append(out, names[all[i].Node]+" "+numbers.ReplaceAllString(what, "0"))
	}
	return out
}

// sharedNodes returns the set of nodes that have events in both a and b.
func shared(a, b []diagnosis.Moment) map[string]bool {
	in, out := map[string]bool{}, map[string]bool{}
	for i := range a {
		in[a[i].Node] = true
	}
	for i := range b {
		if in[b[i].Node] {
			out[b[i].Node] = true
		}
	}
	return out
}

// maxComparedEvents limits the events on each side, because alignment takes quadratic time.
const mostPaired = 1500

// align pairs the events of both sides by their longest common subsequence.
func (p *beside) pair() {
	p.a.all, p.b.all = p.a.all[:min(len(p.a.all), mostPaired)], p.b.all[:min(len(p.b.all), mostPaired)]
	both := shared(p.a.all, p.b.all)
	a, b := alike(p.a.all, both), alike(p.b.all, both)
	long := make([][]int, len(a)+1)
	for i := range long {
		long[i] = make([]int, len(b)+1)
	}
	for i := len(a) - 1; i >= 0; i-- {
		for j := len(b) - 1; j >= 0; j-- {
			if long[i][j] = max(long[i+1][j], long[i][j+1]); a[i] == b[j] {
				long[i][j] = long[i+1][j+1] + 1
			}
		}
	}
	for i, j := 0, 0; i < len(a) || j < len(b); {
		switch {
		case i < len(a) && j < len(b) && a[i] == b[j]:
			p.pairs = append(p.pairs, pair{&p.a.all[i], &p.b.all[j]})
			i, j = i+1, j+1
		case j == len(b) || i < len(a) && long[i+1][j] >= long[i][j+1]:
			p.pairs = append(p.pairs, pair{&p.a.all[i], nil})
			i++
		default:
			p.pairs = append(p.pairs, pair{nil, &p.b.all[j]})
			j++
		}
	}
	p.n = len(p.pairs)
	// prefer an event on the left side only
	p.first = slices.IndexFunc(p.pairs, func(q pair) bool { return q.b == nil })
	if p.first < 0 {
		p.first = slices.IndexFunc(p.pairs, func(q pair) bool { return q.a == nil })
	}
	for i := range p.pairs { // offsets count from the last shared event before the first difference
		if q := p.pairs[i]; q.a != nil && q.b != nil && (p.a.zero.IsZero() || i < p.first) {
			p.a.zero, p.b.zero = q.a.Time.Time, q.b.Time.Time
		}
	}
	if p.a.zero.IsZero() && len(a) > 0 {
		p.a.zero = p.a.all[0].Time.Time
	}
	if p.b.zero.IsZero() && len(b) > 0 {
		p.b.zero = p.b.all[0].Time.Time
	}
}

func (p *beside) texts(*Model) []string {
	var out []string
	for i := range p.pairs {
		out = append(out, p.line(i, 60))
	}
	return out
}

func (p *beside) status(*Model) string {
	same := 0
	for i := range p.pairs {
		if p.pairs[i].sign() == "=" {
			same++
		}
	}
	return count(same) + " shared, " + count(len(p.pairs)-same) + " different"
}

func (p *beside) draw(m *Model, w, h int) []string {
	half := (w - 5) / 2
	other := p.b.name
	if !p.b.here {
		other = tail(other, half-6)
	}
	out := []string{m.heading(p.a.name, "", half+1) + "   " + m.heading(other, "", half)}
	low := 4
	if h < 12 {
		low = 0
	}
	p.show(len(p.pairs), h-1-low)
	for i := p.top; i < min(p.top+p.h, len(p.pairs)); i++ {
		text := p.line(i, half)
		if p.pairs[i].sign() == "=" {
			text = m.st.dim.Render(text)
		}
		m.clickRow(i, m.bodyTop+len(out), w)
		out = append(out, m.line(text, i == p.cur, w))
	}
	for len(out) < h-low {
		out = append(out, "")
	}
	if low > 0 {
		out = append(out, p.whole(m, w)...)
	}
	return out[:min(len(out), h)]
}

// drawSelected renders the selected row in full, because the two columns truncate it.
func (p *beside) whole(m *Model, w int) []string {
	q := &p.pairs[p.cur]
	title, who, o := "Selected event", "In both", q.a
	if p.cur == p.first {
		title = "First difference"
	}
	switch {
	case q.b == nil:
		who = "Only in “" + clean(p.a.name) + "”"
	case q.a == nil:
		who, o = "Only in “"+clean(p.b.name)+"”", q.b
	}
	out := []string{m.heading(title, "d: next difference", w)}
	for _, l := range wrap(who+": "+clean(o.Node)+" "+clean(o.What)+".", w-2) {
		out = append(out, " "+m.st.bold.Render(l))
	}
	return out
}

// formatRow formats row i as two columns that are each half cells wide.
func (p *beside) line(i, half int) string {
	side := func(t *tale, o *diagnosis.Moment) string {
		if o == nil {
			return fit("", half)
		}
		return fit(fmt.Sprintf("%9s  %s %s", offset(o.Time.Sub(t.zero)), clean(o.Node), clean(o.What)), half)
	}
	q := &p.pairs[i]
	return side(&p.a, q.a) + " " + q.sign() + " " + side(&p.b, q.b)
}

// formatOffset formats a signed duration.
func offset(d time.Duration) string {
	sign := ""
	if d < 0 {
		sign = "-"
	}
	if d == 0 {
		return "0"
	}
	return sign + spell(d)
}

// nextDifference moves the cursor to the next differing row in direction d.
func (p *beside) differ(m *Model, d int) tea.Cmd {
	for i := p.cur + d; i >= 0 && i < len(p.pairs); i += d {
		if p.pairs[i].sign() != "=" {
			p.to(i)
			return nil
		}
	}
	return m.refuse("no more differences")
}

func (p *beside) into(m *Model) tea.Cmd {
	if o := p.pairs[p.cur].a; o != nil && o.Source != "" && p.a.here {
		return m.open(o.Source, o.Line)
	}
	if o := p.pairs[p.cur].b; o != nil && o.Source != "" && p.b.here {
		return m.open(o.Source, o.Line)
	}
	return m.refuse("that line is in the other logs; open them with: zlog tui " + p.b.name)
}
