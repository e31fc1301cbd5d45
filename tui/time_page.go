package tui

import (
	"slices"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// timePage is page 3. It lists the events in time order and shows each node's state at the cursor time.
type timePage struct {
	list
	nameWidth        int // width of the node column, cached per result version
	nameWidthVersion int
}

func (p *timePage) enter(m *Model) { p.sync(m) }

// sync moves the cursor to the selected line or, if that is not an event, to the last event up to the selected time.
func (p *timePage) sync(m *Model) {
	if m.cursorTime.IsZero() {
		return
	}
	events, row := m.latest.Events, 0
	for i := range events {
		if s := m.selected; s.source != "" && s.at.Equal(m.cursorTime) && events[i].Source == s.source &&
			events[i].Line == s.line {
			row = i
			break
		}
		if !events[i].Time.After(m.cursorTime) {
			row = i
		}
	}
	p.n, p.h = len(events), max(p.h, m.h/3) // the page may not have been drawn yet
	p.center(row)
}

// move moves the cursor by d events and shares the new line and time with the other pages.
func (p *timePage) move(m *Model, d int) {
	p.resize(len(m.latest.Events), p.h)
	p.list.move(d)
	if p.cur < len(m.latest.Events) {
		e := &m.latest.Events[p.cur]
		m.selectLine(e.Source, e.Line, e.Time.Time)
	}
}

func (p *timePage) moveToEdge(m *Model, end bool) {
	n := len(m.latest.Events)
	if !end {
		n = -n
	}
	p.move(m, n)
}

func (p *timePage) height() int { return p.h }
func (p *timePage) row() int    { return p.cur }

func (p *timePage) rowTexts(m *Model) []string {
	var out []string
	for i := range m.latest.Events {
		out = append(out, m.latest.Events[i].Node+" "+m.latest.Events[i].What)
	}
	return out
}

// moveByColumns moves the cursor time by d columns of the time strip.
func (p *timePage) moveByColumns(m *Model, d int) tea.Cmd {
	s := &m.strip
	if s.cols == 0 || !s.to.After(s.from) {
		return m.notifyError("the logs have no time range")
	}
	col := s.column(m.cursorTime)
	if col < 0 {
		col = s.cols / 2
	} else {
		col += d
	}
	m.cursorTime = s.columnMiddle(max(0, min(col, s.cols-1)))
	p.sync(m)
	return nil
}

// hasTimeRange reports whether the timeline has any lanes and a nonzero duration.
func (m *Model) hasTimeRange() bool {
	t := &m.result.Timeline
	return len(t.Lanes) > 0 && t.To.After(t.From.Time)
}

func (p *timePage) status(m *Model) string {
	if !m.strip.to.After(m.strip.from) {
		return ""
	}
	return textutil.Duration(m.strip.to.Sub(m.strip.from)) + " shown"
}

func (p *timePage) draw(m *Model, w, h int) []string {
	if len(m.latest.Events) == 0 {
		if m.resultVersion == 0 {
			return m.loadingMessage(w)
		}
		return []string{" No events found."}
	}
	nodes := m.nodeStateTable(w, h/2)
	if h < 12 {
		nodes = nil
	}
	out := []string{m.legend(w), m.heading("Events", m.sharedTimeNote(), w)}
	out = append(out, p.drawEvents(m, w, h-len(out)-len(nodes), m.bodyTop+len(out))...)
	for len(out) < h-len(nodes) {
		out = append(out, "")
	}
	return append(out, nodes...)
}

// sharedTimeNote explains the time of an event on several nodes, if there is one.
func (m *Model) sharedTimeNote() string {
	if diagnosis.AnyMerged(m.latest.Events) {
		return "several nodes: time of the first"
	}
	return ""
}

// legend explains the symbols that occur in the lanes.
func (m *Model) legend(w int) string {
	occurs := map[diagnosis.LaneState]bool{}
	for _, service := range m.strip.rows.services {
		for _, run := range service.runs {
			occurs[stateOfRun(run)] = true
		}
	}
	for _, l := range m.strip.rows.nodes {
		occurs[laneCut] = occurs[laneCut] || len(l.Links) > 0
		for _, s := range l.Spans {
			occurs[s.State] = true
		}
	}

	line := ""
	for _, s := range []struct {
		state diagnosis.LaneState
		label string
	}{
		{dialsWork, string(dialsWork)},
		{someDialsFail, string(someDialsFail)},
		{dialsFail, string(dialsFail)},
		{diagnosis.LaneLeader, "leader"},
		{diagnosis.LaneUp, "running"},
		{laneCut, "connection down"},
		{diagnosis.LaneSeeking, "no leader"},
		{diagnosis.LaneDown, "down"},
		{diagnosis.LaneUnseen, "no log"},
	} {
		symbol := m.styles.stateStyle(s.state)(m.symbols.stateSymbol(s.state))
		if s.state == diagnosis.LaneUnseen {
			symbol = "blank:"
		}
		if part := "  " + symbol + " " + s.label; occurs[s.state] && width(line+part) < w {
			line += part
		}
	}
	return line
}

// drawEvents renders the visible events, with separator rows for date changes and long pauses.
func (p *timePage) drawEvents(m *Model, w, h, y int) []string {
	all := m.latest.Events
	p.resize(len(all), h)

	if p.nameWidthVersion != m.resultVersion {
		p.nameWidth = m.nodeWidth()
		p.nameWidthVersion = m.resultVersion
		for i := range all {
			if !all[i].IsIncident() {
				p.nameWidth = max(p.nameWidth, min(width(sanitize(all[i].Node)), 20))
			}
		}
	}

	var out []string
	cursor := 0
	var eventAt []int // index of the event in each line; -1 for a separator
	for i := p.top; i < min(p.top+h, len(all)); i++ {
		o := &all[i]
		if between := p.separator(m, i); between != "" {
			out = append(out, m.styles.dim.Render(truncate(between, w)))
			eventAt = append(eventAt, -1)
		}
		if i == p.cur {
			cursor = len(out)
		}

		nameWidth := max(p.nameWidth, min(width(sanitize(o.Node)), w/3)) // a list of nodes may overflow
		name := fitWidth(sanitize(o.Node), nameWidth)
		left := m.formatClock(o.Time.Time) + "  " + m.renderInNodeColor(o.Node, name) + "  "
		text := sanitize(o.What)
		if o.Count > 1 {
			text += " " + m.symbols.times + textutil.Thousands(o.Count)
		}
		if !o.IsIncident() && m.isUninvolved(o.Node) {
			text = m.styles.dim.Render(text)
		}
		if o.IsIncident() { // spans the node column, because a headline needs the room
			sign, style := m.statusSymbol(summary.StatusProblem)
			if o.Kind == diagnosis.IncidentResolved {
				sign, style = m.statusSymbol(summary.StatusHealthy)
			}
			left = m.formatClock(o.Time.Time) + "  "
			text = style.Render(sign + " " + text)
		}

		right := ""
		if o.Source != "" {
			right = "  " + m.formatLocation(o.Source, o.Line)
		}
		if width(left)+width(text)+width(right) > w-1 {
			right = ""
		}
		out = append(out, m.renderRow(left+fitWidth(text, w-1-width(left)-width(right))+m.styles.dim.Render(right),
			i == p.cur, w))
		eventAt = append(eventAt, i)
	}
	return m.clipToViewport(out, eventAt, cursor, y, w, h)
}

// separator returns the row to insert before event i for a date change or a long pause, or "".
func (p *timePage) separator(m *Model, i int) string {
	now := m.latest.Events[i].Time.Time
	if i == 0 {
		if m.spansDays() {
			return "  " + m.formatDay(now)
		}
		return ""
	}
	before := m.latest.Events[i-1].Time.Time
	quiet, text := now.Sub(before), ""
	if quiet >= 10*time.Minute {
		text = "  " + m.symbols.pause + " " + textutil.Duration(quiet) + " " + m.symbols.pause
	}
	if m.spansDays() && m.formatDay(now) != m.formatDay(before) {
		text += "  " + m.formatDay(now)
	}
	return text
}

func (p *timePage) openSelected(m *Model) tea.Cmd {
	if p.cur < len(m.latest.Events) {
		if o := &m.latest.Events[p.cur]; o.Source != "" && o.Time.Equal(m.cursorTime) {
			return m.openLine(o.Source, o.Line)
		}
	}
	return m.showPage(viewLog)
}

// rankedStates returns the state of each node that has a lane at the cursor time, in the order of the lanes.
func (m *Model) rankedStates() []diagnosis.NodeState {
	var out []diagnosis.NodeState
	states := m.nodeStatesAtCursor()
	for _, l := range m.answer.lanes {
		if i := slices.IndexFunc(states, func(s diagnosis.NodeState) bool { return s.Node == l.Node }); i >= 0 {
			out = append(out, states[i])
		}
	}
	return out
}

// nodeStateTable renders each node's state at the cursor time in at most h lines. If the nodes do not all fit, it shows
// those that are closest to the incident.
func (m *Model) nodeStateTable(w, h int) []string {
	all := m.rankedStates()
	if lanes := chooseLanes(m.answer.lanes, m.laneRoom()); len(all)+2 > h {
		all = slices.DeleteFunc(all, func(s diagnosis.NodeState) bool {
			return !slices.ContainsFunc(lanes, func(l rankedLane) bool { return l.Node == s.Node })
		})
	}
	if len(all) == 0 || len(all)+2 > h {
		return nil
	}
	nw := m.nodeWidth()
	for i := range all {
		nw = max(nw, min(width(sanitize(all[i].Node)), 16))
	}
	out := []string{m.heading("Nodes at "+m.cursorTimeText(), "", w)}
	roles, roleWidth := make([]string, len(all)), 0
	for i := range all {
		roles[i] = m.tableRole(&all[i])
		roleWidth = max(roleWidth, width(roles[i]))
	}
	for i := range all {
		s := &all[i]
		drawnAs := diagnosis.LaneState(s.Role)
		lead := " " + m.styles.stateStyle(drawnAs)(m.symbols.stateSymbol(drawnAs)) + " " +
			m.renderInNodeColor(s.Node, fitWidth(sanitize(s.Node), nw)) + "  "
		facts := sanitize(strings.Join(stateFacts(s), " "+m.symbols.dot+" "))
		out = append(out, truncate(lead+fitWidth(roles[i], roleWidth)+"  "+facts, w))
	}
	return out
}

// tableRole is like roleText, but calls a node degraded if its lane does.
func (m *Model) tableRole(s *diagnosis.NodeState) string {
	for _, l := range m.answer.lanes {
		if l.Node == s.Node && laneRole(s, l.Links, narrowRoleWidth) == degraded {
			return degraded
		}
	}
	return roleText(s)
}

// roleText returns a node's role, with its Raft term if that is known.
func roleText(s *diagnosis.NodeState) string {
	if s.Term != "" && s.Role != "stopped" && s.Role != "gone" {
		return s.Role + ", term " + sanitize(s.Term)
	}
	return s.RoleName()
}

// stateFacts describes a node's state, most important first: what is down, any doubt about its role, then what is up.
func stateFacts(s *diagnosis.NodeState) []string {
	var down, up []string
	for _, l := range mergeLinks(s.Links) {
		switch {
		case s.Role == "stopped" || s.Role == "gone":
		case l.Up == "no":
			down = append(down, l.Describe())
		case l.Up == "yes":
			up = append(up, l.Describe())
		}
	}
	if s.Certainty != "known" || s.Role != "running" && len(down)+len(up) == 0 {
		down = append(down, s.Why)
	}
	if s.Raft && s.Voter == "no" {
		down = append(down, "not a voter")
	}
	return append(down, up...)
}

// mergeLinks joins the peers of the connections that have the same kind and state.
func mergeLinks(links []diagnosis.Link) []diagnosis.Link {
	var out []diagnosis.Link
	for _, l := range links {
		i := slices.IndexFunc(out,
			func(o diagnosis.Link) bool { return o.Kind == l.Kind && o.Up == l.Up && o.Peer != "" })
		if i >= 0 && l.Peer != "" {
			out[i].Peer += ", " + l.Peer
		} else {
			out = append(out, l)
		}
	}
	return out
}

// cursorTimeText formats the cursor time, including the date if the logs span several days.
func (m *Model) cursorTimeText() string {
	switch {
	case m.cursorTime.IsZero():
		return "the end"
	case m.spansDays():
		return strings.TrimSpace(m.formatDay(m.cursorTime) + " " + m.formatClock(m.cursorTime))
	}
	return m.formatClock(m.cursorTime)
}

// stateText describes a node's state in one sentence, for plain mode.
func stateText(s *diagnosis.NodeState) string {
	return sanitize(s.Node+": "+strings.Join(append([]string{roleText(s)}, stateFacts(s)...), "; ")) + "."
}
