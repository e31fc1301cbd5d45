package bundle

import (
	"context"
	"fmt"
	"io/fs"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/internal/pipeline/builtin"
	"zlog/internal/share/redact"
	"zlog/parser"
)

const (
	statementsFile = "pack/redaction/statements.txt" // the texts of OpenZiti's log statements
	maxConfigBytes = 8 << 20
)

// RedactOptions configures NewRedactor.
type RedactOptions struct {
	Level   redact.Mode
	Configs []string // files with the user's patterns, keys and exceptions
	MapFile string   // an alias map to continue; it need not exist, and LockMap must precede writing it
}

// NewRedactor returns a redactor that knows the log statements and the wording of the rules in pack.
func NewRedactor(pack fs.FS, opts RedactOptions) (*redact.Redactor, error) {
	data, err := fs.ReadFile(pack, statementsFile)
	if err != nil {
		return nil, err
	}
	statements := cachedStatements(string(data))
	if statements.err != nil {
		return nil, statements.err
	}
	known := *statements.config

	files, _ := fs.Glob(pack, "pack/*/*.yaml") // reports list the rule files, whose names are not private
	for _, f := range files {
		known.Common = append(known.Common, strings.FieldsFunc(f, func(c rune) bool { return c < 'a' || c > 'z' })...)
	}

	configs := []*redact.Config{&known}
	for _, name := range opts.Configs {
		data, err := fileio.ReadText(name, maxConfigBytes)
		if err != nil {
			return nil, fmt.Errorf("--redact-config: %w", err)
		}
		c, err := redact.Load(name, data)
		if err != nil {
			return nil, err
		}
		configs = append(configs, c)
	}

	r, err := redact.New(opts.Level, configs...)
	if err != nil {
		return nil, err
	}

	r.KeepSentences(func() []string {
		set, err := builtin.Load(pack, nil)
		if err != nil {
			return nil // the analysis reports it
		}
		return cachedSentences(set)
	})

	if err := loadMap(r, opts.MapFile); err != nil {
		return nil, fmt.Errorf("--map %s: cannot continue the existing map: %w; remove it or choose another file",
			opts.MapFile, err)
	}
	return r, nil
}

// logIndex lists the logs in each source and their lines that are too long to redact. A source is one log, unless it is
// an archive.
type logIndex struct {
	members   map[string][]string    // log names by source name
	longLines map[string]map[int]int // sizes of lines that are too long to redact, by log name and line number
}

// learnPrivateValues passes the logs, the evidence and the result to the redactor, so that it knows all private values
// before it redacts anything. Every output learns the whole input, whatever it shares, and so gets the same aliases.
// It also indexes the logs, and registers them under their names relative to r.dir.
func (r *Report) learnPrivateValues(ctx context.Context) {
	redactor := r.Redactor
	index := logIndex{members: map[string][]string{}, longLines: map[string]map[int]int{}}
	phase := startPass(ctx, "finding private values", r.original)

	for _, src := range r.input.rewound() {
		member := -1
		var stream *redact.Stream
		longLines := map[int]map[int]int{}
		logs := src.ReadRaw(ctx, r.input.Limits, func(l parser.RawLine) {
			phase.Add(1)
			if l.Member != member {
				member = l.Member
				stream = redactor.RewoundStream(memberKey(src.Name, l.Member))
			}

			if l.Cut == 0 {
				stream.Learn(l.Text)
				return
			}
			stream.OmitLongLine(l.Text, len(l.Text)+l.Cut)
			if longLines[member] == nil {
				longLines[member] = map[int]int{}
			}
			longLines[member][l.Number] = len(l.Text) + l.Cut
		})

		for i, log := range logs {
			redactor.RenameSource(memberKey(src.Name, i), strings.TrimPrefix(log.Name, r.dir))
			if r.unknown.omitsFile(log.Name) {
				redactor.ForgetSource(memberKey(src.Name, i))
			}
			index.members[src.Name] = append(index.members[src.Name], log.Name)
			index.longLines[log.Name] = longLines[i]
		}
	}
	r.logs = index

	// Some values are recognized only in a certificate, in a list or as the name of a node. Trial runs alias them.
	r.evidenceSummary()
	redactor.RedactResult(r.resultToRedact())
	redactor.RedactFileName(r.dir)
}

// memberKey identifies a log within a source. An archive member's name is known only after it has been read.
func memberKey(source string, member int) string { return fmt.Sprintf("%s\x00%d", source, member) }

// omitLongLines replaces quotations of lines that are too long to redact with a notice.
func (l logIndex) omitLongLines(r *diagnosis.Result) {
	omit := func(source string, line int, text *string) {
		for n := line; n <= line+strings.Count(*text, "\n"); n++ {
			if size := l.longLines[source][n]; size > 0 {
				*text = redact.LongLineNotice(size)
				return
			}
		}
	}
	for e := range evidence(r) {
		omit(e.Source, e.Line, &e.Text)
	}
	for _, o := range quotedObservations(r) {
		omit(o.Source, o.Line, &o.Text)
	}
	for i := range r.Unrecognized {
		u := &r.Unrecognized[i]
		omit(u.Source, u.Line, &u.Text)
	}
}

// redactLine returns a redacted line, or a notice if it is too long to redact.
func redactLine(s *redact.Stream, l parser.RawLine) string {
	if l.Cut > 0 {
		return string(s.OmitLongLine(l.Text, len(l.Text)+l.Cut))
	}
	return s.RedactLine(l.Text)
}

// queueForRedaction queues a line for redaction. The result is passed to write, at the latest when the redactor is
// flushed.
func queueForRedaction(s *redact.Stream, l parser.RawLine, write func([]byte)) {
	if l.Cut > 0 {
		s.QueueVerbatim(s.OmitLongLine(l.Text, len(l.Text)+l.Cut), l.Ended, write)
		return
	}
	s.QueueRedacted(l.Text, l.Ended, write)
}

// skipLine advances s past a line that is not shared. The line may still open or close a PEM block.
func skipLine(s *redact.Stream, l parser.RawLine) {
	if l.Cut > 0 {
		s.OmitLongLine(l.Text, len(l.Text)+l.Cut)
		return
	}
	s.Skip(l.Text)
}
