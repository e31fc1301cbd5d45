package tui

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/aymanbagabas/go-osc52/v2"
	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/fileio"
)

// clipboard copies text with the OSC 52 escape sequence, which works over SSH. It falls back to a file in dir.
type clipboard struct {
	out io.Writer
	env func(string) string
	dir string
}

// maxOSC52Bytes limits the escape sequence, because tmux and many terminals drop longer ones.
const maxOSC52Bytes = 74_994

// sequence returns the escape sequence that copies text and a description of the method. Both are empty if the terminal
// cannot copy the text.
//
// tmux handles OSC 52 itself if set-clipboard is on and forwards it if allow-passthrough is on, so both forms are sent.
// GNU screen forwards only sequences in its own wrapper.
func (c clipboard) sequence(text string) (seq, method string) {
	osc, term := osc52.New(text), c.env("TERM")
	switch {
	case len(osc.String()) > maxOSC52Bytes, term == "dumb", term == "linux", term == "":
		return "", ""
	case c.env("TMUX") != "":
		return osc.Tmux().String() + osc.String(), "through tmux (OSC 52)"
	case strings.HasPrefix(term, "screen"):
		return osc.Screen().String(), "through screen (OSC 52)"
	}
	return osc.String(), "to the clipboard (OSC 52)"
}

// copy returns a command that copies text. what describes the text in the confirmation message.
func (m *Model) copy(what, text string) tea.Cmd {
	if text == "" {
		return m.notifyError("nothing to copy here")
	}

	c := m.clipboard
	return func() tea.Msg {
		if seq, method := c.sequence(text); seq != "" && c.out != nil {
			if _, err := io.WriteString(c.out, seq); err == nil {
				return noteMsg{text: "copied " + what + " " + method}
			}
		}
		name, err := writeNewFile(c.dir, "zlog-copy", ".txt", func(w io.Writer) error {
			_, err := io.WriteString(w, text+"\n")
			return err
		})
		if err != nil {
			return noteMsg{"cannot copy " + what + ": " + err.Error(), true}
		}
		return noteMsg{text: "no clipboard access; saved " + what + " to " + name}
	}
}

// writeNewFile creates dir/base+ext, adding a number if that name exists, and returns its path. The mode is 0600
// because logs may contain secrets.
func writeNewFile(dir, base, ext string, write func(io.Writer) error) (string, error) {
	temp, err := fileio.CreateAtomic(filepath.Join(dir, base+ext), 0o600)
	if err != nil {
		return "", err
	}
	defer temp.Discard()

	if err := write(temp); err != nil {
		return "", err
	}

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
		f.Close() // it only reserves the name

		temp.Target = name
		err = temp.Commit()
		if err != nil {
			_ = os.Remove(name)
		}
		if full, e := filepath.Abs(name); e == nil {
			name = full
		}
		return name, err
	}
	return "", fmt.Errorf("%s: too many files with this name", filepath.Join(dir, base+ext))
}

// cursorLine returns the location of the log line under the cursor on the current page.
func (m *Model) cursorLine() (source string, line int, ok bool) {
	switch m.view {
	case viewAnswer:
		if u := m.answer.currentItem(); u != nil && u.source != "" {
			return u.source, u.line, true
		}
	case viewLog:
		if m.log.rowCount(m) > 0 {
			e := m.opt.Log.Head(m.log.currentID(m))
			return e.Source, e.Line, true
		}
	case viewTime:
		if m.time.cur < len(m.latest.Events) && m.latest.Events[m.time.cur].Source != "" {
			return m.latest.Events[m.time.cur].Source, m.latest.Events[m.time.cur].Line, true
		}
	}
	return "", 0, false
}

func (m *Model) hasCursorLine() bool {
	_, _, ok := m.cursorLine()
	return ok
}

// copyCurrent copies whatever is under the cursor: the selected lines, a log line, a command, a path or text.
func (m *Model) copyCurrent() tea.Cmd {
	u := m.answer.currentItem()
	switch {
	case m.compare != nil:
		return m.copy("the text", strings.TrimSpace(m.compare.formatRow(m.compare.cur, m.w)))
	case m.view == viewLog && m.log.selecting:
		return m.copySelected()
	case m.view == viewFiles:
		return m.copy("the path", m.result.Sources[m.page().row()].Name)
	case m.hasCursorLine():
		return m.copyLine()
	case m.isOnCommand():
		return m.copyCommand()
	case m.view == viewAnswer:
		return m.copy("the text", u.text())
	}
	return m.copyFinding()
}

