package bundle

import (
	"context"
	"iter"
	"slices"
	"sort"
	"strings"

	"zlog/internal/base/progress"
	"zlog/internal/data/diagnosis"
	"zlog/internal/share/redact"
	"zlog/parser"
)

// reportContextLines is the number of lines that a report shows before and after each cited line.
const reportContextLines = 4

// evidence iterates over the evidence of all findings in r.
func evidence(r *diagnosis.Result) iter.Seq[*diagnosis.Evidence] {
	return func(yield func(*diagnosis.Evidence) bool) {
		for _, d := range slices.Concat(r.Diagnoses, r.Inconclusive) {
			for i := range d.Evidence {
				if !yield(&d.Evidence[i]) {
					return
				}
			}
		}
	}
}

func quotedObservations(r *diagnosis.Result) []*diagnosis.Observation {
	return slices.DeleteFunc(r.Observations.Cited(), func(o *diagnosis.Observation) bool { return o.Text == "" })
}

// everyCitedLine returns the lines to which any part of the report refers.
func (r *Report) everyCitedLine() lineSet {
	lines := lineSet{}
	r.original.VisitCitations(func(source *string, line *int) {
		if *line > 0 {
			lines.add(*source, *line, *line)
		}
	})
	return lines
}

// citedLines returns the sorted line numbers of r's evidence, unrecognized messages and quoted observations,
// by log name.
func citedLines(r *diagnosis.Result) map[string][]int {
	lines := map[string][]int{}
	for e := range evidence(r) {
		lines[e.Source] = append(lines[e.Source], e.Line)
	}
	for _, u := range r.Unrecognized {
		lines[u.Source] = append(lines[u.Source], u.Line)
	}
	for _, o := range quotedObservations(r) {
		lines[o.Source] = append(lines[o.Source], o.Line)
	}
	for name := range lines {
		slices.Sort(lines[name])
		lines[name] = slices.Compact(lines[name])
	}
	return lines
}

// readContext returns the redacted lines around those that the report cites in src, by member.
func (r *Report) readContext(ctx context.Context, src *parser.Source) map[int][]diagnosis.ContextLine {
	names := r.logs.members[src.Name]
	if !slices.ContainsFunc(names, func(name string) bool { return len(r.cited[name]) > 0 }) {
		return nil
	}

	lines := map[int][]diagnosis.ContextLine{}
	member := -1
	var stream *redact.Stream
	src.ReadRaw(ctx, r.input.Limits, func(l parser.RawLine) {
		if l.Member >= len(names) {
			return
		}
		cited := r.cited[names[l.Member]]
		if len(cited) == 0 {
			return
		}
		if l.Member != member {
			member = l.Member
			stream = r.Redactor.ArchiveMemberStream(src.Name, l.Member)
		}

		i := sort.SearchInts(cited, l.Number-reportContextLines)
		isContext := i < len(cited) && cited[i] <= l.Number+reportContextLines
		if !isContext || r.omitsLine(names[member], l.Number) {
			skipLine(stream, l)
			return
		}
		lines[member] = append(lines[member], diagnosis.ContextLine{Number: l.Number, Text: redactLine(stream, l)})
	})
	return lines
}

// redactContext returns the redacted lines around each cited line.
func (r *Report) redactContext(ctx context.Context) []diagnosis.Context {
	progress.Start(ctx, "redacting the report", 0)
	contexts := []diagnosis.Context{}
	for _, src := range r.input.rewound() {
		byMember := r.readContext(ctx, src)
		for i, name := range r.logs.members[src.Name] {
			lines := byMember[i]
			for _, at := range r.cited[name] {
				from := sort.Search(len(lines), func(k int) bool { return lines[k].Number >= at-reportContextLines })
				to := sort.Search(len(lines), func(k int) bool { return lines[k].Number > at+reportContextLines })
				c := diagnosis.Context{Source: r.logName(name), Line: at, Lines: slices.Clone(lines[from:to])}
				if r.scope == CitedLines {
					r.renumberIfReversed(name, &c)
				}
				contexts = append(contexts, c)
			}
		}
	}
	return contexts
}

// renumberIfReversed converts the line numbers in c from reading order to file order if the named log was read in
// reverse.
func (r *Report) renumberIfReversed(name string, c *diagnosis.Context) {
	for _, s := range r.original.Sources {
		if s.Name == name && s.ReversedLines > 0 {
			c.Line = s.ReversedLines + 1 - c.Line
			for i := range c.Lines {
				c.Lines[i].Number = s.ReversedLines + 1 - c.Lines[i].Number
			}
		}
	}
}

// belongsTo reports whether the named log is source or a member of it.
func belongsTo(name, source string) bool {
	return name == source || strings.HasPrefix(name, source+"/")
}
