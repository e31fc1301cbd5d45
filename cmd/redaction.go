package cmd

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/diagnosis"
	"zlog/internal/fileio"
	"zlog/internal/redact"
	"zlog/internal/report"
	"zlog/parser"
)

// redaction is what every command that hands something over takes: how much to take out, and own patterns.
type redaction struct {
	mode    string
	configs []string
	mapFile string
}

func (x *redaction) flags(c *cobra.Command) {
	f := c.Flags()
	f.StringVar(&x.mode, "level", "standard", "`LEVEL` take out nothing (off), secrets, also addresses, hosts and names (standard), also ids and paths (strict)")
	f.StringArrayVar(&x.configs, "redact-config", nil, "`FILE` your own patterns, keys and exceptions, in YAML")
	f.StringVar(&x.mapFile, "map", "", "`FILE` write what each token stands for, for yourself")
	oldName(f, "level", "redact")
	heading(f, forRedact, "level", "redact-config", "map")
	for _, name := range []string{"level", "redact"} {
		complete(c, name, []string{"off", "secrets", "standard", "strict"})
	}
}

// statements is the file of the pack with the texts of OpenZiti's statements.
const statements = "pack/redaction/statements.txt"

// redactor makes the run's redactor. Names of nodes, as far as file names tell them, stay.
func (x *redaction) redactor(pack fs.FS, sources []*parser.Source) (*redact.Redactor, error) {
	mode, err := redact.ParseMode(x.mode)
	if err != nil {
		return nil, fmt.Errorf("--level %w", err)
	}
	texts, err := fs.ReadFile(pack, statements)
	if err != nil {
		return nil, err
	}
	known, err := redact.Statements(statements, texts)
	if err != nil {
		return nil, err
	}
	files, _ := fs.Glob(pack, "pack/*/*.yaml") // reports say which rules were used
	for _, f := range files {
		known.Common = append(known.Common, strings.FieldsFunc(f, func(c rune) bool { return c < 'a' || c > 'z' })...)
	}
	configs := []*redact.Config{known}
	for _, name := range x.configs {
		data, err := fileio.ReadText(name, mostConfig)
		if err != nil {
			return nil, fmt.Errorf("--redact-config: %w", err)
		}
		c, err := redact.Load(name, data)
		if err != nil {
			return nil, err
		}
		configs = append(configs, c)
	}
	r, err := redact.New(mode, configs...)
	if err != nil {
		return nil, err
	}
	if err := x.readMap(r); err != nil {
		return nil, err
	}
	for _, s := range sources {
		r.Keep(redact.Stem(s.Name))
	}
	return r, nil
}

// mostMap bounds the map of earlier runs.
const mostMap = 1 << 30

// readMap goes on with the map of an earlier run, if there is one, so that names keep their stand-ins.
func (x *redaction) readMap(r *redact.Redactor) error {
	if x.mapFile == "" {
		return nil
	}
	data, err := fileio.ReadText(x.mapFile, mostMap)
	if errors.Is(err, fs.ErrNotExist) || err == nil && len(bytes.TrimSpace(data)) == 0 {
		return nil
	}
	var entries []redact.Entry
	if err == nil {
		err = json.Unmarshal(data, &entries)
	}
	if err == nil {
		err = r.Continue(entries)
	}
	if err != nil {
		return fmt.Errorf("--map %s: is there and cannot be continued: %w; name another file, or take this one away", x.mapFile, err)
	}
	return nil
}

// writeMap writes the owner's map, if it is asked for.
func (x *redaction) writeMap(r *redact.Redactor) error {
	if x.mapFile == "" {
		return nil
	}
	data, err := json.MarshalIndent(r.Map(), "", "  ")
	if err != nil {
		return err
	}
	return fileio.WritePrivate(x.mapFile, bytes.NewReader(append(data, '\n')))
}

// sayCheck tells who hands something over what was replaced, and what to look at before.
func (e *env) sayCheck(r *redact.Redactor) {
	c := r.Check()
	if r.Mode() == redact.Off {
		return
	}
	fmt.Fprintf(e.err, "replaced: %s, %s, %s\n", count(c.Names, "name"), plural(c.Addresses, "address", "addresses"), count(c.Secrets, "secret"))
	if len(c.Left) == 0 {
		return
	}
	const most = 20
	var words []string
	for _, w := range c.Left[:min(most, len(c.Left))] {
		words = append(words, report.Safe(w.Word))
	}
	more := ""
	if n := len(c.Left) - len(words); n > 0 {
		more = fmt.Sprintf(" and %d more", n)
	}
	fmt.Fprintf(e.err, "left, though they may be names: %s%s\n", strings.Join(words, ", "), more)
	fmt.Fprintln(e.err, "  to have one replaced, list it under names: in a file for --redact-config; --level strict replaces all of them")
}

// learned is what the first reading of all lines tells besides what is sensitive in them.
type learned struct {
	members map[string][]string    // the names of each source's members
	long    map[string]map[int]int // bytes of lines that are too long to be redacted, by name and number
}

// learn reads all lines for what is sensitive in them. The sources' names go into the summary without prefix.
func learn(ctx context.Context, r *redact.Redactor, rep *replay, prefix string) learned {
	out := learned{map[string][]string{}, map[string]map[int]int{}}
	sources, _ := rep.sources()
	for _, src := range sources {
		member, st := -1, (*redact.Stream)(nil)
		var long []map[int]int
		names := src.Raw(ctx, rep.lim, func(l parser.RawLine) {
			if l.Member != member {
				member, st = l.Member, r.Source(memberName(src.Name, l.Member))
			}
			if l.Cut == 0 {
				st.Learn(l.Text)
				return
			}
			st.TooLong(l.Text, len(l.Text)+l.Cut)
			for len(long) <= member {
				long = append(long, map[int]int{})
			}
			long[member][l.Number] = len(l.Text) + l.Cut
		})
		for i, n := range names {
			r.Rename(memberName(src.Name, i), strings.TrimPrefix(n.Name, prefix))
			r.Keep(redact.Stem(n.Name))
			out.members[src.Name] = append(out.members[src.Name], n.Name)
			if i < len(long) && len(long[i]) > 0 {
				out.long[n.Name] = long[i]
			}
		}
	}
	return out
}

