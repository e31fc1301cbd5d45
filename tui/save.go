package tui

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/data/event"
)

// save writes the current view to a new file and reports its path. The Log page saves the raw lines that pass the
// filter, the Answer page saves Markdown, and other pages save their text.
func (m *Model) save() tea.Cmd {
	if onPage(viewLog)(m) {
		return m.saveLogLines()
	}

	texts, ext := m.page().rowTexts(m), ".txt"
	if d := m.answer.finding; onPage(viewAnswer)(m) && d != nil {
		texts, ext = strings.Split(m.markdown(d), "\n"), ".md"
	}
	if len(texts) == 0 {
		return m.notifyError("nothing to save here")
	}

	dir := m.opt.Dir
	return func() tea.Msg {
		name, err := writeNewFile(dir, "zlog-view", ext, func(w io.Writer) error { return writeLines(w, texts) })
		return savedNote("unredacted view", name, err)
	}
}

// saveLogLines saves the raw lines that pass the filter, including the repeats that are folded. If the filter is still
// running, they are saved when it ends.
func (m *Model) saveLogLines() tea.Cmd {
	if m.log.filterJob.isPartial() {
		m.log.filterJob.saveAtEnd = true
		m.notify("will save when the filter finishes, unless you change it or quit")
		return nil
	}
	if m.log.rowCount(m) == 0 {
		return m.notifyError("nothing to save here")
	}

	log := m.opt.Log
	n := log.Len()
	idAt := log.At
	if ids := m.log.filterJob.ids; m.log.query != nil {
		n = len(ids)
		idAt = func(row int) uint32 { return ids[row] }
	}

	dir := m.opt.Dir
	originOf := m.recordOrigins()
	return whileSaving(nil, func() tea.Msg {
		name, err := writeNewFile(dir, "zlog-view", ".log", func(w io.Writer) error {
			return writeRecords(w, log, n, idAt, originOf)
		})
		return savedNote(plural(n, "unredacted line"), name, err)
	})
}

// recordOrigins returns a function that names the file of a record, below its node if the file's name lacks that. The
// function does not use m, so it may run in the background.
func (m *Model) recordOrigins() func(*event.Event) string {
	files := map[string]string{}
	for _, s := range m.result.Sources {
		files[s.Name] = strings.TrimSuffix(m.formatLocation(s.Name, 0), ":0")
	}
	nodeOf := m.latest.NodeOf
	hasSeveralNodes := nodeOf != nil && len(m.result.Nodes) > 1

	return func(e *event.Event) string {
		file := cmp.Or(files[e.Source], sanitize(e.Source))
		if hasSeveralNodes {
			if node := sanitize(nodeOf(e.Source, e.Stream)); !strings.Contains(file, node) {
				return node + "/" + file
			}
		}
		return file
	}
}

// writeRecords writes the text of the n records that idAt returns, each after a grep-style FILE:LINE: prefix.
func writeRecords(w io.Writer, log Log, n int, idAt func(row int) uint32, originOf func(*event.Event) string) error {
	const batchSize = 256
	b := bufio.NewWriterSize(w, 1<<20)
	for at := 0; at < n; at += batchSize {
		batch := make([]uint32, 0, batchSize)
		for row := at; row < min(at+batchSize, n); row++ {
			batch = append(batch, idAt(row))
		}

		for _, e := range log.Events(batch) {
			if _, err := fmt.Fprintf(b, "%s:%d:%s\n", originOf(&e), e.Line, e.Text); err != nil {
				return err
			}
		}
	}
	return b.Flush()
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
