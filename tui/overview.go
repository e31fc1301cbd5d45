package tui

import (
	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/generic"
	"zlog/internal/report"
)

// overviewLines returns the tables of the services and the addresses that "zlog state --verbose" shows.
func (m *Model) overviewLines() (lines []string) {
	const maxRows = 10_000
	if m.latest.Overview != nil {
		for _, t := range report.OverviewTables(m.result, m.latest.Overview(), maxRows) {
			lines = append(append(lines, ""), report.TableLines(t, m.w-2)...)
		}
	}
	if len(lines) == 0 {
		return []string{"The logs show no service and no address."}
	}
	return lines[1:]
}

// showOverview lists those tables. Typing narrows the list.
func (m *Model) showOverview() tea.Cmd {
	items := generic.Map(m.overviewLines(), func(line string) promptItem { return promptItem{name: line} })
	m.openList(lineList{title: "Services and addresses at the end of the logs"}, items, 0)
	return nil
}
