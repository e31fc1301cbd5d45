package drift

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/multimatch"
)

const maxPlaces = 5

// Lengths in letters and digits.
const (
	minPart    = 8  // a shorter constant part does not identify its format string
	minExcerpt = 20 // a text that shares less with a format string must contain at least half of it
)

// An occurrence says how much of a text a tree contains.
type occurrence struct {
	whole   bool // one string contains all of it
	size    int  // letters and digits in the text
	covered int  // the letters and digits that the tree's strings account for
	places  []Location
}

func (o occurrence) state() Presence {
	switch {
	case o.whole:
		return Found
	case o.covered > 0 && 2*o.covered >= o.size:
		return Form
	}
	return Outside
}

func (o *occurrence) addPlace(at Location) {
	if len(o.places) < maxPlaces && !slices.Contains(o.places, at) {
		o.places = append(o.places, at)
	}
}

// search returns the occurrence of each text in the tree.
func (t *Tree) search(texts []Text) []occurrence {
	out := make([]occurrence, len(texts))
	var inStrings, inSymbols []multimatch.Literal
	for i, text := range texts {
		out[i].size = countAlphanumeric(strings.Join(text.parts, ""))
		longest := strings.TrimSpace(slices.MaxFunc(text.parts, func(a, b string) int { return len(a) - len(b) }))
		switch l := (multimatch.Literal{Text: longest, Owner: i}); {
		case len(longest) < multimatch.MinLiteral:
		case text.Field == "file" || text.Field == "func":
			inSymbols = append(inSymbols, l)
		default:
			inStrings = append(inStrings, l)
		}
	}

	findWhole := func(literals []multimatch.Literal, in []sourceString) {
		finder := multimatch.NewRecordFinder(literals)
		for _, s := range in {
			for _, h := range finder.Find(s.text, nil) {
				if o := &out[h.Owner]; containsInOrder(s.text, texts[h.Owner].parts) {
					o.whole = true
					o.covered = o.size
					o.addPlace(s.at)
				}
			}
		}
	}
	findWhole(inStrings, t.strings)
	findWhole(inSymbols, t.symbols)

	formats := newFormatIndex(t.strings)
	for _, l := range inStrings {
		if o := &out[l.Owner]; !o.whole {
			formats.cover(strings.Join(texts[l.Owner].parts, wildcard), o)
		}
	}
	return out
}

// A formatIndex finds the strings that may have produced part of a text. A text may be assembled from several, as when
// one error wraps another, or may spell out a value that the source leaves to a verb.
type formatIndex struct {
	strings []sourceString
	finder  *multimatch.RecordFinder // of their longer constant parts
}

func newFormatIndex(all []sourceString) formatIndex {
	var literals []multimatch.Literal
	seen := map[string]bool{}
	for i, s := range all {
		// A single word is more likely a field name or an identifier than part of a message.
		if seen[s.text] || !strings.ContainsAny(s.text, " [(=:_") {
			continue
		}
		seen[s.text] = true
		for part := range strings.SplitSeq(s.text, wildcard) {
			if countAlphanumeric(part) >= minPart {
				literals = append(literals, multimatch.Literal{Text: strings.TrimSpace(part), Owner: i})
			}
		}
	}
	return formatIndex{all, multimatch.NewRecordFinder(literals)}
}

// cover records in o how much of text the strings account for, and where they are, the best first.
func (x formatIndex) cover(text string, o *occurrence) {
	var fits []fit
	for _, h := range x.finder.Find(text, nil) {
		s := x.strings[h.Owner]
		if f := align(s.text, text); f.size >= minExcerpt || 2*f.size >= countAlphanumeric(s.text) {
			f.owner = h.Owner
			fits = append(fits, f)
		}
	}
	slices.SortFunc(fits, func(a, b fit) int { return cmp.Or(b.size-a.size, a.owner-b.owner) })

	rest := []byte(text)
	for _, f := range fits {
		for _, span := range f.spans {
			if n := countAlphanumeric(string(rest[span[0]:span[1]])); n > 0 {
				o.covered += n
				o.addPlace(x.strings[f.owner].at)
				clear(rest[span[0]:span[1]])
			}
		}
	}
}

// A fit is where the constant parts of a format string occur in a text.
type fit struct {
	owner int      // index of the format string
	spans [][2]int // offsets in the text
	size  int      // letters and digits in the spans
}

// align finds the constant parts of format in text, in order, and skips those that are missing.
func align(format, text string) (f fit) {
	from := 0
	for part := range strings.SplitSeq(format, wildcard) {
		part = strings.TrimSpace(part)
		if i, n := strings.Index(text[from:], part), countAlphanumeric(part); i >= 0 && n > 0 {
			from += i + len(part)
			f.spans = append(f.spans, [2]int{from - len(part), from})
			f.size = f.size + n
		}
	}
	return f
}