// copyLine copies the log line under the cursor with a grep-style FILE:LINE: prefix, which zlog can read back.
func (m *Model) copyLine() tea.Cmd {
	source, line, ok := m.cursorLine()
	id, found := m.locate(source, line)
	if !ok || !found {
		return m.notifyError("no line to copy here")
	}
	return m.copy("the line", m.formatWithLocation(m.opt.Log.Events([]uint32{id})[0]))
}

func (m *Model) formatWithLocation(e event.Event) string {
	return m.formatLocation(e.Source, e.Line) + ":" + strings.TrimRight(e.Text, "\n")
}

// maxCopiedLines limits how many log lines can be copied at once.
const maxCopiedLines = 2000

func (m *Model) copyRows(from, to int) tea.Cmd {
	if to-from >= maxCopiedLines {
		return m.notifyError("too many lines to copy (" + textutil.Thousands(to-from+1) +
			"); press Ctrl-S to save them to a file")
	}

	var ids []uint32
	for r := from; r <= to; r++ {
		ids = append(ids, m.log.idAt(m, r))
	}
	var out []string
	for _, e := range m.opt.Log.Events(ids) {
		out = append(out, m.formatWithLocation(e))
	}
	return m.copy(plural(len(out), "line"), strings.Join(out, "\n"))
}

func (m *Model) copySelected() tea.Cmd {
	from, to := m.log.selection(m)
	m.log.selecting = false
	return m.copyRows(from, to)
}

// copyView copies the visible log lines on the Log page, or the screen's text on other pages.
func (m *Model) copyView() tea.Cmd {
	if m.view == viewLog {
		if m.log.rowCount(m) == 0 {
			return m.notifyError("nothing to copy here")
		}
		return m.copyRows(m.log.top, min(m.log.top+m.log.h, m.log.rowCount(m))-1)
	}
	var out []string
	for l := range strings.SplitSeq(stripANSI(m.View()), "\n") {
		out = append(out, strings.TrimRight(l, " "))
	}
	return m.copy("the screen", strings.Join(out, "\n"))
}

// copyReopenCommand copies a zlog command line that reopens the current line and filter.
func (m *Model) copyReopenCommand() tea.Cmd {
	args := []string{"zlog", "tui"}
	if source, line, ok := m.cursorLine(); ok {
		args = append(args, "--at", m.formatLocation(source, line))
	}
	if m.log.query != nil {
		args = append(args, "--filter", m.log.query.Text)
	}

	command, err := textutil.ShellJoin(append(args, m.opt.Args...))
	if err != nil {
		return m.notifyError(err.Error())
	}
	return m.copy("a command that reopens this view", command)
}

func (m *Model) copyFinding() tea.Cmd {
	return m.copy("the finding as unredacted Markdown", m.markdown(m.answer.finding))
}

// sameFinding returns the finding of other that is in the same position as d is in r. The results differ only in text.
func sameFinding(d *diagnosis.Diagnosis, r, other *diagnosis.Result) []diagnosis.Diagnosis {
	isSame := func(x diagnosis.Diagnosis) bool { return findingKey(&x) == findingKey(d) && x.Title == d.Title }
	i := slices.IndexFunc(slices.Concat(r.Diagnoses, r.Inconclusive), isSame)
	if i < 0 {
		return nil
	}
	return slices.Concat(other.Diagnoses, other.Inconclusive)[i : i+1]
}

// markdown renders d as a Markdown report. It returns "" if d is nil or rendering fails.
func (m *Model) markdown(d *diagnosis.Diagnosis) string {
	if d == nil {
		return ""
	}
	var b strings.Builder
	one := *m.result
	one.Diagnoses = []diagnosis.Diagnosis{*d}
	if m.opt.Zone != timefmt.UTC { // a ticket is in UTC
		one = *m.received.Result.ForPeople()
		one.Diagnoses = sameFinding(d, m.result, &one)
	}
	quoted := one.QuotedSignatures() // the messages of other findings must not be listed as having none
	one.Signatures = slices.DeleteFunc(slices.Clone(one.Signatures),
		func(s diagnosis.Signature) bool { return !quoted[s.ID] })
	if err := m.opt.Report("markdown", &b, &one); err != nil {
		return ""
	}
	return b.String()
}
