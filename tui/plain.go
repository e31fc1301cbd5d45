package tui

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// plainSession is the line-oriented interface for screen readers and dumb terminals. It reads commands and appends
// output, without ever redrawing.
type plainSession struct {
	m           *Model
	out         *bufio.Writer
	commands    []plainCommand
	quit        bool
	lastCommand string // repeated by an empty line
}

// plainCommand is a command of plain mode. The help text is generated from plainCommands.
type plainCommand struct {
	names []string // the canonical name, then aliases
	args  string
	help  string
	run   func(p *plainSession, arg string)
}

func plainCommands() []plainCommand {
	return []plainCommand{
		{[]string{"next", "n"}, "", "show the next finding", func(p *plainSession, _ string) { p.stepFinding(1) }},
		{
			[]string{"previous", "p"},
			"",
			"show the previous finding",
			func(p *plainSession, _ string) { p.stepFinding(-1) },
		},
		{[]string{"findings"}, "", "list the incidents", func(p *plainSession, _ string) {
			p.printOverview()
			p.printFindings()
		}},
		{
			[]string{"finding"},
			"NUMBER",
			"show an incident, one of its effects or another finding",
			func(p *plainSession, a string) { p.printFinding(atoiOrZero(a)) },
		},
		{
			[]string{"occurrence"},
			"[NUMBER]",
			"list the occurrences of this finding, or show what one of them led to",
			(*plainSession).printOccurrence,
		},
		{
			[]string{"evidence", "e"},
			"",
			"list the evidence for this finding",
			func(p *plainSession, _ string) { p.printEvidence() },
		},
		{
			[]string{"open", "o"},
			"NUMBER",
			"show the log from a line of evidence",
			func(p *plainSession, a string) { p.openEvidence(atoiOrZero(a)) },
		},
		{
			[]string{"log", "l"},
			"",
			"show the next 20 log lines; Enter repeats",
			func(p *plainSession, _ string) { p.printLogPage() },
		},
		{
			[]string{"error"},
			"",
			"go to the next error in the log",
			func(p *plainSession, _ string) { p.jumpToLevel(event.LevelError) },
		},
		{
			[]string{"warning"},
			"",
			"go to the next warning in the log",
			func(p *plainSession, _ string) { p.jumpToLevel(event.LevelWarning) },
		},
		{
			[]string{"search", "/"},
			"TEXT",
			"go to the next line that contains TEXT",
			func(p *plainSession, a string) { p.search(a) },
		},
		{
			[]string{"filter", "f"},
			"FILTER",
			"filter the log, as in level>=warn node=ctrl2; omit FILTER to clear it",
			func(p *plainSession, a string) { p.filter(a) },
		},
		{
			[]string{"timeline", "t"},
			"",
			"list events in time order",
			func(p *plainSession, _ string) { p.printTimeline() },
		},
		{
			[]string{"nodes"},
			"",
			"show each node's state during this finding, involved nodes first",
			func(p *plainSession, _ string) { p.printNodes() },
		},
		{
			[]string{"services"}, "", "list the services with their dials, and the nodes' addresses",
			func(p *plainSession, _ string) { p.printUnwrapped("%s", strings.Join(p.m.overviewLines(), "\n")) },
		},
		{
			[]string{"unrecognized", "u", "unrecognised"},
			"",
			"list warnings and errors that match no rule",
			func(p *plainSession, _ string) { p.printUnrecognized() },
		},
		{
			[]string{"known"},
			"",
			"list known warnings and errors that are part of no finding",
			func(p *plainSession, _ string) { p.printKnown() },
		},
		{
			[]string{"sources", "s"},
			"",
			"list the input files, their nodes and what is missing",
			func(p *plainSession, _ string) { p.printSources() },
		},
		{
			[]string{"copy", "c"},
			"[NUMBER]",
			"copy one of the finding's commands; by default, the first without a warning",
			func(p *plainSession, a string) { p.copy(a) },
		},
		{
			[]string{"save"},
			"",
			"save the filtered log, unredacted, to a file",
			func(p *plainSession, _ string) { p.m.view = viewLog; p.runTeaCmd(p.m.save()) },
		},
		{[]string{"markdown"}, "", "copy the finding as Markdown", func(p *plainSession, _ string) {
			p.runTeaCmd(p.m.copy("the finding as unredacted Markdown", p.m.markdown(p.currentFinding())))
		}},
		{
			[]string{"report", "r"},
			"[KIND]",
			"save a redacted ticket; KIND is html, markdown, bundle or another report format",
			func(p *plainSession, a string) { p.runTeaCmd(p.m.writeReport(a)) },
		},
		{[]string{"help", "h", "?"}, "", "show this list", func(p *plainSession, _ string) { p.printHelp() }},
		{[]string{"quit", "q"}, "", "exit", func(p *plainSession, _ string) { p.quit = true }},
	}
}

