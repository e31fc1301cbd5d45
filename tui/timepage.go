package tui

import (
	"slices"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/diagnosis"
)

// timePage is the third page: the strip with all its lanes, what happened beneath it, and how the nodes stood at the moment.
type timePage struct {
	list
	names   int // how wide names are, made of result namesOf
	namesOf int
}

func (p *timePage) enter(m *Model) { p.sync(m) }

// sync brings the list of what happened to the moment.
func (p *timePage) sync(m *Model) {
	if m.at.IsZero() {
		return
	}
	row := 0
	for i := range m.now.Story {
		if !m.now.Story[i].Time.After(m.at) {
			row = i
		}
	}
	p.n = len(m.now.Story)
	p.center(row)
}

// move walks what happened, row by row; the moment goes along.
func (p *timePage) move(m *Model, d int) {
	p.show(len(m.now.Story), p.h)
	p.list.move(d)
	if p.cur < len(m.now.Story) {
		if t := m.now.Story[p.cur].Time.Time; !t.IsZero() {
			m.at = t
		}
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

// step moves the moment sideways by columns of the strip.
func (p *timePage) step(m *Model, d int) tea.Cmd {
	s := &m.strip
	if s.cols == 0 || !s.to.After(s.from) {
		return m.refuse("there is no time to move in")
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

// timed says whether there is time to move in.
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
		return []string{" Nothing that zlog knows happened to a node."}
	}
	nodes := m.standing(w, h/2)
	if h < 12 {
		nodes = nil
	}
	out := []string{m.legend(w), m.heading("What happened", "Enter: the line", w)}
	out = append(out, p.moments(m, w, h-len(out)-len(nodes), m.bodyTop+len(out))...)
	for len(out) < h-len(nodes) {
		out = append(out, "")
	}
	return append(out, nodes...)
}

// legend explains the signs of the strip.
func (m *Model) legend(w int) string {
	line := ""
	for _, s := range [][2]string{{"leader", "leads"}, {"up", "runs"}, {"cut", "link lost"}, {"seeking", "no leader"}, {"down", "down"}, {"", "no log"}} {
		part := m.st.state(s[0])(m.g.state(s[0])) + " " + s[1]
		if s[0] == "" {
			part = "blank " + s[1]
		}
		if width(line)+2+width(part) < w {
			line += "  " + part
		}
	}
	return line
}

// moments lists what happened. A day that begins and a long quiet have rows of their own.
func (p *timePage) moments(m *Model, w, h, y int) []string {
	all := m.now.Story
	p.show(len(all), h)
	if p.namesOf != m.changes {
		p.names, p.namesOf = m.nodeWidth(), m.changes
		for i := range all {
			p.names = max(p.names, min(width(clean(all[i].Node)), 20))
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

// between says what lies before a moment: a new day, or a long time in which nothing happened.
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

// standing is a table of the nodes at the moment, if there is room for all of them.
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
	for i := range all {
		s := &all[i]
		role, links, up := s.Role, "", 0
		if s.Term != "" {
			role += ", term " + s.Term
		}
		for _, l := range s.Links {
			if l.Up == "yes" {
				up++
			}
		}
		if len(s.Links) > 0 && s.Role != "stopped" {
			links = itoa(up) + " of " + plural(len(s.Links), "link") + " up"
		}
		facts := []string{s.Why}
		if s.Sure != "known" {
			facts = append(facts, s.Sure)
		}
		if s.Voter == "no" {
			facts = append(facts, "no voter")
		}
		facts = append(facts, s.Version)
		out = append(out, cut(" "+m.st.state(s.Role)(m.g.state(s.Role))+" "+m.nodeStyle(s.Node, fit(clean(s.Node), nw))+"  "+
			fit(clean(role), 18)+fit(links, 17)+clean(strings.Trim(strings.Join(facts, " "+m.g.dot+" "), " "+m.g.dot)), w))
	}
	return out
}

// moment writes the time of the cursor, with its day if the logs are of several.
func (m *Model) moment() string {
	switch {
	case m.at.IsZero():
		return "the end"
	case m.dates():
		return strings.TrimSpace(day(m.at) + " " + clock(m.at))
	}
	return clock(m.at)
}

// stateText tells how a node stands, for those who read line by line.
func stateText(s *diagnosis.State) string {
	return clean(s.Node) + ": " + s.Role + ", " + s.Sure + ", " + clean(s.Why) + "."
}
