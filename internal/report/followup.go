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
var followUpLabels = []struct {
	fate  diagnosis.FollowUpStatus
	mark  span
	label string
}{
	{diagnosis.StillPresent, span{"✘ ", red}, "still present"},
	{diagnosis.NewFinding, span{"✘ ", red}, "new"},
	{diagnosis.TooEarly, span{"? ", yellow}, "not enough data"},
	{diagnosis.Fixed, span{"✔ ", green}, "resolved"},
	{diagnosis.AlreadyResolved, span{"● ", yellow}, "already resolved"},
}

// FollowUp writes the current status of an earlier report's findings, for a terminal.
func FollowUp(w io.Writer, f *diagnosis.FollowUp, o TextOptions) error {
	p := newTermWriter(o)
	clock := summary.Clock{Days: f.Earlier.UTC().Format(time.DateOnly) != f.Until.UTC().Format(time.DateOnly)}
	all := append(append([]diagnosis.FollowUpFinding{}, f.Findings...), f.New...)
	var counts []string
	mark := span{"✔ ", green}
	for i := len(followUpLabels) - 1; i >= 0; i-- {
		n := 0
		for _, x := range all {
			if x.Status == followUpLabels[i].fate {
				n++
			}
		}
		if n > 0 {
			counts = append([]string{fmt.Sprintf("%d %s", n, followUpLabels[i].label)}, counts...)
			if followUpLabels[i].fate != diagnosis.AlreadyResolved {
				mark = followUpLabels[i].mark
			}
		}
	}
	if len(all) == 0 {
		counts = []string{"No problems in the earlier report, and no new ones"}
	}
	p.wrapped(mark, strings.Join(counts, ", "), mark.style)
	if !f.Earlier.IsZero() && !f.Until.IsZero() {
		p.wrapped(indentBy(2), fmt.Sprintf("The earlier report ends at %s and these logs end at %s.",
			clock.At(f.Earlier), clock.At(f.Until)), dim)
	}
	for _, kind := range followUpLabels {
		for _, x := range all {
			if x.Status == kind.fate {
				p.blank()
				p.followUpFinding(clock, kind.mark, kind.label, &x)
			}
		}
	}
	return p.flush(w, o)
}

// followUpFinding writes one finding and the log line that shows its current status.
func (tw *termWriter) followUpFinding(clock summary.Clock, mark span, label string, x *diagnosis.FollowUpFinding) {
	title := strings.ToUpper(label[:1]) + label[1:] + ": " + x.Title
	if len(x.Nodes) > 0 {
		title += " (" + strings.Join(x.Nodes, ", ") + ")"
	}
	tw.wrapped(mark, title, mark.style)
	if l := x.Line; l != nil {
		at := l.Time
		if x.Status == diagnosis.StillPresent && !l.Last.IsZero() {
			at = l.Last
		}
		lead := span{fmt.Sprintf("    %s:%d  %s  ", textutil.Escape(l.Source), l.Line, clock.At(at)), dim}
		if l.Label == "" || textutil.Width(lead.text) > tw.width/2 {
			tw.line(lead)
			lead = indentBy(6)
		}
		if l.Label != "" {
			tw.wrapped(lead, l.Label, plain)
		}
		if l.Text != "" {
			tw.wrapped(indentBy(6), "> "+textutil.Clip(textutil.Escape(ReadableMessage(l.Text)), 2*tw.width), dim)
		}
	}
	if x.Wait != "" {
		tw.wrapped(indentBy(4), x.Wait, plain)
	}
}
