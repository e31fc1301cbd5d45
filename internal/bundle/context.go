package bundle

import (
	"context"
	"iter"
	"slices"
	"sort"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/redact"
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

// citedLines returns the sorted line numbers of r's evidence and unrecognized messages, by log name.
func citedLines(r *diagnosis.Result) map[string][]int {
	lines := map[string][]int{}
	for e := range evidence(r) {
		lines[e.Source] = append(lines[e.Source], e.Line)
	}
	for _, u := range r.Unrecognized {
		lines[u.Source] = append(lines[u.Source], u.Line)
	}
	for name := range lines {
		slices.Sort(lines[name])
		lines[name] = slices.Compact(lines[name])
	}
	return lines
}

// unredactedContextLine is a line of context that has not been redacted yet.
type unredactedContextLine struct {
	number int
	line   *redact.SavedLine
}

// readUnredactedContext reads the lines around those that the report cites and returns them, not yet redacted, keyed by
// the memberKey of their log. Every line that will be shared is also added to expected, unless that is nil.
func (rep *Report) readUnredactedContext(
	ctx context.Context, expected *redact.LearnFilter,
) map[string][]unredactedContextLine {
	held := map[string][]unredactedContextLine{}
	for _, src := range rep.input.Open() {
		cited, excerpt := rep.citedIn(src.Name), rep.excerpt.inSource(src.Name)
		if len(cited) == 0 && len(excerpt) == 0 {
			continue
		}
		member, key := -1, ""
		var stream *redact.Stream
		src.ReadRaw(ctx, rep.input.Limits, func(l parser.RawLine) {
			if l.Member != member {
				member, key, stream = l.Member, memberKey(src.Name, l.Member), rep.Redactor.NewStream()
			}
			i := sort.SearchInts(cited, l.Number-reportContextLines)
			isContext := i < len(cited) && cited[i] <= l.Number+reportContextLines
			if !isContext && !excerpt[l.Number] {
				skipLine(stream, l)
				return
			}
			line := saveForLaterRedaction(stream, l)
			if isContext {
				held[key] = append(held[key], unredactedContextLine{l.Number, line})
			}
			if expected != nil {
				expected.AddLine(line)
			}
		})
	}
	return held
}

// redactContext redacts the held lines and groups them around each cited line.
func (rep *Report) redactContext(
	sources []*parser.Source, held map[string][]unredactedContextLine,
) []diagnosis.Context {
	contexts := []diagnosis.Context{}
	for _, src := range sources {
		for i, name := range rep.logs.members[src.Name] {
			if len(rep.cited[name]) == 0 {
				continue
			}
			var lines []diagnosis.ContextLine
			stream := rep.Redactor.ArchiveMemberStream(src.Name, i)
			for _, l := range held[memberKey(src.Name, i)] {
				if rep.unknown.omitsLine(name, l.number) {
					continue
				}
				lines = append(lines, diagnosis.ContextLine{Number: l.number, Text: stream.RedactSaved(l.line)})
			}
			for _, at := range rep.cited[name] {
				from := sort.Search(len(lines), func(k int) bool { return lines[k].Number >= at-reportContextLines })
				to := sort.Search(len(lines), func(k int) bool { return lines[k].Number > at+reportContextLines })
				c := diagnosis.Context{Source: rep.logName(name), Line: at, Lines: slices.Clone(lines[from:to])}
				if rep.scope == CitedLines {
					rep.renumberIfReversed(name, &c)
				}
				contexts = append(contexts, c)
			}
		}
	}
	return contexts
}

// renumberIfReversed converts the line numbers in c from reading order to file order if the named log was read in
// reverse.
func (rep *Report) renumberIfReversed(name string, c *diagnosis.Context) {
	for _, s := range rep.original.Sources {
		if s.Name == name && s.ReversedLines > 0 {
			c.Line = s.ReversedLines + 1 - c.Line
			for i := range c.Lines {
				c.Lines[i].Number = s.ReversedLines + 1 - c.Lines[i].Number
			}
		}
	}
}

// citedIn returns the sorted line numbers that are cited in any log of a source.
func (rep *Report) citedIn(source string) []int {
	var lines []int
	for name, cited := range rep.cited {
		if belongsTo(name, source) {
			lines = append(lines, cited...)
		}
	}
	slices.Sort(lines)
	return lines
}

// belongsTo reports whether the named log is source or a member of it.
func belongsTo(name, source string) bool {
	return name == source || strings.HasPrefix(name, source+"/")
}
