package bundle

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/input/fileio"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/share/redact"
	"zlog/parser"
)

// CopyIndexFile lists the redacted copies in a directory. Only files that it lists may be overwritten.
const CopyIndexFile = ".zlog-copies"

// CopyOptions says where CopyLogs writes.
type CopyOptions struct {
	Dir    string    // receives one file per log
	Stream io.Writer // if not nil, receives all logs instead
	Map    *MapLock  // is written before the copies appear; may be nil

	snapshot bool // as in a bundle: omit configurations and lists, and keep directories
}

// Copies is the result of CopyLogs. Its messages are redacted.
type Copies struct {
	Files    int
	Warnings []string // about files and lines that were left out
	Errors   []string // about logs that could not be read completely
}

// CopyLogs writes a redacted copy of each log. Files appear only once all copies are complete. Files that are
// neither logs nor evidence are left out, unless the input is nothing but one such file: that gets a warning.
func CopyLogs(
	ctx context.Context, in Input, o *analysis.Outcome, r *redact.Redactor, opts CopyOptions,
) (*Copies, error) {
	unknown := findUnknownFiles(ctx, in, o)
	warn := false
	if sources := o.Result.Sources; len(sources) == 1 {
		warn = unknown.notice(&sources[0]) != ""
		unknown = nil
	}

	shared := newReport(in, o, r, WholeLogs, newRanking(o, unknown))
	shared.learnPrivateValues(ctx)
	copies, err := shared.writeCopies(ctx, opts)
	if err == nil && warn {
		copies.Warnings = append(copies.Warnings, shared.logName(o.Result.Sources[0].Name)+": "+unsafeCopyNotice)
	}
	return copies, err
}

func (r *Report) writeCopies(ctx context.Context, opts CopyOptions) (*Copies, error) {
	if err := r.checkPasses(ctx); err != nil { // a stream cannot be taken back
		return nil, err
	}
	sources := r.input.Sources
	names := copyNames(sources, r.logs.members, r.logName, opts.snapshot)

	dir := &copyDir{}
	if opts.Stream == nil {
		err := cmp.Or(opts.Map.checkCopies(names, opts.Dir), checkOverwrite(sources, names, opts.Dir))
		if err != nil {
			return nil, err
		}
		if dir, err = openCopyDir(ctx, opts.Dir); err != nil {
			return nil, err
		}
		defer dir.close()
	}

	result := &Copies{}
	phase := startPass(ctx, "redacting logs", r.original)
	for _, src := range r.input.rewound() {
		c := &copier{opts: opts, dir: dir, redactor: r.Redactor, source: src.Name, names: names[src.Name], member: -1}
		logs := r.readShared(ctx, src, phase, func(l parser.RawLine) {
			if !l.Evidence || !opts.snapshot {
				c.line(l)
			}
		})
		err := cmp.Or(c.err, c.endMember())
		if err := r.checkPasses(ctx); err != nil {
			return nil, err
		}
		if err != nil {
			if opts.Stream == nil {
				err = fmt.Errorf("write to %s: %w", opts.Dir, fileio.StripPathError(err))
			}
			return nil, fmt.Errorf("%s: %w", r.Redactor.RedactFileName(src.Name), err)
		}

		if c.longLines > 0 {
			result.Warnings = append(result.Warnings, fmt.Sprintf(
				"%s: omitted %s longer than %d bytes: too long to redact",
				r.logName(src.Name), textutil.Count(c.longLines, "line", "lines"), r.input.Limits.Line))
		}
		for _, log := range logs {
			if log.Notice != "" {
				result.Warnings = append(result.Warnings, r.logName(log.Name)+": "+log.Notice)
			}
			if log.Error != "" {
				result.Errors = append(result.Errors, r.Redactor.RedactReadError(log.Name, log.Error))
			}
		}
	}

	for _, s := range r.original.Sources {
		if notice := r.unknown.notice(&s); notice != "" {
			result.Warnings = append(result.Warnings, r.logName(s.Name)+": "+notice)
		}
	}

	result.Files = len(dir.pending)
	if result.Files == 0 && len(result.Errors) > 0 && opts.Stream == nil {
		return result, nil
	}
	if err := opts.Map.Write(r.Redactor); err != nil {
		return nil, err
	}
	if result.Files > 0 {
		if err := recordCopies(opts.Dir, names); err != nil {
			return nil, err
		}
	}
	return result, dir.commit()
}

// IsCopy reports whether the named file is a redacted copy written by CopyLogs.
func IsCopy(name string) bool {
	return slices.Contains(knownCopies(filepath.Dir(name)), filepath.Base(name))
}

// copier writes the redacted copies of the logs in one source.
type copier struct {
	opts      CopyOptions
	dir       *copyDir
	redactor  *redact.Redactor
	source    string
	names     []string // file names by member
	member    int
	stream    *redact.Stream
	file      *fileio.AtomicFile
	out       *bufio.Writer
	longLines int
	err       error
}

func (c *copier) line(l parser.RawLine) {
	if c.err == nil && l.Member != c.member {
		c.err = c.startMember(l.Member)
	}
	if c.err != nil {
		return
	}
	if l.Cut > 0 {
		c.longLines++
	}
	queueForRedaction(c.stream, l, c.write)
}

