package report

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

// firstPage is how many lines of a terminal of 24 the answer may take: a pager keeps one for itself.
const firstPage = 23

// first writes the answer so that a terminal of 80 columns and 24 lines shows all of it: what is wrong, why, the lines that
// prove it, and the first thing to do. The proof gets the room that the rest leaves.
func (t *text) first(a *summary.Answer) {
	if t.o.Quiet {
		t.quiet(a)
		return
	}
	t.headline(a.Mark, a.Head, a.Aside)
	t.notes(slices.Concat(a.Hidden, a.Notes))
	t.list(a)
	if a.Why != "" {
		t.blank()
		t.para(in(2), a.Why, plain)
	}
	t.errors(a)
	then := &text{page: page{width: t.width, prose: t.prose, color: t.color, filled: true}, r: t.r, o: t.o, pl: t.pl}
	then.start(a)
	then.notes(a.Doubts)
	if len(a.List) > 1 && t.o.Second != "" {
		then.blank()
		says, command := "  The second one alone: ", Safe(t.o.Second)
		if Width(says+command) > t.width { // a command is copied whole: it has a line of its own
			then.line(span{says, dim})
			says = "      "
		}
		then.line(span{says, dim}, span{command, dim})
	}
	t.proof(a, firstPage-t.lines()-then.lines())
	t.buf.Write(then.buf.Bytes())
}

// lines counts what is written so far.
func (p *page) lines() int { return strings.Count(p.buf.String(), "\n") }

// marks are how things stand, at a glance.
var marks = map[summary.Mark]span{summary.Wrong: {"✘ ", red}, summary.Over: {"● ", yellow}, summary.Unclear: {"? ", yellow}, summary.Well: {"✔ ", green}}

// headline says what is wrong, and at the end of the line where and since when, if there is room for it.
func (t *text) headline(m summary.Mark, head, aside string) {
	mark := marks[m]
	head, aside = Safe(head), Safe(aside)
	if gap := min(t.width, t.prose) - 2 - Width(head) - Width(aside); aside != "" && gap >= 2 {
		t.line(mark, span{head, mark.style}, span{strings.Repeat(" ", gap), plain}, span{aside, dim})
		return
	}
	t.para(mark, head, mark.style)
	if aside != "" {
		t.para(in(2), aside, dim)
	}
}

// quiet writes the headline alone, as one sentence.
func (t *text) quiet(a *summary.Answer) {
	head, aside := a.Head, a.Aside
	if len(a.List) > 0 {
		head, aside = a.List[0].Says, fmt.Sprintf("and %d more", len(a.List)-1)
	}
	if aside != "" {
		head += " (" + aside + ")"
	}
	t.para(marks[a.Mark], head, marks[a.Mark].style)
	notes := a.Hidden
	if a.Mark == summary.Well {
		notes = slices.Concat(a.Hidden, a.Doubts)
	}
	for _, n := range notes {
		t.para(in(2), n, plain)
	}
}

// notes says right under the headline what makes the answer weaker.
func (t *text) notes(notes []string) {
	if len(notes) > 0 {
		t.blank()
	}
	for i, n := range notes {
		if i == 4 && len(notes) > 5 && !t.o.Verbose {
			t.para(in(2), fmt.Sprintf("… and %d more such notes (--verbose).", len(notes)-i), dim)
			break
		}
		t.para(in(2), n, plain)
	}
}

// mostRows is how many findings the first page lists.
const mostRows = 6

// list gives a line to each finding, if there are several.
func (t *text) list(a *summary.Answer) {
	if len(a.List) == 0 {
		return
	}
	t.blank()
	when := 0
	for _, r := range a.List {
		when = max(when, Width(r.When))
	}
	for i, r := range a.List {
		if i == mostRows && len(a.List) > mostRows+1 {
			t.para(in(2), fmt.Sprintf("… and %d more, below", len(a.List)-i), dim)
			break
		}
		lead := "  " + marks[r.Mark].text + pad(r.When, when) + "  "
		t.para(span{lead, marks[r.Mark].style}, r.Says, plain)
	}
}

