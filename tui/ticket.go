package tui

import (
	"cmp"
	"io"
	"strings"

	tea "github.com/charmbracelet/bubbletea"
)

// A Ticket selects a redacted file to share.
type Ticket struct {
	Format string // one of Options.Kinds, or BundleFormat
	Level  string // a value of --level
}

// BundleFormat selects the archive that zlog bundle writes.
const BundleFormat = "bundle"

var ticketFormats = []struct{ name, label, purpose string }{
	{"markdown", "Markdown", "A report to paste into a ticket or a chat"},
	{"html", "HTML", "A report to attach, with the map and the timeline"},
	{BundleFormat, "Bundle", "An archive for support: the reports and the related log lines"},
}

// redactionLevels starts with the default.
var redactionLevels = []struct{ name, effect string }{
	{"standard", "Replaces secrets, addresses and most names"},
	{"strict", "Also replaces IDs, paths and all names of nodes"},
	{"secrets", "Replaces only secrets; names and addresses stay"},
}

// ticketDialog asks for the format and the redaction level of a ticket.
type ticketDialog struct{ format, level int }

func (d *ticketDialog) handleKey(m *Model, k tea.KeyMsg) tea.Cmd {
	switch k.String() {
	case "j", "down":
		d.format = min(d.format+1, len(ticketFormats)-1)
	case "k", "up":
		d.format = max(d.format-1, 0)
	case "l", "right":
		d.level = min(d.level+1, len(redactionLevels)-1)
	case "h", "left":
		d.level = max(d.level-1, 0)
	case "esc", "q":
		m.dialog = nil
	case "enter":
		m.dialog = nil
		return m.saveTicket(Ticket{ticketFormats[d.format].name, redactionLevels[d.level].name})
	}
	return nil
}

func (d *ticketDialog) draw(m *Model) []string {
	const labelWidth = len("Redaction  ")
	lines := []string{m.heading("Save a ticket", "in the current directory", m.w)}
	for i, f := range ticketFormats {
		row := fitWidth(f.label, labelWidth) + m.styles.dim.Render(f.purpose)
		lines = append(lines, m.renderRow(row, i == d.format, m.w))
	}
	var levels strings.Builder
	levels.WriteString(fitWidth(" Redaction", labelWidth))
	for i, level := range redactionLevels {
		if i == d.level {
			levels.WriteString(m.styles.bold.Render("[" + level.name + "]"))
		} else if m.w >= 40 {
			levels.WriteString(m.styles.dim.Render(" " + level.name + " "))
		}
	}
	lines = append(lines, levels.String())
	if m.h > minHeight {
		lines = append(lines, fitWidth("", 1+labelWidth)+m.styles.dim.Render(redactionLevels[d.level].effect))
	}
	keys := m.keyHint("Enter", "save") + m.keyHint("↑/↓", "format") + m.keyHint("←/→", "redaction")
	return append(lines, keys+m.keyHint("Esc", "cancel"))
}

// writeReport saves a ticket at the default redaction level, in the given format or else the preferred one.
func (m *Model) writeReport(format string) tea.Cmd {
	if format == "" && len(m.opt.Kinds) > 0 {
		format = m.opt.Kinds[0]
	}
	return m.saveTicket(Ticket{format, redactionLevels[0].name})
}

// saveTicket writes t to a new file, and then shows a receipt.
func (m *Model) saveTicket(t Ticket) tea.Cmd {
	if m.resultVersion == 0 {
		return m.notifyError("the analysis has not finished yet")
	}
	what, ext := "report", cmp.Or(map[string]string{"text": ".txt", "markdown": ".md"}[t.Format], "."+t.Format)
	if t.Format == BundleFormat {
		what, ext = "bundle", ".tar.gz"
	}
	m.notify("saving")
	dir, write := m.opt.Dir, m.opt.WriteTicket
	return whileSaving(m.opt.TicketPhase, func() tea.Msg {
		var notes string
		name, err := writeNewFile(dir, "zlog-"+what, ext, func(w io.Writer) (err error) {
			notes, err = write(t, w)
			return err
		})
		if err != nil {
			return savedNote(what, name, err)
		}
		return &receipt{saved: "redacted " + what + " saved to " + name, level: t.Level, notes: notes}
	})
}
