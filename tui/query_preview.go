package tui

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/search/query"

	tea "github.com/charmbracelet/bubbletea"
)

// countMsg reports how many lines a query matches. The queries are numbered in this order: the whole query, each of its
// terms, each suggestion, and the query as a phrase.
type countMsg struct {
	seq, index, n int
	next          tea.Cmd // counts the next query
}

// previewQuery parses the prompt's text as a query and starts counting its matches.
func (p *prompt) previewQuery(m *Model) tea.Cmd {
	p.stop()
	p.counts = matchCounts{seq: p.counts.seq + 1, total: -1}
	p.warning = ""
	p.items = nil
	p.cur = -1

	q, err := m.parseQuery(p.input.Value())
	if err != nil {
		p.warning = err.Error()
		return nil
	}
	if q == nil {
		return nil
	}

	p.counts.query = q
	p.warning = sanitize(cmp.Or(q.OperatorNote(), q.Warning(m.knownNames())))
	p.addSuggestions(m, q)

	queries := []*query.Query{q}
	for _, t := range q.Terms {
		p.counts.perTerm = append(p.counts.perTerm, -1)
		queries = append(queries, q.With(t))
	}
	for _, c := range p.items {
		p.counts.perSuggestion = append(p.counts.perSuggestion, -1)
		other, err := m.parseQuery(c.name)
		if err != nil {
			other = nil
		}
		queries = append(queries, other)
	}
	if p.kind == promptSearch {
		queries = append(queries, q.AsPhrase())
	}
	return p.startCounting(m, queries)
}

// typingPause is how long counting waits for the next key when the log has more than largeLog records.
const (
	typingPause = 150 * time.Millisecond
	largeLog    = 100_000
)

// startCounting returns a command that counts the matches of the queries, one per message. The next key cancels it.
func (p *prompt) startCounting(m *Model, queries []*query.Query) tea.Cmd {
	ctx, cancel := context.WithCancel(context.Background())
	p.counts.cancel = cancel
	seq, log := p.counts.seq, m.opt.Log

	var next tea.Cmd
	for i, q := range slices.Backward(queries) {
		if q == nil || len(q.RulePatterns()) > 0 { // a rule: term would have to read the logs again
			continue
		}
		scan := m.scanFor(q)
		msg := countMsg{seq: seq, index: i, next: next}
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

func (p *prompt) handleCount(_ *Model, msg countMsg) tea.Cmd {
	if msg.seq != p.counts.seq {
		return nil
	}
	switch i := msg.index; {
	case i == 0:
		p.counts.total = msg.n
	case i <= len(p.counts.perTerm):
		p.counts.perTerm[i-1] = msg.n
	case i-len(p.counts.perTerm)-1 < len(p.counts.perSuggestion):
		p.counts.perSuggestion[i-len(p.counts.perTerm)-1] = msg.n
	default:
		p.counts.phrase = msg.n
	}
	return msg.next
}

// addSuggestions suggests variants of q: its last term as literal text, and terms taken from the selected log line.
func (p *prompt) addSuggestions(m *Model, q *query.Query) {
	add := func(text, desc string) {
		p.items = append(p.items, promptItem{name: strings.TrimSpace(text), desc: desc, enabled: true})
	}
	last := q.Terms[len(q.Terms)-1]
	before := strings.TrimSuffix(q.Text, last.Text)
	if last.IsInterpreted() && !strings.ContainsAny(last.Text, `="`) {
		add(before+`"`+last.Text+`"`, "as literal text")
	}
	if m.log.rowCount(m) == 0 || p.kind == promptSearch {
		return
	}
	e := m.opt.Log.Events([]uint32{m.log.currentID(m)})[0]
	if at := m.opt.Log.CorrectedTime(m.log.currentID(m)); !at.IsZero() {
		add(q.Text+" since:"+m.formatClockSeconds(at), "from the selected line onward")
	}
	const maxSuggestions = 4
	for _, f := range e.Fields {
		if term, ok := termForField(f); ok && len(p.items) < maxSuggestions {
			add(q.Text+" "+term, "same as the selected line")
		}
	}
}

// termForField returns the filter term that matches f, if its value is short and needs no escaping.
func termForField(f event.Field) (term string, ok bool) {
	const longValue = 60
	switch {
	case f.Key == "" || f.Value == "" || len(f.Value) >= longValue:
		return "", false
	case !textutil.IsPrintableASCII(f.Value) || strings.ContainsAny(f.Value, `"{[`):
		return "", false
	case strings.Contains(f.Value, " "):
		return f.Key + `="` + f.Value + `"`, true
	}
	return f.Key + "=" + f.Value, true
}

// drawPreview shows how each term of the query is interpreted and how many lines it matches.
func (p *prompt) drawPreview(m *Model, w, h int) []string {
	number := func(n int) string {
		if n < 0 {
			return m.symbols.ellipsis
		}
		return plural(n, "line")
	}

	if p.counts.query == nil {
		hint := `this|that  !not  "exact text"  key=value  /regex/  ~fuzzy  ctrl2  error  20:00-20:05`
		if p.warning != "" {
			return []string{m.heading("", "", w), m.styles.warning.Render(truncate(m.symbols.danger+" "+p.warning, w))}
		}
		return []string{m.heading("", "", w), m.styles.dim.Render(truncate(" "+hint, w))}
	}

	title := map[promptKind]string{promptFilter: "Filter", promptSearch: "Search"}[p.kind]
	right := number(p.counts.total)
	if len(p.counts.perTerm) > 1 {
		right = "all terms: " + right
	}
	if p.counts.phrase > 0 {
		return []string{m.heading(title, "exact phrase: "+number(p.counts.phrase), w)}
	}
	out := []string{m.heading(title, right, w)}

	row := func(text, label string, n int) string {
		right := " " + number(n) + " "
		left := fitWidth(sanitize(text), min(max(w/3, 16), 40)) + " "
		return left + fitWidth(sanitize(label), w-2-width(left)-width(right)) + right
	}
	for i, t := range p.counts.query.Terms {
		label := t.Description
		if t.Negated {
			label = "exclude: " + label
		}
		out = append(out, "  "+row(t.Text, label, p.counts.perTerm[i]))
	}

	if p.warning != "" {
		out = append(out, m.styles.warning.Render(truncate(m.symbols.danger+" "+p.warning, w)))
	}
	if len(p.items) > 0 && len(out)+2 <= h {
		out = append(out, m.heading("Suggestions", m.symbols.downArrow+" Enter", w))
		for i, c := range p.items {
			if len(out) < h {
				out = append(out, m.renderRow(" "+row(c.name, c.desc, p.counts.perSuggestion[i]), i == p.cur, w))
			}
		}
	}
	return out[:min(len(out), max(h, 2))]
}

// emptyFilterMsg names the term that caused a filter to match nothing.
type emptyFilterMsg struct {
	seq  int
	term string
}

// findEmptyingTerm returns a command that finds the first filter term that excludes all remaining lines.
func (l *logPage) findEmptyingTerm(m *Model) tea.Cmd {
	q := l.query
	if q == nil || len(q.Terms) < 2 || len(q.RulePatterns()) > 0 {
		return nil
	}

	var scans []Scan
	for i := range q.Terms[:len(q.Terms)-1] {
		scans = append(scans, m.scanFor(q.With(q.Terms[:i+1]...)))
	}

	seq := l.filterJob.seq
	log := m.opt.Log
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
				return emptyFilterMsg{seq, q.Terms[i].Text}
			}
		}
		return emptyFilterMsg{seq, q.Terms[len(q.Terms)-1].Text}
	}
}
