package cmd

import (
	"context"
	"slices"
	"sort"

	"zlog/internal/diagnosis"
	"zlog/internal/redact"
	"zlog/parser"
)

// cited gives the lines that a result's evidence stands on, by source.
func cited(r *diagnosis.Result) map[string][]int {
	out := map[string][]int{}
	for _, d := range r.Diagnoses {
		for _, e := range d.Evidence {
			out[e.Source] = append(out[e.Source], e.Line)
		}
	}
	for s := range out {
		sort.Ints(out[s])
		out[s] = slices.Compact(out[s])
	}
	return out
}

// nearby is a line near one that is cited.
type nearby struct {
	number int
	line   *redact.Held
}

// gather reads the sources for what stands around the cited lines, and gives it by source and member. All that will be handed over is added to
// what is expected, if that is not nil.
func (h *handedOver) gather(ctx context.Context, rep *replay, expected *redact.Expected) map[string][][]nearby {
	out := map[string][][]nearby{}
	sources, _ := rep.sources()
	for _, src := range sources {
		want, kept := wantedLines(h.cite, src.Name), h.keep.of(src.Name)
		if len(want) == 0 && len(kept) == 0 {
			continue
		}
		var members [][]nearby
		var stream *redact.Stream
		src.Raw(ctx, rep.lim, func(l parser.RawLine) {
			for len(members) <= l.Member {
				members = append(members, nil)
				stream = h.redactor.Reader()
			}
			is := near(want, l.Number, around)
			if !is && !kept[l.Number] {
				passOver(stream, l)
				return
			}
			line := heldLine(stream, l)
			if is {
				members[l.Member] = append(members[l.Member], nearby{l.Number, line})
			}
			if expected != nil {
				expected.Line(line)
			}
		})
		out[src.Name] = members
	}
	return out
}

// contexts gives what stands around each cited line, redacted as it would be in its source.
func (h *handedOver) contexts(sources []*parser.Source, lines map[string][][]nearby) []diagnosis.Context {
	out := []diagnosis.Context{}
	for _, src := range sources {
		for i, name := range h.members[src.Name] {
			if i >= len(lines[src.Name]) {
				break
			}
			var shown []diagnosis.ContextLine
			stream := h.redactor.SourceAt(src.Name, i)
			for _, l := range lines[src.Name][i] {
				shown = append(shown, diagnosis.ContextLine{Number: l.number, Text: stream.Redact(l.line)})
			}
			for _, at := range h.cite[name] {
				c := diagnosis.Context{Source: h.name(name), Line: at, Lines: []diagnosis.ContextLine{}}
				from := sort.Search(len(shown), func(k int) bool { return shown[k].Number >= at-around })
				for _, l := range shown[from:] {
					if l.Number > at+around {
						break
					}
					c.Lines = append(c.Lines, l)
				}
				out = append(out, c)
			}
		}
	}
	return out
}

// wantedLines gives the cited lines of a source and of all members of an archive, in order.
func wantedLines(cite map[string][]int, source string) []int {
	var out []int
	for name, lines := range cite {
		if within(name, source) {
			out = append(out, lines...)
		}
	}
	sort.Ints(out)
	return out
}

// within says whether a log is a source, or a member of it.
func within(name, source string) bool {
	return name == source || len(name) > len(source) && name[:len(source)] == source && name[len(source)] == '/'
}

// near says whether a line is at most n away from one of those wanted.
func near(want []int, line, n int) bool {
	i := sort.SearchInts(want, line-n)
	return i < len(want) && want[i] <= line+n
}
