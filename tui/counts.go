package tui

import (
	"context"
	"slices"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"
)

// countMsg reports how many lines a query matches. The queries are numbered in this order: the whole query, each of its
// terms, each suggestion, and the query as a phrase.
type countMsg struct {
	seq, which, n int
	next          tea.Cmd // counts the next query
}

// previewQuery parses the prompt's text as a query and starts counting its matches.
func (p *prompt) understand(m *Model) tea.Cmd {
	p.stop()
	p.live = counting{seq: p.live.seq + 1, all: -1}
	p.bad, p.items, p.cur = "", nil, -1
	q, err := m.parse(p.in.Value())
	if err != nil {
		p.bad = err.Error()
		return nil
	}
	if q == nil {
		return nil
	}
	p.live.q = q
	p.bad = q.doubt(m)
	p.offer(m, q)
	queries := []*query{q}
	for _, t := range q.terms {
		p.live.each = append(p.live.each, -1)
		queries = append(queries, &query{terms: []term{t}, day: q.day})
	}
	for _, c := range p.items {
		p.live.offers = append(p.live.offers, -1)
		other, err := m.parse(c.name)
		if err != nil {
			other = nil
		}
		queries = append(queries, other)
	}
	if p.kind == promptSearch {
		queries = append(queries, q.asPhrase())
	}
	return p.count(m, queries)
}

// typingPause is how long counting waits for the next key when the log has more than largeLog records.
const (
	typingPause = 150 * time.Millisecond
	largeLog    = 100_000
)

// startCounting returns a command that counts the matches of the queries, one per message. The next key cancels it.
func (p *prompt) count(m *Model, queries []*query) tea.Cmd {
	ctx, cancel := context.WithCancel(context.Background())
	p.live.cancel = cancel
	seq, log := p.live.seq, m.opt.Log
	var next tea.Cmd
	for i, q := range slices.Backward(queries) {
		if q == nil || len(q.rules()) > 0 { // a rule: term would have to read the logs again
			continue
		}
		scan, msg := Scan{Keep: q.keep(m), Need: q.need(), Match: q.match()}, countMsg{seq: seq, which: i, next: next}
		next = func() tea.Msg {
			if ctx.Err() != nil || log.Scan(ctx, scan, func(ids []uint32, _, _ int64) { msg.n += len(ids) }) != nil {
				return nil
			}
			return msg
		}
	}
	if next == nil || log.Len() <= largeLog {
		return next
	}
	return tea.Tick(typingPause, func(time.Time) tea.Msg { return next() })
}

func (p *prompt) counted(_ *Model, msg countMsg) tea.Cmd {
	if msg.seq != p.live.seq {
		return nil
	}
	switch i := msg.which; {
	case i == 0:
		p.live.all = msg.n
	case i <= len(p.live.each):
		p.live.each[i-1] = msg.n
	case i-len(p.live.each)-1 < len(p.live.offers):
		p.live.offers[i-len(p.live.each)-1] = msg.n
	default:
		p.live.phrase = msg.n
	}
	return msg.next
}

// addSuggestions suggests variants of q: its last term as literal text, and terms taken from the selected log line.
func (p *prompt) offer(m *Model, q *query) {
	add := func(text, says string) {
		p.items = append(p.items, command{name: strings.TrimSpace(text), desc: says, here: true})
	}
	last := q.terms[len(q.terms)-1]
	before := strings.TrimSuffix(q.text, last.text)
	if last.head != nil && !strings.ContainsAny(last.text, `="`) {
		add(before+`"`+last.text+`"`, "as literal text")
	}
	if m.log.count(m) == 0 || p.kind == promptSearch {
		return
	}
	e := m.opt.Log.Events([]uint32{m.log.under(m)})[0]
	if !e.Time.IsZero() {
		add(q.text+" since:"+seconds(e.Time), "from the selected line onward")
	}
	for _, f := range e.Fields {
		if value := f.Value; f.Key != "" && value != "" && len(value) < 60 && plainASCII(value) && !strings.ContainsAny(value, `"{[`) && len(p.items) < 4 {
			if strings.Contains(value, " ") {
				value = `"` + value + `"`
			}
			add(q.text+" "+f.Key+"="+value, "same as the selected line")
		}
	}
}

// drawPreview shows how each term of the query is interpreted and how many lines it matches.
func (p *prompt) understood(m *Model, w, h int) []string {
	number := func(n int) string {
		if n < 0 {
			return m.g.dots
		}
		return plural(n, "line")
	}
	if p.live.q == nil {
		hint := `this|that  !not  "exact text"  key=value  /regex/  ~fuzzy  ctrl2  error  20:00-20:05`
		if p.bad != "" {
			return []string{m.heading("", "", w), m.st.warning.Render(cut(m.g.danger+" "+p.bad, w))}
		}
		return []string{m.heading("", "", w), m.st.dim.Render(cut(" "+hint, w))}
	}
	title := map[promptKind]string{promptFilter: "Filter", promptSearch: "Search"}[p.kind]
	right := number(p.live.all)
	if len(p.live.each) > 1 {
		right = "all terms: " + right
	}
	if p.live.phrase > 0 {
		return []string{m.heading(title, "exact phrase: "+number(p.live.phrase), w)}
	}
	out := []string{m.heading(title, right, w)}
	row := func(text, says string, n int) string {
		right := " " + number(n) + " "
		left := fit(clean(text), min(max(w/3, 16), 40)) + " "
		return left + fit(clean(says), w-2-width(left)-width(right)) + right
	}
	for i, t := range p.live.q.terms {
		says := t.says
		if t.not {
			says = "exclude: " + says
		}
		out = append(out, "  "+row(t.text, says, p.live.each[i]))
	}
	if p.bad != "" {
		out = append(out, m.st.warning.Render(cut(m.g.danger+" "+p.bad, w)))
	}
	if len(p.items) > 0 && len(out)+2 <= h {
		out = append(out, m.heading("Suggestions", m.g.dn+" Enter", w))
		for i, c := range p.items {
			if len(out) < h {
				out = append(out, m.line(" "+row(c.name, c.desc, p.live.offers[i]), i == p.cur, w))
			}
		}
	}
	return out[:min(len(out), max(h, 2))]
}

// emptyFilterMsg names the term that caused a filter to match nothing.
type blameMsg struct {
	seq  int
	term string
}

// findEmptyingTerm returns a command that finds the first filter term that excludes all remaining lines.
func (l *logPage) blame(m *Model) tea.Cmd {
	q, seq, log := l.query, l.filter.seq, m.opt.Log
	if q == nil || len(q.terms) < 2 || len(q.rules()) > 0 {
		return nil
	}
	var scans []Scan
	for i := range q.terms[:len(q.terms)-1] {
		part := &query{terms: q.terms[:i+1], day: q.day}
		scans = append(scans, Scan{Keep: part.keep(m), Need: part.need(), Match: part.match()})
	}
	return func() tea.Msg {
		for i, s := range scans {
			ctx, cancel := context.WithCancel(context.Background())
			some := false
			_ = log.Scan(ctx, s, func(ids []uint32, _, _ int64) {
				if len(ids) > 0 {
					some = true
					cancel()
				}
			})
			cancel()
			if !some {
				return blameMsg{seq, q.terms[i].text}
			}
		}
		return blameMsg{seq, q.terms[len(q.terms)-1].text}
	}
}
