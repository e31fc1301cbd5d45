package cmd

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"zlog/internal/analysis"
	"zlog/internal/builtin"
	"zlog/internal/diagnosis"
	"zlog/internal/fileio"
	"zlog/internal/redact"
	"zlog/internal/report"
	"zlog/parser"
)

func bundleCommand(e *env) *cobra.Command {
	in, x := &input{}, &redaction{}
	file, made := "", ""
	full, issue := false, false
	c := &cobra.Command{
		Use:   "bundle [PATH…] -o ticket.tar.gz",
		Short: "reports and their log lines in one redacted archive",
		Long: `Writes one archive with the reports (HTML, Markdown, JSON), the lines of evidence with what stands around them on
every node, a manifest with hashes, and a list of what support will ask for. Secrets, addresses and names are taken
out unless --level says otherwise. zlog diagnose finds the same root causes in the archive as in the logs; that is
checked before the archive is written.`,
		Example: `  zlog bundle ctrl1.log ctrl2.log ctrl3.log -o ticket.tar.gz
  zlog bundle logs/ -o ticket.tar.gz --issue
  zlog bundle logs/ -o ticket.tar.gz --full --level strict
  zlog bundle verify ticket.tar.gz`,
		Args: cobra.ArbitraryArgs,
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return nil, cobra.ShellCompDirectiveDefault // files, besides verify
		},
	}
	in.flags(e, c)
	x.flags(c)
	f := c.Flags()
	f.StringVarP(&file, "output", "o", "", "`FILE` the archive to write; - for standard output")
	f.BoolVar(&full, "full", false, "the whole logs, not excerpts")
	f.BoolVar(&issue, "issue", false, "for a public issue: below 25 MB, and beside it the text to paste, ticket.md")
	most := f.Int64("max-size", mostAttached, "`BYTES` that --issue may make it")
	_ = f.MarkHidden("max-size")
	f.StringVar(&made, "time", "", "`TIME` that the bundle bears, not the last in the logs")
	c.RunE = func(cc *cobra.Command, args []string) error {
		switch {
		case file == "":
			return errors.New("bundle: -o FILE is missing, such as -o ticket.tar.gz")
		case file == "-" && issue:
			return errors.New("bundle: --issue writes two files, so -o - does not do; name the archive, such as -o ticket.tar.gz")
		case file == "-" && isTTY(e.out):
			return errors.New("bundle: an archive cannot be shown on a terminal; redirect standard output, or name a file, such as -o ticket.tar.gz")
		}
		at, err := analysis.ParseTime(made)
		if err != nil {
			return fmt.Errorf("--time %w", err)
		}
		text := ""
		if issue {
			text = issueText(file)
		}
		e.writes("-o", file)
		e.writes("--issue", text)
		e.writes("--map", x.mapFile)
		rep, err := e.replayable(cc, in, args)
		if err != nil {
			return err
		}
		what := withExcerpts
		if full {
			what = withLogs
		}
		h, err := e.handOver(cc, in, x, rep, what)
		if err != nil {
			return err
		}
		h.page.Made = at
		t := &ticket{e: e, cc: cc, in: in, rep: rep, h: h, made: at, most: *most}
		make := t.pack
		if issue {
			make = t.fitting
		}
		data, err := make(full)
		if err != nil {
			return err
		}
		if strings.EqualFold(filepath.Ext(file), ".zip") {
			if data, err = t.zipped(data); err != nil {
				return err
			}
		}
		if file == "-" {
			_, err = io.Copy(unescaped(e.out), fileio.Rewind(data))
		} else {
			err = fileio.WritePrivate(file, fileio.Rewind(data))
		}
		if err != nil {
			return err
		}
		if err := x.writeMap(h.redactor); err != nil {
			return err
		}
		t.say(file, data.Size())
		if issue {
			paste, err := t.paste(file, data.Size())
			if err != nil {
				return err
			}
			if err := fileio.WritePrivate(text, bytes.NewReader(paste)); err != nil {
				return err
			}
			t.sayIssue(text, file)
		}
		e.sayCheck(h.redactor)
		if h.failed {
			e.code = exitTrouble
		}
		return nil
	}
	c.AddCommand(verifyCommand(e))
	return c
}

// ticket makes one bundle.
type ticket struct {
	e        *env
	cc       *cobra.Command
	in       *input
	rep      *replay
	h        *handedOver
	made     time.Time
	manifest diagnosis.Manifest
	most     int64 // bytes that a ticket for a public issue may have
}

// pack makes the archive: with excerpts if they lead to the same diagnoses, else with the whole logs. Both it and the copies of
// the logs are in temporary files.
func (t *ticket) pack(full bool) (*io.SectionReader, error) {
	if !full {
		data, err := t.archive(t.h.keep, "")
		if err != nil {
			return nil, err
		}
		same, err := t.same(data)
		if err != nil || same == "" {
			return data, err
		}
		t.h.redactor.Expect(nil)
		learn(t.cc.Context(), t.h.redactor, t.rep, t.h.prefix)
		return t.archive(nil, "excerpts would not lead to the same diagnoses: "+same)
	}
	return t.archive(nil, "")
}

