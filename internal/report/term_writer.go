package report

import (
	"bytes"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// style holds SGR codes. Only the 16 basic colors are used, so that the terminal's theme applies. A style never carries
// information that the text does not.
type style string

const (
	plain  style = ""
	bold   style = "1"
	dim    style = "2"
	red    style = "1;31"
	yellow style = "1;33"
	green  style = "1;32"
	cyan   style = "36"
)

// span is a piece of text in one style.
type span struct {
	text  string
	style style
}

// termWriter buffers styled text for a terminal. Its line method escapes everything, so that log text cannot inject
// control sequences.
type termWriter struct {
	buf        bytes.Buffer
	width      int  // in cells
	proseWidth int  // maximum width of a paragraph
	color      bool // emit SGR codes
	started    bool // at least one line has been written

	lastNote    string // of a section; it is not repeated
	lastPreface string // likewise
}

// line writes one line of spans. It does not wrap.
func (tw *termWriter) line(spans ...span) {
	for len(spans) > 0 && strings.TrimSpace(spans[len(spans)-1].text) == "" {
		spans = spans[:len(spans)-1]
	}

	for i, s := range spans {
		t := textutil.Escape(s.text)
		if i == len(spans)-1 {
			t = strings.TrimRight(t, " ")
		}
		if tw.color && s.style != plain {
			tw.buf.WriteString("\x1b[" + string(s.style) + "m" + t + "\x1b[0m")
		} else {
			tw.buf.WriteString(t)
		}
	}

	tw.buf.WriteByte('\n')
	tw.started = true
}

// blank writes an empty line, unless nothing has been written yet.
func (tw *termWriter) blank() {
	if tw.started {
		tw.buf.WriteByte('\n')
	}
}

// heading starts a section with an empty line, its name and an optional note.
func (tw *termWriter) heading(name string, note string) {
	tw.blank()
	if note == "" {
		tw.line(span{name, bold})
		return
	}

	note = textutil.Escape(note)
	if textutil.Width(name)+2+textutil.Width(note) > tw.width {
		tw.line(span{name, bold})
		tw.wrapped(indentBy(2), note, dim)
		return
	}
	tw.line(span{name, bold}, span{"  " + note, dim})
}

// wrapped writes text after lead, wrapped with a hanging indent as wide as lead.
func (tw *termWriter) wrapped(lead span, text string, st style) {
	lead.text = textutil.Escape(lead.text)
	indent := textutil.Width(lead.text)
	for i, l := range textutil.Wrap(textutil.Escape(text), min(tw.proseWidth, tw.width)-indent) {
		if i > 0 {
			lead = span{strings.Repeat(" ", indent), plain}
		}
		tw.line(lead, span{l, st})
	}
}

// indentBy returns a span of n spaces.
func indentBy(n int) span { return span{strings.Repeat(" ", n), plain} }

// severitySymbol returns the symbol and style for a severity.
func severitySymbol(s diagnosis.Severity) (string, style) {
	switch s {
	case diagnosis.Critical, diagnosis.Error:
		return "✘", red
	case diagnosis.Warning:
		return "!", yellow
	}
	return "·", plain
}
