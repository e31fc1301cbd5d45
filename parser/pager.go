package parser

import (
	"bytes"
	"slices"
)

// CutByPager is listed in diagnosis.Source.Lost if a pager has cut off some of a source's lines.
const CutByPager = "a pager cut off lines"

// notePagerCut records a loss if line, a record or a collector's line, ends in a pager's mark:
//
//	Feb 02 04:10:07 kiosk ziti-edge-tunnel[901]: (901)[        0.031]   ERROR ziti-edge-tunnel:utils.c:31 run_comm>
func (a *recordAssembler) notePagerCut(line []byte) {
	line = trimTrailingSpace(line)
	if !endsInPagerMark(line) || slices.Contains(a.source.Lost, CutByPager) {
		return
	}

	isLogLine := a.wrapper != wrapNone || bytes.HasPrefix(line, []byte(`{"`)) ||
		a.classifier.classify(line).kind == kindText
	if isLogLine { // rather than a shell's prompt
		a.source.Lost = append(a.source.Lost, CutByPager)
	}
}

// endsInPagerMark reports whether line is as wide as a window, and ends in a ">" that is no arrow or operator, and
// closes no bracket, as in <nil>. A cut after a space looks like an operator, so it takes another line to reveal it.
func endsInPagerMark(line []byte) bool {
	text, hasMark := bytes.CutSuffix(line, []byte(">"))
	if !hasMark || bytes.HasSuffix(text, []byte("-")) || bytes.HasSuffix(text, []byte("=")) ||
		bytes.HasSuffix(text, []byte(" ")) {
		return false
	}
	if width := countColumns(line); width < minTerminalWidth || width > maxTerminalWidth {
		return false
	}
	closing := bytes.Count(line, []byte(">")) - bytes.Count(line, []byte("->"))
	return closing > bytes.Count(line, []byte("<"))
}
