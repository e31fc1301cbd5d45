package tui

import (
	"cmp"
	"slices"
	"sort"
	"strconv"
	"strings"
	"unicode/utf8"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/search/query"
)

// search is the state of an active search. Searches use the filter syntax.
type search struct {
	*query.Query
	pendingStep int          // direction in which to jump once matches arrive; 0 for none
	skipCurrent bool         // the first jump skips a match on the cursor's line
	typed       *query.Query // as the user typed it; see widenSearch
	fuzzy       *query.Query // the same with fuzzy words, or nil
}

// isFuzzy reports whether the search has fallen back to fuzzy words.
func (srch *search) isFuzzy() bool { return srch.Query == srch.fuzzy }

// highlightMatches highlights the matches in text, which must not be styled yet.
func (srch *search) highlightMatches(m *Model, text string) string {
	if srch.Query.Highlight == nil {
		return text
	}
	return srch.Query.Highlight.ReplaceAllStringFunc(text, func(s string) string {
		if s == "" {
			return ""
		}
		return m.styles.hit.Render(s)
	})
}

// highlightRow highlights the matches in text. If the match is not visible, because the row truncates or omits that
// part of the raw line, it appends an excerpt of raw that contains the match.
func (srch *search) highlightRow(m *Model, text, raw string, room int) string {
	if srch.Query.Highlight == nil || srch.Query.Highlight.MatchString(text) {
		return srch.highlightMatches(m, text)
	}
	at := srch.Query.Highlight.FindStringIndex(raw)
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
	piece := truncate("  "+m.symbols.ellipsis+sanitize(raw[a:b])+m.symbols.ellipsis, room)
	return srch.highlightMatches(m, truncate(text, room-width(piece))+piece)
}

// highlightCursorRow renders text in the cursor style, with the matches highlighted.
func (srch *search) highlightCursorRow(m *Model, text string) string {
	if srch.Query.Highlight == nil {
		return m.styles.cursor.Render(text)
	}
	var b strings.Builder
	at := 0
	for _, hit := range srch.Query.Highlight.FindAllStringIndex(text, -1) {
		if hit[0] < hit[1] {
			b.WriteString(m.styles.cursor.Render(text[at:hit[0]]) + m.styles.hit.Render(text[hit[0]:hit[1]]))
			at = hit[1]
		}
	}
	return b.String() + m.styles.cursor.Render(text[at:])
}

// hits returns the search matches that pass the filter.
func (l *logPage) hits() []uint32 {
	if l.query == nil {
		return l.searchJob.ids
	}
	if k := [4]int{
		l.searchJob.seq,
		len(l.searchJob.ids),
		l.filterJob.seq,
		len(l.filterJob.ids),
	}; k != l.filteredHitsKey ||
		l.filteredHits == nil {
		var maxID uint32
		for _, id := range l.filterJob.ids {
			maxID = max(maxID, id)
		}
		kept := make([]uint64, maxID/64+1) // a bitset, because there may be millions of records
		for _, id := range l.filterJob.ids {
			kept[id/64] |= 1 << (id % 64)
		}
		l.filteredHits, l.filteredHitsKey = []uint32{}, k
		for _, id := range l.searchJob.ids {
			if id <= maxID && kept[id/64]&(1<<(id%64)) != 0 {
				l.filteredHits = append(l.filteredHits, id)
			}
		}
	}
	return l.filteredHits
}

// searchStatus returns the number of matches and the cursor's position among them.
func (l *logPage) searchStatus(m *Model) string {
	t := "no matches"
	ids := l.hits()
	if n := len(ids); n > 0 {
		here := m.opt.Log.Row(l.id)
		i := sort.Search(n, func(i int) bool { return m.opt.Log.Row(ids[i]) >= here })
		if i < n && ids[i] == l.id {
			t = "match " + textutil.Thousands(i+1) + " of " + textutil.Thousands(n)
		} else {
			t = textutil.Count(n, "match", "matches")
		}
		if l.activeSearch != nil && l.activeSearch.isFuzzy() {
			t += " (fuzzy)"
		}
	}
	if l.searchJob.isPartial() {
		t += " so far (" + strconv.Itoa(l.searchJob.percent()) + "%)"
	}
	return t
}

