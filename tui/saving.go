package tui

import (
	"fmt"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/panics"
)

// savingInterval is the time between two notes about a file that is being saved.
const savingInterval = time.Second

// savingMsg says that a file is still being saved. next waits for the following message.
type savingMsg struct {
	text string
	next tea.Cmd
}

// whileSaving returns a command that runs save, and reports the elapsed time until it ends. phase may be nil.
func whileSaving(phase func() string, save tea.Cmd) tea.Cmd {
	return func() tea.Msg {
		start, done := time.Now(), make(chan tea.Msg, 1)
		go func() {
			if err := panics.Catch(func() error { done <- save(); return nil }); err != nil {
				done <- savedNote("", "", err)
			}
		}()
		var wait tea.Cmd
		wait = func() tea.Msg {
			select {
			case msg := <-done:
				return msg
			case <-time.After(savingInterval):
			}
			text := "saving"
			if phase != nil {
				text += ": " + phase()
			}
			return savingMsg{fmt.Sprintf("%s  %ds", text, int(time.Since(start).Seconds())), wait}
		}
		return wait()
	}
}
