package tui

import (
	"strings"

	tea "github.com/charmbracelet/bubbletea"
)

// ignorePattern returns the .zlogignore pattern for the finding or unrecognized message under the cursor, or "".
func (m *Model) ignorePattern() string {
	if m.compare != nil {
		return ""
	}
	switch m.view {
	case viewAnswer:
		if u := m.answer.currentItem(); u != nil {
			return u.ignorePattern
		}
	case viewLog:
		if m.log.rowCount(m) == 0 {
			return ""
		}
		id := m.log.currentID(m)
		e := m.opt.Log.Events([]uint32{id})[0]
		if k := m.cachedMeaning(id, &e); k.ID == "" && k.Count > 0 {
			return "unrecognised:" + k.Template
		}
	}
	return ""
}

// addIgnore adds pattern and reason to .zlogignore. Esc undoes it.
func (m *Model) addIgnore(pattern, reason string) tea.Cmd {
	undo, err := m.opt.Accept(pattern, reason)
	if err != nil {
		return m.notifyError("cannot update .zlogignore: " + err.Error())
	}

	chosen := m.answer.chosen
	m.pushUndo(func(m *Model) tea.Cmd {
		if err := undo(); err != nil {
			return m.notifyError("cannot undo: " + err.Error())
		}
		return m.reanalyze("removed "+pattern+" from .zlogignore", &chosen)
	})
	return m.reanalyze("added "+strings.TrimSpace(pattern)+" to .zlogignore; press Esc to undo", nil)
}

// reanalyzedMsg delivers the analysis that follows a change to .zlogignore.
type reanalyzedMsg struct {
	update   Update
	note     string
	restored *incidentKey // the incident to select again; may be nil
}

// reanalyze runs the whole analysis again. Removing a finding from the result would not be enough, because the verdict
// also depends on failures that are part of no finding.
func (m *Model) reanalyze(note string, restored *incidentKey) tea.Cmd {
	m.notify("updated .zlogignore; analyzing the logs again" + m.symbols.ellipsis)
	analyze := m.opt.Reanalyze
	return func() tea.Msg {
		u, err := analyze()
		if err != nil {
			return noteMsg{"updated .zlogignore, but cannot analyze the logs again: " + err.Error(), true}
		}
		return reanalyzedMsg{u, note, restored}
	}
}

func (m *Model) applyReanalysis(msg reanalyzedMsg) tea.Cmd {
	m.applyUpdate(msg.update)
	if msg.restored != nil {
		m.answer.selectIncident(m, *msg.restored)
		m.answer.selectBestEvidence(m)
		if m.unseenKey == msg.restored.finding {
			m.unseenKey = ""
		}
	}
	m.notify(msg.note)
	return m.log.refresh(m)
}

// restartWithLogs quits the TUI so that the caller can restart it with the logs at path added.
func (m *Model) restartWithLogs(path string) tea.Cmd {
	if path == "" {
		return nil
	}
	if err := m.opt.Open(path); err != nil {
		return m.notifyError(err.Error())
	}
	m.done = true
	return tea.Quit
}

// applyInitialView applies the --at and --filter options, as soon as the requested line has been loaded.
func (m *Model) applyInitialView() tea.Cmd {
	if m.opt.At == "" && m.opt.Filter == "" {
		return nil
	}
	if m.opt.Log.Len() == 0 || m.resultVersion == 0 {
		return nil // a later update tries again
	}

	var cmd tea.Cmd
	if m.opt.At != "" {
		source, line, ok := m.parseLocation(m.opt.At)
		if _, found := m.locate(source, line); !found {
			if ok && len(m.latest.Loading) > 0 {
				return nil // the line may not have been loaded yet
			}
			_ = m.notifyError("--at " + m.opt.At + ": no such line")
		} else {
			cmd = m.openLine(source, line)
		}
	}

	if m.opt.Filter != "" {
		q, err := m.parseQuery(m.opt.Filter)
		if err != nil {
			_ = m.notifyError("--filter: " + err.Error())
		} else {
			_ = m.showPage(viewLog)
			cmd = tea.Batch(cmd, m.filterBy(q))
		}
	}

	m.opt.At, m.opt.Filter = "", ""
	return cmd
}

// parseLocation parses FILE:LINE, where FILE may be the trailing path elements of a source name.
func (m *Model) parseLocation(s string) (source string, line int, ok bool) {
	file, number, ok := strings.CutLast(s, ":")
	if !ok {
		return "", 0, false
	}
	for _, src := range m.result.Sources {
		isStdin := file == "stdin" && src.Name == "-"
		if isStdin || strings.HasSuffix("/"+src.Name, "/"+file) {
			return src.Name, atoiOrZero(number), true
		}
	}
	return "", line, false
}
