package tui

import (
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
	"zlog/internal/textutil"
)

// answerPage is page 1. It shows the selected finding with its evidence and next steps, below a list of incidents if
// there are several. Its cursor moves between items.
type answerPage struct {
	scroll
	units  []unit
	cur    int // index into items
	chosen incidentKey
	all    bool
	d      *diagnosis.Diagnosis // the chosen incident; nil if there are no findings
	best   string               // item key of the most informative evidence line
	w      int
	made   answerKey // inputs from which items was built
	opened bool      // the user has not moved the cursor yet
	partly bool      // the user scrolled, so the current item may be off screen
}

// answerCacheKey holds the inputs that the Answer page's items depend on.
type answerKey struct {
	changes, w int
	chosen     incidentKey
	all        bool
	records    int
	soFar      bool
}

// answerItem is a block of lines on the Answer page. The cursor can select it unless key is empty.
type unit struct {
	key    string // identifies the item across rebuilds
	lines  []string
	d      *diagnosis.Diagnosis // set if the item is an incident
	time   diagnosis.Time
	source string // set, with line, if the item is a log line
	line   int
	offer  int // 1-based index into shellCommands; 0 if there is no command
	accept string
	opens  incidentKey // the incident that Enter selects
	listed bool
}

// incidentKey identifies an incident by its finding and, if the finding recurred, its start time.
type incidentKey struct{ finding, from string }

// incidentEntry is one row of the incident list.
type one struct {
	key  incidentKey
	d    *diagnosis.Diagnosis // with the times of this occurrence
	row  summary.Row
	mark summary.Mark
}

func keyOf(d *diagnosis.Diagnosis) string { return d.ID + " " + strings.Join(d.Nodes, " ") }

// maxOccurrenceRows is the number of occurrences above which a finding gets one row instead of one per occurrence.
const mostTimes = 12

// incidents returns each occurrence of the main findings in found, and consequences and transient findings in others.
func (m *Model) incidents() (found, others []one) {
	a := m.whole()
	rows := a.List
	if len(rows) == 0 && a.Finding != nil {
		rows = []summary.Row{{Finding: a.Finding, Mark: a.Mark, Says: a.Head}}
	}
	for _, r := range rows {
		times := r.Finding.Occurrences
		if len(times) < 2 || len(times) > mostTimes {
			if t := began(r.Finding); len(rows) > 1 && r.When != "now" && len(times) < 2 && a.Clock.Days && !t.IsZero() {
				r.When = a.Clock.Date(t) + " " + t.UTC().Format("15:04")
			}
			found = append(found, one{key: incidentKey{keyOf(r.Finding), ""}, d: r.Finding, row: r, mark: r.Mark})
			continue
		}
		for _, o := range times {
			d := *r.Finding
			d.From, d.Last, d.Until, d.Status = o.From, o.Last, o.Until, o.Status
			if len(o.Nodes) > 0 {
				d.Nodes = o.Nodes
			}
			row := summary.Row{Finding: &d, Mark: summary.Wrong, Says: summary.Title(&d), When: "now"}
			if o.Status == diagnosis.Over {
				row.Mark = summary.Over
			}
			if o.Status != diagnosis.Ongoing {
				row.When = a.Clock.Date(o.From) + " " + o.From.UTC().Format("15:04")
			}
			if len(d.Nodes) > 0 && len(d.Nodes) < 4 {
				row.Says += " (" + strings.Join(d.Nodes, ", ") + ")"
			}
			if !o.Until.IsZero() {
				row.Says += ", lasted " + textutil.Duration(o.Until.Sub(o.From.Time))
			}
			found = append(found, one{incidentKey{keyOf(r.Finding), o.From.String()}, &d, row, row.Mark})
		}
	}
	slices.SortStableFunc(found, func(x, y one) int { // resolved incidents go last, newest first
		switch {
		case x.mark != summary.Over && y.mark != summary.Over:
			return 0
		case x.mark != summary.Over:
			return -1
		case y.mark != summary.Over:
			return 1
		}
		return began(y.d).Compare(began(x.d).Time)
	})
	for i := range m.result.Diagnoses {
		d := &m.result.Diagnoses[i]
		if !slices.ContainsFunc(rows, func(r summary.Row) bool { return r.Finding == d }) {
			others = append(others, one{key: incidentKey{keyOf(d), ""}, d: d, row: summary.Row{Finding: d, Says: summary.Title(d)}})
		}
	}
	return found, others
}