// entry is one file of the archive.
type entry struct {
	diagnosis.TicketFile
	data *io.SectionReader
}

// textEntry makes an entry of a text.
func textEntry(name string, text []byte) entry {
	return entry{diagnosis.TicketFile{Name: name, Size: int64(len(text)), SHA256: sum(text)}, io.NewSectionReader(bytes.NewReader(text), 0, int64(len(text)))}
}

// archive writes all files; keep is nil for whole logs.
func (t *ticket) archive(keep keepSet, why string) (*io.SectionReader, error) {
	logs, err := t.logs(keep)
	if err != nil {
		return nil, err
	}
	r := t.h.page.Result
	r.Redaction = redactionSummary(t.h.redactor)
	m := diagnosis.Manifest{Schema: diagnosis.TicketSchema, Zlog: r.Zlog, Verdict: r.Verdict, Diagnoses: []string{}, Redaction: r.Redaction, Logs: "excerpts",
		Why: why, Asked: report.Checklist(r), Made: diagnosis.Time{Time: t.made}}
	if keep == nil {
		m.Logs = "whole"
	}
	if m.Made.IsZero() {
		m.Made.Time = r.End()
	}
	for _, d := range r.Diagnoses {
		m.Diagnoses = append(m.Diagnoses, d.ID)
	}
	if m.Rules, err = t.rules(); err != nil {
		return nil, err
	}
	var files []entry
	for _, kind := range []struct{ kind, name string }{{"html", "report.html"}, {"markdown", "report.md"}, {"json", "report.json"}} {
		var b bytes.Buffer
		if err := kinds[kind.kind](&b, t.h.page, handed); err != nil {
			return nil, err
		}
		files = append(files, textEntry(kind.name, b.Bytes()))
	}
	files = append(files, logs...)
	for i := range files {
		m.Files = append(m.Files, files[i].TicketFile)
	}
	var list bytes.Buffer
	if err := report.ChecklistMarkdown(&list, &m); err != nil {
		return nil, err
	}
	checklist := textEntry("checklist.md", list.Bytes())
	m.Files = append(m.Files, checklist.TicketFile)
	t.manifest = m
	text, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return nil, err
	}
	out, err := t.e.temp.NewSpool()
	if err != nil {
		return nil, err
	}
	all := slices.Concat([]entry{textEntry("manifest.json", append(text, '\n')), checklist}, files)
	if err := tarball(out, all, m.Made.Time); err != nil {
		return nil, err
	}
	return out.Contents(), out.Flush()
}

// tarball writes files into a compressed archive whose bytes depend on nothing but them and the time.
func tarball(out io.Writer, files []entry, at time.Time) error {
	z := gzip.NewWriter(out)
	w := tar.NewWriter(z)
	if at.IsZero() {
		at = time.Unix(0, 0)
	}
	for _, f := range files {
		h := &tar.Header{Typeflag: tar.TypeReg, Name: "ticket/" + f.Name, Mode: 0o600, Size: f.data.Size(), ModTime: at.UTC().Truncate(time.Second)}
		if err := w.WriteHeader(h); err != nil {
			return err
		}
		if _, err := io.Copy(w, fileio.Rewind(f.data)); err != nil {
			return err
		}
	}
	if err := w.Close(); err != nil {
		return err
	}
	return z.Close()
}

// zipped packs an archive anew, for those who have no tar.
func (t *ticket) zipped(data *io.SectionReader) (*io.SectionReader, error) {
	out, err := t.e.temp.NewSpool()
	if err != nil {
		return nil, err
	}
	w := zip.NewWriter(out)
	err = openBundle(data)(func(name string, r io.Reader) error {
		f, err := w.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: t.manifest.Made.UTC().Truncate(time.Second)})
		if err != nil {
			return err
		}
		_, err = io.Copy(f, r)
		return err
	})
	if err := errors.Join(err, w.Close(), out.Flush()); err != nil {
		return nil, err
	}
	return out.Contents(), nil
}

