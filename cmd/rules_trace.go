package cmd

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/report"
	"zlog/parser"
	"zlog/rules/solve"
)

func rulesTraceCommand(e *env) *cobra.Command {
	in := &inputFlags{}
	c := &cobra.Command{
		Use:   "trace ID PATH...",
		Short: "Show why a rule does or does not match",
		Long: `For a diagnosis, show each step of each variant with the line that satisfied it, or with the closest line
and why it was rejected. For a signature, show the matching lines and the conditions that similar lines failed.`,
		Example: "  zlog rules trace quorum-loss ctrl1.log ctrl2.log\n  zlog rules trace raft-prev-log-not-found logs/",
		Args:    cobra.MinimumNArgs(2),

		ValidArgsFunction: e.completeIDs(""),
		RunE: func(cc *cobra.Command, args []string) error {
			analyzer, sources, unreadable, err := e.openSources(cc, in, args[1:])
			if err != nil {
				return err
			}

			analyzer.Only = nil
			analyzer.Skip = nil
			analyzer.Node = ""
			if len(unreadable) > 0 {
				e.exitCode = exitError
			}

			id := args[0]
			isKnown := analyzer.Rules.Diagnosis(id) != nil || analyzer.Rules.Signature(id) != nil ||
				analyzer.Rules.FaultText(id) != nil
			if !isKnown {
				return unknownRuleError(analyzer.Rules, id)
			}

			return e.writeText(func() error {
				if analyzer.Rules.Diagnosis(id) != nil || analyzer.Rules.Signature(id) == nil {
					if err := e.traceDiagnosis(cc.Context(), analyzer, id, sources, unreadable); err != nil {
						return err
					}
				}
				if sig := analyzer.Rules.Signature(id); sig != nil {
					return e.traceSignature(cc.Context(), analyzer, sig.ID, sources)
				}
				return nil
			})
		},
	}

	in.register(e, c)
	return c
}

func (e *env) traceDiagnosis(
	ctx context.Context, a *analysis.Analyzer, id string, sources []*parser.Source, unreadable []diagnosis.Source,
) error {
	o, err := a.Analyze(ctx, sources, unreadable)
	if err != nil {
		return err
	}
	if o.ReadFailed {
		e.exitCode = exitError
	}

	if a.Rules.Diagnosis(id) == nil {
		return report.FaultTrace(e.out, a.Rules.FaultText(id).Label(), o.Result, e.textOptions())
	}
	x := solve.Explain(a.Rules, o.InputOf(id), id)
	return report.DiagnosisTrace(e.out, a.Rules, x, o.Result, e.textOptions())
}

func (e *env) traceSignature(ctx context.Context, a *analysis.Analyzer, id string, sources []*parser.Source) error {
	inspection := a.Rules.Inspect(id)
	opt := parser.Options{Limits: a.Limits}
	if !a.Rules.Signature(id).IsBuiltin() {
		opt.IncludeUnstructured = true
		opt.WriterFilter = parser.AllWriters()
	}

	for _, s := range sources {
		for _, result := range s.Read(ctx, opt, inspection.Add) {
			if result.Error != "" {
				fmt.Fprintf(e.err, "zlog: %s\n", result.Error)
				e.exitCode = exitError
			}
		}
		if err := ctx.Err(); err != nil {
			return err
		}
	}
	return report.SignatureTrace(e.out, inspection, e.textOptions())
}