// errors lists the lines that keep a result from being healthy.
func (t *text) errors(a *summary.Answer) {
	if len(a.Unknown) == 0 {
		return
	}
	t.blank()
	for i, u := range a.Unknown {
		if i == mostRows && len(a.Unknown) > mostRows+1 {
			t.para(in(2), fmt.Sprintf("… and %d more kinds, below", len(a.Unknown)-i), dim)
			break
		}
		lead := fmt.Sprintf("  ×%-4s ", thousands(int64(u.Count)))
		at := "  " + t.pl.at(u.Source, u.Line)
		t.line(span{lead, yellow}, span{pad(Clip(Safe(Message(u.Text)), t.width-Width(lead)-Width(at)), t.width-Width(lead)-Width(at)), plain}, span{at, dim})
	}
}

// proof lists lines of the log, as many as there is room for, and never fewer than two.
func (t *text) proof(a *summary.Answer, room int) {
	if len(a.Proof) == 0 {
		return
	}
	t.blank()
	at := func(l summary.Line) string {
		if l.Source == "" {
			return ""
		}
		return Safe(t.pl.at(l.Source, l.Line))
	}
	places, when := 0, 0
	for _, l := range a.Proof {
		places, when = max(places, Width(at(l))), max(when, Width(a.Clock.At(l.Time)))
	}
	places = min(places, t.width/3)
	var rows []proofRow
	for _, most := range proofLines {
		rows = rows[:0]
		for _, l := range a.Proof {
			lead := "  " + pad(clipLeft(at(l), places), places) + "  "
			if when > 0 {
				lead += pad(a.Clock.At(l.Time), when) + "  "
			}
			rows = append(rows, t.proofRow(&l, lead, most))
		}
		if most < proofLines[0] {
			rows = fitting(rows, room-1)
		}
		if linesOf(rows) < room || most == proofLines[1] && len(rows) > 2 {
			break
		}
	}
	for _, row := range rows {
		t.buf.Write(row.buf.Bytes())
	}
}

// proofLines is how many lines a row of proof may take, if there is room for that: the reason mostly stands at the end of what a program
// writes.
var proofLines = []int{5, 2, 1}

// proofRow is a row of proof as it is written.
type proofRow struct {
	page
	tells int
}

func (t *text) proofRow(l *summary.Line, lead string, most int) proofRow {
	row := proofRow{tells: l.Tells, page: page{width: t.width, prose: t.width, color: t.color}}
	if t.width-Width(lead) < 24 {
		row.line(span{lead, dim})
		lead = "    "
	}
	room := t.width - Width(lead)
	says := wrap(Safe(t.pl.proof(l)), room)
	if len(says) > most {
		times := ""
		if l.Count > 1 {
			times = fmt.Sprintf(", %s times", thousands(int64(l.Count)))
		}
		says = append(says[:most-1], Clip(strings.Join(says[most-1:], " "), room-Width(times))+times)
	}
	for _, s := range says {
		row.line(span{lead, dim}, span{s, plain})
		lead = strings.Repeat(" ", Width(lead))
	}
	return row
}

func linesOf(rows []proofRow) int {
	n := 0
	for i := range rows {
		n += rows[i].lines()
	}
	return n
}

// fitting leaves out rows that tell least until the others take at most so many lines, or two are left.
func fitting(rows []proofRow, most int) []proofRow {
	for len(rows) > 2 && linesOf(rows) > most {
		least := 0
		for i := range rows {
			if rows[i].tells <= rows[least].tells {
				least = i
			}
		}
		rows = slices.Delete(rows, least, least+1)
	}
	return rows
}

// start says what to do first, and how much there is to do after it.
func (t *text) start(a *summary.Answer) {
	if a.Prevent != "" {
		t.blank()
		t.para(in(2), "To keep it from coming back: "+a.Prevent, plain)
	}
	switch {
	case a.First != nil:
		t.blank()
		t.do(a.Lead(), a.First)
		if a.More > 0 {
			t.line(in(2), span{fmt.Sprintf("Then %s, below.", count(a.More, "more step", "more steps")), plain})
		}
	case a.Mark == summary.Unclear && len(a.Unknown) > 0:
		t.blank()
		t.para(in(2), "Are they known? https://github.com/openziti/ziti/issues", plain)
	}
}

// do writes the first step with its machine and its danger.
func (t *text) do(lead string, st *diagnosis.Step) {
	do := st.Do
	if of := st.Releases(); of != "" {
		do += " (" + of + ")"
	}
	t.para(in(2), lead+": "+do, bold)
	if st.Danger != "" {
		t.para(span{"  DANGER: ", red}, sentence(st.Danger), plain)
	}
	t.commandAt(6, st.Command)
}
