package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
	"zlog/internal/textutil"
)

// Ticket is the result for one of several support tickets.
type Row struct {
	Name   string
	Result *diagnosis.Result
}

// statusOrder sorts current problems first.
var urgency = map[summary.Mark]int{summary.Wrong: 0, summary.Unclear: 1, summary.Over: 2, summary.Well: 3}

// Tickets writes a one-line summary of each ticket, most urgent first.
func Rows(w io.Writer, rows []Row, o TextOptions) error {
	p := newPage(o)
	p.prose = p.width
	type told struct {
		Row
		*summary.Answer
	}
	var all []told
	names, wrong := 0, 0
	for _, r := range rows {
		t := told{r, summary.Of(r.Result)}
		all = append(all, t)
		names = max(names, textutil.Width(textutil.Escape(r.Name)))
		if t.Mark == summary.Wrong {
			wrong++
		}
	}
	names = min(names, p.width/3)
	slices.SortStableFunc(all, func(a, b told) int { return cmp.Compare(urgency[a.Mark], urgency[b.Mark]) })
	p.line(span{fmt.Sprintf("%d tickets, %d with a current problem", len(rows), wrong), bold})
	p.blank()
	for _, t := range all {
		says, aside := t.Head, t.Aside
		if t.Mark == summary.Wrong && len(t.List) > 1 {
			aside += " · " + count(len(t.List)-1, "other finding", "other findings")
		}
		if aside != "" {
			says += " · " + aside
		}
		mark := marks[t.Mark]
		p.para(span{mark.text + textutil.Pad(textutil.Clip(textutil.Escape(t.Name), names), names) + "  ", mark.style}, says, plain)
	}
	p.blank()
	p.para(in(0), "Run zlog TICKET for the details of one.", dim)
	return p.flush(w, o)
}
