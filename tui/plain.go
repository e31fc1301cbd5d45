package tui

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/event"
)

// plainSession is the line-oriented interface for screen readers and dumb terminals. It reads commands and appends
// output, without ever redrawing.
type plain struct {
	m     *Model
	at    int // current finding, from 0
	out   *bufio.Writer
	verbs []verb
	quit  bool
	last  string // repeated by an empty line
}

// plainCommand is a command of plain mode. The help text is generated from plainCommands.
type verb struct {
	names []string // the canonical name, then aliases
	args  string
	help  string
	do    func(p *plain, arg string)
}

func verbs() []verb {
	return []verb{
		{[]string{"next", "n"}, "", "show the next finding", func(p *plain, _ string) { p.step(1) }},
		{[]string{"previous", "p"}, "", "show the previous finding", func(p *plain, _ string) { p.step(-1) }},
		{[]string{"findings"}, "", "list all findings", func(p *plain, _ string) { p.findings() }},
		{[]string{"finding"}, "NUMBER", "show a finding", func(p *plain, a string) { p.finding(number(a)) }},
		{[]string{"evidence", "e"}, "", "list the evidence for this finding", func(p *plain, _ string) { p.evidence() }},
		{[]string{"open", "o"}, "NUMBER", "show the log from a line of evidence", func(p *plain, a string) { p.open(number(a)) }},
		{[]string{"log", "l"}, "", "show the next 20 log lines; Enter repeats", func(p *plain, _ string) { p.lines() }},
		{[]string{"error"}, "", "go to the next error in the log", func(p *plain, _ string) { p.jump(event.LevelError) }},
		{[]string{"warning"}, "", "go to the next warning in the log", func(p *plain, _ string) { p.jump(event.LevelWarning) }},
		{[]string{"search", "/"}, "TEXT", "go to the next line that contains TEXT", func(p *plain, a string) { p.search(a) }},
		{[]string{"filter", "f"}, "FILTER", "filter the log, as in level>=warn node=ctrl2; omit FILTER to clear it", func(p *plain, a string) { p.filter(a) }},
		{[]string{"timeline", "t"}, "", "list events in time order", func(p *plain, _ string) { p.timeline() }},
		{[]string{"nodes"}, "", "show each node's state at the time of this finding", func(p *plain, _ string) { p.nodes() }},
		{[]string{"unrecognized", "u", "unrecognised"}, "", "list warnings and errors that match no rule", func(p *plain, _ string) { p.unknown() }},
		{[]string{"sources", "s"}, "", "list the input files", func(p *plain, _ string) { p.sources() }},
		{[]string{"copy", "c"}, "[NUMBER]", "copy one of the finding's commands; by default, the first without a warning", func(p *plain, a string) { p.copy(a) }},
		{[]string{"save"}, "", "save the filtered log, unredacted, to a file", func(p *plain, _ string) { p.m.view = viewLog; p.run(p.m.save()) }},
		{[]string{"markdown"}, "", "copy the finding as Markdown", func(p *plain, _ string) {
			p.run(p.m.copy("the finding as unredacted Markdown", p.m.markdown(p.diagnosis())))
		}},
		{[]string{"report", "r"}, "[KIND]", "save a redacted report", func(p *plain, a string) { p.run(p.m.writeReport(a)) }},
		{[]string{"help", "h", "?"}, "", "show this list", func(p *plain, _ string) { p.help() }},
		{[]string{"quit", "q"}, "", "exit", func(p *plain, _ string) { p.quit = true }},
	}
}

// Plain runs the line-oriented alternative to Run. It reads commands from in and writes responses to out.
func Plain(ctx context.Context, opt Options, in io.Reader, out io.Writer) error {
	opt.Color = false
	m := New(opt)
	m.w, m.h, m.clip.out = 80, 24, out
	if opt.Width > 0 {
		m.w = opt.Width
	}
	p := &plain{m: m, out: bufio.NewWriter(out), verbs: verbs()}
	defer m.stop()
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
	p.say("zlog: reading logs. Type help for a list of commands, or quit to exit.")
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
			p.learn(u)
		case line, ok := <-typed:
			if !ok {
				return p.out.Flush()
			}
			select { // apply a pending update first, so that the command sees the newest result
			case u, ok := <-updates:
				if ok {
					p.learn(u)
				}
			default:
			}
			p.command(line)
		}
	}
	return p.out.Flush()
}

// printWrapped prints a formatted message, wrapped to the terminal width.
func (p *plain) say(format string, args ...any) {
	for _, l := range wrap(p.m.fold(fmt.Sprintf(format, args...)), p.m.w) {
		fmt.Fprintln(p.out, l)
	}
}

// printUnwrapped prints a formatted message on one line, so that it can be copied intact.
func (p *plain) whole(format string, args ...any) {
	fmt.Fprintln(p.out, p.m.fold(fmt.Sprintf(format, args...)))
}

func (p *plain) note() {
	if p.m.note != "" {
		p.say("%s", clean(p.m.note))
		p.m.note = ""
	}
}

// run executes cmd and its follow-up commands synchronously, then prints the resulting note.
func (p *plain) run(cmd tea.Cmd) {
	for cmd != nil {
		msg := cmd()
		if batch, ok := msg.(tea.BatchMsg); ok {
			for _, c := range batch {
				p.run(c)
			}
			break
		}
		if msg == nil {
			break
		}
		_, cmd = p.m.Update(msg)
	}
	p.note()
}

// applyUpdate applies u and prints only what changed.
func (p *plain) learn(u Update) {
	before := map[string]bool{}
	for _, d := range p.m.result.Diagnoses {
		before[d.ID] = true
	}
	first, fresh := p.m.changes == 0, u.Result != nil && u.Result != p.m.now.Result
	p.m.learn(u)
	p.m.log.version = 0
	if !fresh {
		p.note()
	}
	switch {
	case u.Err != nil:
		p.say("Error: %s", clean(u.Err.Error()))
	case fresh && first:
		p.overview()
		if len(p.m.result.Diagnoses) > 0 {
			p.finding(1)
			p.say("Type copy to copy a command, evidence to list the evidence, next for the next finding, or help.")
		}
	case fresh:
		p.m.note = ""
		for i := range p.m.result.Diagnoses {
			if d := &p.m.result.Diagnoses[i]; !before[d.ID] {
				p.say("New finding %d: %s, %s.", i+1, d.Severity, clean(d.Title))
			}
		}
	}
}

func (p *plain) command(line string) {
	line = strings.TrimSpace(line)
	if line == "" {
		line = p.last
	}
	name, arg, _ := strings.Cut(line, " ")
	if strings.HasPrefix(line, "/") {
		name, arg = "/", line[1:]
	}
	if n := number(line); n > 0 {
		name, arg = "finding", line
	}
	for i := range p.verbs {
		for _, v := range p.verbs[i].names {
			if v == name {
				p.last = line
				p.verbs[i].do(p, strings.TrimSpace(arg))
				return
			}
		}
	}
	if name == "" {
		p.say("Type help for a list of commands.")
		return
	}
	p.say("Unknown command “%s”. Type help for a list of commands.", clean(name))
}

func number(s string) int {
	n, _ := strconv.Atoi(strings.TrimSpace(s))
	return n
}

func (p *plain) help() {
	for _, v := range p.verbs {
		names := v.names[0]
		if len(v.names) > 1 {
			names += " (or " + strings.Join(v.names[1:], ", ") + ")"
		}
		if v.args != "" {
			names += " " + v.args
		}
		p.say("%s: %s.", names, v.help)
	}
}
