package tui

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/aymanbagabas/go-osc52/v2"
	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// clipboard copies through the terminal with OSC 52, which works over ssh; where the terminal cannot, into a file.
type clipboard struct {
	out io.Writer
	env func(string) string
	dir string
}

// mostOSC52 is the longest sequence that is sent; tmux and many terminals drop longer ones (100 000 bytes and less).
const mostOSC52 = 74_994

// sequence gives what to send to the terminal, "" if it cannot copy, and by which way.
//
// tmux answers OSC 52 itself if set-clipboard is on, and passes it on if allow-passthrough is on: both are sent.
// screen passes on what comes in its own envelope.
func (c clipboard) sequence(text string) (seq, way string) {
	osc, term := osc52.New(text), c.env("TERM")
	switch {
	case len(osc.String()) > mostOSC52, term == "dumb", term == "linux", term == "":
		return "", ""
	case c.env("TMUX") != "":
		return osc.Tmux().String() + osc.String(), "through tmux (OSC 52)"
	case strings.HasPrefix(term, "screen"):
		return osc.Screen().String(), "through screen (OSC 52)"
	}
	return osc.String(), "to the clipboard (OSC 52)"
}

// copy gives the command that copies text; what names it in the footer.
func (m *Model) copy(what, text string) tea.Cmd {
	if text == "" {
		return m.refuse("nothing to copy here")
	}
	c := m.clip
	return func() tea.Msg {
		if seq, way := c.sequence(text); seq != "" && c.out != nil {
			if _, err := io.WriteString(c.out, seq); err == nil {
				return noteMsg{text: "copied " + what + " " + way}
			}
		}
		name, err := fresh(c.dir, "zlog-copy", ".txt", func(w io.Writer) error {
			_, err := io.WriteString(w, text+"\n")
			return err
		})
		if err != nil {
			return noteMsg{"cannot copy " + what + ": " + err.Error(), true}
		}
		return noteMsg{text: "no clipboard access; saved " + what + " to " + name}
	}
}