// overallSummary returns the summary of the whole result. It is cached until the result changes.
func (m *Model) whole() *summary.Answer {
	if m.head == nil {
		m.head = summary.Of(m.result)
	}
	return m.head
}

func (p *answerPage) learn(m *Model) { p.sync(m) }

// sync rebuilds the items if the result, the chosen incident or the width changed. The cursor stays on its item.
func (p *answerPage) sync(m *Model) {
	key := answerKey{m.changes, p.w, p.chosen, p.all, 0, m.now.Live || m.now.Share < 1}
	if m.now.Live {
		key.records = m.opt.Log.Len()
	}
	if key == p.made && p.units != nil {
		return
	}
	was := ""
	if p.cur < len(p.units) {
		was = p.units[p.cur].key
	}
	first, had := p.units == nil, p.d != nil
	p.build(m, max(p.w, leastWidth))
	key.chosen = p.chosen
	p.made = key
	p.cur = slices.IndexFunc(p.units, func(u unit) bool { return u.key != "" && u.key == was })
	if p.cur < 0 || first || !had && p.d != nil {
		p.decide(m)
		p.opened = true
	}
}

// selectBestEvidence moves the cursor to the most informative evidence line.
func (p *answerPage) decide(m *Model) {
	p.opened, p.partly = false, false
	p.cur = max(0, slices.IndexFunc(p.units, func(u unit) bool { return u.key != "" }))
	if i := slices.IndexFunc(p.units, func(u unit) bool { return u.key != "" && u.key == p.best }); i >= 0 {
		p.cur = i
	}
	p.top = 0
	p.moment(m)
}

// publishSelection shares the line and time under the cursor with the other pages.
func (p *answerPage) moment(m *Model) {
	u := p.unit()
	if u == nil || u.source == "" && u.time.IsZero() {
		return
	}
	at := u.time.Time
	if id, ok := m.locate(u.source, u.line); ok && !m.opt.Log.Moment(id).IsZero() {
		at = m.opt.Log.Moment(id)
	}
	m.selectLine(u.source, u.line, at)
}

func (p *answerPage) unit() *unit {
	if p.cur < len(p.units) && p.units[p.cur].key != "" {
		return &p.units[p.cur]
	}
	return nil
}

func (p *answerPage) enter(m *Model) { p.sync(m) }

// selectIncident makes the page show the incident with the given key.
func (p *answerPage) tell(m *Model, key incidentKey) {
	if key != p.chosen {
		p.chosen, p.all = key, false
		m.strip.zoomed = 0
		p.sync(m)
	}
}

// cycleIncident selects the next (step 1) or previous (step -1) incident in the list, wrapping around.
func (p *answerPage) another(m *Model, step int) tea.Cmd {
	p.sync(m)
	var list []int
	at := 0
	for i := range p.units {
		if u := &p.units[i]; u.listed {
			if u.opens == p.chosen {
				at = len(list)
			}
			list = append(list, i)
		}
	}
	if len(list) == 0 {
		return m.refuse("there is only one incident")
	}
	p.tell(m, p.units[list[(at+step+len(list))%len(list)]].opens)
	p.decide(m)
	p.opened = true
	return nil
}

func (p *answerPage) height() int { return max(1, p.h-1) } // excludes the "more lines" indicator
func (p *answerPage) row() int    { return p.cur }

func (p *answerPage) texts(*Model) []string {
	var out []string
	for _, u := range p.units {
		text := ""
		if u.key != "" {
			text = bare(strings.Join(u.lines, " "))
		}
		out = append(out, text)
	}
	return out
}

// draw renders the items and, on a wide screen, an explanation of the selected log line beside them.
func (p *answerPage) draw(m *Model, w, h int) []string {
	if m.changes == 0 {
		return m.reading(w)
	}
	if w < 140 {
		return p.rows(m, w, h)
	}
	side := min(w/3, 80)
	left := p.rows(m, w-side-3, h)
	var right []string
	if u := p.unit(); u != nil {
		if id, ok := m.locate(u.source, u.line); ok {
			right = m.explanation(id, side, h)
		}
	}
	return m.side(left, w-side-3, right, side, h)
}

