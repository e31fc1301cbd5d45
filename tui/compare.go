package tui

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// compareView is an overlay that aligns the events of two incidents side by side. One side may be a healthy run.
type compareView struct {
	listPage
	a, b      compareSide
	pairs     []eventPair
	firstDiff int // index of the first differing row, or -1
}

// compareSide holds the events in one column of a compareView.
type compareSide struct {
	name   string
	events []diagnosis.Moment
	origin time.Time
	local  bool // the events come from the logs that are open in the TUI
}

// eventPair is one row of a comparison. Either event is nil if it occurred on the other side only.
type eventPair struct {
	a, b *diagnosis.Moment
	fact string // if set, the row compares this property of two incidents, and not an event
}

func (p *eventPair) diffMarker() string {
	switch {
	case p.b == nil:
		return "<"
	case p.a == nil:
		return ">"
	case p.fact != "" && p.a.What != p.b.What:
		return "|"
	}
	return "="
}

// compareLoadedMsg delivers the logs that were loaded for comparison.
type compareLoadedMsg struct {
	path   string
	update *Update
	err    error
}

// compareChoices returns a prompt item for each finding, and each occurrence of one, other than the chosen one.
func (m *Model) compareChoices() []promptItem {
	var out []promptItem
	add := func(key incidentKey, d *diagnosis.Diagnosis) {
		if key == m.answer.chosen {
			return
		}
		out = append(out, promptItem{
			name:    strings.TrimSpace(m.overallSummary().Clock.At(incidentStart(d)) + "  " + summary.Title(d)),
			enabled: true,
			run: func(m *Model) tea.Cmd {
				if m.answer.finding == nil {
					return m.notifyError("no incident to compare")
				}
				return m.compareIncidents(m.answer.finding, d)
			},
		})
	}
	for _, in := range m.incidents().all {
		add(in.key(), in.Finding)
		for _, o := range in.Finding.Occurrences {
			if d := during(in.Finding, o); d != in.Finding {
				add(in.occurrenceKey(o), d)
			}
		}
	}
	return out
}

// incidentEvents returns the events during the incident d, with a margin before and after it.
func (m *Model) incidentEvents(d *diagnosis.Diagnosis) compareSide {
	t := compareSide{name: summary.Title(d), local: true}
	from, to := latestOccurrenceRange(d)
	if len(d.Occurrences) == 0 && len(m.result.Diagnoses) == 1 {
		t.events = m.latest.Events
		return t
	}
	around := max(to.Sub(from)/2, time.Minute)
	for _, o := range m.latest.Events {
		if !o.Time.Before(from.Add(-around)) && !o.Time.After(to.Add(around)) {
			t.events = append(t.events, o)
		}
	}
	return t
}

// loadComparisonLogs returns a command that loads the logs at path for comparison.
func (m *Model) loadComparisonLogs(path string) tea.Cmd {
	if path == "" {
		return nil
	}
	m.notify("reading " + path + m.symbols.ellipsis)
	load := m.opt.Load
	return func() tea.Msg {
		u, err := load(path)
		return compareLoadedMsg{path, u, err}
	}
}

func (m *Model) handleCompareMsg(msg compareLoadedMsg) tea.Cmd {
	if msg.err != nil {
		return m.notifyError(msg.err.Error())
	}
	m.note = ""
	a := compareSide{name: "these logs", events: m.latest.Events, local: true}
	if m.answer.finding != nil {
		a.name = summary.Title(m.answer.finding)
	}
	return m.openCompareView(a, compareSide{name: msg.path, events: msg.update.ForPeople(m.opt.Zone).Events})
}

// openCompareView aligns a and b and shows them side by side, below any facts.
func (m *Model) openCompareView(a, b compareSide, facts ...eventPair) tea.Cmd {
	p := &compareView{a: a, b: b, firstDiff: -1}
	p.a.events, p.b.events = splitByNode(a.events), splitByNode(b.events)
	p.align()
	if len(facts) > 0 {
		p.pairs = append(facts, p.pairs...)
		p.n = len(p.pairs)
		p.firstDiff = -1
	}

	if len(p.pairs) == 0 {
		return m.notifyError("no events to compare")
	}
	p.cur = max(p.firstDiff, 0)
	m.compare = p
	return nil
}

