package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sort"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/search/query"
)

// A survey groups the records of one version of the log by their type of message.
type survey struct {
	version uint64
	types   [][]uint32 // the records of each type, in time order
}

// surveyMsg delivers a survey to the prompt that waits for it.
type surveyMsg struct {
	survey *survey
	prompt *prompt
}

// surveyLog groups the records by the types that they were given as they were loaded. It returns nil if ctx is
// canceled.
func surveyLog(ctx context.Context, log Log) *survey {
	const rowsPerCheck = 8192
	s := &survey{version: log.Version()}
	indexOf := map[uint32]int{}
	for row := range log.Len() {
		if row%rowsPerCheck == 0 && ctx.Err() != nil {
			return nil
		}

		id := log.At(row)
		number := log.Type(id)
		i, known := indexOf[number]
		if !known {
			i = len(s.types)
			indexOf[number] = i
			s.types = append(s.types, nil)
		}
		s.types[i] = append(s.types[i], id)
	}
	return s
}

// showChanges lists what changed around the cursor, once the log has been surveyed in the background.
func (m *Model) showChanges() tea.Cmd {
	if m.survey != nil && m.survey.version == m.opt.Log.Version() {
		return m.listChanges(m.cursorTime, 0)
	}

	m.openList(lineList{title: "What changed", subtitle: "Reading " + plural(m.opt.Log.Len(), "line") + "…"}, nil, 0)
	ctx, cancel := context.WithCancel(context.Background())
	log, p := m.opt.Log, m.prompt
	p.counts.cancel = cancel
	return func() tea.Msg {
		defer cancel()
		return surveyMsg{surveyLog(ctx, log), p}
	}
}

// A period is a range of time that includes its start.
type period struct{ from, to time.Time }

// periodsAround returns the periods that the list can cover, from minutes to the whole day.
func periodsAround(at time.Time, zone timefmt.Zone) []period {
	day := zone.Floor(at, 24*time.Hour)
	return []period{
		{at.Add(-10 * time.Minute), at.Add(5 * time.Minute)},
		{at.Add(-90 * time.Minute), at.Add(30 * time.Minute)},
		{day, zone.Next(day, 24*time.Hour)},
	}
}

// listChanges lists the changes and the new or surging message types in one of the periods around a time.
func (m *Model) listChanges(at time.Time, size int) tea.Cmd {
	begin, end := m.result.Timeline.From.Time, m.result.Timeline.To.Time
	periods := periodsAround(cmp.Or(at, end), m.opt.Zone)
	size = max(0, min(size, len(periods)-1))
	p := period{event.Later(periods[size].from, begin), event.Earlier(periods[size].to, end.Add(time.Millisecond))}

	var items []promptItem
	add := func(e diagnosis.Moment, label string) {
		text := m.formatClockSeconds(e.Time.Time) + " " + label + e.What
		items = append(items, lineItem(text, e.Source, e.Line, e.Time.Time))
	}
	for _, c := range m.latest.Changes(p.from, p.to) {
		add(c, "change ")
	}
	for _, e := range m.latest.Events {
		if e.IsIncident() && !e.Time.Before(p.from) && e.Time.Before(p.to) {
			add(e, m.symbols.incident+" ")
		}
	}
	sortItemsByTime(items)

	changes := len(items) // they stay at the top, because a restart brings dozens of new messages
	baseline := p.from.Sub(begin)
	subtitle := "The logs start here, so no message can be called new."
	if baseline > 0 {
		for _, ids := range m.survey.types {
			if item, ok := m.unusualMessage(ids, p, baseline); ok {
				items = append(items, item)
			}
		}
		subtitle = "Compared with the " + textutil.Duration(baseline) + " before."
		if len(items) == 0 {
			subtitle = "No changes, and no new or surging messages."
		}
	}
	sortItemsByTime(items[changes:])

	m.openList(lineList{
		title:    "What changed, " + m.formatTime(p.from) + " to " + m.formatClockSeconds(p.to),
		subtitle: subtitle + " Left, Right: 15 min, 2 h, whole day",
		resize:   func(m *Model, step int) tea.Cmd { return m.listChanges(at, size+step) },
	}, items, 0)
	return nil
}

// A message type surges if it has at least minSurge lines, at surgeFactor times its earlier rate. It is rare if
// that rate would yield fewer than maxRare lines in the period.
const (
	minSurge    = 5
	surgeFactor = 5
	maxRare     = 0.05
)

// unusualMessage returns an item for the records of one type, if the type is new, surging or rare in a period.
func (m *Model) unusualMessage(ids []uint32, p period, baseline time.Duration) (promptItem, bool) {
	log := m.opt.Log
	countBefore := func(at time.Time) int {
		return sort.Search(len(ids), func(i int) bool { return !log.CorrectedTime(ids[i]).Before(at) })
	}
	earlier := countBefore(p.from)
	within := ids[earlier:max(earlier, countBefore(p.to))]
	expected := float64(earlier) * p.to.Sub(p.from).Seconds() / baseline.Seconds()

	var kind string
	switch {
	case len(within) == 0:
		return promptItem{}, false
	case earlier == 0:
		kind = "new"
	case float64(len(within)) >= max(minSurge, surgeFactor*expected):
		kind = "surge"
	case expected < maxRare:
		kind = "rare"
	default:
		return promptItem{}, false
	}

	e := &log.Events(within[:1])[0]
	at := log.CorrectedTime(within[0])
	level, _ := m.levelSymbol(e.Level.String())
	text := fmt.Sprintf("%s %-5s %4d %s %s ",
		m.formatClockSeconds(at), kind, len(within), m.histogram(within, p), level)
	if m.w >= 100 {
		text += fitWidth(sanitize(m.nodeName(e.Source, e.Stream)), m.nodeWidth()) + " "
	}
	item := lineItem(text+m.fitMessage(m.withNames(e), max(m.w-1-width(text), minWidth)), e.Source, e.Line, at)
	item.isQuote = true

	item.run = func(m *Model) tea.Cmd {
		m.log.applyFilter(m, nil)
		m.openLine(e.Source, e.Line)
		text := `"` + longestFixedText(e.Msg) + `"` // the nearest filter that the user can edit
		return m.log.applyFilter(m, &query.Query{Text: text, Terms: []query.Term{{Text: text}}, Records: ids})
	}
	return item, true
}

// histogram renders how some records are spread over a period.
func (m *Model) histogram(ids []uint32, p period) string {
	strip := timeStrip{from: p.from, to: p.to, cols: 6}
	counts := make([]int, strip.cols)
	for _, id := range ids {
		counts[max(0, strip.column(m.opt.Log.CorrectedTime(id)))]++
	}

	var b strings.Builder
	bars := m.symbols.bars
	for _, n := range counts {
		if n == 0 {
			b.WriteByte(' ')
		} else {
			b.WriteString(bars[(n*len(bars)-1)/max(slices.Max(counts), len(bars))])
		}
	}
	return b.String()
}
