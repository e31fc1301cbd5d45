package report

import (
	"fmt"
	"io"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
	"zlog/internal/textutil"
)

// followUpLabels holds the symbol and label of each follow-up status, in output order.
var fates = []struct {
	fate diagnosis.Fate
	mark span
	says string
}{
	{diagnosis.StillThere, span{"✘ ", red}, "still present"},
	{diagnosis.IsNew, span{"✘ ", red}, "new"},
	{diagnosis.TooEarly, span{"? ", yellow}, "not enough data"},
	{diagnosis.Mended, span{"✔ ", green}, "resolved"},
	{diagnosis.WasOver, span{"● ", yellow}, "already resolved"},
}

// FollowUp writes the current status of an earlier report's findings, for a terminal.
func FollowUp(w io.Writer, f *diagnosis.FollowUp, o TextOptions) error {
	p := newPage(o)
	clock := summary.Clock{Days: f.Earlier.UTC().Format(time.DateOnly) != f.Until.UTC().Format(time.DateOnly)}
	all := append(append([]diagnosis.Outcome{}, f.Findings...), f.New...)
	var counts []string
	mark := span{"✔ ", green}
	for i := len(fates) - 1; i >= 0; i-- {
		n := 0
		for _, x := range all {
			if x.Fate == fates[i].fate {
				n++
			}
		}
		if n > 0 {
			counts = append([]string{fmt.Sprintf("%d %s", n, fates[i].says)}, counts...)
			if fates[i].fate != diagnosis.WasOver {
				mark = fates[i].mark
			}
		}
	}
	if len(all) == 0 {
		counts = []string{"No problems in the earlier report, and no new ones"}
	}
	p.para(mark, strings.Join(counts, ", "), mark.style)
	p.para(in(2), fmt.Sprintf("The earlier report ends at %s and these logs end at %s.", clock.At(f.Earlier), clock.At(f.Until)), dim)
	for _, kind := range fates {
		for _, x := range all {
			if x.Fate == kind.fate {
				p.blank()
				p.outcome(clock, kind.mark, kind.says, &x)
			}
		}
	}
	return p.flush(w, o)
}

// followUpFinding writes one finding and the log line that shows its current status.
func (p *page) outcome(clock summary.Clock, mark span, says string, x *diagnosis.Outcome) {
	title := strings.ToUpper(says[:1]) + says[1:] + ": " + x.Title
	if len(x.Nodes) > 0 {
		title += " (" + strings.Join(x.Nodes, ", ") + ")"
	}
	p.para(mark, title, mark.style)
	if l := x.Line; l != nil {
		at := l.Time
		if x.Fate == diagnosis.StillThere && !l.Last.IsZero() {
			at = l.Last
		}
		lead := span{fmt.Sprintf("    %s:%d  %s  ", textutil.Escape(l.Source), l.Line, clock.At(at)), dim}
		if textutil.Width(lead.text) > p.width/2 {
			p.line(lead)
			lead = in(6)
		}
		p.para(lead, l.Says, plain)
		if l.Text != "" {
			p.para(in(6), "> "+textutil.Clip(textutil.Escape(Message(l.Text)), 2*p.width), dim)
		}
	}
	if x.Wait != "" {
		p.para(in(4), x.Wait, plain)
	}
}
