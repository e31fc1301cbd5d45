package tui

import (
	"bufio"
	"io"
	"strings"

	tea "github.com/charmbracelet/bubbletea"
)

// save writes the current view to a new file and reports its path. The Log page saves the raw lines that pass the
// filter, the Answer page saves Markdown, and other pages save their text.
func (m *Model) save() tea.Cmd {
	dir := m.opt.Dir
	if !onPage(viewLog)(m) {
		texts, ext := m.page().rowTexts(m), ".txt"
		if d := m.answer.finding; onPage(viewAnswer)(m) && d != nil {
			texts, ext = strings.Split(m.markdown(d), "\n"), ".md"
		}
		if len(texts) == 0 {
			return m.notifyError("nothing to save here")
		}
		return func() tea.Msg {
			name, err := writeNewFile(dir, "zlog-view", ext, func(w io.Writer) error { return writeLines(w, texts) })
			return savedNote("unredacted view", name, err)
		}
	}
	n, log := m.opt.Log.Len(), m.opt.Log
	if m.log.rowCount(m) == 0 {
		return m.notifyError("nothing to save here")
	}
	var ids []uint32 // nil if there is no filter
	if m.log.query != nil {
		ids, n = m.log.filterJob.ids, len(m.log.filterJob.ids) // with the repeats that are folded
	}
	return whileSaving(nil, func() tea.Msg {
		name, err := writeNewFile(dir, "zlog-view", ".log", func(w io.Writer) error {
			b := bufio.NewWriterSize(w, 1<<20)
			for at := 0; at < n; at += 256 {
				part := make([]uint32, 0, 256)
				for i := at; i < min(at+256, n); i++ {
					if ids != nil {
						part = append(part, ids[i])
					} else {
						part = append(part, log.At(i))
					}
				}
				for _, e := range log.Events(part) {
					if _, err := b.WriteString(e.Text + "\n"); err != nil {
						return err
					}
				}
			}
			return b.Flush()
		})
		return savedNote(plural(n, "unredacted line"), name, err)
	})
}

func writeLines(w io.Writer, lines []string) error {
	for _, l := range lines {
		if _, err := io.WriteString(w, sanitize(l)+"\n"); err != nil {
			return err
		}
	}
	return nil
}

func savedNote(what, name string, err error) tea.Msg {
	if err != nil {
		return noteMsg{"cannot save: " + err.Error(), true}
	}
	return noteMsg{text: what + " saved to " + name}
}
