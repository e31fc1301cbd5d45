package cmd

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/fileio"
	"zlog/internal/redact"
	"zlog/internal/report"
	"zlog/parser"
)

func redactCommand(e *env) *cobra.Command {
	in, x := &input{limits: parser.DefaultLimits()}, &redaction{}
	dir := ""
	c := &cobra.Command{
		Use:   "redact [PATH…] -o DIR",
		Short: "the logs without secrets, addresses and names",
		Long: `Writes a copy of every log into a folder, with secrets, addresses, hosts and names replaced by tokens such as
ip-3 and host-2. The same value gets the same token in all files, lines keep their numbers, and zlog diagnose says
the same about the copies. A line of more than 1 MiB is not redacted: a note stands in its place that counts its bytes.`,
		Example: `  zlog redact ctrl1.log ctrl2.log ctrl3.log -o redacted/
  journalctl -u ziti-controller | zlog redact -o redacted/ --level strict`,
	}
	c.Flags().StringVarP(&dir, "output", "o", "", "`DIR` the folder to write to; - for standard output")
	x.flags(c)
	_ = c.MarkFlagDirname("output")
	c.Flags().IntVar(&in.limits.Line, "max-line", in.limits.Line, "bytes of a line that is redacted; of a longer one the copy has a note")
	_ = c.Flags().MarkHidden("max-line")
	c.RunE = func(cc *cobra.Command, args []string) error {
		if dir == "" {
			return errors.New("redact: -o DIR is missing: where to write the copies")
		}
		e.writes("--map", x.mapFile)
		rep, err := e.replayable(cc, in, args)
		if err != nil {
			return err
		}
		return e.redactLogs(cc.Context(), rep, x, dir)
	}
	return c
}

// redactLogs writes the copies and says what was taken out. They are put in place when all are whole.
func (e *env) redactLogs(ctx context.Context, rep *replay, x *redaction, dir string) error {
	sources, errs := rep.sources()
	r, err := x.redactor(e.pack, sources)
	if err != nil {
		return err
	}
	prefix := folder(sources)
	members := learn(ctx, r, rep, prefix).members
	names := copyNames(sources, members, func(name string) string { return r.Name(strings.TrimPrefix(name, prefix)) })
	if dir != "-" {
		if err := sparesLogs(sources, names, dir); err != nil {
			return err
		}
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return fmt.Errorf("redact: %w", err)
		}
	}
	for _, err := range errs {
		fmt.Fprintf(e.err, "zlog: %v\n", err)
	}
	failed := len(errs) > 0
	var done []*fileio.AtomicFile
	defer func() {
		for _, f := range done { // that are not in place
			f.Discard()
		}
	}()
	sources, _ = rep.sources()
	for _, src := range sources {
		w := &copier{e: e, r: r, dir: dir, source: src.Name, names: names[src.Name], member: -1}
		got := src.Raw(ctx, rep.lim, w.line)
		done = append(done, w.files...)
		if err := errors.Join(w.finish(), ctx.Err()); err != nil {
			return err
		}
		if w.long > 0 {
			fmt.Fprintf(e.err, "zlog: %s: %s of more than %d bytes left out: too long to be redacted\n", r.Name(strings.TrimPrefix(src.Name, prefix)), count(w.long, "line"), rep.lim.Line)
		}
		for _, s := range got {
			if s.Error != "" {
				fmt.Fprintf(e.err, "zlog: %s\n", r.Text(s.Error))
				failed = true
			}
		}
	}
	if len(done) == 0 && failed {
		return errTrouble
	}
	if err := noteCopies(dir, names); err != nil {
		return fmt.Errorf("redact: %w", err)
	}
	for ; len(done) > 0; done = done[1:] {
		if err := os.MkdirAll(filepath.Dir(done[0].Target), 0o700); err != nil {
			return fmt.Errorf("redact: %w", err)
		}
		if err := done[0].Commit(); err != nil {
			return fmt.Errorf("redact: %w", err)
		}
	}
	if err := x.writeMap(r); err != nil {
		return err
	}
	if dir != "-" {
		e.sayRedacted(r.Summary(), dir)
	}
	e.sayCheck(r)
	if failed {
		e.code = exitTrouble
	}
	return nil
}

// sayRedacted prints the summary on standard error.
func (e *env) sayRedacted(s redact.Summary, dir string) {
	fmt.Fprintf(e.err, "redacted (%s) into %s\n", s.Mode, dir)
	for _, src := range s.Sources {
		fmt.Fprintf(e.err, "  %-24s %s\n", src.Name, spellCounts(src.Classes))
	}
}

