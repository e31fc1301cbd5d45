package report

import (
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/report/summary"
)

// maxClueWidth keeps a rare line, which may be unrelated, to about three rows.
const maxClueWidth = 180

// turns writes the account of an outage, if there is one.
func (tw *termWriter) turns(rows []summary.TurnRow) {
	if len(rows) > 0 {
		tw.heading(summary.TurnsTitle, "")
	}
	for _, row := range rows {
		style := plain
		if row.IsBroken {
			style = red
		}
		tw.wrapped(span{"  " + row.At + "  ", style}, row.What, style)
	}
}

// briefTurns returns the account of the default answer: its turns and some rare lines, in order of time.
func (t *textReport) briefTurns(a *summary.Answer, clues []summary.EvidenceLine) []summary.TurnRow {
	rows := a.TurnsBelowHeadline()
	clock := t.cite.Clock
	isDated := func(row summary.TurnRow) bool {
		day := clock.Date(row.Time)
		return day == clock.Date(rows[0].Time) && strings.Contains(a.Subtitle, " "+day)
	}

	for _, l := range clues {
		q := t.briefQuote(l, clock)
		text := strings.ReplaceAll(q.Message.WithFieldsMentionedIn(a.QuoteContext()), "\n", " ")
		what := t.cite.ShortLocation(q.Source, q.Line, q.Node) + ": " +
			q.Annotate(summary.FitQuote(text, q.Phrase, maxClueWidth))
		rows = append(rows, summary.TurnRow{Time: q.Time, At: q.At, What: what})
	}
	slices.SortStableFunc(rows, func(x, y summary.TurnRow) int { return x.Time.Compare(y.Time.Time) })

	if !a.HasPhases() && generic.Every(rows, isDated) { // the status line already shows the day
		for i := range rows {
			rows[i].At = strings.Replace(rows[i].At, clock.Date(rows[i].Time)+" ", "", 1)
		}
	}
	return rows
}
