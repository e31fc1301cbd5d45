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
func (w *writer) shrink(ctx context.Context, a *Archive) (*Archive, error) {
	reason := fmt.Sprintf("the archive would be %s, and attachments are limited to %s",
		textutil.Size(a.Data.Size()), textutil.Size(w.opts.MaxSize))
	progress.Start(ctx, "analyzing logs", 0)
	o, err := w.opts.Analyzer.Analyze(ctx, w.rep.input.Open(), nil) // the first history was dropped
	if err != nil {
		return nil, err
	}
	matchers := []*rules.Matcher{nil} // for the smallest excerpts
	if a.Manifest.Logs == "whole" {
		matchers = []*rules.Matcher{w.rep.outcome.Rules.Matcher(), nil}
	}
	for _, counted := range matchers {
		a, err = w.archive(ctx, w.rep.selectExcerpt(ctx, o, counted), reason)
		if err != nil || a.Data.Size() <= w.opts.MaxSize {
			return a, err
		}
	}
	reason += "; only the cited lines and their context are included"
	for _, n := range []int{excerptContextLines, reportContextLines, 0} {
		keep := lineSet{}
		for name, lines := range w.rep.cited {
			for _, line := range lines {
				keep.add(name, line-n, line+n)
			}
		}
		if a, err = w.archive(ctx, keep, reason); err != nil || a.Data.Size() <= w.opts.MaxSize {
			return a, err
		}
	}
	return nil, fmt.Errorf("bundle --issue: the archive is %s even with only the cited lines; "+
		"narrow it down with --since, --until or --only", textutil.Size(a.Data.Size()))
}