// leaveOut puts a note in the place of what a result shows of lines that are too long to be redacted.
func (x learned) leaveOut(r *diagnosis.Result) {
	text := func(source string, line int, s *string) {
		for n := line; n <= line+strings.Count(*s, "\n"); n++ {
			if size := x.long[source][n]; size > 0 {
				*s = redact.Notice(size)
				return
			}
		}
	}
	for i := range r.Diagnoses {
		for j := range r.Diagnoses[i].Evidence {
			e := &r.Diagnoses[i].Evidence[j]
			text(e.Source, e.Line, &e.Text)
		}
	}
	for i := range r.Unrecognised {
		u := &r.Unrecognised[i]
		text(u.Source, u.Line, &u.Text)
	}
}

// heldLine keeps a line to be redacted later.
func heldLine(st *redact.Stream, l parser.RawLine) *redact.Held {
	if l.Cut > 0 {
		return st.HoldNote(l.Text, len(l.Text)+l.Cut)
	}
	return st.Hold(l.Text)
}

// copyLine hands a line over to give, with its line feed, when others have been redacted with it.
func copyLine(st *redact.Stream, l parser.RawLine, give func([]byte)) {
	if l.Cut > 0 {
		st.Put(st.TooLong(l.Text, len(l.Text)+l.Cut), l.Ended, give)
		return
	}
	st.Copy(l.Text, l.Ended, give)
}

// passOver is for a line that is not handed over.
func passOver(st *redact.Stream, l parser.RawLine) {
	if l.Cut > 0 {
		st.TooLong(l.Text, len(l.Text)+l.Cut)
		return
	}
	st.Skip(l.Text)
}

// memberName stands for a member's name until it has been read.
func memberName(source string, member int) string { return fmt.Sprintf("%s\x00%d", source, member) }

// replay is input that can be read more than once: standard input is kept for that, in memory or, if it is long, in a
// temporary file.
type replay struct {
	in    *input
	paths []string
	stdin *io.SectionReader // nil for none
	lim   parser.Limits
	left  map[string]bool // files that are no logs; see apart
}

// replayable prepares input for several readings.
func (e *env) replayable(c *cobra.Command, in *input, paths []string) (*replay, error) {
	e.usualStore(&in.store, paths)
	if err := in.store.check(c, paths); err != nil {
		return nil, err
	}
	if len(paths) == 0 && in.store.from == "" {
		if isTerminal(e.in) {
			return nil, e.noInput(c)
		}
		paths = []string{"-"}
	}
	r := &replay{in: in, paths: paths, lim: in.limits}
	if err := r.keepApart(e); err != nil {
		return nil, err
	}
	for _, p := range paths {
		if p == "-" && r.stdin == nil {
			var err error
			if r.stdin, err = e.temp.Buffer(e.in); err != nil {
				return nil, fmt.Errorf("read standard input: %w", err)
			}
		} else if info, err := os.Stat(p); err == nil && info.Mode()&os.ModeNamedPipe != 0 {
			return nil, fmt.Errorf("%s: is a pipe, which can be read only once; use - and a redirection, or a file", p)
		}
	}
	return r, nil
}

// keepApart refuses logs that would be changed, and notes which files are none; see apart.
func (r *replay) keepApart(e *env) error {
	sources, _ := parser.Expand(r.paths, e.in, r.lim)
	kept, err := e.apart(sources)
	r.left = map[string]bool{}
	for _, s := range sources {
		r.left[s.Name] = true
	}
	for _, s := range kept {
		r.left[s.Name] = false
	}
	return err
}

// input gives standard input, from its start, as far as it is kept.
func (r *replay) input() io.Reader {
	if r.stdin == nil {
		return strings.NewReader("")
	}
	return io.NewSectionReader(r.stdin, 0, r.stdin.Size())
}

// sources opens the input once more.
func (r *replay) sources() ([]*parser.Source, []error) {
	if r.in.fetched != nil {
		return r.in.fetched.sources, nil
	}
	sources, errs := parser.Expand(r.paths, r.input(), r.lim)
	return slices.DeleteFunc(sources, func(s *parser.Source) bool { return r.left[s.Name] }), errs
}

// redactionSummary says what was taken out, for the report.
func redactionSummary(r *redact.Redactor) *diagnosis.Redaction {
	s := r.Summary()
	out := &diagnosis.Redaction{Mode: s.Mode, Classes: counts(s.Classes), Sources: []diagnosis.RedactedSource{}}
	for _, src := range s.Sources {
		out.Sources = append(out.Sources, diagnosis.RedactedSource{Name: src.Name, Classes: counts(src.Classes)})
	}
	return out
}

func counts(m map[redact.Class]int) []diagnosis.ClassCount {
	out := []diagnosis.ClassCount{}
	for _, c := range redact.Classes(m) {
		out = append(out, diagnosis.ClassCount{Class: string(c), Count: m[c]})
	}
	return out
}

// copyResult makes a copy that shares nothing with r.
func copyResult(r *diagnosis.Result) *diagnosis.Result {
	data, err := json.Marshal(r)
	if err != nil {
		panic(err) // a Result can always be written
	}
	out := &diagnosis.Result{}
	if err := json.Unmarshal(data, out); err != nil {
		panic(err)
	}
	return out
}