// fresh writes a new file, numbered if the name is taken, and gives its path. Logs may hold secrets: mode 0600.
func fresh(dir, base, ext string, write func(io.Writer) error) (string, error) {
	for n := 1; n < 1000; n++ {
		name := base + ext
		if n > 1 {
			name = fmt.Sprintf("%s-%d%s", base, n, ext)
		}
		name = filepath.Join(dir, name)
		f, err := os.OpenFile(name, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
		if os.IsExist(err) {
			continue
		}
		if err != nil {
			return "", err
		}
		err = write(f)
		if e := f.Close(); err == nil {
			err = e
		}
		if full, e := filepath.Abs(name); e == nil {
			name = full
		}
		return name, err
	}
	return "", fmt.Errorf("%s: too many files with this name", filepath.Join(dir, base+ext))
}

// place is a line of the log under the cursor of whatever page.
func (m *Model) cursorLine() (source string, line int, ok bool) {
	switch m.view {
	case viewAnswer:
		if u := m.answer.unit(); u != nil && u.source != "" {
			return u.source, u.line, true
		}
	case viewLog:
		if m.log.count(m) > 0 {
			e := m.opt.Log.Head(m.log.under(m))
			return e.Source, e.Line, true
		}
	case viewTime:
		if m.time.cur < len(m.now.Story) && m.now.Story[m.time.cur].Source != "" {
			return m.now.Story[m.time.cur].Source, m.now.Story[m.time.cur].Line, true
		}
	}
	return "", 0, false
}

func (m *Model) hasLine() bool {
	_, _, ok := m.cursorLine()
	return ok
}

// copyThis copies what is under the cursor: the selected lines, a line with its place, a command, a path, or a text.
func (m *Model) copyThis() tea.Cmd {
	u := m.answer.unit()
	switch {
	case m.beside != nil:
		return m.copy("the text", strings.TrimSpace(m.beside.line(m.beside.cur, m.w)))
	case m.view == viewLog && m.log.anchor:
		return m.copySelected()
	case m.view == viewFiles:
		return m.copy("the path", m.result.Sources[m.page().row()].Name)
	case m.hasLine():
		return m.copyLine()
	case m.view == viewAnswer && u.offer > 0:
		return m.copyOffer(offers(m.answer.d)[u.offer-1])
	case m.view == viewAnswer:
		return m.copy("the text", u.text())
	}
	return m.copyFinding()
}

// copyLine copies the line under the cursor with its place before it, as grep writes it; zlog reads that, too.
func (m *Model) copyLine() tea.Cmd {
	source, line, ok := m.cursorLine()
	id, found := m.locate(source, line)
	if !ok || !found {
		return m.refuse("no line to copy here")
	}
	return m.copy("the line", m.placed(m.opt.Log.Events([]uint32{id})[0]))
}

func (m *Model) placed(e event.Event) string {
	return m.place(e.Source, e.Line) + ":" + strings.TrimRight(e.Text, "\n")
}

// mostCopied is how many lines are copied at once; more are better saved.
const mostCopied = 2000

func (m *Model) copyRows(from, to int) tea.Cmd {
	if to-from >= mostCopied {
		return m.refuse("too many lines to copy (" + count(to-from+1) + "); press Ctrl-S to save them to a file")
	}
	var ids []uint32
	for r := from; r <= to; r++ {
		ids = append(ids, m.log.at(m, r))
	}
	var out []string
	for _, e := range m.opt.Log.Events(ids) {
		out = append(out, m.placed(e))
	}
	return m.copy(plural(len(out), "line"), strings.Join(out, "\n"))
}

func (m *Model) copySelected() tea.Cmd {
	from, to := m.log.selection(m)
	m.log.anchor = false
	return m.copyRows(from, to)
}

// copyView copies what the page shows: the lines of the log, or the text of the page.
func (m *Model) copyView() tea.Cmd {
	if m.view == viewLog {
		if m.log.count(m) == 0 {
			return m.refuse("nothing to copy here")
		}
		return m.copyRows(m.log.top, min(m.log.top+m.log.h, m.log.count(m))-1)
	}
	var out []string
	for _, l := range strings.Split(bare(m.View()), "\n") {
		out = append(out, strings.TrimRight(l, " "))
	}
	return m.copy("the screen", strings.Join(out, "\n"))
}

// copyCommand copies the command under the cursor, or else the first that loses nothing.
func (m *Model) copyCommand() tea.Cmd {
	o, ok := m.answer.command()
	if !ok {
		return m.refuse("this finding has no command; press y, then f to copy the finding")
	}
	return m.copyOffer(o)
}

// copyOffer copies a command, and says what is dangerous about it.
func (m *Model) copyOffer(o offer) tea.Cmd {
	copied := m.copy("“"+o.text+"”", o.paste)
	return func() tea.Msg {
		msg, ok := copied().(noteMsg)
		if ok && o.danger != "" {
			msg.text, msg.bad = msg.text+". Warning: "+o.danger, true
		}
		return msg
	}
}

// copyLink copies a command that reopens this view again, with this filter.
func (m *Model) copyLink() tea.Cmd {
	args := []string{"zlog", "tui"}
	if source, line, ok := m.cursorLine(); ok {
		args = append(args, "--at", m.place(source, line))
	}
	if m.log.query != nil {
		args = append(args, "--filter", m.log.query.text)
	}
	for i := range args {
		args[i] = quoted(args[i])
	}
	for _, a := range m.opt.Args {
		args = append(args, quoted(a))
	}
	return m.copy("a command that reopens this view", strings.Join(args, " "))
}

// quoted writes an argument for a shell.
func quoted(s string) string {
	if s != "" && !strings.ContainsFunc(s, func(r rune) bool {
		return !strings.ContainsRune("-_./:=,@%+~", r) && (r < '0' || r > '9') && (r|0x20 < 'a' || r|0x20 > 'z')
	}) && s[0] != '~' {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}

func (m *Model) copyFinding() tea.Cmd {
	return m.copy("the finding as unredacted Markdown", m.markdown(m.answer.d))
}

// markdown writes a finding for a ticket, as the report does; "" if there is none.
func (m *Model) markdown(d *diagnosis.Diagnosis) string {
	if d == nil {
		return ""
	}
	var b strings.Builder
	one := *m.result
	one.Diagnoses = []diagnosis.Diagnosis{*d}
	if err := m.opt.Report("markdown", &b, &one); err != nil {
		return ""
	}
	return b.String()
}
