package report

import (
	"io"
	"strings"

	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// TextOptions control a text report. The zero value is 80 columns without color.
type TextOptions struct {
	Width    int  // columns; 80 if unset, and at least 40
	Color    bool // use the terminal's 16 colors
	Quiet    bool // print only the headline
	Verbose  bool // add the full procedure, more evidence, the reasoning and the timeline of the leading incident
	Complete bool // with Verbose, leave out nothing
	ASCII    bool // use only ASCII symbols

	Arguments string // those that give the same logs to another command, quoted for a shell; may be empty

	Zone      timefmt.Zone // of the times
	ZoneDoubt string       // for States, which has no result; see summary.ZoneDoubt
}

// Text writes the result for a terminal. Commands are never wrapped, so that they can be copied; everything else fits
// the width.
func Text(w io.Writer, r *diagnosis.Result, o TextOptions) error {
	r = r.In(o.Zone).ForPeople()
	t := newTextReport(r, o)
	a := summary.ForResult(r)
	hasIncident := a.Status == summary.StatusProblem || a.Status == summary.StatusResolved

	switch {
	case o.Quiet:
		t.proseWidth = t.width
		t.headlineOnly(a)
	case o.Verbose && !o.Complete && hasIncident:
		t.writeLeadingIncident(a)
	case o.Verbose: // without an incident, the lists of messages are the answer
		t.writeEverything(a)
	default:
		t.writeDefaultOutput(a)
	}
	return t.flush(w, o)
}

// textReport is a text report under construction.
type textReport struct {
	termWriter
	r    *diagnosis.Result
	o    TextOptions
	cite *summary.Citer

	causedBy summary.CausedBy       // set for verbose output
	quoted   []summary.EvidenceLine // the evidence that the default output had room for
	zoneRows int                    // what naming the zone adds to the status line; it displaces nothing
}

// newTermWriter returns an empty termWriter. Paragraphs are limited to 100 columns, beyond which they are hard to read.
func newTermWriter(o TextOptions) termWriter {
	if o.Width <= 0 {
		o.Width = 80
	}
	return termWriter{width: max(o.Width, 40), proseWidth: 100, color: o.Color}
}

// flush writes the buffered text to w.
func (tw *termWriter) flush(w io.Writer, o TextOptions) error {
	if o.ASCII {
		_, err := asciiReplacer.WriteString(w, tw.buf.String())
		return err
	}
	_, err := w.Write(tw.buf.Bytes())
	return err
}

// asciiReplacer replaces zlog's symbols with ASCII characters of the same width.
var asciiReplacer = strings.NewReplacer("✔", "+", "✘", "x", "●", "o", "·", "-", "×", "x", "≥", ">", "…", "~",
	"→", ">", "←", "<", "–", "-",
	"’", "'", "“", `"`, "”", `"`, "│", "|")
