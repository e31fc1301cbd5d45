package redact

import "strings"

// splicer builds a copy of a string with some ranges replaced. It does not allocate if nothing is replaced.
type splicer struct {
	src  string
	out  strings.Builder
	last int // end of the most recent replacement in src
}

// replace substitutes text for src[from:to]. Ranges must be non-empty, in order, and must not overlap.
func (sp *splicer) replace(from, to int, text string) {
	sp.out.WriteString(sp.src[sp.last:from])
	sp.out.WriteString(text)
	sp.last = to
}

// finish returns src with all replacements applied. Call it once.
func (sp *splicer) finish() string {
	if sp.last == 0 {
		return sp.src
	}
	sp.out.WriteString(sp.src[sp.last:])
	return sp.out.String()
}
