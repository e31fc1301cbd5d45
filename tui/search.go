package tui

import (
	"slices"
	"sort"
	"strings"
	"unicode/utf8"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/textutil"
)

// search is the state of an active search. Searches use the filter syntax.
type search struct {
	*query
	pending int    // direction in which to jump once matches arrive; 0 for none
	past    bool   // the first jump skips a match on the cursor's line
	terms   *query // if query is a phrase: the same words as separate terms, for when the phrase does not occur
}

// highlightMatches highlights the matches in text, which must not be styled yet.
func (n *search) mark(m *Model, text string) string {
	if n.query.paint == nil {
		return text
	}
	return n.query.paint.ReplaceAllStringFunc(text, func(s string) string {
		if s == "" {
			return ""
		}
		return m.st.hit.Render(s)
	})
}

// highlightRow highlights the matches in text. If the match is not visible, because the row truncates or omits that
// part of the raw line, it appends an excerpt of raw that contains the match.
func (n *search) show(m *Model, text, raw string, room int) string {
	if n.query.paint == nil || n.query.paint.MatchString(text) {
		return n.mark(m, text)
	}
	at := n.query.paint.FindStringIndex(raw)
	if at == nil || at[0] == at[1] {
		return text
	}
	hit := min(at[1]-at[0], 60)
	around := max(0, min(12, (room/2-hit)/2-2))
	a, b := max(0, at[0]-around), min(len(raw), at[0]+hit+around)
	for a > 0 && !utf8.RuneStart(raw[a]) {
		a--
	}
	for b < len(raw) && !utf8.RuneStart(raw[b]) {
		b++
	}
	piece := cut("  "+m.g.dots+clean(raw[a:b])+m.g.dots, room)
	return n.mark(m, cut(text, room-width(piece))+piece)
}

// highlightCursorRow renders text in the cursor style, with the matches highlighted.
func (n *search) onCursor(m *Model, text string) string {
	if n.query.paint == nil {
		return m.st.cursor.Render(text)
	}
	var b strings.Builder
	at := 0
	for _, hit := range n.query.paint.FindAllStringIndex(text, -1) {
		if hit[0] < hit[1] {
			b.WriteString(m.st.cursor.Render(text[at:hit[0]]) + m.st.hit.Render(text[hit[0]:hit[1]]))
			at = hit[1]
		}
	}
	return b.String() + m.st.cursor.Render(text[at:])
}

// hits returns the search matches that pass the filter.
func (l *logPage) hits() []uint32 {
	if l.query == nil {
		return l.search.ids
	}
	if k := [4]int{l.search.seq, len(l.search.ids), l.filter.seq, len(l.filter.ids)}; k != l.bothOf || l.both == nil {
		var most uint32
		for _, id := range l.filter.ids {
			most = max(most, id)
		}
		kept := make([]uint64, most/64+1) // a bitset, because there may be millions of records
		for _, id := range l.filter.ids {
			kept[id/64] |= 1 << (id % 64)
		}
		l.both, l.bothOf = []uint32{}, k
		for _, id := range l.search.ids {
			if id <= most && kept[id/64]&(1<<(id%64)) != 0 {
				l.both = append(l.both, id)
			}
		}
	}
	return l.both
}

// searchStatus returns the number of matches and the cursor's position among them.
func (l *logPage) found(m *Model) string {
	t := "no matches"
	ids := l.hits()
	if n := len(ids); n > 0 {
		here := m.opt.Log.Row(l.id)
		i := sort.Search(n, func(i int) bool { return m.opt.Log.Row(ids[i]) >= here })
		if i < n && ids[i] == l.id {
			t = "match " + count(i+1) + " of " + count(n)
		} else {
			t = textutil.Count(n, "match", "matches")
		}
	}
	if l.search.running && !l.search.again {
		t += " so far (" + itoa(l.search.percent()) + "%)"
	}
	return t
}

// hasHitAhead reports whether a forward, unfiltered search already has a match at or after the cursor.
func (l *logPage) hitBeyond(m *Model, step int) bool {
	n := len(l.search.ids)
	if n == 0 || step < 0 {
		return false
	}
	return m.opt.Log.Row(l.search.ids[n-1]) >= l.cur && l.query == nil
}

