// Package bundle prepares logs and diagnoses for sharing: redacted reports, redacted copies of logs, and support
// bundles, which are archives of both with a manifest.
//
//	Input + analysis.Outcome ─► Redact ─► Report ─► Build ─► Archive ─► Reader ─► Verify
//	                                      Report ─► WriteSnapshot
//	Input + analysis.Outcome ─► CopyLogs
//
// It owns what a ticket shows regardless of the diagnosis: Result.Observations (observations.go).
package bundle

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"zlog/internal/base/progress"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/report"
	"zlog/internal/report/summary"
	"zlog/internal/share/redact"
	"zlog/parser"
)

// Input is a set of logs that can be read repeatedly. Redaction needs several passes, because a value that is
// recognized as private in one line must also be removed from earlier lines.
type Input struct {
	Sources []*parser.Source // from parser.Pin, so that every pass has the lines that were analyzed
	Limits  parser.Limits
}

// rewound returns the sources, positioned at their start.
func (in Input) rewound() []*parser.Source {
	for _, s := range in.Sources {
		s.Rewind()
	}
	return in.Sources
}

// Scope says how much of the logs is shared with a report.
type Scope int

// The scopes.
const (
	CitedLines Scope = iota // the lines that the report cites, with a few lines of context
	Excerpts                // enough to reproduce the diagnosis
	WholeLogs
)

// Report is a redacted diagnosis, ready to be rendered or bundled.
type Report struct {
	Page     report.Page
	Redactor *redact.Redactor

	input    Input
	scope    Scope
	outcome  *analysis.Outcome // not redacted; Build drops its history and network
	original *diagnosis.Result // not redacted; lines are numbered in reading order
	cited    map[string][]int  // sorted line numbers by log name, as in original
	logs     logIndex
	unknown  unknownFiles
	ignored  map[string]diagnosis.LineSet // the lines of other programs, by log name
	dir      string                       // the directory that contains all sources, which is omitted from their names
}

// Redact returns a redacted copy of o's result, with the lines around its evidence.
func Redact(ctx context.Context, in Input, o *analysis.Outcome, r *redact.Redactor, scope Scope) (*Report, error) {
	return newReport(in, o, r, scope, newRanking(o, findUnknownFiles(ctx, in, o))).redact(ctx)
}

// redact fills in r.Page and returns r.
func (r *Report) redact(ctx context.Context) (*Report, error) {
	redactor := r.Redactor
	r.learnPrivateValues(ctx)
	if r.scope != WholeLogs {
		redactor.ResetCounts() // count only what is shared
	}

	contexts := r.redactContext(ctx)
	res := r.resultToRedact()
	if r.scope == CitedLines { // there is no copy, so cite the original files
		res.RestoreLineNumbers()
	}
	redactor.RedactResult(res)
	dropUnsafeQuotes(res.Observations, contexts)
	res.Observations.Addresses = r.addressOwners()
	res.Redaction = countRedactions(redactor)

	r.Page = report.Page{Result: res, Contexts: contexts, SourceDir: redactor.RedactFileName(r.dir)}
	return r, r.checkPasses(ctx)
}

// checkPasses returns an error if a pass over the input was canceled, or did not have the lines that were analyzed.
func (r *Report) checkPasses(ctx context.Context) error {
	for _, s := range r.input.Sources {
		if s.Changed() {
			return fmt.Errorf("%s was truncated or replaced while it was being read; run the command again",
				r.Redactor.RedactFileName(s.Name))
		}
	}
	return ctx.Err()
}

// newReport returns a Report without a Page, and tells redactor what the analysis knows about the input. Everything
// that is shared starts here, so that all outputs replace the same names.
func newReport(in Input, o *analysis.Outcome, redactor *redact.Redactor, scope Scope, ranker *ranking) *Report {
	unknown := ranker.unknown
	whole := *o.Result
	whole.Overview = o.Overview()
	res := whole.Clone()
	res.Observations = ranker.observe()
	res.Unrecognized = unknown.sharedMessages(res.Unrecognized)
	res.RestoreLineNumbers() // a log with its newest line first is read, and copied, from its end
	dir := commonDir(in.Sources)

	unmarked := diagnosis.ForPrograms(res)
	redactor.KeepNodeNames(o.Evidence.Names()...)
	redactor.DeclareNodes(unmarked, dir)
	for _, n := range o.History.Nodes {
		redactor.DeclareRuns(n.RunIDs())
	}
	redactor.DeclareEntities(diagnosis.ForPrograms(o.Entities()))
	declareEntityNames(o.Evidence, redactor)
	redactor.DeclareAffected(unmarked)
	redactor.DeclareLabels(o.Result, o.Rules.NamesInLabel) // the clone has no labels

	set := o.Rules // the redactor must not keep all of o alive
	redactor.KeepCommands(func() []string { return cachedCommands(set) })

	return &Report{
		Redactor: redactor, input: in, scope: scope, outcome: o,
		original: res, cited: citedLines(res), dir: dir, unknown: unknown, ignored: ignoredLines(o.Result),
	}
}

// resultToRedact returns a copy of the result with the names and notices that the report shows.
func (r *Report) resultToRedact() *diagnosis.Result {
	res := r.original.Clone()
	if r.Redactor.Mode() != redact.Off {
		r.logs.omitLongLines(res)
	}
	for i := range res.Sources {
		s := &res.Sources[i]
		s.Notice = cmp.Or(r.unknown.notice(s), s.Notice)
	}
	res.RenameSources(func(name string) string { return strings.TrimPrefix(name, r.dir) })
	return res
}

// startPass reports the start of a pass over the input. Its work is counted in lines.
func startPass(ctx context.Context, name string, res *diagnosis.Result) *progress.Phase {
	lines := 0
	for i := range res.Sources {
		lines += res.Sources[i].Lines
	}
	return progress.Start(ctx, name, int64(lines))
}

// logName returns the name under which the report shows a log.
func (r *Report) logName(name string) string {
	return r.Redactor.RedactFileName(strings.TrimPrefix(name, r.dir))
}

// commonDir returns the directory that contains all sources, with a trailing slash, or "".
func commonDir(sources []*parser.Source) string {
	var r diagnosis.Result
	for _, s := range sources {
		r.Sources = append(r.Sources, diagnosis.Source{Name: s.Name})
	}
	return summary.CommonDir(&r)
}

// countRedactions counts the values that r has replaced.
func countRedactions(r *redact.Redactor) *diagnosis.Redaction {
	s := r.Summary()
	out := &diagnosis.Redaction{Mode: s.Mode, Classes: classCounts(s.Classes), Sources: []diagnosis.RedactedSource{}}
	for _, src := range s.Sources {
		out.Sources = append(out.Sources, diagnosis.RedactedSource{Name: src.Name, Classes: classCounts(src.Classes)})
	}
	return out
}

func classCounts(m map[redact.Class]int) []diagnosis.ClassCount {
	out := []diagnosis.ClassCount{}
	for _, c := range redact.SortedClasses(m) {
		out = append(out, diagnosis.ClassCount{Class: string(c), Count: m[c]})
	}
	return out
}
