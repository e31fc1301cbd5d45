package bundle

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"

	"zlog/internal/base/progress"
	"zlog/internal/base/textutil"
	"zlog/rules"
)

// MaxAttachmentBytes is GitHub's size limit for a file attached to an issue.
const MaxAttachmentBytes = 25_000_000

// IssueFile returns the name of the file that holds the issue text for the named archive.
func IssueFile(archive string) string {
	for _, ext := range []string{".tar.gz", ".tgz", ".zip"} {
		if base, ok := strings.CutSuffix(archive, ext); ok && filepath.Base(archive) != ext {
			return base + ".md"
		}
	}
	return archive + ".md"
}

// shrink replaces an archive that exceeds MaxSize with the most complete one that fits.
func (w *writer) shrink(ctx context.Context, archive *Archive) (*Archive, error) {
	reason := fmt.Sprintf("the archive would be %s, and attachments are limited to %s",
		textutil.Size(archive.Data.Size()), textutil.Size(w.opts.MaxSize))

	progress.Start(ctx, "analyzing logs", 0)
	o, err := w.opts.Analyzer.Analyze(ctx, w.report.input.rewound(), nil) // the first history was dropped
	if err != nil {
		return nil, err
	}

	matchers := []*rules.Matcher{nil} // for the smallest excerpts
	if archive.Manifest.Logs == "whole" {
		matchers = []*rules.Matcher{w.report.outcome.Rules.Matcher(), nil}
	}
	for _, counted := range matchers {
		archive, err = w.archive(ctx, w.report.selectExcerpt(ctx, o, counted), reason)
		if err != nil || archive.Data.Size() <= w.opts.MaxSize {
			return archive, err
		}
	}

	reason += "; only the cited lines and their context are included"
	for _, n := range []int{excerptContextLines, reportContextLines, 0} {
		keep := w.report.everyCitedLine()
		for name, lines := range w.report.cited {
			for _, line := range lines {
				keep.add(name, line-n, line+n)
			}
		}
		if archive, err = w.archive(ctx, keep, reason); err != nil || archive.Data.Size() <= w.opts.MaxSize {
			return archive, err
		}
	}

	return nil, fmt.Errorf("bundle --issue: the archive is %s even with only the cited lines; "+
		"narrow it down with --since, --until or --only", textutil.Size(archive.Data.Size()))
}
