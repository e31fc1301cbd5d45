package cmd

import (
	"bytes"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"zlog/internal/report"
)

// mostAttached is what GitHub takes as a file of a comment: 25 MB.
const mostAttached = 25_000_000

// issueText is the file beside a ticket that has the text to paste.
func issueText(ticket string) string {
	for _, ending := range []string{".tar.gz", ".tgz", ".zip"} {
		if head, ok := strings.CutSuffix(ticket, ending); ok && filepath.Base(ticket) != ending {
			return head + ".md"
		}
	}
	return ticket + ".md"
}

// fitting makes the archive for a public issue: with as much of the logs as may be attached.
func (t *ticket) fitting(full bool) (*io.SectionReader, error) {
	data, err := t.pack(full)
	if err != nil || data.Size() <= t.most {
		return data, err
	}
	tooLong := fmt.Sprintf("with the logs as %s it would take %.1f MB, and %.1f may be attached", t.manifest.Logs, float64(data.Size())/1e6, float64(t.most)/1e6)
	if t.manifest.Logs == "whole" {
		data, err = t.archive(chooseLines(t.cc.Context(), t.rep, t.h.outcome, t.h.plain), tooLong)
		if err != nil || data.Size() <= t.most {
			return data, err
		}
	}
	for _, n := range []int{ticketContext, around, 0} {
		keep := keepSet{}
		for source, lines := range t.h.cite {
			for _, line := range lines {
				keep.add(source, line-n, line+n)
			}
		}
		if data, err = t.archive(keep, tooLong+"; these are only the lines that the report cites, and what stands around them"); err != nil || data.Size() <= t.most {
			return data, err
		}
	}
	return nil, fmt.Errorf("bundle --issue: it takes %.1f MB even with nothing but the lines that the report cites; narrow it down with --since and --until, or --only", float64(data.Size())/1e6)
}

// paste makes the text for the issue: the report, and what the attached ticket has and lacks.
func (t *ticket) paste(file string, size int64) ([]byte, error) {
	var b bytes.Buffer
	if err := report.Markdown(&b, t.h.page); err != nil {
		return nil, err
	}
	err := report.Attached(&b, filepath.Base(file), size, &t.manifest)
	return b.Bytes(), err
}

// sayIssue tells what to do with the two files.
func (t *ticket) sayIssue(text, file string) {
	fmt.Fprintf(t.e.err, "for the issue: paste %s, and attach %s\n", report.Safe(text), report.Safe(file))
}
