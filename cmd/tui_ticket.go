package cmd

import (
	"context"
	"fmt"
	"io"
	"strings"

	"zlog/internal/base/progress"
	"zlog/internal/base/textutil"
	"zlog/internal/input/fileio"
	"zlog/internal/share/bundle"
	"zlog/internal/watch/loader"
	"zlog/tui"
)

// writeTicket writes what zlog report or zlog bundle would for the logs that l has loaded. It returns the notes that
// these commands print.
func (e *env) writeTicket(
	ctx context.Context, in *inputFlags, l *loader.Loader, t tui.Ticket, w io.Writer,
) (string, error) {
	scope := bundle.CitedLines
	writeReport := reportWriters[t.Format]
	if t.Format == tui.BundleFormat {
		scope = bundle.Excerpts
	} else if writeReport == nil {
		want := textutil.Or(append(formatNames(), tui.BundleFormat))
		return "", fmt.Errorf("unknown report format %q; want %s", t.Format, want)
	}
	redactor, err := (&redactionFlags{level: t.Level}).newRedactor(e.pack)
	if err != nil {
		return "", err
	}

	var notes strings.Builder
	background := newEnv(nil, io.Discard, &notes, e.pack) // the TUI owns the terminal
	defer background.cleanup()

	progress.Start(ctx, "analyzing logs", 0)
	o, sources, err := l.Snapshot(ctx, &background.pins)
	if err != nil {
		return "", err
	}
	shared, err := bundle.Redact(ctx, bundle.Input{Limits: in.limits, Sources: sources}, o, redactor, scope)
	if err != nil {
		return "", err
	}

	background.printReadErrors(shared.Page.Result)
	if t.Format == tui.BundleFormat {
		err = background.streamBundle(ctx, in, shared, w)
	} else {
		err = writeReport(w, shared.Page, sharedTextOptions)
		background.printRedactionSummary(redactor)
	}
	return notes.String(), err
}

// streamBundle writes a bundle with the default options to w. It prints first what to review before sharing it.
func (e *env) streamBundle(ctx context.Context, in *inputFlags, shared *bundle.Report, w io.Writer) error {
	defaults := &bundleFlags{}
	opts, err := e.bundleOptions(in, defaults)
	if err != nil {
		return err
	}
	archive, err := e.buildBundle(ctx, shared, opts, in, defaults)
	if err != nil {
		return err
	}

	e.printBundleWarnings(archive)
	e.printRedactionSummary(shared.Redactor)
	e.printBundleSummary("the bundle", archive)
	_, err = io.Copy(w, fileio.NewReaderFromStart(archive.Data))
	return err
}
