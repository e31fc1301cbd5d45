package tui

import (
	"slices"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

// timePage is page 3. It lists the events in time order and shows each node's state at the cursor time.
type timePage struct {
	list
	names   int // width of the node column, cached per result version
	namesOf int
}

func (p *timePage) enter(m *Model) { p.sync(m) }

// sync moves the cursor to the selected line or, if that is not an event, to the last event up to the selected time.
func (p *timePage) sync(m *Model) {
	if m.at.IsZero() {
		return
	}
	events, row := m.now.Story, 0
	for i := range events {
		if s := m.selected; s.source != "" && s.at.Equal(m.at) && events[i].Source == s.source && events[i].Line == s.line {
			row = i
			break
		}
		if !events[i].Time.After(m.at) {
			row = i
		}
	}
	p.n, p.h = len(events), max(p.h, m.h/3) // the page may not have been drawn yet
	p.center(row)
}

// move moves the cursor by d events and shares the new line and time with the other pages.
func (p *timePage) move(m *Model, d int) {
	p.show(len(m.now.Story), p.h)
	p.list.move(d)
	if p.cur < len(m.now.Story) {
		e := &m.now.Story[p.cur]
		m.selectLine(e.Source, e.Line, e.Time.Time)
	}
}

func (p *timePage) edge(m *Model, end bool) {
	n := len(m.now.Story)
	if !end {
		n = -n
	}
	p.move(m, n)
}

func (p *timePage) height() int { return p.h }
func (p *timePage) row() int    { return p.cur }

func (p *timePage) texts(m *Model) []string {
	var out []string
	for i := range m.now.Story {
		out = append(out, m.now.Story[i].Node+" "+m.now.Story[i].What)
	}
	return out
}

// moveByColumns moves the cursor time by d columns of the time strip.
func (p *timePage) step(m *Model, d int) tea.Cmd {
	s := &m.strip
	if s.cols == 0 || !s.to.After(s.from) {
		return m.refuse("the logs have no time range")
	}
	col := s.column(m.at)
	if col < 0 {
		col = s.cols / 2
	} else {
		col += d
	}
	m.at = s.middle(max(0, min(col, s.cols-1)))
	p.sync(m)
	return nil
}

// hasTimeRange reports whether the timeline has any lanes and a nonzero duration.
func (m *Model) timed() bool {
	t := &m.result.Timeline
	return len(t.Lanes) > 0 && t.To.After(t.From.Time)
}

func (p *timePage) status(m *Model) string {
	if !m.strip.to.After(m.strip.from) {
		return ""
	}
	return spell(m.strip.to.Sub(m.strip.from)) + " shown"
}

func (p *timePage) draw(m *Model, w, h int) []string {
	if len(m.now.Story) == 0 {
		if m.changes == 0 {
			return m.reading(w)
		}
		return []string{" No events found."}
	}
	nodes := m.standing(w, h/2)
	if h < 12 {
		nodes = nil
	}
	out := []string{m.legend(w), m.heading("Events", "", w)}
	out = append(out, p.moments(m, w, h-len(out)-len(nodes), m.bodyTop+len(out))...)
	for len(out) < h-len(nodes) {
		out = append(out, "")
	}
	return append(out, nodes...)
}

// legend explains the symbols that occur in the lanes.
func (m *Model) legend(w int) string {
	occurs := map[string]bool{}
	for _, l := range m.ofCluster() {
		occurs["cut"] = occurs["cut"] || len(l.Links) > 0
		for _, s := range l.Spans {
			occurs[s.State] = true
		}
	}
	line := ""
	for _, s := range []struct{ state, label string }{
		{"leader", "leader"}, {"up", "running"}, {"cut", "connection down"}, {"seeking", "no leader"}, {"down", "down"},
		{"unseen", "no log"},
	} {
		symbol := m.st.state(s.state)(m.g.state(s.state))
		if s.state == "unseen" {
			symbol = "blank:"
		}
		if part := "  " + symbol + " " + s.label; occurs[s.state] && width(line+part) < w {
			line += part
		}
	}
	return line
}

// drawEvents renders the visible events, with separator rows for date changes and long pauses.
func (p *timePage) moments(m *Model, w, h, y int) []string {
	all := m.now.Story
	p.show(len(all), h)
	if p.namesOf != m.changes {
		p.names, p.namesOf = m.nodeWidth(), m.changes
		for i := range all {
			if !all[i].IsIncident() {
				p.names = max(p.names, min(width(clean(all[i].Node)), 20))
			}
		}
	}
	nw := p.names
	var out []string
	cursor := 0
	var marks []int
	for i := p.top; i < min(p.top+h, len(all)); i++ {
		o := &all[i]
		if between := p.between(m, i); between != "" {
			out, marks = append(out, m.st.dim.Render(cut(between, w))), append(marks, -1)
		}
		if i == p.cur {
			cursor = len(out)
		}
		left := clock(o.Time.Time) + "  " + m.nodeStyle(o.Node, fit(clean(o.Node), nw)) + "  "
		says := clean(o.What)
		if o.Count > 1 {
			says += " " + m.g.times + count(o.Count)
		}
		if o.IsIncident() { // spans the node column, because a headline needs the room
			sign, style := m.mark(summary.Wrong)
			if o.Kind == diagnosis.IncidentResolved {
				sign, style = m.mark(summary.Well)
			}
			left, says = clock(o.Time.Time)+"  ", style(sign+" "+says)
		}
		right := ""
		if o.Source != "" {
			right = "  " + m.place(o.Source, o.Line)
		}
		if width(left)+width(says)+width(right) > w-1 {
			right = ""
		}
		out = append(out, m.line(left+fit(says, w-1-width(left)-width(right))+m.st.dim.Render(right), i == p.cur, w))
		marks = append(marks, i)
	}
	return m.inSight(out, marks, cursor, y, w, h)
}

// separator returns the row to insert before event i for a date change or a long pause, or "".
func (p *timePage) between(m *Model, i int) string {
	now := m.now.Story[i].Time.Time
	if i == 0 {
		if m.dates() {
			return "  " + day(now)
		}
		return ""
	}
	before := m.now.Story[i-1].Time.Time
	quiet, text := now.Sub(before), ""
	if quiet >= 10*time.Minute {
		text = "  " + m.g.pause + " " + spell(quiet) + " " + m.g.pause
	}
	if m.dates() && day(now) != day(before) {
		text += "  " + day(now)
	}
	return text
}

func (p *timePage) into(m *Model) tea.Cmd {
	if p.cur < len(m.now.Story) {
		if o := &m.now.Story[p.cur]; o.Source != "" && o.Time.Equal(m.at) {
			return m.open(o.Source, o.Line)
		}
	}
	return m.show(viewLog)
}

// nodeStateTable renders each node's state at the cursor time. It returns nil if the table does not fit in h lines.
func (m *Model) standing(w, h int) []string {
	var all []diagnosis.State
	lanes := m.ofCluster()
	for _, s := range m.states() {
		if slices.ContainsFunc(lanes, func(l diagnosis.Lane) bool { return l.Node == s.Node }) {
			all = append(all, s)
		}
	}
	if len(all) == 0 || len(all)+2 > h {
		return nil
	}
	nw := m.nodeWidth()
	for i := range all {
		nw = max(nw, min(width(clean(all[i].Node)), 16))
	}
	out := []string{m.heading("Nodes at "+m.moment(), "", w)}
	roleWidth := 0
	for i := range all {
		roleWidth = max(roleWidth, width(roleText(&all[i])))
	}
	for i := range all {
		s := &all[i]
		lead := " " + m.st.state(s.Role)(m.g.state(s.Role)) + " " + m.nodeStyle(s.Node, fit(clean(s.Node), nw)) + "  "
		facts := clean(strings.Join(stateFacts(s), " "+m.g.dot+" "))
		out = append(out, cut(lead+fit(roleText(s), roleWidth)+"  "+facts, w))
	}
	return out
}

// roleText returns a node's role, with its Raft term if that is known.
func roleText(s *diagnosis.State) string {
	if s.Term != "" && s.Role != "stopped" && s.Role != "gone" {
		return s.Role + ", term " + clean(s.Term)
	}
	return s.RoleName()
}

// stateFacts describes a node's state, most important first: what is down, any doubt about its role, then what is up.
func stateFacts(s *diagnosis.State) []string {
	var down, up []string
	for _, l := range s.Links {
		switch {
		case s.Role == "stopped" || s.Role == "gone":
		case l.Up == "no":
			down = append(down, l.Describe())
		case l.Up == "yes":
			up = append(up, l.Describe())
		}
	}
	if s.Sure != "known" || s.Role != "running" && len(down)+len(up) == 0 {
		down = append(down, s.Why)
	}
	if s.Raft && s.Voter == "no" {
		down = append(down, "non-voter")
	}
	return append(down, up...)
}

// cursorTimeText formats the cursor time, including the date if the logs span several days.
func (m *Model) moment() string {
	switch {
	case m.at.IsZero():
		return "the end"
	case m.dates():
		return strings.TrimSpace(day(m.at) + " " + clock(m.at))
	}
	return clock(m.at)
}

// stateText describes a node's state in one sentence, for plain mode.
func stateText(s *diagnosis.State) string {
	return clean(s.Node+": "+strings.Join(append([]string{roleText(s)}, stateFacts(s)...), "; ")) + "."
}
