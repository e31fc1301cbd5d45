package cmd

import (
	"context"
	"fmt"
	"io"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/share/bundle"
	"zlog/internal/share/redact"
)

// writeRedacted writes the TUI's current result as zlog report would, at the default redaction level. It reads the
// logs again to learn which values are private.
func (e *env) writeRedacted(
	ctx context.Context, in bundle.Input, format string, w io.Writer, res *diagnosis.Result,
) error {
	write := reportWriters[format]
	if write == nil {
		return fmt.Errorf("unknown report format %q; want %s", format, textutil.Or(formatNames()))
	}
	r, err := bundle.NewRedactor(e.pack, bundle.RedactOptions{Level: redact.Standard})
	if err != nil {
		return err
	}
	o, err := e.analyzeForNames(ctx, in)
	if err != nil {
		return err
	}
	o.Result = res
	shared, err := bundle.Redact(ctx, in, o, r, bundle.CitedLines)
	if err != nil {
		return err
	}
	return write(w, shared.Page, sharedTextOptions)
}
