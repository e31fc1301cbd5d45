// Package terminit stops Bubble Tea from querying the terminal's background color at startup.
//
// Importing bubbletea sends that query for every command, even those without a UI, and then waits up to five seconds
// for the reply while discarding typed input. zlog uses only the terminal's palette, so it does not need the reply. The
// query is skipped if the background is set after lipgloss is initialized and before bubbletea is. Go initializes
// packages in the order of their import paths, so this package is a separate module with a name that sorts early.
package terminit

import "github.com/charmbracelet/lipgloss"

func init() { lipgloss.SetHasDarkBackground(true) }
