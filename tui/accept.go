package tui

import (
	"strings"

	tea "github.com/charmbracelet/bubbletea"
)

// ignorePattern returns the .zlogignore pattern for the finding or unrecognized message under the cursor, or "".
func (m *Model) acceptable() string {
	if m.beside != nil {
		return ""
	}
	switch m.view {
	case viewAnswer:
		if u := m.answer.unit(); u != nil {
			return u.accept
		}
	case viewLog:
		if m.log.count(m) == 0 {
			return ""
		}
		id := m.log.under(m)
		e := m.opt.Log.Events([]uint32{id})[0]
		if k := m.meaning(id, &e); k.ID == "" && k.Count > 0 {
			return "unrecognised:" + k.Template
		}
	}
	return ""
}

// addIgnore adds pattern and reason to .zlogignore and removes the matches from the result. Esc undoes it.
func (m *Model) accept(pattern, reason string) tea.Cmd {
	was, chosen := m.result, m.answer.chosen
	r, undo, err := m.opt.Accept(was, pattern, reason)
	if err != nil {
		return m.refuse("cannot update .zlogignore: " + err.Error())
	}
	m.set(r)
	m.did(func(m *Model) tea.Cmd {
		if err := undo(); err != nil {
			return m.refuse("cannot undo: " + err.Error())
		}
		if m.result == r {
			m.answer.chosen = chosen
			m.set(was)
			m.answer.decide(m)
		}
		m.say("removed " + pattern + " from .zlogignore")
		return nil
	})
	m.say("added " + strings.TrimSpace(pattern) + " to .zlogignore; press Esc to undo")
	return nil
}

// reopen quits the TUI so that the caller can restart it with the logs at path added.
func (m *Model) reopen(path string) tea.Cmd {
	if path == "" {
		return nil
	}
	if err := m.opt.Open(path); err != nil {
		return m.refuse(err.Error())
	}
	m.done = true
	return tea.Quit
}

// applyInitialView applies the --at and --filter options, as soon as the requested line has been loaded.
func (m *Model) begin() tea.Cmd {
	if m.opt.At == "" && m.opt.Filter == "" || m.opt.Log.Len() == 0 || m.changes == 0 {
		return nil
	}
	var cmd tea.Cmd
	if m.opt.At != "" {
		source, line, ok := m.placeOf(m.opt.At)
		if _, found := m.locate(source, line); !found {
			if ok && len(m.now.Loading) > 0 {
				return nil // the line may not have been loaded yet
			}
			_ = m.refuse("--at " + m.opt.At + ": no such line")
		} else {
			cmd = m.open(source, line)
		}
	}
	if m.opt.Filter != "" {
		q, err := m.parse(m.opt.Filter)
		if err != nil {
			_ = m.refuse("--filter: " + err.Error())
		} else {
			_ = m.show(viewLog)
			cmd = tea.Batch(cmd, m.filterBy(q))
		}
	}
	m.opt.At, m.opt.Filter = "", ""
	return cmd
}

// parseLocation parses FILE:LINE, where FILE may be the trailing path elements of a source name.
func (m *Model) placeOf(s string) (source string, line int, ok bool) {
	i := strings.LastIndexByte(s, ':')
	if i < 0 {
		return "", 0, false
	}
	line = number(s[i+1:])
	for _, src := range m.result.Sources {
		if src.Name == s[:i] || strings.HasSuffix(src.Name, "/"+s[:i]) || s[:i] == "stdin" && src.Name == "-" {
			return src.Name, line, true
		}
	}
	return "", line, false
}