// logs makes the logs' copies, redacted: whole, or with what is not kept left blank.
func (t *ticket) logs(keep keepSet) ([]entry, error) {
	var out []entry
	r := t.h.redactor
	r.Recount()
	sources, _ := t.rep.sources()
	copies := copyNames(sources, t.h.members, t.h.name)
	room, err := t.e.temp.NewSpool()
	if err != nil {
		return nil, err
	}
	for _, src := range sources {
		var done []*logCopy // by member; they come one after the other
		names := t.h.members[src.Name]
		var stream *redact.Stream
		got := src.Raw(t.cc.Context(), t.rep.lim, func(l parser.RawLine) {
			for len(done) <= l.Member {
				done = append(done, nil)
			}
			if done[l.Member] == nil {
				done[l.Member] = &logCopy{in: room, from: room.Size(), hash: sha256.New()}
				stream = r.SourceAt(src.Name, l.Member)
			}
			c := done[l.Member]
			if keep == nil || l.Member < len(names) && keep[names[l.Member]][l.Number] {
				copyLine(stream, l, c.write)
				c.kept++
			} else {
				passOver(stream, l)
				stream.Put(nil, l.Ended, c.write)
			}
		})
		r.Flush()
		for i, c := range done {
			if c == nil || i >= len(got) || i >= len(copies[src.Name]) {
				continue
			}
			name := t.h.name(got[i].Name)
			out = append(out, entry{diagnosis.TicketFile{Name: "logs/" + copies[src.Name][i], Source: name, Node: t.nodeOf(name), Lines: got[i].Lines, Kept: c.kept,
				Size: c.size, SHA256: hex.EncodeToString(c.hash.Sum(nil))}, io.NewSectionReader(room.File, c.from, c.size)})
		}
	}
	if err := room.Flush(); err != nil {
		return nil, err
	}
	return out, t.cc.Context().Err()
}

func (t *ticket) nodeOf(source string) string {
	for _, s := range t.h.page.Result.Sources {
		if s.Name == source {
			return s.Node
		}
	}
	return ""
}

// rules gives the hashes of the rule files that were used.
func (t *ticket) rules() ([]diagnosis.TicketFile, error) {
	files, err := builtin.Files(t.e.pack)
	if err != nil {
		return nil, err
	}
	names, err := ruleFiles(t.in.rules, true)
	if err != nil {
		return nil, err
	}
	own, err := readRules(names)
	if err != nil {
		return nil, err
	}
	var out []diagnosis.TicketFile
	for _, f := range append(files, own...) {
		out = append(out, diagnosis.TicketFile{Name: t.h.redactor.Text(filepath.Base(f.Name)), Size: int64(len(f.Text)), SHA256: sum([]byte(f.Text))})
	}
	return out, nil
}

func sum(data []byte) string {
	s := sha256.Sum256(data)
	return hex.EncodeToString(s[:])
}

// same diagnoses the archive as its receiver will, and says what differs, "" for nothing.
func (t *ticket) same(data *io.SectionReader) (string, error) {
	a := &analysis.Run{Version: version(), Limits: t.in.limits, Node: t.in.node, Only: t.in.only, Skip: t.in.skip}
	set, err := t.e.ruleSet(t.in.rules)
	if err != nil {
		return "", err
	}
	a.Rules = set
	got, err := a.Read(t.cc.Context(), archiveSources(data, t.in.limits), nil)
	if err != nil {
		return "", err
	}
	return differs(t.h.page.Result, got.Result), nil
}

func archiveSources(data *io.SectionReader, lim parser.Limits) []*parser.Source {
	sources, _ := parser.Expand([]string{"-"}, fileio.Rewind(data), lim)
	return sources
}

// differs compares two answers by what a reader would act on: the verdict, and the root causes in their order, unless they are mere notes.
func differs(want, got *diagnosis.Result) string {
	if want.Verdict != got.Verdict {
		return fmt.Sprintf("%s, not %s", got.Verdict, want.Verdict)
	}
	keys := func(r *diagnosis.Result) []string {
		var out []string
		for _, d := range r.Diagnoses {
			if d.Role == diagnosis.RootCause && d.Severity != diagnosis.Info {
				out = append(out, fmt.Sprintf("%s %s %v", d.ID, d.Severity, slices.Sorted(slices.Values(d.Nodes))))
			}
		}
		return out
	}
	wanted, found := keys(want), keys(got)
	for i := range max(len(wanted), len(found)) {
		switch {
		case i >= len(found):
			return wanted[i] + " is not found"
		case i >= len(wanted):
			return found[i] + " is found besides"
		case wanted[i] != found[i]:
			return fmt.Sprintf("%s, not %s", found[i], wanted[i])
		}
	}
	return ""
}

// say prints what was written and what is still missing.
func (t *ticket) say(file string, size int64) {
	m := &t.manifest
	if file == "-" {
		file = "standard output"
	}
	fmt.Fprintf(t.e.err, "%s: %d files, %d KB, logs as %s, redacted: %s\n", file, len(m.Files)+1, (size+1023)/1024, m.Logs, t.h.redactor.Mode())
	if m.Why != "" {
		fmt.Fprintf(t.e.err, "  logs as %s: %s\n", m.Logs, m.Why)
	}
	for _, a := range m.Asked {
		if a.State != "present" {
			fmt.Fprintf(t.e.err, "  support will ask for %s (%s): %s\n", a.What, a.State, a.Command)
		}
	}
}

// logCopy is the copy of one log within a spool.
type logCopy struct {
	in         *fileio.Spool
	from, size int64
	kept       int // lines
	hash       hash.Hash
}

func (c *logCopy) write(p []byte) {
	n, _ := c.in.Write(p) // Flush reports the error
	c.hash.Write(p[:n])
	c.size += int64(n)
}
