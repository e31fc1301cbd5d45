package cmd

import (
	"context"
	"fmt"
	"io"

	"zlog/internal/analysis"
	"zlog/internal/bundle"
	"zlog/internal/diagnosis"
	"zlog/internal/redact"
	"zlog/internal/textutil"
	"zlog/parser"
)

// redactedReport writes the TUI's current result as zlog report would, at the default redaction level. It reads the
// logs again to learn which values are private.
func (l *loader) redactedReport(ctx context.Context, kind string, w io.Writer, res *diagnosis.Result) error {
	write := kinds[kind]
	if write == nil {
		return fmt.Errorf("unknown report format %q; want %s", kind, textutil.Or(kindNames()))
	}
	in := bundle.Input{Limits: l.in.limits, Open: func() []*parser.Source {
		return each(l.feeds(), func(f *feed) *parser.Source {
			if f.pump != nil {
				return l.source(f.src.Name, f.pump.whole())
			}
			return f.src
		})
	}}
	r, err := bundle.NewRedactor(l.e.pack, in.Open(), bundle.RedactOptions{Level: redact.Standard})
	if err != nil {
		return err
	}
	shared, err := bundle.Redact(ctx, in, &analysis.Outcome{Result: res}, r, bundle.CitedLines)
	if err != nil {
		return err
	}
	return write(w, shared.Page, sharedText)
}
