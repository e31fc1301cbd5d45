package fastre

import (
	"regexp/syntax"
	"slices"

	"zlog/internal/base/textutil"
)

// A Memo applies patterns to a stream of texts, many of which differ only in their digits. A pattern that treats all
// digits alike has the same result in all texts of one shape, so it runs only on the first:
//
//	client[laptop-17] src[10.0.0.1:49287] ─► client[laptop-00] src[00.0.0.0:00000] ─► seen before? ─► offsets
//
// The zero value is ready for use, and a nil Memo remembers nothing. It is not safe for concurrent use.
type Memo struct {
	shapes  textutil.Cache[[]result]
	text    string    // the last one that was looked up
	results *[]result // for its shape
	last    int       // the result that was last tried
	shaper  textutil.Shaper
}

// A result is the range of the first group of a pattern or, if it is only tested, 0 to 1 for a match.
type result struct {
	of       *Expr
	isTest   bool
	from, to int
}

// minShapeBytes is the length below which matching a text is faster than looking it up.
const minShapeBytes = 24

// Next must be called when the memory of earlier texts may have been reused.
func (m *Memo) Next() {
	if m != nil {
		m.text = ""
	}
}

// FirstGroup returns e.FirstGroup(text).
func (m *Memo) FirstGroup(e *Expr, text string) string {
	r := m.apply(result{of: e}, text)
	return text[r.from:r.to]
}

// Matches returns e.Matches(text).
func (m *Memo) Matches(e *Expr, text string) bool {
	return m.apply(result{of: e, isTest: true}, text).to > 0
}

// apply completes r for a text.
func (m *Memo) apply(r result, text string) result {
	r.of.ensureParsed()
	remembers := m != nil && r.of.digitBlind && len(text) >= minShapeBytes && len(text) <= textutil.MaxCachedBytes
	if remembers {
		m.lookUp(text)
		for range *m.results { // the patterns usually come in the order in which they did before
			if m.last++; m.last >= len(*m.results) {
				m.last = 0
			}
			if known := (*m.results)[m.last]; known.of == r.of && known.isTest == r.isTest {
				return known
			}
		}
	}

	if !r.isTest {
		r.from, r.to = r.of.firstGroupOffsets(text)
	} else if r.of.Matches(text) {
		r.to = 1
	}
	if remembers {
		*m.results = append(*m.results, r)
	}
	return r
}

// lookUp makes m.results those for the shape of a text.
func (m *Memo) lookUp(text string) {
	if text == m.text {
		return
	}

	results, isKnown := m.shapes.Lookup(m.shaper.Shape(text))
	if !isKnown {
		*results = (*results)[:0]
	}
	m.text, m.results = text, results
}

// tellsDigitsApart reports whether some part of re accepts one digit, but not another.
func tellsDigitsApart(re *syntax.Regexp) bool {
	for i, r := range re.Rune {
		first, last := '0', '9'
		if re.Op == syntax.OpCharClass && i%2 == 0 { // a range may start at the first digit, or end at the last
			first++
		} else if re.Op == syntax.OpCharClass {
			last--
		}
		if first <= r && r <= last {
			return true
		}
	}
	return slices.ContainsFunc(re.Sub, tellsDigitsApart)
}
