package tui

import (
	"strings"

	"zlog/internal/base/textutil"

	tea "github.com/charmbracelet/bubbletea"
)

// A receipt is a dialog that says where a ticket was saved, and what to review before sharing it.
type receipt struct {
	scroll
	saved, level, notes string
}

// handleKey closes the receipt. It can appear at any time, so most keys also have their usual effect.
func (r *receipt) handleKey(m *Model, k tea.KeyMsg) tea.Cmd {
	rows := map[string]int{"j": 1, "down": 1, "pgdown": r.h, "k": -1, "up": -1, "pgup": -r.h}[k.String()]
	if rows != 0 && r.n > r.h {
		r.move(rows)
		return nil
	}

	m.dialog = nil
	if k.Type == tea.KeyEsc {
		return nil
	}
	return m.handleKey(k)
}

func (r *receipt) draw(m *Model) []string {
	var lines []string
	for _, l := range textutil.WrapVerbatim(sanitize(r.saved), m.w) {
		lines = append(lines, m.styles.good.Render(l))
	}
	for note := range strings.Lines(r.notes) {
		indent := note[:len(note)-len(strings.TrimLeft(note, " "))]
		for _, l := range textutil.WrapVerbatim(sanitize(strings.TrimSpace(note)), m.w-len(indent)) {
			lines = append(lines, indent+l)
		}
	}

	r.resize(len(lines), min(len(lines), m.h/2))
	keys := m.keyHint("Esc", "close")
	if r.n > r.h {
		keys += m.keyHint("↑/↓", "scroll ("+plural(r.n-r.h-r.top, "more line")+")")
	}
	out := []string{m.heading("Review before sharing", "redaction: "+r.level, m.w)}
	return append(append(out, lines[r.top:r.top+r.h]...), keys)
}
