package tui

import (
	"cmp"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timespec"
	"zlog/internal/data/event"
	"zlog/internal/search/query"

	tea "github.com/charmbracelet/bubbletea"
)

// resolveTime parses a time as --since does. A time of day is on the cursor's day, if the logs cover it there.
// +10s and -10s count from the cursor, except that logs without dates show their times as +10s.
func (m *Model) resolveTime(text string) (time.Time, error) {
	begin, end := m.result.Timeline.From.Time, m.result.Timeline.To.Time
	if distance, err := textutil.ParseDuration(strings.TrimLeft(text, "+-")); err == nil {
		switch cursor := cmp.Or(m.cursorTime, begin); {
		case text[0] == '-':
			return cursor.Add(-distance), nil
		case text[0] == '+' && event.HasDate(begin):
			return cursor.Add(distance), nil
		}
	}
	if sinceMidnight, ok := query.ParseTimeOfDay(text); ok {
		wall := query.DayOf(m.cursorTime, m.opt.Zone).Add(sinceMidnight)
		if at := timespec.Wall(wall, m.opt.Zone).Resolve(begin, end); !at.Before(begin) && !at.After(end) {
			return at, nil
		}
	}
	spec, err := timespec.Parse(text, m.opt.Zone)
	return spec.Resolve(begin, end), err
}

// drawTimeHint renders how the typed time is read.
func (p *prompt) drawTimeHint(m *Model, w int) []string {
	hint := "Type a time such as 14:05, 13 Jun 13:45 or 2h ago, or move by +10s or -10s."
	if at, err := m.resolveTime(strings.TrimSpace(p.input.Value())); err == nil && !at.IsZero() {
		hint = m.formatTimestamp(at)
	}
	span := m.formatTime(m.result.Timeline.From.Time) + " to " + m.formatTime(m.result.Timeline.To.Time)
	return []string{m.heading("Go to a time", span, w), " " + hint}
}

// goToTypedTime moves the cursor of the Time page, or else opens the Log page.
func (m *Model) goToTypedTime(text string) tea.Cmd {
	at, err := m.resolveTime(text)
	switch span := &m.result.Timeline; {
	case text == "":
		return nil
	case err != nil:
		return m.notifyError(sanitize(err.Error()))
	case at.Before(span.From.Time):
		at = span.From.Time
		m.notify("the logs start at " + m.formatTime(at))
	case at.After(span.To.Time):
		at = span.To.Time
		m.notify("the logs end at " + m.formatTime(at))
	}
	if m.view == viewTime && m.compare == nil {
		return m.goToTime(at)
	}
	return m.openLogAt(at)
}

// openLogAt opens the Log page on the first line at or after a time.
func (m *Model) openLogAt(at time.Time) tea.Cmd {
	m.log.stopFollowing(m)
	m.showPage(viewLog)
	return m.goToTime(at)
}