// hasHitAhead reports whether a forward, unfiltered search already has a match at or after the cursor.
func (l *logPage) hasHitAhead(m *Model, step int) bool {
	n := len(l.searchJob.ids)
	if n == 0 || step < 0 {
		return false
	}
	return m.opt.Log.Row(l.searchJob.ids[n-1]) >= m.opt.Log.Row(l.currentID(m)) && l.query == nil
}

// jumpToNextHit moves to the next match in direction step. If here is true, a match under the cursor counts.
func (l *logPage) jumpToNextHit(m *Model, step int, here bool) tea.Cmd {
	if l.activeSearch == nil {
		return m.notifyError("no active search; press / to search")
	}
	ids := l.hits()
	if len(ids) == 0 {
		if l.searchJob.running {
			l.activeSearch.pendingStep = step
			return nil
		}
		if l.query != nil {
			return m.notifyError("no matches in the filtered lines for " + l.activeSearch.Text)
		}
		text := "no matches for " + l.activeSearch.Text
		if q := l.activeSearch.Query; m.spansDays() &&
			slices.ContainsFunc(q.Terms, func(t query.Term) bool { return t.Description == query.TimeRangeTerm }) {
			text += " on " + timefmt.UTC.Format(q.Day, timefmt.Day) + "; put a time in quotes to search all days"
		}
		return m.notifyError(text)
	}
	if here && step > 0 && l.hasID {
		row := m.opt.Log.Row(l.id)
		i := sort.Search(len(ids), func(i int) bool { return m.opt.Log.Row(ids[i]) >= row })
		if i < len(ids) && ids[i] == l.id {
			return nil
		}
	}
	return l.jumpAmong(m, ids, step, "matches")
}

// searchFor starts a search for q from the cursor, or ends the search if q is nil. Esc restores the previous search.
func (m *Model) searchFor(q *query.Query) tea.Cmd {
	previous := m.log.activeSearch
	if previous != nil || q != nil {
		m.pushUndo(func(m *Model) tea.Cmd {
			if previous == nil {
				return m.log.startSearch(m, nil)
			}
			return m.log.startSearch(m, previous.typed)
		})
	}
	cmd := m.log.startSearch(m, q)
	if m.log.activeSearch != nil {
		m.log.activeSearch.pendingStep = 1
	}
	return cmd
}

// searchSameMessage searches for the next line with the same message as the current one.
func (m *Model) searchSameMessage() tea.Cmd {
	e := m.opt.Log.Events([]uint32{m.log.currentID(m)})[0]
	text := longestFixedText(e.Msg)
	if text == "" {
		return m.notifyError("this line has no fixed text to search for")
	}
	q, err := m.parseQuery(`"` + text + `"`)
	if err != nil {
		return m.notifyError(err.Error())
	}
	cmd := m.searchFor(q)
	m.log.activeSearch.skipCurrent = true
	return cmd
}

// longestFixedText returns the longest run of words in msg that should be identical in every instance of the message
// and in every log format. It excludes words with digits or with characters that JSON escapes.
func longestFixedText(msg string) string {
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

func (l *logPage) startSearch(m *Model, q *query.Query) tea.Cmd {
	l.searchJob.stop()
	l.searchJob.ids = nil
	l.activeSearch = nil
	if q == nil {
		return nil
	}

	l.activeSearch = &search{Query: cmp.Or(q.AsPhrase(), q), typed: q, fuzzy: q.AsFuzzy()}
	return l.searchJob.start(m, jobSearch, l.activeSearch.Query)
}

// widenSearch starts a looser search once it is certain that the current one finds nothing. A phrase is followed by its
// separate words, and those by a fuzzy search.
func (l *logPage) widenSearch(m *Model) tea.Cmd {
	srch := l.activeSearch
	stillReading := m.resultVersion == 0 || len(m.latest.Loading) > 0
	if srch == nil || srch.isFuzzy() || l.searchJob.running || stillReading || len(l.hits()) > 0 {
		return nil
	}

	switch {
	case srch.Query != srch.typed:
		srch.Query = srch.typed
		m.notify("the exact phrase was not found; searching for lines that match every term")
	case srch.fuzzy != nil && len(l.searchJob.ids) == 0: // a word that the filter hides is not misspelled
		srch.Query = srch.fuzzy
		m.notify("no exact match; searching for words with these letters in order")
	default:
		return nil
	}
	return l.searchJob.start(m, jobSearch, srch.Query)
}