// nextHit moves to the next match in direction step. If here is true, a match under the cursor counts.
func (l *logPage) nextHit(m *Model, step int, here bool) tea.Cmd {
	if l.find == nil {
		return m.refuse("no active search; press / to search")
	}
	ids := l.hits()
	if len(ids) == 0 {
		if l.search.running {
			l.find.pending = step
			return nil
		}
		if l.query != nil {
			return m.refuse("no matches in the filtered lines for " + l.find.text)
		}
		return m.refuse("no matches for " + l.find.text)
	}
	if here && step > 0 && l.has {
		row := m.opt.Log.Row(l.id)
		i := sort.Search(len(ids), func(i int) bool { return m.opt.Log.Row(ids[i]) >= row })
		if i < len(ids) && ids[i] == l.id {
			return nil
		}
	}
	return l.among(m, ids, step, "matches")
}

// searchFor starts a search for q from the cursor, or ends the search if q is nil. Esc restores the previous search.
func (m *Model) searchFor(q *query) tea.Cmd {
	was := m.log.find
	if was != nil || q != nil {
		m.did(func(m *Model) tea.Cmd {
			if was == nil {
				return m.log.seekAll(m, nil)
			}
			return m.log.seekAll(m, was.query)
		})
	}
	cmd := m.log.seekAll(m, q)
	if m.log.find != nil {
		m.log.find.pending = 1
	}
	return cmd
}

// searchSameMessage searches for the next line with the same message as the current one.
func (m *Model) alike() tea.Cmd {
	e := m.opt.Log.Events([]uint32{m.log.under(m)})[0]
	text := constant(e.Msg)
	if text == "" {
		return m.refuse("this line has no fixed text to search for")
	}
	q, err := m.parse(`"` + text + `"`)
	if err != nil {
		return m.refuse(err.Error())
	}
	cmd := m.searchFor(q)
	m.log.find.past = true
	return cmd
}

// longestFixedText returns the longest run of words in msg that should be identical in every instance of the message
// and in every log format. It excludes words with digits or with characters that JSON escapes.
func constant(msg string) string {
	best := ""
	from := 0
	for at := 0; at <= len(msg); {
		n := strings.IndexByte(msg[at:], ' ')
		if n < 0 {
			n = len(msg) - at
		}
		if strings.ContainsAny(msg[at:at+n], "0123456789\"\\<>&\n\t") {
			from = at + n + 1
		} else if part := strings.TrimSpace(msg[from : at+n]); len(part) > len(best) {
			best = part
		}
		at += n + 1
	}
	return best
}

func (l *logPage) seekAll(m *Model, q *query) tea.Cmd {
	l.search.stop()
	l.search.ids, l.find = nil, nil
	if q == nil {
		return nil
	}
	l.find = &search{query: q}
	if phrase := q.asPhrase(); phrase != nil {
		l.find.query, l.find.terms = phrase, q
	}
	return l.search.start(m, jobSearch, l.find.query)
}

// widenSearch searches for the separate words once it is certain that the phrase does not occur.
func (l *logPage) widenSearch(m *Model) tea.Cmd {
	stillReading := m.changes == 0 || len(m.now.Loading) > 0
	if l.find == nil || l.find.terms == nil || l.search.running || stillReading || len(l.hits()) > 0 {
		return nil
	}
	l.find.query, l.find.terms = l.find.terms, nil
	m.say("the exact phrase was not found; searching for lines that match every term")
	return l.search.start(m, jobSearch, l.find.query)
}

// asPhrase returns a query for the text of q as one phrase, or nil if q is a single term or uses operators.
func (q *query) asPhrase() *query {
	usesOperator := func(t term) bool { return t.not || strings.ContainsAny(t.text, `"|=<>~`) || t.text[0] == '/' }
	if len(q.terms) < 2 || slices.ContainsFunc(q.terms, usesOperator) {
		return nil
	}
	phrase, err := parseQuery(`"`+q.text+`"`, names{})
	if err != nil {
		return nil
	}
	return phrase
}
