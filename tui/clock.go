package tui

import (
	"fmt"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/report/summary"
)

// clockOffset returns how far the clock that timed a record is ahead of the common clock.
func (m *Model) clockOffset(id uint32) time.Duration {
	return m.opt.Log.Head(id).Time.Sub(m.opt.Log.CorrectedTime(id))
}

// describeCorrection gives the original time of a record, or returns "" if its clock was not corrected.
func (m *Model) describeCorrection(id uint32) string {
	offset := m.clockOffset(id)
	if offset == 0 {
		return ""
	}
	logged := m.opt.Log.Head(id).Time
	if !summary.HasDate(diagnosis.Time{Time: logged}) {
		return "Logged without a date. The time is estimated from shared events."
	}

	format := "Logged as %s, by a clock that is %s ahead of the others."
	if offset < 0 {
		format = "Logged as %s, by a clock that is %s behind the others."
	}
	return fmt.Sprintf(format, timefmt.UTC.Timestamp(logged, timefmt.Milli), textutil.Duration(offset.Abs()))
}

// onCommonClock returns a predicate that calls keep with the corrected time of each record. It is for Log.Next,
// which passes records with the time that was logged, and is not safe for concurrent use.
func (m *Model) onCommonClock(keep func(*event.Event) bool) func(*event.Event) bool {
	nodeOf := m.latest.NodeOf
	offsets := map[string]time.Duration{}
	for i := range m.result.Nodes {
		if n := &m.result.Nodes[i]; n.ClockOffsetMS != 0 {
			offsets[n.Name] = time.Duration(n.ClockOffsetMS) * time.Millisecond
		}
	}
	if keep == nil || nodeOf == nil || len(offsets) == 0 {
		return keep
	}

	var corrected event.Event
	var offset time.Duration
	return func(e *event.Event) bool {
		if e.Source != corrected.Source || e.Stream != corrected.Stream {
			offset = offsets[nodeOf(e.Source, e.Stream)]
		}
		corrected = *e
		if !e.Time.IsZero() {
			corrected.Time = e.Time.Add(-offset)
		}
		return keep(&corrected)
	}
}

// formatClock formats the time of day with milliseconds, or returns blanks of equal width for the zero time.
func (m *Model) formatClock(t time.Time) string {
	if t.IsZero() {
		return strings.Repeat(" ", len(timefmt.Milli))
	}
	return m.opt.Zone.Format(t, timefmt.Milli)
}

// formatDay formats the date of t. It returns "" for times from logs that have no dates.
func (m *Model) formatDay(t time.Time) string {
	if !timefmt.HasDate(t) {
		return ""
	}
	return m.opt.Zone.Format(t, timefmt.Day)
}

func (m *Model) formatClockSeconds(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return m.opt.Zone.Format(t, timefmt.Second)
}

func (m *Model) formatTimestamp(t time.Time) string {
	if t.IsZero() {
		return "no time"
	}
	return m.opt.Zone.Timestamp(t, timefmt.Milli)
}

// zoneLabel names the zone of the times on the screen, if the row of tabs has room for it.
func (m *Model) zoneLabel() string {
	if m.w < 72 && m.opt.Zone == timefmt.UTC {
		return ""
	}
	return summary.ZoneLabel(m.result)
}

// shortStatus returns a status line without its first part, and without the zone if the row of tabs names it.
func (m *Model) shortStatus(status string) string {
	status = afterSeparator(status, " · ")
	if label := m.zoneLabel(); label != "" {
		status = strings.TrimSuffix(strings.Replace(status+" · ", " "+label+" · ", " · ", 1), " · ")
	}
	return status
}
