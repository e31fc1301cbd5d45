package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// Ticket is the result for one of several support tickets.
type Ticket struct {
	Name   string
	Result *diagnosis.Result
}

// statusOrder sorts current problems first.
var statusOrder = map[summary.Status]int{summary.StatusProblem: 0, summary.StatusInconclusive: 1,
	summary.StatusResolved: 2, summary.StatusHealthy: 3}

// Tickets writes a one-line summary of each ticket, most urgent first.
func Tickets(w io.Writer, rows []Ticket, o TextOptions) error {
	tw := newTermWriter(o)
	tw.proseWidth = tw.width

	type summarized struct {
		Ticket
		*summary.Answer
	}
	var all []summarized
	nameWidth, problems := 0, 0
	for _, r := range rows {
		t := summarized{r, summary.ForResult(r.Result.In(o.Zone).ForPeople())}
		all = append(all, t)
		nameWidth = max(nameWidth, textutil.Width(textutil.Escape(r.Name)))
		if t.Status == summary.StatusProblem {
			problems++
		}
	}
	nameWidth = min(nameWidth, tw.width/3)
	slices.SortStableFunc(all, func(a, b summarized) int {
		return cmp.Compare(statusOrder[a.Status], statusOrder[b.Status])
	})

	tw.line(span{fmt.Sprintf("%d tickets, %d with a current problem", len(rows), problems), bold})
	tw.blank()
	for _, t := range all {
		text, subtitle := t.Headline, t.Subtitle
		if t.Status == summary.StatusProblem && len(t.Rows) > 1 {
			subtitle += " · " + textutil.Count(len(t.Rows)-1, "other finding", "other findings")
		}
		if subtitle != "" {
			text += " · " + subtitle
		}

		mark := statusSymbols[t.Status]
		tw.wrapped(span{mark.text + textutil.Pad(textutil.Clip(textutil.Escape(t.Name), nameWidth), nameWidth) + "  ",
			mark.style}, text, plain)
	}

	tw.blank()
	tw.wrapped(indentBy(0), "Run zlog TICKET for the details of one.", dim)
	return tw.flush(w, o)
}
