package report

import (
	"io"

	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// TimelineMarkdown writes events as a table for a postmortem. The notes below it are about the clocks of nodes. With
// o.Verbose, the sources of r follow.
func TimelineMarkdown(
	w io.Writer, r *diagnosis.Result, nodes []diagnosis.Node, moments []diagnosis.Moment, o TextOptions,
) error {
	m := &markdownBuilder{}
	if len(moments) == 0 {
		m.writeParagraphs(noEvents)
	} else {
		m.printf("| Time | Node | Event |\n| --- | --- | --- |\n")
		for i := range moments {
			e := &moments[i]
			m.printf("| %s ", fullTime(e.Time, o))
			m.writeRow(sanitize(e.Node), incidentMarks[e.Kind]+sanitize(eventText(e)))
		}
		m.printf("\n")
		m.writeLogText(timelineNotes(nodes, moments)...)
	}

	if o.Verbose {
		m.writeTable(summary.NewCiter(sanitizeResult(r)).SourceTable())
	}
	_, err := io.WriteString(w, m.b.String())
	return err
}

// fullTime returns t with its date and zone, if it has a date, so that a row can be quoted on its own.
func fullTime(t diagnosis.Time, o TextOptions) string {
	switch {
	case t.IsZero():
		return ""
	case !summary.HasDate(t):
		return o.Zone.Format(t.Time, timefmt.Milli)
	}
	return o.Zone.Format(t.Time, timefmt.Date+" "+timefmt.Milli) + " " + o.Zone.Label(t.Time) + o.ZoneDoubt
}