// splitByNode replaces each event that names several nodes with one event per node.
func splitByNode(all []diagnosis.Moment) []diagnosis.Moment {
	var out []diagnosis.Moment
	for _, o := range all {
		names := strings.Split(o.Node, ", ")
		slices.Sort(names)
		for _, n := range names {
			o.Node = n
			out = append(out, o)
		}
	}
	return out
}

var variableTextPattern = regexp.MustCompile(`[0-9]+(\.[0-9]+)?(ms|s|m|h)?|tls:\S+|[0-9a-f]{8}-[0-9a-f-]{20,}`)

// comparisonKeys returns a key for each event such that equivalent events have equal keys. Numbers and addresses are
// ignored. Nodes are identified by name if the two sides share any, otherwise by order of appearance.
func comparisonKeys(all []diagnosis.Moment, shared map[string]bool) []string {
	names := map[string]string{}
	var order []string
	for i := range all {
		if n := all[i].Node; names[n] == "" && n != "" {
			names[n] = fmt.Sprintf("<%c>", 'a'+len(names)%26)
			if len(shared) > 0 {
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
		out = append(out, names[all[i].Node]+" "+variableTextPattern.ReplaceAllString(what, "0"))
	}
	return out
}

// sharedNodes returns the set of nodes that have events in both a and b.
func sharedNodes(a, b []diagnosis.Moment) map[string]bool {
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
const maxComparedEvents = 1500

// align pairs the events of both sides by their longest common subsequence.
func (v *compareView) align() {
	v.a.events = v.a.events[:min(len(v.a.events), maxComparedEvents)]
	v.b.events = v.b.events[:min(len(v.b.events), maxComparedEvents)]
	both := sharedNodes(v.a.events, v.b.events)
	a, b := comparisonKeys(v.a.events, both), comparisonKeys(v.b.events, both)

	lcs := make([][]int, len(a)+1) // lcs[i][j] is the length for a[i:] and b[j:]
	for i := range lcs {
		lcs[i] = make([]int, len(b)+1)
	}
	for i, v := range slices.Backward(a) {
		for j := len(b) - 1; j >= 0; j-- {
			if v == b[j] {
				lcs[i][j] = lcs[i+1][j+1] + 1
			} else {
				lcs[i][j] = max(lcs[i+1][j], lcs[i][j+1])
			}
		}
	}

	for i, j := 0, 0; i < len(a) || j < len(b); {
		switch {
		case i < len(a) && j < len(b) && a[i] == b[j]:
			v.pairs = append(v.pairs, eventPair{a: &v.a.events[i], b: &v.b.events[j]})
			i, j = i+1, j+1
		case j == len(b) || i < len(a) && lcs[i+1][j] >= lcs[i][j+1]:
			v.pairs = append(v.pairs, eventPair{a: &v.a.events[i]})
			i++
		default:
			v.pairs = append(v.pairs, eventPair{b: &v.b.events[j]})
			j++
		}
	}

	v.n = len(v.pairs)
	// An event that only the left side has is preferred as the first difference.
	v.firstDiff = slices.IndexFunc(v.pairs, func(q eventPair) bool { return q.b == nil })
	if v.firstDiff < 0 {
		v.firstDiff = slices.IndexFunc(v.pairs, func(q eventPair) bool { return q.a == nil })
	}
	v.chooseOrigins()
}

// chooseOrigins sets the times that offsets count from: those of the last shared event before the first difference, or
// else of the first shared event, or else of each side's first event.
func (v *compareView) chooseOrigins() {
	for i, pair := range v.pairs {
		if pair.a == nil || pair.b == nil {
			continue
		}
		if v.a.origin.IsZero() || i < v.firstDiff {
			v.a.origin, v.b.origin = pair.a.Time.Time, pair.b.Time.Time
		}
	}
	if v.a.origin.IsZero() && len(v.a.events) > 0 {
		v.a.origin = v.a.events[0].Time.Time
	}
	if v.b.origin.IsZero() && len(v.b.events) > 0 {
		v.b.origin = v.b.events[0].Time.Time
	}
}

func (v *compareView) rowTexts(*Model) []string {
	var out []string
	for i := range v.pairs {
		out = append(out, v.formatRow(i, 60))
	}
	return out
}

func (v *compareView) status(*Model) string {
	same := 0
	for i := range v.pairs {
		if v.pairs[i].diffMarker() == "=" {
			same++
		}
	}
	return textutil.Thousands(same) + " shared, " + textutil.Thousands(len(v.pairs)-same) + " different"
}

func (v *compareView) draw(m *Model, w, h int) []string {
	half := (w - 5) / 2
	other := v.b.name
	if !v.b.local {
		other = truncateLeft(other, half-6)
	}
	out := []string{m.heading(v.a.name, "", half+1) + "   " + m.heading(other, "", half)}

	low := 5
	if h < 12 {
		low = 0
	}
	v.resize(len(v.pairs), h-1-low)
	for i := v.top; i < min(v.top+v.h, len(v.pairs)); i++ {
		text := v.formatRow(i, half)
		if v.pairs[i].diffMarker() == "=" {
			text = m.styles.dim.Render(text)
		}
		m.addRowClickTarget(i, m.bodyTop+len(out), w)
		out = append(out, m.renderRow(text, i == v.cur, w))
	}

	for len(out) < h-low {
		out = append(out, "")
	}
	if low > 0 {
		out = append(out, v.drawSelected(m, w)...)
	}
	return out[:min(len(out), h)]
}

// drawSelected renders the selected row in full, because the two columns truncate it.
func (v *compareView) drawSelected(m *Model, w int) []string {
	q := &v.pairs[v.cur]
	if q.fact != "" {
		return m.drawFact(q, w)
	}

	title := "Selected event"
	if v.cur == v.firstDiff {
		title = "First difference"
	}

	who := "In both"
	moment := q.a
	switch {
	case q.b == nil:
		who = "Only in “" + sanitize(v.a.name) + "”"
	case q.a == nil:
		who = "Only in “" + sanitize(v.b.name) + "”"
		moment = q.b
	}

	out := []string{m.heading(title, "d: next difference", w)}
	for _, l := range textutil.WrapVerbatim(who+": "+sanitize(moment.Node)+" "+sanitize(moment.What)+".", w-2) {
		out = append(out, " "+l)
	}
	return out
}

// formatRow formats row i as two columns. half is the width of each column in cells.
func (v *compareView) formatRow(i, half int) string {
	side := func(t *compareSide, o *diagnosis.Moment) string {
		if o == nil {
			return fitWidth("", half)
		}
		offset := formatOffset(o.Time.Sub(t.origin))
		return fitWidth(fmt.Sprintf("%9s  %s %s", offset, sanitize(o.Node), sanitize(o.What)), half)
	}
	q := &v.pairs[i]
	if q.fact != "" {
		left := fitWidth(q.fact, factLabelWidth) + sanitize(q.a.What)
		return fitWidth(left, half) + " " + q.diffMarker() + " " + fitWidth(sanitize(q.b.What), half)
	}
	return side(&v.a, q.a) + " " + q.diffMarker() + " " + side(&v.b, q.b)
}

// formatOffset formats a signed duration.
func formatOffset(d time.Duration) string {
	sign := ""
	if d < 0 {
		sign = "-"
	}
	if d == 0 {
		return "0"
	}
	return sign + textutil.Duration(d)
}

// nextDifference moves the cursor to the next differing row in direction d.
func (v *compareView) nextDifference(m *Model, d int) tea.Cmd {
	for i := v.cur + d; i >= 0 && i < len(v.pairs); i += d {
		if v.pairs[i].diffMarker() != "=" {
			v.moveTo(i)
			return nil
		}
	}
	return m.notifyError("no more differences")
}

func (v *compareView) openSelected(m *Model) tea.Cmd {
	if o := v.pairs[v.cur].a; o != nil && o.Source != "" && v.a.local {
		return m.openLine(o.Source, o.Line)
	}
	if o := v.pairs[v.cur].b; o != nil && o.Source != "" && v.b.local {
		return m.openLine(o.Source, o.Line)
	}
	if v.b.local {
		return m.notifyError("this row has no log line")
	}
	return m.notifyError("that line is in the other logs; open them with: zlog tui " + v.b.name)
}
