package tui

import (
	"cmp"
	"fmt"
	"math/bits"
	"slices"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/report"
	"zlog/internal/report/summary"
)

// timeStrip is the timeline above every page: lanes for services and nodes, a histogram of warnings and errors, and the
// cursor time. It shows the whole log, but zooms in automatically on a short incident that contains the cursor.
type timeStrip struct {
	from, to     time.Time
	cols         int
	rows         stripRows
	zoomLevel    int          // how often the range is halved; 0 is automatic, -1 is the whole log
	center       time.Time    // center of the range while zoomed in
	counts       []int        // warnings and errors per column
	countedKey   histogramKey // inputs from which counts was computed
	requestedKey histogramKey
}

// histogramKey holds the inputs that the error histogram depends on.
type histogramKey struct {
	version  int
	from, to int64
	cols     int
}

// histogramMsg delivers a computed error histogram.
type histogramMsg struct {
	key    histogramKey
	counts []int
}

// chooseRange sets the time range to show.
func (s *timeStrip) chooseRange(m *Model) {
	start, end := m.result.Timeline.From.Time, m.result.Timeline.To.Time
	s.from, s.to = start, end
	if !end.After(start) || s.zoomLevel < 0 {
		return
	}
	if s.zoomLevel > 0 {
		s.centerOn(start, end, max(end.Sub(start)>>s.zoomLevel, time.Second), m.cursorTime)
		return
	}
	if from, to := m.incidentRange(); m.cursorTime.IsZero() || isBetween(m.cursorTime, from, to) {
		s.from, s.to = event.Later(start, from), event.Earlier(end, to)
	}
}

// incidentRange returns the time around the selected incident if that is short, or else that of the whole log.
func (m *Model) incidentRange() (from, to time.Time) {
	start, end := m.result.Timeline.From.Time, m.result.Timeline.To.Time
	d := m.answer.finding
	if d == nil || d.First.IsZero() {
		return start, end
	}
	from, to = latestOccurrenceRange(d)
	pad := max(to.Sub(from)/2, 15*time.Second)
	if to.Sub(from)+2*pad >= end.Sub(start)/4 {
		return start, end
	}
	return from.Add(-pad), to.Add(pad)
}

// updateWidthAndRange sets the strip's time range, rows and width. It must be called before drawing or counting.
func (s *timeStrip) updateWidthAndRange(m *Model) {
	s.chooseRange(m)
	s.rows = m.chooseStripRows(m.laneRoom(), s.from, s.to)
	s.cols = max(m.w-m.stripMargin()-1, 8)
}

// laneLabelWidth returns the width of the label column.
func (m *Model) laneLabelWidth() int {
	w := max(m.nodeWidth(), len("incident"), len(plural(len(m.strip.rows.running), "node")))
	for _, service := range m.strip.rows.services {
		w = max(w, min(width(sanitize(service.name)), m.w/5))
	}
	return w
}

// stripMargin returns the number of cells to the left of the lanes.
func (m *Model) stripMargin() int { return m.laneLabelWidth() + 2 + m.roleWidth() }

// narrowRoleWidth has room for the longest name of a role, without a term or a count.
const narrowRoleWidth = len("crash loop") + 1

// roleWidth returns the width of the column that shows each node's role.
func (m *Model) roleWidth() int {
	switch {
	case m.w >= 100:
		return len("2 connections down") + 1
	case m.w >= 72:
		return narrowRoleWidth
	}
	return 0
}

// centerOn shows a window of length span within [a, b], centered on the time at. The window moves only when that time
// leaves it, so that it stays still while the user reads.
func (s *timeStrip) centerOn(a, b time.Time, span time.Duration, at time.Time) {
	if !at.IsZero() && at.Sub(s.center).Abs() > span/2 {
		s.center = at
	}
	s.from = event.Later(a, event.Earlier(b.Add(-span), s.center.Add(-span/2)))
	s.center, s.to = s.from.Add(span/2), event.Earlier(b, s.from.Add(span))
}