// RunPlain runs the line-oriented alternative to Run. It reads commands from in and writes responses to out.
func RunPlain(ctx context.Context, opt Options, in io.Reader, out io.Writer) error {
	opt.Color = false
	m := New(opt)
	m.w, m.h = 80, 24
	m.clipboard.out = out
	if opt.Width > 0 {
		m.w = opt.Width
	}
	p := &plainSession{m: m, out: bufio.NewWriter(out), commands: plainCommands()}
	defer m.cancelScans()

	lines := make(chan string)
	go func() {
		defer close(lines)
		for s := bufio.NewScanner(in); s.Scan(); {
			select {
			case lines <- s.Text():
			case <-ctx.Done():
				return
			}
		}
	}()

	p.printWrapped("zlog: reading logs. Type help for a list of commands, or quit to exit.")
	updates, typed := opt.Updates, lines
	for !p.quit && p.out.Flush() == nil {
		select {
		case <-ctx.Done():
			return nil
		case u, ok := <-updates:
			if !ok {
				updates = nil
				continue
			}
			p.applyUpdate(u)
		case line, ok := <-typed:
			if !ok {
				return p.out.Flush()
			}
			select { // apply a pending update first, so that the command sees the newest result
			case u, ok := <-updates:
				if ok {
					p.applyUpdate(u)
				}
			default:
			}
			p.execute(line)
		}
	}
	return p.out.Flush()
}

// printWrapped prints a formatted message, wrapped to the terminal width.
func (p *plainSession) printWrapped(format string, args ...any) {
	for _, l := range textutil.WrapVerbatim(p.m.toASCII(fmt.Sprintf(format, args...)), p.m.w) {
		fmt.Fprintln(p.out, l)
	}
}

// printUnwrapped prints a formatted message on one line, so that it can be copied intact.
func (p *plainSession) printUnwrapped(format string, args ...any) {
	fmt.Fprintln(p.out, p.m.toASCII(fmt.Sprintf(format, args...)))
}

func (p *plainSession) printNote() {
	if p.m.note != "" {
		p.printWrapped("%s", sanitize(p.m.note))
		p.m.note = ""
	}
}

// runTeaCmd executes cmd and its follow-up commands synchronously, then prints the resulting note.
func (p *plainSession) runTeaCmd(cmd tea.Cmd) {
	for cmd != nil {
		msg := cmd()
		if batch, ok := msg.(tea.BatchMsg); ok {
			for _, c := range batch {
				p.runTeaCmd(c)
			}
			break
		}
		if msg == nil {
			break
		}
		_, cmd = p.m.Update(msg)
		if r, ok := msg.(*receipt); ok {
			for _, line := range sanitizeLines(r.saved + "\n" + r.notes) {
				p.printWrapped("%s", line)
			}
		}
		if _, ok := msg.(savingMsg); ok {
			p.printNote()
			_ = p.out.Flush()
		}
	}
	p.printNote()
}

// applyUpdate applies u and prints only what changed.
func (p *plainSession) applyUpdate(u Update) {
	before := map[string]bool{}
	for _, d := range p.m.result.Diagnoses {
		before[d.ID] = true
	}

	first := p.m.resultVersion == 0
	changed := u.Result != nil && u.Result != p.m.received.Result
	p.m.applyUpdate(u)
	p.m.log.version = 0
	if !changed {
		p.printNote()
	}

	switch {
	case u.Err != nil:
		p.printWrapped("Error: %s", sanitize(u.Err.Error()))
	case changed && first:
		p.printOverview()
		if p.m.incidents().count != 1 {
			p.printFindings()
		}
		if p.m.incidents().count > 0 {
			p.printFinding(1)
			p.printWrapped("Type copy to copy a command, evidence to list the evidence, " +
				"next for the next finding, or help.")
		}
	case changed:
		p.m.note = ""
		for i, in := range p.m.incidents().all {
			if d := in.Finding; !before[d.ID] {
				p.printWrapped("New finding %d: %s, %s.", i+1, d.Severity, sanitize(d.Title))
			}
		}
	}
}

func (p *plainSession) execute(line string) {
	line = strings.TrimSpace(line)
	if line == "" {
		line = p.lastCommand
	}

	name, arg, _ := strings.Cut(line, " ")
	if strings.HasPrefix(line, "/") {
		name, arg = "/", line[1:]
	}
	if n := atoiOrZero(line); n > 0 {
		name, arg = "finding", line
	}

	for i := range p.commands {
		if slices.Contains(p.commands[i].names, name) {
			p.lastCommand = line
			p.commands[i].run(p, strings.TrimSpace(arg))
			return
		}
	}

	if name == "" {
		p.printWrapped("Type help for a list of commands.")
		return
	}
	p.printWrapped("Unknown command “%s”. Type help for a list of commands.", sanitize(name))
}

func atoiOrZero(s string) int {
	n, _ := strconv.Atoi(strings.TrimSpace(s))
	return n
}

func (p *plainSession) printHelp() {
	for _, v := range p.commands {
		names := v.names[0]
		if len(v.names) > 1 {
			names += " (or " + strings.Join(v.names[1:], ", ") + ")"
		}
		if v.args != "" {
			names += " " + v.args
		}
		p.printWrapped("%s: %s.", names, v.help)
	}
}
