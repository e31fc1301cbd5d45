package redact

// filterWidth is the number of leading bytes of each keyword that a keywordFilter compares.
const filterWidth = 4

const maxKeywords = 64

// keywordCandidates is f.candidates, unless shortcuts are off.
func (r *Redactor) keywordCandidates(f *keywordFilter, s string) uint64 {
	if r.plain {
		return 1<<64 - 1
	}
	return f.candidates(s)
}

// keywordFilter finds, in one pass, which of up to 64 keywords a text may contain. It uses the shift-and algorithm with
// one bit per keyword: bit k of filter[i][c] is set if byte i of keyword k is c, or if the keyword has no byte i.
// Case is ignored, and any non-ASCII byte makes all keywords candidates, since some such letters fold to ASCII.
type keywordFilter [filterWidth][256]uint64

// newKeywordFilter returns a filter for the keywords of patterns. No keyword may be empty.
func newKeywordFilter[P any](patterns []P, keywordOf func(P) string) *keywordFilter {
	if len(patterns) > maxKeywords {
		panic("redact: too many keywords for a keywordFilter")
	}

	f := &keywordFilter{}
	for k, p := range patterns {
		keyword := keywordOf(p)
		for i := range f {
			for c := range f[i] {
				if i >= len(keyword) || lowerByte(keyword[i]) == lowerByte(byte(c)) {
					f[i][c] |= 1 << k
				}
			}
		}
	}
	return f
}

// candidates returns a set in which bit k is set if s may contain keyword k. It has no false negatives.
func (f *keywordFilter) candidates(s string) uint64 {
	var one, two, three, found uint64 // the keywords whose first one, two or three bytes end at the previous byte
	var allBits byte
	for i := range len(s) {
		c := s[i]
		allBits |= c
		found |= three & f[3][c]
		three = two & f[2][c]
		two = one & f[1][c]
		one = f[0][c]
	}

	if allBits >= 0x80 {
		return 1<<64 - 1
	}
	return found | (three|(two|one&f[1][0])&f[2][0])&f[3][0] // a short keyword at the end
}