func spellCounts(m map[redact.Class]int) string {
	var parts []string
	for _, c := range redact.Classes(m) {
		parts = append(parts, fmt.Sprintf("%d %s", m[c], c))
	}
	if len(parts) == 0 {
		return "nothing to take out"
	}
	return strings.Join(parts, ", ")
}

// copier writes the redacted copy of one source's members, each to a file of its own.
type copier struct {
	e      *env
	r      *redact.Redactor
	dir    string
	source string
	names  []string // of the members' copies
	member int
	stream *redact.Stream
	files  []*fileio.AtomicFile // of members that have a line
	buf    *bufio.Writer
	long   int  // lines that are too long
	screen bool // a terminal shows the copy, and no line may drive it
	err    error
}

func (w *copier) line(l parser.RawLine) {
	if w.err != nil {
		return
	}
	if l.Member != w.member {
		if w.err = w.next(l.Member); w.err != nil {
			return
		}
	}
	if l.Cut > 0 {
		w.long++
	}
	copyLine(w.stream, l, w.write)
}

// write takes lines of a copy, redacted.
func (w *copier) write(text []byte) {
	if w.screen {
		var safe []byte
		for line := range bytes.Lines(text) {
			line, feed := bytes.CutSuffix(line, []byte("\n"))
			if safe = append(safe, report.Safe(string(line))...); feed {
				safe = append(safe, '\n')
			}
		}
		text = safe
	}
	if w.err == nil {
		_, w.err = w.buf.Write(text)
	}
}

// next begins the next member.
func (w *copier) next(member int) error {
	if err := w.end(); err != nil {
		return err
	}
	w.member = member
	w.stream = w.r.SourceAt(w.source, member)
	if w.dir == "-" {
		w.buf = bufio.NewWriter(unescaped(w.e.out))
		w.screen = isTTY(w.e.out)
		return nil
	}
	if member >= len(w.names) {
		return errors.New("it has changed while it was read")
	}
	f, err := fileio.CreateAtomic(filepath.Join(w.dir, "copy"), 0o600)
	if err != nil {
		return err
	}
	f.Target = filepath.Join(w.dir, w.names[member])
	w.files = append(w.files, f)
	w.buf = bufio.NewWriterSize(f, 64<<10)
	return nil
}

// end ends the copy of a member.
func (w *copier) end() error {
	if w.buf == nil {
		return nil
	}
	w.r.Flush()
	err := cmp.Or(w.err, w.buf.Flush())
	if len(w.files) > 0 {
		err = errors.Join(err, w.files[len(w.files)-1].Finish())
	}
	return err
}

func (w *copier) finish() error {
	if w.err == nil {
		w.err = w.end()
	}
	if w.err == nil {
		return nil
	}
	if w.dir != "-" { // the file has no name yet
		w.err = fmt.Errorf("write into %s: %w", w.dir, fileio.Cause(w.err))
	}
	return fmt.Errorf("redact %s: %w", w.r.Name(w.source), w.err)
}

// copyNames gives the copies of all logs their files' names, by source and member: as short as they are clear, and of logs that are
// called alike with all their folders, so that a copy is of the same node as its log. members are the names of each source's.
func copyNames(sources []*parser.Source, members map[string][]string, shown func(string) string) map[string][]string {
	alike, met, used := map[string]bool{}, map[string]bool{}, map[string]bool{}
	parts := map[string][][]string{}
	for _, src := range sources { // in order: a name that is shown for the first time takes the next token
		for _, name := range members[src.Name] {
			p := copyParts(shown(name))
			base := p[len(p)-1]
			alike[base] = met[base]
			met[base] = true
			parts[src.Name] = append(parts[src.Name], p)
		}
	}
	out := map[string][]string{}
	for _, src := range sources {
		for _, p := range parts[src.Name] {
			base := p[len(p)-1]
			name := base
			if alike[base] {
				name = strings.Join(p, "/")
			}
			for n := 2; used[name]; n++ {
				name = fmt.Sprintf("%d-%s", n, base)
			}
			used[name] = true
			out[src.Name] = append(out[src.Name], name)
		}
	}
	return out
}

// copyParts gives the folders and the name of a copy, whatever the log's name.
func copyParts(name string) []string {
	if name == "-" {
		name = "stdin.log"
	}
	var clean []string
	for _, p := range strings.FieldsFunc(name, func(c rune) bool { return c == '/' || c == '\\' }) {
		if p = strings.TrimLeft(p, ".-"); p != "" {
			clean = append(clean, p)
		}
	}
	if len(clean) == 0 {
		return []string{"log"}
	}
	last := len(clean) - 1
	for _, ext := range []string{".gz", ".zst"} {
		clean[last] = strings.TrimSuffix(clean[last], ext)
	}
	return clean
}