func (c *copier) write(text []byte) {
	if c.err == nil {
		_, c.err = c.out.Write(text)
	}
}

func (c *copier) startMember(member int) error {
	if err := c.endMember(); err != nil {
		return err
	}

	c.member = member
	c.stream = c.redactor.ArchiveMemberStream(c.source, member)
	if c.opts.Stream != nil {
		c.out = bufio.NewWriter(c.opts.Stream)
		return nil
	}
	if member >= len(c.names) {
		return errors.New("the input changed while it was being read")
	}

	f, err := c.dir.create(c.names[member])
	if err != nil {
		return err
	}
	c.file = f
	c.out = bufio.NewWriterSize(f, 64<<10)
	return nil
}

func (c *copier) endMember() error {
	if c.out == nil {
		return nil
	}
	c.redactor.Flush()
	err := cmp.Or(c.err, c.out.Flush())
	if c.file != nil {
		err = cmp.Or(err, c.file.CloseWithoutCommit())
	}
	return err
}

// checkOverwrite returns an error if a copy would replace an input, or any other file that is not an earlier copy.
func checkOverwrite(sources []*parser.Source, names map[string][]string, dir string) error {
	const hint = "write to a new directory, such as -o redacted/"
	type fileID struct{ dev, ino uint64 } // zero on systems without inodes, where all files are compared
	inputs := map[fileID][]fs.FileInfo{}
	inputName := map[fs.FileInfo]string{}
	for _, s := range sources {
		if info, err := os.Stat(s.Name); err == nil {
			dev, ino := fileio.Inode(info)
			inputs[fileID{dev, ino}] = append(inputs[fileID{dev, ino}], info)
			inputName[info] = s.Name
		}
	}

	earlier := map[string]bool{}
	for _, name := range knownCopies(dir) {
		earlier[name] = true
	}

	for _, s := range sources {
		for _, name := range names[s.Name] {
			path := filepath.Join(dir, name)
			info, err := os.Stat(path)
			if err != nil {
				continue
			}
			dev, ino := fileio.Inode(info)
			for _, input := range inputs[fileID{dev, ino}] {
				if os.SameFile(input, info) {
					return fmt.Errorf("the copy %s would replace the log %s; %s", path, inputName[input], hint)
				}
			}
			if info.Size() > 0 && !earlier[name] {
				return fmt.Errorf("%s already exists and was not written by zlog; %s", path, hint)
			}
		}
	}
	return nil
}

// knownCopies returns the names listed in dir's CopyIndexFile.
func knownCopies(dir string) []string {
	data, err := fileio.ReadText(filepath.Join(dir, CopyIndexFile), maxConfigBytes)
	if err != nil {
		return nil
	}
	return strings.Split(string(data), "\n")
}

// recordCopies adds names to dir's CopyIndexFile.
func recordCopies(dir string, names map[string][]string) error {
	all := knownCopies(dir)
	for _, list := range names {
		all = append(all, list...)
	}
	slices.Sort(all)
	all = slices.DeleteFunc(slices.Compact(all), func(name string) bool { return name == "" })
	return fileio.WritePrivate(filepath.Join(dir, CopyIndexFile), strings.NewReader(strings.Join(all, "\n")+"\n"))
}

// copyNames returns a unique file name for the copy of each log, by source and member. Logs with the same base name
// keep their directories, which may be all that identifies their nodes. With keepLayout, so do all logs unless
// they share one directory, because it also decides which of them form a node. redactName redacts a log's name.
func copyNames(
	sources []*parser.Source, members map[string][]string, redactName func(string) string, keepLayout bool,
) map[string][]string {
	ambiguous := map[string]bool{}
	seen := map[string]bool{}
	used := map[string]bool{}
	elementsBySource := map[string][][]string{}
	dirs := map[string]bool{}
	for _, src := range sources { // in order, because aliases are numbered on first use
		for _, name := range members[src.Name] {
			elements := safePathElements(redactName(name))
			base := elements[len(elements)-1]
			ambiguous[base] = seen[base]
			seen[base] = true
			dirs[filepath.Dir(name)] = true
			elementsBySource[src.Name] = append(elementsBySource[src.Name], elements)
		}
	}

	names := map[string][]string{}
	for _, src := range sources {
		for _, elements := range elementsBySource[src.Name] {
			base := elements[len(elements)-1]
			name := base
			if ambiguous[base] || keepLayout && len(dirs) > 1 {
				name = strings.Join(elements, "/")
			}
			for n := 2; used[name]; n++ {
				name = fmt.Sprintf("%d-%s", n, base)
			}
			used[name] = true
			names[src.Name] = append(names[src.Name], name)
		}
	}
	return names
}

// safePathElements splits a log name into path elements that are safe to create.
func safePathElements(name string) []string {
	if name == "-" {
		name = "stdin.log"
	}
	var clean []string
	for _, p := range strings.FieldsFunc(name, func(c rune) bool { return c == '/' || c == '\\' }) {
		p = strings.TrimLeft(p, ".-")
		if p != "" {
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
