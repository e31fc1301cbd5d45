package report

import (
	"fmt"
	"io"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

// TextOptions say how a report for people is laid out. The zero value is 80 columns without colour.
type TextOptions struct {
	Width   int  // cells of a line; 80 if it is not set, at least 40
	Color   bool // use the 16 colours of the terminal
	Quiet   bool // the headline alone
	Verbose bool // all evidence, all lists, whole messages
	ASCII   bool // no sign of zlog's own is beyond ASCII

	Second string // the command that tells of the second finding alone; "" for none
}

// Text writes a report for people: the answer first, then why, what to do, and what was read. Nothing is written
// before all is laid out. Commands are never broken, so that they can be copied; all else fits the width.
func Text(w io.Writer, r *diagnosis.Result, o TextOptions) error {
	if o.Width <= 0 {
		o.Width = 80
	}
	o.Width = max(o.Width, 40)
	t := &text{page: page{width: o.Width, prose: 100, color: o.Color}, r: r, o: o, pl: newPlaces(r)}
	if o.Quiet {
		t.prose = t.width // a line, if there is room
	}
	a := summary.Of(r)
	t.first(a)
	if !o.Quiet && (a.Mark != summary.Well || a.Finding != nil || o.Verbose) {
		t.body(a)
	}
	if o.ASCII {
		_, err := inASCII.WriteString(w, t.buf.String())
		return err
	}
	_, err := w.Write(t.buf.Bytes())
	return err
}

// inASCII puts signs of the same width in the place of zlog's own.
var inASCII = strings.NewReplacer("✔", "+", "✘", "x", "●", "o", "·", "-", "×", "x", "…", "~", "→", ">", "–", "-", "’", "'", "“", `"`, "”", `"`, "│", "|")

// text is one report being laid out.
type text struct {
	page
	r  *diagnosis.Result
	o  TextOptions
	pl *places
}

// roots gives the root causes, and what the first page is about before all others.
func (t *text) roots(a *summary.Answer) []*diagnosis.Diagnosis {
	var out []*diagnosis.Diagnosis
	for _, d := range summary.Findings(t.r) {
		if d.Role == diagnosis.RootCause || d == a.Finding {
			out = append(out, d)
		}
	}
	if len(out) == 0 && a.Finding != nil { // nothing is wrong, and yet there is something to do
		out = append(out, a.Finding)
	}
	return out
}

// body is all below the first page.
func (t *text) body(a *summary.Answer) {
	t.story()
	roots := t.roots(a)
	for i, d := range roots {
		if len(roots) > 1 {
			t.another(i+1, len(roots), d)
		}
		t.why(d)
		t.toDo(d)
		t.confirm(d)
		t.rivals(d)
		t.prevention(d)
		t.references(d)
		t.followed(d)
	}
	t.others(roots)
	t.transients(roots)
	t.unexplained()
	t.harmless()
	t.notAssessable()
	t.unrecognised()
	t.wanted()
	t.read()
}

// story tells what happened, in time order.
func (t *text) story() {
	if len(t.r.Story) == 0 {
		return
	}
	t.head("WHAT HAPPENED", t.pl.date)
	node := 0
	for _, m := range t.r.Story {
		node = max(node, Width(Safe(m.Node)))
	}
	node = min(node, 20)
	for _, m := range t.r.Story {
		what := m.What
		if m.Count > 1 {
			what += fmt.Sprintf(" ×%d", m.Count)
		}
		if m.Source != "" {
			what += " (" + t.pl.at(m.Source, m.Line) + ")"
		}
		lead := "  " + pad(t.pl.time(m.Time), t.pl.layout) + "  "
		if node > 0 {
			lead += pad(Clip(Safe(m.Node), node), node) + "  "
		}
		if t.width-Width(lead) < 24 {
			t.line(span{Clip(lead, t.width), dim})
			lead = "    "
		}
		t.para(span{lead, dim}, what, plain)
	}
	if t.r.Untold > 0 {
		t.line(in(2), span{fmt.Sprintf("%s between these: zlog timeline", count(t.r.Untold, "more moment", "more moments")), dim})
	}
}

// more says how many entries were left out.
func (t *text) more(n int) { t.line(in(2), span{fmt.Sprintf("… %d more (--verbose)", n), dim}) }
