package tui

import "zlog/internal/base/textutil"

// labeledText lays out paragraphs with labels in the left margin.
type labeledText struct {
	m      *Model
	w      int
	indent int // width of the label margin
	lines  []string
}

// minInlineLabelWidth is the screen width below which labels go above their text instead of beside it.
const minInlineLabelWidth = 48

// addParagraph wraps text and adds it with the given label. Empty text is skipped.
func (t *labeledText) addParagraph(label, text string, style func(...string) string) {
	if text == "" {
		return
	}

	indent := t.indent
	if t.w < minInlineLabelWidth {
		indent = 1
		if label != "" {
			t.lines = append(t.lines, t.m.styles.accent.Render(" "+label))
			label = ""
		}
	}

	for _, part := range sanitizeLines(text) {
		for _, l := range textutil.WrapVerbatim(part, min(t.w-indent-1, 110)) {
			t.lines = append(t.lines, t.m.styles.accent.Render(fitWidth(" "+label, indent))+style(l))
			label = ""
		}
	}
}