func (p *answerPage) rows(m *Model, w, h int) []string {
	p.w = w
	p.sync(m)
	var lines []string
	var unitAt []int // item index of each line
	for i, u := range p.units {
		for k, l := range u.lines {
			if here := i == p.cur && u.key != ""; here && k > 0 && u.source == "" {
				l = m.g.cursor + cut(l, w-1) // keep the colors of a step's command and warning
			} else {
				l = m.line(l, here, w)
			}
			lines, unitAt = append(lines, l), append(unitAt, i)
		}
	}
	p.show(len(lines), h)
	first, last := p.span()
	if at := p.incidentRow(); p.opened && last > h && at >= 0 && at < p.cur { // too tall: start in the list
		p.cur, p.top, p.opened = at, 0, false
		p.moment(m)
		return p.rows(m, w, h)
	}
	if !p.partly {
		p.top = min(max(p.top, last-h), first)
	}
	p.show(len(lines), h)
	for y, i := range unitAt[p.top:min(p.top+h, len(lines))] {
		m.click = append(m.click, clickable{m.bodyTop + y, 0, m.w, func(m *Model) tea.Cmd { return p.click(m, i) }})
	}
	out := lines[p.top:min(p.top+h, len(lines))]
	if below := len(lines) - p.top - h; below > 0 && h > 4 {
		out = append(slices.Clone(out[:h-1]), m.st.dim.Render(" "+m.g.dn+" "+plural(below+1, "more line")))
	}
	return out
}

// click selects item i, or opens it if it is already selected.
func (p *answerPage) click(m *Model, i int) tea.Cmd {
	switch {
	case p.cur == i:
		return m.into()
	case p.units[i].key != "":
		if p.cur, p.partly = i, true; p.units[i].listed {
			p.tell(m, p.units[i].opens)
		}
		p.moment(m)
	}
	return nil
}

// incidentRow returns the item index of the chosen incident in the incident list, or -1 if there is no list.
func (p *answerPage) incidentRow() int {
	return slices.IndexFunc(p.units, func(u unit) bool { return u.listed && u.opens == p.chosen })
}

// openSelected opens the log line or incident under the cursor, or copies the command or text there.
func (p *answerPage) into(m *Model) tea.Cmd {
	p.sync(m)
	u := p.unit()
	switch {
	case u == nil:
		return m.refuse("nothing to open here")
	case u.source != "":
		return m.open(u.source, u.line)
	case u.d != nil:
		was := p.chosen
		if was != u.opens {
			m.did(func(m *Model) tea.Cmd { p.tell(m, was); p.decide(m); return nil })
		}
		p.tell(m, u.opens)
		p.decide(m)
		m.news = ""
		return nil
	case u.offer > 0:
		return m.copyOffer(offers(p.d)[u.offer-1])
	case !u.time.IsZero():
		if id, ok := m.firstOf(u); ok {
			e := m.opt.Log.Head(id)
			return m.open(e.Source, e.Line)
		}
		m.at = u.time.Time
		return m.show(viewLog)
	}
	return m.copy("the text", u.text())
}

// text returns the item's text on one line, without styles.
func (u *unit) text() string {
	return strings.Join(strings.Fields(bare(strings.Join(u.lines, " "))), " ")
}

// findFirstMatch returns the first record that matches the signature of u, searching near the item's time.
func (m *Model) firstOf(u *unit) (uint32, bool) {
	kind, ok := strings.CutPrefix(u.key, "known ")
	if !ok || m.opt.Meaning == nil || m.opt.Log.Len() == 0 {
		return 0, false
	}
	from := max(0, m.opt.Log.Near(u.time.Time)-20)
	for row := from; row < min(from+500, m.opt.Log.Len()); row++ {
		id := m.opt.Log.At(row)
		if e := m.opt.Log.Events([]uint32{id})[0]; !e.Time.Before(u.time.Time) {
			if k := m.opt.Meaning(&e); k != nil && k.ID == kind {
				return id, true
			}
		}
	}
	return 0, false
}

// currentCommand returns the command under the cursor, or else the finding's default command.
func (p *answerPage) command() (offer, bool) {
	all := offers(p.d)
	if len(all) == 0 {
		return offer{}, false
	}
	if u := p.unit(); u != nil && u.offer > 0 {
		return all[u.offer-1], true
	}
	return all[choose(all)], true
}

func (p *answerPage) status(*Model) string { return "" }
