package report

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

const stampWidth = len(timefmt.Milli)

const noEvents = "No events found."

// incidentMarks precede the start and the end of an incident.
var incidentMarks = map[diagnosis.MomentKind]string{
	diagnosis.IncidentStarted: "✘ ", diagnosis.IncidentResolved: "✔ ",
}

// minColumnWidth is the narrowest node column that is still readable.
const minColumnWidth = 14

// Timeline writes events as a table with one column per node, at most o.Width cells wide. A node without an event
// shows │ if it is running. Incidents span all columns. If the columns would be too narrow, it writes a list instead.
func Timeline(
	w io.Writer, all []diagnosis.Node, moments []diagnosis.Moment, isRunning func(string, time.Time) bool,
	o TextOptions,
) error {
	width := o.Width
	if len(moments) == 0 {
		_, err := fmt.Fprintln(w, noEvents)
		return err
	}

	t := &timelineWriter{w: w, width: width, isRunning: isRunning, zone: o.Zone, zoneDoubt: o.ZoneDoubt}
	if diagnosis.AssumesZoneOf(nil, all) {
		t.zoneDoubt = timefmt.Assumed
	}
	for _, n := range all {
		t.nodes = append(t.nodes, n.Name)
	}

	t.columnWidth = min((width-stampWidth-2*len(all))/max(len(all), 1), 46)
	if t.columnWidth < minColumnWidth || len(all) == 0 {
		t.writeList(moments)
	} else {
		t.writeColumns(moments)
	}

	for _, note := range timelineNotes(all, moments) {
		writeHanging(w, "", note, width)
	}
	return nil
}

// timelineNotes says how far the times of the events can be trusted.
func timelineNotes(all []diagnosis.Node, moments []diagnosis.Moment) (notes []string) {
	var uncompared []string
	for _, n := range all {
		name := textutil.Escape(n.Name)
		if !n.ClockCompared() {
			uncompared = append(uncompared, name)
		}
		if n.HasEstimatedDates() {
			notes = append(notes, fmt.Sprintf("Times from %s are estimated, because its log has no dates.", name))
		} else if offset := time.Duration(n.ClockOffsetMS) * time.Millisecond; offset != 0 {
			notes = append(notes, fmt.Sprintf("Times from %s are corrected for a clock offset of %s.", name, offset))
		}
	}

	if diagnosis.AnyMerged(moments) {
		notes = append(notes, "An event that several nodes logged is shown once, at its earliest time.")
	}
	if len(uncompared) > 0 && len(all) > 1 {
		hosts := strings.Join(diagnosis.AllInSentence(all, uncompared), ", ")
		notes = append(notes, "Times are not corrected for clock skew on "+hosts+".")
	}
	return notes
}

// timelineWriter holds the state of Timeline while it writes.
type timelineWriter struct {
	w              io.Writer
	nodes          []string
	isRunning      func(node string, at time.Time) bool
	width          int
	columnWidth    int // of each node column, in cells
	zone           timefmt.Zone
	zoneDoubt      string // follows the name of the zone
	day, zoneLabel string // of the previous event
}

// writeDate writes the date of m if it differs from that of the previous event. It names the zone the first time, and
// when the clocks have changed.
func (t *timelineWriter) writeDate(m *diagnosis.Moment) {
	day, label := t.zone.Format(m.Time.Time, timefmt.Date), t.zone.Label(m.Time.Time)+t.zoneDoubt
	switch {
	case !summary.HasDate(m.Time):
		return
	case label != t.zoneLabel:
		fmt.Fprintln(t.w, day, label)
	case day != t.day:
		fmt.Fprintln(t.w, day)
	}
	t.day, t.zoneLabel = day, label
}

// stamp returns the time of m, padded to its column.
func (t *timelineWriter) stamp(m *diagnosis.Moment) string {
	if m.Time.IsZero() {
		return textutil.Pad("", stampWidth)
	}
	return t.zone.Format(m.Time.Time, timefmt.Milli)
}

func eventText(m *diagnosis.Moment) string {
	if m.Count > 1 {
		return fmt.Sprintf("%s (×%d)", m.What, m.Count)
	}
	return m.What
}

func (t *timelineWriter) writeList(moments []diagnosis.Moment) {
	for i := range moments {
		t.writeDate(&moments[i])
		t.writeFullWidthEvent(&moments[i])
	}
}

// writeFullWidthEvent writes an event across the full width.
func (t *timelineWriter) writeFullWidthEvent(m *diagnosis.Moment) {
	lead := t.stamp(m) + "  " + incidentMarks[m.Kind]
	text := eventText(m)

	unnamed := func(node string) bool { return !namesNode(text, node) }
	switch {
	case m.Node == "":
	case !m.IsIncident():
		text = m.Node + ": " + text
	case slices.ContainsFunc(strings.Split(m.Node, ", "), unnamed):
		text += " (" + m.Node + ")"
	}

	writeHanging(t.w, lead, textutil.Escape(text), t.width)
}

// namesNode reports whether a node's name is one of the words of text.
func namesNode(text, node string) bool {
	isSeparator := func(r rune) bool { return strings.ContainsRune(" ,;:()'", r) }
	return slices.Contains(strings.FieldsFunc(text, isSeparator), node)
}

func (t *timelineWriter) writeColumns(moments []diagnosis.Moment) {
	var head strings.Builder
	head.WriteString(textutil.Pad("TIME", stampWidth))
	for _, n := range textutil.ShortenDistinct(t.nodes, t.columnWidth) {
		head.WriteString("  " + textutil.Pad(n, t.columnWidth))
	}
	fmt.Fprintln(t.w, strings.TrimRight(head.String(), " "))

	for i := range moments {
		m := &moments[i]
		t.writeDate(m)

		at := map[string]bool{}
		for n := range strings.SplitSeq(m.Node, ", ") {
			at[n] = true
		}
		if m.IsIncident() || !slices.ContainsFunc(t.nodes, func(n string) bool { return at[n] }) {
			t.writeFullWidthEvent(m)
			continue
		}

		for i, text := range textutil.Wrap(textutil.Escape(eventText(m)), t.columnWidth) {
			line := textutil.Pad("", stampWidth)
			if i == 0 {
				line = t.stamp(m)
			}
			for _, n := range t.nodes {
				cell := "│"
				switch {
				case at[n]:
					cell = text
				case !t.isRunning(n, m.Time.Time):
					cell = ""
				}
				line += "  " + textutil.Pad(cell, t.columnWidth)
			}
			fmt.Fprintln(t.w, strings.TrimRight(line, " "))
		}
	}
}

// writeHanging writes text after lead, wrapped to width with a hanging indent.
func writeHanging(w io.Writer, lead, text string, width int) {
	for i, line := range textutil.Wrap(text, max(width-textutil.Width(lead), 24)) {
		if i == 1 {
			lead = textutil.Pad("", textutil.Width(lead))
		}
		fmt.Fprintln(w, lead+line)
	}
}
