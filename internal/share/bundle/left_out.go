package bundle

import (
	"context"
	"slices"
	"strings"

	"zlog/internal/base/progress"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	ev "zlog/internal/input/evidence"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
)

// Notices about files that are neither logs nor evidence.
const (
	leftOutNotice       = "left out: zlog can redact only the logs and evidence that it recognizes"
	unhealthyListNotice = "left out: it lists a container or pod that is not known to be healthy"
	partlyLeftOutNotice = "left out, except for the recognized messages: zlog cannot redact the other lines"
	unsafeCopyNotice    = "not recognized as a log, so the copy may still contain personal details and secrets; " +
		"review every line before you share it"
)

// unknownFiles holds the files that are neither logs nor evidence, by name. Redaction relies on knowing what a line
// means, so all that is shared of such a file is the set of lines that a rule matches or a finding cites.
type unknownFiles lineSet

// findUnknownFiles returns the files of the input that the analysis did not understand.
func findUnknownFiles(ctx context.Context, in Input, o *analysis.Outcome) unknownFiles {
	if !slices.ContainsFunc(o.Result.Sources, mayBeUnknown) {
		return unknownFiles{}
	}

	res := o.Result.Clone()
	res.RestoreLineNumbers()

	files := lineSet{}
	var names []string
	for _, s := range res.Sources {
		if mayBeUnknown(s) {
			files[s.Name] = &lineNumbers{}
			names = append(names, s.Name)
		}
	}

	for e := range evidence(res) {
		if files[e.Source] != nil {
			files.add(e.Source, e.Line, e.Line+strings.Count(e.Text, "\n"))
		}
	}

	var lists []string
	ignored := ignoredLines(o.Result)
	for _, src := range in.rewound() {
		if !slices.ContainsFunc(names, func(name string) bool { return belongsTo(name, src.Name) }) {
			continue
		}
		src.Read(ctx, parser.Options{Limits: in.Limits, IncludeUnstructured: true}, func(e *event.Event) {
			if files[e.Source] == nil || ignored[e.Source].Has(e.Line) {
				return
			}
			if len(o.Rules.Match(e)) > 0 {
				files.add(e.Source, e.Line, e.Line+max(e.Lines, 1)-1)
			}
			if startsEntityList(e) {
				lists = append(lists, e.Source)
			}
		})
	}

	for _, s := range res.Sources {
		kept := files[s.Name]
		if kept == nil || slices.Contains(lists, s.Name) {
			continue
		}
		// The parser also understands stack dumps, terminal sessions and what systemd or Kubernetes says about a node.
		used := s.Events > 0 || kept.count > 0 || !s.First.IsZero()
		mostlyUnderstood := s.UsableEvents()+s.Continuation > s.Unparsed
		if used && mostlyUnderstood {
			delete(files, s.Name)
		}
	}
	return unknownFiles(files)
}

// mayBeUnknown reports whether s has text, but is neither evidence nor a log in a known format.
func mayBeUnknown(s diagnosis.Source) bool {
	isLog := s.UsableEvents() > 0 && s.Format != diagnosis.FormatPlainText // any file may quote an error
	return !s.Evidence && !isLog && s.Lines > s.Blank
}

// omitsFile reports whether nothing of the named file is shared.
func (u unknownFiles) omitsFile(name string) bool { return u[name] != nil && u[name].count == 0 }

// omitsLine reports whether a line of the named file is not shared.
func (u unknownFiles) omitsLine(name string, line int) bool {
	return u[name] != nil && !u[name].has(line)
}

// notice returns what the user is told about s, or "" if all of it is shared.
func (u unknownFiles) notice(s *diagnosis.Source) string {
	switch lines := u[s.Name]; {
	case u.omitsFile(s.Name) && slices.Contains(s.Skipped, ev.ListedNotHealthy): // the row itself may be private
		return unhealthyListNotice
	case u.omitsFile(s.Name):
		return leftOutNotice
	case lines != nil && lines.count < s.Lines-s.Blank:
		return partlyLeftOutNotice
	}
	return ""
}

// sharedMessages returns a copy of messages without those whose example is not shared.
func (u unknownFiles) sharedMessages(messages []diagnosis.Unknown) []diagnosis.Unknown {
	return slices.DeleteFunc(slices.Clone(messages), func(m diagnosis.Unknown) bool {
		return u.omitsLine(m.Source, m.Line)
	})
}

// ignoredLines returns the lines of other programs, by log name. No finding cites them.
func ignoredLines(r *diagnosis.Result) map[string]diagnosis.LineSet {
	lines := map[string]diagnosis.LineSet{}
	for i := range r.Sources {
		if s := &r.Sources[i]; s.Ignored > 0 {
			lines[s.Name] = s.IgnoredLines
		}
	}
	return lines
}

// omitsLine reports whether a line of the named log is not shared. Other programs' lines are shared only if the user
// asks for whole logs.
func (r *Report) omitsLine(name string, line int) bool {
	return r.unknown.omitsLine(name, line) || r.scope != WholeLogs && r.ignored[name].Has(line)
}

// readShared is like src.ReadRaw, but skips the files that are left out and blanks the lines that are.
func (r *Report) readShared(
	ctx context.Context, src *parser.Source, phase *progress.Phase, fn func(parser.RawLine),
) []diagnosis.Source {
	names := r.logs.members[src.Name]
	return src.ReadRaw(ctx, r.input.Limits, func(l parser.RawLine) {
		phase.Add(1)
		if l.Member < len(names) && r.omitsLine(names[l.Member], l.Number) {
			if r.unknown.omitsFile(names[l.Member]) {
				return
			}
			l.Text, l.Cut = nil, 0
		}
		fn(l)
	})
}

// leftOut returns the redacted names of the files that are left out, entirely or in part.
func (r *Report) leftOut() []string {
	var names []string
	for _, s := range r.original.Sources {
		if r.unknown.notice(&s) != "" {
			names = append(names, r.logName(s.Name))
		}
	}
	return names
}
