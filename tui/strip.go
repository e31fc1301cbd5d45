package tui

import (
	"math/bits"
	"slices"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/report/summary"
)

// strip is what stands above every page: a lane a node, the spread of warnings and errors, and the moment of the cursor. It
// shows all of the logs, or the time of the chosen incident while the moment is in it and it would be a few columns of them.
type strip struct {
	from, to time.Time
	cols     int
	zoomed   int       // halved so often around the moment; -1: all is shown though the incident is short
	center   time.Time // of a zoomed strip
	counts   []int     // warnings and errors a column
	counted  spreadKey // what counts was made of
	asked    spreadKey
}

// spreadKey names what the spread of errors was counted for.
type spreadKey struct {
	version  int
	from, to int64
	cols     int
}

// spreadMsg brings what was counted.
type spreadMsg struct {
	key    spreadKey
	counts []int
}

// window chooses the time range to show.
func (s *strip) window(m *Model) {
	a, b := m.result.Timeline.From.Time, m.result.Timeline.To.Time
	s.from, s.to = a, b
	if !b.After(a) {
		return
	}
	if s.zoomed > 0 {
		s.around(a, b, max(b.Sub(a)>>s.zoomed, time.Second), m.at)
		return
	}
	d := m.answer.d
	if s.zoomed < 0 || d == nil || d.First.IsZero() {
		return
	}
	from, to := incident(d)
	pad := max(to.Sub(from)/2, 15*time.Second)
	from, to = from.Add(-pad), to.Add(pad)
	if to.Sub(from) < b.Sub(a)/4 && (m.at.IsZero() || !m.at.Before(from) && !m.at.After(to)) {
		s.from, s.to = later(a, from), earlier(b, to)
	}
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

func earlier(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}

// measure sets how much the strip shows, before it is drawn or counted.
func (s *strip) measure(m *Model) {
	s.cols = max(m.w-m.laneName()-3-m.roleWidth(), 8)
	s.window(m)
}

// laneName returns the width of the label column.
func (m *Model) laneName() int { return max(m.nodeWidth(), len("incident")) }

// roleWidth is the room at the right for what each node is.
func (m *Model) roleWidth() int {
	switch {
	case m.w >= 100:
		return 20
	case m.w >= 72:
		return 10
	}
	return 0
}

// around shows a span of the logs. Only when the moment leaves it does it move on, so that it stands still while one reads.
func (s *strip) around(a, b time.Time, span time.Duration, at time.Time) {
	if !at.IsZero() && at.Sub(s.center).Abs() > span/2 {
		s.center = at
	}
	s.from = later(a, earlier(b.Add(-span), s.center.Add(-span/2)))
	s.center, s.to = s.from.Add(span/2), earlier(b, s.from.Add(span))
}

// incident gives from when until when a finding's trouble lasted, the last time if it came several times.
func incident(d *diagnosis.Diagnosis) (time.Time, time.Time) {
	from, to := d.From.Time, d.Until.Time
	if from.IsZero() {
		from = d.First.Time
	}
	if to.IsZero() || to.Before(from) {
		to = d.Last.Time
	}
	if to.Before(from) {
		to = from
	}
	return from, to
}

// column gives where a moment stands, -1 outside.
func (s *strip) column(t time.Time) int {
	if t.Before(s.from) || t.After(s.to) || s.cols == 0 || !s.to.After(s.from) {
		return -1
	}
	return min(int(float64(t.Sub(s.from))/float64(s.to.Sub(s.from))*float64(s.cols)), s.cols-1)
}

// at gives the time at which a column begins.
func (s *strip) at(col int) time.Time {
	return s.from.Add(time.Duration(float64(s.to.Sub(s.from)) * float64(col) / float64(max(s.cols, 1))))
}

// middle gives the moment that a column stands for.
func (s *strip) middle(col int) time.Time { return s.at(col).Add(s.at(col+1).Sub(s.at(col)) / 2) }

// ofCluster returns the lanes sorted by name. With several clusters, it returns only those of the selected finding.
func (m *Model) ofCluster() []diagnosis.Lane {
	byName := func(a, b diagnosis.Lane) int { return strings.Compare(a.Node, b.Node) }
	all, d := slices.SortedFunc(slices.Values(m.result.Timeline.Lanes), byName), m.answer.d
	if len(m.result.Clusters) < 2 || d == nil || d.Cluster == "" {
		return all
	}
	var out []diagnosis.Lane
	for _, l := range all {
		if slices.ContainsFunc(m.result.Nodes, func(n diagnosis.Node) bool { return n.Name == l.Node && n.Cluster == d.Cluster }) {
			out = append(out, l)
		}
	}
	return out
}

// lanes returns at most room lanes, sorted by name. It prefers the nodes of the selected finding, then those that were
// down or lost a connection.
func (m *Model) lanes(room int) []*diagnosis.Lane {
	all := m.ofCluster()
	out := make([]*diagnosis.Lane, len(all))
	for i := range all {
		out[i] = &all[i]
	}
	rank := func(l *diagnosis.Lane) int {
		switch {
		case m.answer.d != nil && slices.Contains(m.answer.d.Nodes, l.Node):
			return 0
		case len(l.Links) > 0 || slices.ContainsFunc(l.Spans, func(s diagnosis.Span) bool { return s.State == "down" }):
			return 1
		}
		return 2
	}
	slices.SortStableFunc(out, func(a, b *diagnosis.Lane) int { return rank(a) - rank(b) })
	out = out[:min(len(out), room)]
	slices.SortFunc(out, func(a, b *diagnosis.Lane) int { return strings.Compare(a.Node, b.Node) })
	return out
}

// laneRoom is how many lanes stand above a page: the page needs the rest.
func (m *Model) laneRoom() int {
	switch {
	case m.h < 16:
		return 0
	case m.h < 20:
		return 2
	case m.h < 28:
		return 3
	case m.h < 45:
		return 5
	}
	return 9
}

// drawStrip draws at most so many lanes, the spread and the times; nothing if no node can be placed in time.
func (m *Model) drawStrip(w, room int) []string {
	lanes := m.lanes(room)
	if len(lanes) == 0 || m.result.Timeline.To.Sub(m.result.Timeline.From.Time) < time.Second {
		return nil
	}
	s := &m.strip
	nw, side := m.laneName(), m.roleWidth()
	s.measure(m)
	here := s.column(later(s.from, earlier(s.to, m.at)))
	var states []diagnosis.State
	if side > 0 {
		states = m.states()
	}
	y := 2
	var out []string
	for _, l := range lanes {
		role := ""
		for i := range states {
			if states[i].Node == l.Node && states[i].Role != "unknown" {
				if role = states[i].RoleName(); side > 10 {
					role = roleText(&states[i])
				}
			}
		}
		out = append(out, " "+m.nodeStyle(l.Node, fit(clean(l.Node), nw))+" "+s.lane(m, l, here)+" "+m.st.dim.Render(cut(role, side-1)))
	}
	if found := summary.Findings(m.result); len(found) > 0 && (m.h >= 28 || m.view == viewTime) {
		out = append(out, " "+m.st.dim.Render(fit("incident", nw))+" "+s.incidents(m, found, here))
	}
	out = append(out, s.spread(m, nw, here), s.axis(m, nw, w))
	for i := range out {
		for c := range s.cols {
			m.click = append(m.click, clickable{y + i, nw + 2 + c, nw + 3 + c, func(m *Model) tea.Cmd { return m.goToTime(s.middle(c)) }})
		}
	}
	return out
}

// states is the cluster at the moment; it is asked for once a moment.
func (m *Model) states() []diagnosis.State {
	if m.now.States == nil {
		return nil
	}
	if m.stateAt != m.at || m.stateOf != m.changes {
		m.stateKept, m.stateAt, m.stateOf = m.now.States(m.at), m.at, m.changes
	}
	return m.stateKept
}

func (s *strip) lane(m *Model, l *diagnosis.Lane, here int) string {
	p := painted{m: m}
	for c := range s.cols {
		if c == here {
			p.text(m.st.bold.Render(m.g.here))
			continue
		}
		state := laneIn(l, s.at(c), s.at(c+1))
		p.state(state, m.g.state(state))
	}
	return p.String()
}

// incidents marks the columns during which any of the findings was present.
func (s *strip) incidents(m *Model, found []*diagnosis.Diagnosis, here int) string {
	present := make([]bool, s.cols)
	for _, d := range found {
		for _, o := range summary.Spans(m.result, d) {
			first, last := s.column(later(o.From.Time, s.from)), s.column(earlier(o.Until.Time, s.to))
			for c := first; first >= 0 && c <= last; c++ {
				present[c] = true
			}
		}
	}
	p := painted{m: m}
	for c := range present {
		switch {
		case present[c]:
			p.state("incident", m.g.incident)
		case c == here:
			p.text(m.st.dim.Render(m.g.here))
		default:
			p.state("", " ")
		}
	}
	return p.String()
}

// spread draws how many warnings and errors there were, a column at a time; errors that evidence shows are marked.
func (s *strip) spread(m *Model, nw, here int) string {
	var b strings.Builder
	b.WriteString(" " + m.st.dim.Render(fit("errors", nw)) + " ")
	most := 0
	if len(s.counts) == s.cols {
		most = max(slices.Max(s.counts), len(m.g.bars)) // one error is little, also where it is the most
	}
	for c := range s.cols {
		switch {
		case most > 0 && s.counts[c] > 0:
			n := (s.counts[c]*len(m.g.bars) - 1) / most
			b.WriteString(m.st.failure.Render(m.g.bars[min(n, len(m.g.bars)-1)]))
		case c == here:
			b.WriteString(m.st.dim.Render(m.g.here))
		default:
			b.WriteByte(' ')
		}
	}
	return b.String()
}

// axis writes times below the lanes, and the moment at its end.
func (s *strip) axis(m *Model, nw, w int) string {
	layout, step := "15:04:05", 20
	if s.to.Sub(s.from) > 36*time.Hour {
		layout = "2 Jan 15:04"
	}
	if !summary.Dated(diagnosis.Time{Time: s.from}) {
		layout = "15:04:05"
	}
	at := ""
	if !m.at.IsZero() {
		at = "at " + m.moment()
	}
	cells := []byte(strings.Repeat(" ", w+24))
	room := w - 2 - len(at)
	last := ""
	for c := 0; c < s.cols; c += step {
		if text := s.at(c).UTC().Format(layout); nw+2+c+len(text) < room && text != last {
			copy(cells[nw+2+c:], text)
			last = text
		}
	}
	if room > 0 {
		copy(cells[w-1-len(at):], at)
	}
	return m.st.dim.Render(strings.TrimRight(string(cells[:w]), " "))
}

// count asks for the spread of errors of what is shown, if it is not that already. It walks the index, not the logs.
func (s *strip) count(m *Model) tea.Cmd {
	// Anew for each answer, and while the logs are read each time that they have doubled.
	key := spreadKey{m.changes*64 + bits.Len(uint(m.opt.Log.Len())), s.from.UnixNano(), s.to.UnixNano(), s.cols}
	if key == s.asked || s.cols == 0 || !s.to.After(s.from) || m.opt.Log.Len() == 0 || s.busy() {
		return nil
	}
	s.asked = key
	log, frame := m.opt.Log, *s
	return func() tea.Msg {
		counts := make([]int, key.cols)
		seen := 0 // the log is let go again and again: others write to it, and the screen waits for them
		for row := log.Near(frame.from) - 1; ; {
			bad := false
			row = log.Next(row, 1, func(e *event.Event) bool {
				seen++
				bad = e.Level >= event.LevelWarning
				return bad || seen%4096 == 0
			})
			if row < 0 {
				break
			}
			t := log.Moment(log.At(row))
			if t.After(frame.to) {
				break
			}
			if c := frame.column(t); c >= 0 && bad {
				counts[c]++
			}
		}
		return spreadMsg{key, counts}
	}
}

// busy says whether a count is under way.
func (s *strip) busy() bool { return s.asked != s.counted }

// scale zooms into the strip around the moment, or out of it.
func (s *strip) scale(m *Model, d int) tea.Cmd {
	a, b := m.result.Timeline.From.Time, m.result.Timeline.To.Time
	if !b.After(a) {
		return m.refuse("the logs have no time range to zoom into")
	}
	if s.zoomed == 0 { // from what is shown, which may be the incident
		for s.zoomed < 40 && b.Sub(a)>>(s.zoomed+1) >= s.to.Sub(s.from) {
			s.zoomed++
		}
	}
	s.zoomed = min(max(s.zoomed, 0)+d, 40)
	if s.center = m.at; s.zoomed <= 0 {
		s.zoomed = -1
	}
	return nil
}

// fit zooms until a span is as large as it can be and still in sight.
func (s *strip) fit(m *Model, from, to time.Time) tea.Cmd {
	a, b := m.result.Timeline.From.Time, m.result.Timeline.To.Time
	if !b.After(a) || from.IsZero() {
		return m.refuse("the logs have no time range to zoom into")
	}
	for s.zoomed = 0; s.zoomed < 40 && b.Sub(a)>>(s.zoomed+1) > to.Sub(from); {
		s.zoomed++
	}
	if s.center = from.Add(to.Sub(from) / 2); s.zoomed == 0 {
		s.zoomed = -1
	}
	return nil
}

// goToTime makes a moment the one of the cursor, on whatever page.
func (m *Model) goToTime(t time.Time) tea.Cmd {
	m.at = t
	m.page().enter(m)
	m.at = t
	return nil
}
