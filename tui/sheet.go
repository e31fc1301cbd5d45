package tui

import "strings"

// labeledText lays out paragraphs with labels in the left margin.
type sheet struct {
	m     *Model
	w     int
	ind   int // width of the label margin
	lines []string
}

// minInlineLabelWidth is the screen width below which labels go above their text instead of beside it.
const narrow = 48

// addParagraph wraps text and adds it with the given label. Empty text is skipped.
func (s *sheet) para(label, text string, style func(...string) string) {
	if text == "" {
		return
	}
	ind := s.ind
	if s.w < narrow {
		if ind = 1; label != "" {
			s.lines = append(s.lines, s.m.st.accent.Render(" "+label))
			label = ""
		}
	}
	for _, part := range cleanLines(text) {
		for _, l := range wrap(part, min(s.w-ind-1, 110)) {
			s.lines = append(s.lines, s.m.st.accent.Render(fit(" "+label, ind))+style(l))
			label = ""
		}
	}
}

func (m *Model) titles(ids []string) string {
	var out []string
	for _, id := range ids {
		t := id
		for i := range m.result.Diagnoses {
			if m.result.Diagnoses[i].ID == id {
				t = m.result.Diagnoses[i].Title
			}
		}
		out = append(out, t)
	}
	return strings.Join(out, "; ")
}
