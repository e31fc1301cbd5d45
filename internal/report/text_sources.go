package report

import (
	"zlog/internal/report/summary"
)

// writeSourcesSection writes the section that lists every input log, with notes on how it was read.
func (t *textReport) writeSourcesSection() { t.writeSources(len(t.r.Sources)) }

// writeSources lists at most n input logs. It accounts for the lines of a log only if some were not used.
func (t *textReport) writeSources(n int) {
	table := t.cite.SourceTable()
	for i := range table.Rows {
		if s := &t.r.Sources[i]; s.Unparsed+s.Ignored == 0 && s.Repeats == "" {
			table.Rows[i].Detail = ""
		}
	}

	t.table(table.Limit(n, len(table.Rows)))
	t.wrapped(indentBy(2), summary.DescribeBuild(t.r), dim)
	t.sections(summary.Redaction(t.r, maxPageSources))
	if note := summary.AliasNote(t.r); note != "" {
		t.wrapped(indentBy(2), note, dim)
	}
}
