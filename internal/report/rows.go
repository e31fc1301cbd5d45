package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

// Row is the answer to one of several tickets.
type Row struct {
	Name   string
	Result *diagnosis.Result
}

// urgency is the order of rows: what is wrong now first.
var urgency = map[summary.Mark]int{summary.Wrong: 0, summary.Unclear: 1, summary.Over: 2, summary.Well: 3}

// Rows writes a row for each ticket, the urgent ones first.
func Rows(w io.Writer, rows []Row, o TextOptions) error {
	if o.Width <= 0 {
		o.Width = 80
	}
	p := &page{width: max(o.Width, 40), prose: max(o.Width, 40), color: o.Color}
	type told struct {
		Row
		*summary.Answer
	}
	var all []told
	names, wrong := 0, 0
	for _, r := range rows {
		t := told{r, summary.Of(r.Result)}
		all = append(all, t)
		names = max(names, Width(Safe(r.Name)))
		if t.Mark == summary.Wrong {
			wrong++
		}
	}
	names = min(names, p.width/3)
	slices.SortStableFunc(all, func(a, b told) int { return cmp.Compare(urgency[a.Mark], urgency[b.Mark]) })
	p.line(span{fmt.Sprintf("%d tickets, %d with something wrong now", len(rows), wrong), bold})
	p.blank()
	for _, t := range all {
		says, aside := t.Head, t.Aside
		if len(t.List) > 0 {
			says, aside = t.List[0].Says, fmt.Sprintf("and %d more", len(t.List)-1)
		}
		if aside != "" {
			says += " · " + aside
		}
		mark := marks[t.Mark]
		p.para(span{mark.text + pad(Clip(Safe(t.Name), names), names) + "  ", mark.style}, says, plain)
	}
	p.blank()
	p.para(in(0), "zlog TICKET tells all of one.", dim)
	if o.ASCII {
		_, err := inASCII.WriteString(w, p.buf.String())
		return err
	}
	_, err := w.Write(p.buf.Bytes())
	return err
}
