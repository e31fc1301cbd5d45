package rules

import (
	"slices"
	"strings"
	"sync"

	"zlog/internal/base/multimatch"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// Prefilter returns the parser's prefilter, which is safe for concurrent use. For each signature literal in a block of
// raw lines, it appends a mark with the index of the alternative, which a Matcher of the same Set understands.
//
// A record below warning level without any mark matches no signature, unless it is a crash dump. An alternative that
// holds only for warnings, errors or dumps gets a weak mark, since the parser passes those records anyway.
//
// The alarms texts are marked as warnings. Signatures with one of the effects get weak marks too.
func (s *Set) Prefilter(alarms []string, effects ...effect.Effect) func([]byte, []event.Mark) []event.Mark {
	prefilter := s.prefilterFor(alarms)
	scratch := sync.Pool{New: func() any { return new([]multimatch.Hit) }}
	limited := make([]bool, len(s.alternatives)) // by alternative: it has one of the effects
	for i, w := range s.alternatives {
		limited[i] = slices.Contains(effects, s.Signatures[w.signature].Effect)
	}

	const parts = multimatch.ScanParts // bucketed by part, marks come out nearly in block order
	return func(block []byte, marks []event.Mark) []event.Mark {
		finder, all := prefilter()

		hits := scratch.Get().(*[]multimatch.Hit)
		defer scratch.Put(hits)
		found := finder.Find(block, (*hits)[:0])
		*hits = found

		var at [parts + 1]int // where each part's marks start
		for _, h := range found {
			at[h.At*parts/len(block)+1]++
		}
		at[0] = len(marks)
		for i := range parts {
			at[i+1] += at[i]
		}

		marks = slices.Grow(marks, len(found))[:at[parts]]
		for _, h := range found {
			part := h.At * parts / len(block)
			m := &marks[at[part]]
			*m = all[h.Owner]
			m.At = h.At
			if len(effects) > 0 && !m.Weak && m.ID != event.WarningLevelMarkID { // an alarm's mark has no alternative
				m.Weak = limited[m.ID]
			}
			at[part]++
		}
		return marks
	}
}

// prefilterFor returns a function that calls newPrefilter once for each list of alarms. Building a finder takes longer
// than analyzing a short log, and one Set may serve many analyses.
func (s *Set) prefilterFor(alarms []string) func() (*multimatch.BlockFinder, []event.Mark) {
	build := sync.OnceValues(func() (*multimatch.BlockFinder, []event.Mark) { return s.newPrefilter(alarms) })
	shared, _ := s.prefilters.LoadOrStore(strings.Join(alarms, "\n"), build)
	return shared.(func() (*multimatch.BlockFinder, []event.Mark))
}

// newPrefilter returns a finder for the signatures' literals and for alarms, and the mark for each of them.
func (s *Set) newPrefilter(alarms []string) (*multimatch.BlockFinder, []event.Mark) {
	literals := slices.Clone(s.literals)
	all := slices.Clone(s.marks)
	for _, text := range alarms {
		literals = append(literals, multimatch.Literal{Text: text, Owner: len(all)})
		all = append(all, event.Mark{ID: event.WarningLevelMarkID})
	}
	return multimatch.NewBlockFinder(literals, s.countSampleGrams()), all
}

// countSampleGrams counts the four-byte sequences in the signatures' samples, which resemble ordinary log lines.
func (s *Set) countSampleGrams() *multimatch.GramCounts {
	c := new(multimatch.GramCounts)
	for _, sig := range s.Signatures {
		multimatch.CountGrams(c, sig.Samples.data) // the encoding adds only their lengths
	}
	return c
}