// latestOccurrenceRange returns the start and end of the most recent occurrence of d.
func latestOccurrenceRange(d *diagnosis.Diagnosis) (time.Time, time.Time) {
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

// column returns the column that contains t, or -1 if t is out of range.
func (s *timeStrip) column(t time.Time) int {
	if t.Before(s.from) || t.After(s.to) || s.cols == 0 || !s.to.After(s.from) {
		return -1
	}
	return min(int(float64(t.Sub(s.from))/float64(s.to.Sub(s.from))*float64(s.cols)), s.cols-1)
}

// columnStart returns the time at which col begins.
func (s *timeStrip) columnStart(col int) time.Time {
	return s.from.Add(time.Duration(float64(s.to.Sub(s.from)) * float64(col) / float64(max(s.cols, 1))))
}

// columnMiddle returns the time at the center of col.
func (s *timeStrip) columnMiddle(col int) time.Time {
	return s.columnStart(col).Add(s.columnStart(col+1).Sub(s.columnStart(col)) / 2)
}

// stripHeight returns the number of rows that a time strip of some size takes when the Answer page opens.
func (m *Model) stripHeight(size stripSize) int {
	from, to := m.incidentRange()
	n := m.chooseStripRows(m.laneRoom(), from, to).count()
	if size == noStrip || n == 0 || m.result.Timeline.To.Sub(m.result.Timeline.From.Time) < time.Second {
		return 0
	}
	if size == compactStrip {
		n = 0
	}
	if m.h >= minIncidentRowHeight && m.incidents().count > 0 {
		n++
	}
	return n + 2 // the histogram and the axis
}

// hidesLanes reports whether the current page needs the rows that the lanes would take.
func (m *Model) hidesLanes() bool {
	return m.isLogCramped() || m.view == viewAnswer && m.answer.strip != wholeStrip
}

// minIncidentRowHeight is the screen height from which the incident row is on every page.
const minIncidentRowHeight = 28

// drawStrip renders the lanes, the histogram and the time axis from row y. It returns nil if there is no time range.
func (m *Model) drawStrip(w, y int) []string {
	if m.stripHeight(wholeStrip) == 0 || m.view == viewAnswer && m.answer.strip == noStrip {
		return nil
	}
	s := &m.strip
	s.updateWidthAndRange(m)
	rows := s.rows
	here := s.column(event.Later(s.from, event.Earlier(s.to, m.cursorTime)))
	if m.hidesLanes() {
		rows = stripRows{services: rows.services[:min(len(rows.services), 1)]}
	}
	out := s.drawLanes(m, rows, here)
	if found := summary.Findings(m.result); len(found) > 0 && (m.h >= minIncidentRowHeight || m.view == viewTime) {
		out = append(out, m.stripRow(m.styles.dim.Render("incident"), "", s.drawIncidents(m, found, here)))
	}
	if !m.hidesLanes() || len(rows.services) == 0 {
		out = append(out, m.stripRow(m.styles.dim.Render("errors"), "", s.drawHistogram(m, here)))
	}
	out = append(out, s.drawAxis(m, w))
	margin := m.stripMargin()
	for i := range out {
		for c := range s.cols {
			m.clickTargets = append(m.clickTargets, clickTarget{y + i, margin + c, margin + c + 1,
				func(m *Model) tea.Cmd { return m.goToTime(s.columnMiddle(c)) }})
		}
	}
	return out
}

// stripRow joins a name, its state at the cursor and its lane.
func (m *Model) stripRow(name, state, lane string) string {
	state = fitWidth(truncate(state, m.roleWidth()-1), m.roleWidth())
	return " " + fitWidth(name, m.laneLabelWidth()) + " " + state + lane
}

// drawLanes renders rows. here is the column of the cursor time.
func (s *timeStrip) drawLanes(m *Model, rows stripRows, here int) (out []string) {
	for _, service := range rows.services {
		stateIn := func(c int) diagnosis.LaneState { return service.stateBetween(s.columnStart(c), s.columnStart(c+1)) }
		state := cmp.Or(service.stateBetween(m.cursorTime, m.cursorTime), stateIn(here), "dials")
		label := m.styles.stateStyle(state)(string(state))
		out = append(out, m.stripRow(sanitize(service.name), label, s.drawStates(m, here, stateIn)))
	}
	for _, l := range rows.nodes {
		name, role := m.renderInNodeColor(l.Node, sanitize(l.Node)), m.styles.dim.Render(m.roleAtCursor(l.Lane))
		out = append(out, m.stripRow(name, role, s.drawLane(m, l.Lane, here)))
	}
	if len(rows.running) > 0 {
		names := truncate(sanitize(strings.Join(rows.running, ", ")), s.cols)
		row := m.stripRow(plural(len(rows.running), "node"), m.countRunningAtCursor(rows.running), names)
		out = append(out, m.styles.dim.Render(row))
	}
	return out
}

// roleAtCursor returns the state of a lane's node at the cursor time, or "" if it is unknown.
func (m *Model) roleAtCursor(l *diagnosis.Lane) string {
	for _, state := range m.nodeStatesAtCursor() {
		if state.Node != l.Node || state.Role == "unknown" {
			continue
		}
		role := laneRole(&state, l.Links, m.roleWidth())
		if role == "stopped" && isRestarting(l, m.cursorTime) {
			return "restart"
		}
		return role
	}
	if len(l.Spans) == 1 && l.Spans[0].State == diagnosis.LaneUnseen {
		return "no log"
	}
	return ""
}

// countRunningAtCursor says how many of some nodes are known to run at the cursor time.
func (m *Model) countRunningAtCursor(nodes []string) string {
	running := 0
	for _, l := range m.answer.lanes {
		if slices.Contains(nodes, l.Node) && laneStateBetween(l.Lane, m.cursorTime, m.cursorTime) == diagnosis.LaneUp {
			running++
		}
	}
	switch running {
	case 0:
		return ""
	case len(nodes):
		return "running"
	}
	return fmt.Sprint(running, " seen up") // the logs of the others do not cover that time
}

// isRestarting reports whether a node that is down at a time is back so soon that its lane may not show it.
func isRestarting(l *diagnosis.Lane, at time.Time) bool {
	const maxRestart = 2 * time.Minute
	return slices.ContainsFunc(l.Spans, func(down diagnosis.Span) bool {
		return down.State == diagnosis.LaneDown && !at.Before(down.From.Time) && at.Before(down.To.Time) &&
			down.To.Sub(down.From.Time) <= maxRestart &&
			slices.ContainsFunc(l.Spans,
				func(s diagnosis.Span) bool { return s.State == diagnosis.LaneUp && s.From.After(at) })
	})
}

// degraded is the role of a node that is running with a connection down.
const degraded = "degraded"

// laneRole describes a node's state beside its lane, in a column of w cells. Like the lane, whose lost connections are
// in cuts, it leaves out a connection that is down only because the peer has failed.
func laneRole(s *diagnosis.NodeState, cuts []diagnosis.DownLink, w int) string {
	down := 0
	for _, l := range s.Links {
		drawn := func(k diagnosis.DownLink) bool {
			isSamePeer := k.Peer == l.Peer || l.Peer == ""
			return isSamePeer && isBetween(l.Lost.Time, k.From.Time, k.To.Time)
		}
		if l.Up == "no" && s.Role == "running" && slices.ContainsFunc(cuts, drawn) {
			down++
		}
	}
	switch {
	case down > 0 && w > narrowRoleWidth:
		return plural(down, "connection") + " down"
	case down > 0:
		return degraded
	case w > narrowRoleWidth:
		return roleText(s)
	}
	return s.RoleName()
}

// nodeStatesAtCursor returns the state of each node at the cursor time. The last answer is cached.
func (m *Model) nodeStatesAtCursor() []diagnosis.NodeState {
	if m.latest.States == nil {
		return nil
	}
	if m.statesTime != m.cursorTime || m.statesVersion != m.resultVersion {
		m.cachedStates = m.latest.States(m.cursorTime)
		m.statesTime = m.cursorTime
		m.statesVersion = m.resultVersion
	}
	return m.cachedStates
}

func (s *timeStrip) drawLane(m *Model, l *diagnosis.Lane, here int) string {
	exits := map[int]bool{} // by column; a restart within one timestamp leaves no span
	for i := range m.latest.Events {
		if e := &m.latest.Events[i]; e.Kind == diagnosis.ProcessExited && e.Node == l.Node {
			exits[s.column(e.Time.Time)] = true
		}
	}
	return s.drawStates(m, here, func(c int) diagnosis.LaneState {
		if exits[c] {
			return diagnosis.LaneDown
		}
		return laneStateBetween(l, s.columnStart(c), s.columnStart(c+1))
	})
}

// drawStates renders a lane from the state in each column, with the cursor in column here.
func (s *timeStrip) drawStates(m *Model, here int, stateIn func(column int) diagnosis.LaneState) string {
	p := stateWriter{m: m}
	for c := range s.cols {
		if c == here {
			p.writeStyled(m.styles.plain.Render(m.symbols.verticalBar))
			continue
		}
		state := stateIn(c)
		p.writeState(state, m.symbols.stateSymbol(state))
	}
	return p.String()
}

// drawIncidents renders a row that marks the columns during which any finding in found was present. here is the column
// of the cursor time.
func (s *timeStrip) drawIncidents(m *Model, found []*diagnosis.Diagnosis, here int) string {
	present := make([]bool, s.cols)
	for _, d := range found {
		for _, o := range summary.Spans(m.result, d) {
			first, last := s.column(event.Later(o.From.Time, s.from)), s.column(event.Earlier(o.Until.Time, s.to))
			for c := first; first >= 0 && c <= last; c++ {
				present[c] = true
			}
		}
	}

	p := stateWriter{m: m}
	for c := range present {
		switch {
		case present[c]:
			p.writeState(laneIncident, m.symbols.incident)
		case c == here:
			p.writeStyled(m.styles.dim.Render(m.symbols.verticalBar))
		default:
			p.writeState("", " ")
		}
	}
	return p.String()
}

// drawHistogram renders the number of warnings and errors in each column as a bar. here is the cursor's column.
func (s *timeStrip) drawHistogram(m *Model, here int) string {
	var b strings.Builder
	maxCount := 0
	if len(s.counts) == s.cols {
		maxCount = max(slices.Max(s.counts), len(m.symbols.bars)) // a single error must not draw a full bar
	}

	for c := range s.cols {
		switch {
		case maxCount > 0 && s.counts[c] > 0:
			n := (s.counts[c]*len(m.symbols.bars) - 1) / maxCount
			b.WriteString(m.styles.failure.Render(m.symbols.bars[min(n, len(m.symbols.bars)-1)]))
		case c == here:
			b.WriteString(m.styles.dim.Render(m.symbols.verticalBar))
		default:
			b.WriteByte(' ')
		}
	}
	return b.String()
}

// drawAxis renders the time labels below the lanes, between the cursor time and the number of hidden nodes.
func (s *timeStrip) drawAxis(m *Model, w int) string {
	const labelColumns = 12 // at least, from one label to the next
	layout, step := timefmt.Second, report.RoundInterval(s.columnStart(labelColumns).Sub(s.from))
	if step >= time.Minute {
		layout = timefmt.Minute
	}
	if s.to.Sub(s.from) > 36*time.Hour {
		layout = timefmt.DayMinute
	}
	if !summary.HasDate(diagnosis.Time{Time: s.from}) {
		layout = timefmt.Second
	}

	line, margin := "", m.stripMargin()
	if !m.cursorTime.IsZero() {
		line = " at " + m.cursorTimeText()
	}
	more, rows := "", s.rows
	if n := len(m.answer.lanes) - len(rows.nodes) - len(rows.running); n > 0 && !m.hidesLanes() {
		more = "  +" + plural(n, "node")
	}

	room := w - 1 - len(more)
	zone := m.opt.Zone
	for t := zone.Next(zone.Floor(s.from.Add(-1), step), step); s.column(t) >= 0; t = zone.Next(t, step) {
		if x, text := margin+s.column(t), zone.Format(t, layout); x > len(line) && x+len(text) <= room {
			line = fitWidth(line, x) + text
		}
	}
	return m.styles.dim.Render(strings.TrimRight(fitWidth(line, room)+more, " "))
}

// requestHistogram returns a command that counts the warnings and errors in the visible range, or nil if the counts are
// current. It reads only the index.
func (s *timeStrip) requestHistogram(m *Model) tea.Cmd {
	// Recount for each new result and, while loading, whenever the log has doubled in length.
	key := histogramKey{
		m.resultVersion*64 + bits.Len(uint(m.opt.Log.Len())),
		s.from.UnixNano(),
		s.to.UnixNano(),
		s.cols,
	}
	if key == s.requestedKey || s.cols == 0 || !s.to.After(s.from) || m.opt.Log.Len() == 0 || s.busy() {
		return nil
	}

	s.requestedKey = key
	log := m.opt.Log
	frame := *s
	return func() tea.Msg {
		counts := make([]int, key.cols)
		seen := 0 // return from Next regularly to release the log's lock
		for row := log.RowAtTime(frame.from) - 1; ; {
			bad := false
			row = log.Next(row, 1, func(e *event.Event) bool {
				seen++
				bad = e.Level >= event.LevelWarning
				return bad || seen%4096 == 0
			})
			if row < 0 {
				break
			}
			t := log.CorrectedTime(log.At(row))
			if t.After(frame.to) {
				break
			}
			if c := frame.column(t); c >= 0 && bad {
				counts[c]++
			}
		}
		return histogramMsg{key, counts}
	}
}

// busy reports whether a histogram is being computed.
func (s *timeStrip) busy() bool { return s.requestedKey != s.countedKey }

// zoomBy zooms in (d > 0) or out around the cursor time.
func (s *timeStrip) zoomBy(m *Model, d int) tea.Cmd {
	a, b := m.result.Timeline.From.Time, m.result.Timeline.To.Time
	if !b.After(a) {
		return m.notifyError("the logs have no time range to zoom into")
	}

	if s.zoomLevel == 0 { // start from the automatically chosen range
		for s.zoomLevel < 40 && b.Sub(a)>>(s.zoomLevel+1) >= s.to.Sub(s.from) {
			s.zoomLevel++
		}
	}

	s.zoomLevel = min(max(s.zoomLevel, 0)+d, 40)
	s.center = m.cursorTime
	if s.zoomLevel <= 0 {
		s.zoomLevel = -1
	}
	return nil
}

// zoomToRange zooms in as far as possible while keeping [from, to] visible.
func (s *timeStrip) zoomToRange(m *Model, from, to time.Time) tea.Cmd {
	a, b := m.result.Timeline.From.Time, m.result.Timeline.To.Time
	if !b.After(a) || from.IsZero() {
		return m.notifyError("the logs have no time range to zoom into")
	}

	for s.zoomLevel = 0; s.zoomLevel < 40 && b.Sub(a)>>(s.zoomLevel+1) > to.Sub(from); {
		s.zoomLevel++
	}
	s.center = from.Add(to.Sub(from) / 2)
	if s.zoomLevel == 0 {
		s.zoomLevel = -1
	}
	return nil
}

// goToTime moves the current page's cursor to t.
func (m *Model) goToTime(t time.Time) tea.Cmd {
	m.cursorTime = t
	m.page().enter(m)
	m.cursorTime = t
	return nil
}
