package diagnosis

// LineSet is a set of line numbers, with one bit for each.
type LineSet []uint64

// Add adds n lines, starting with first.
func (s *LineSet) Add(first, n int) {
	for line := first; line < first+n; line++ {
		for len(*s) <= line/64 {
			*s = append(*s, 0)
		}
		(*s)[line/64] |= 1 << (line % 64)
	}
}

// Has reports whether line is in s.
func (s LineSet) Has(line int) bool {
	return line >= 0 && line/64 < len(s) && s[line/64]&(1<<(line%64)) != 0
}

// OwnLines returns the number of lines that are not other programs'.
func (s *Source) OwnLines() int { return s.Lines - s.Ignored }

// IsIgnored reports whether the source has lines of other programs, and nothing of or about OpenZiti.
func (s *Source) IsIgnored() bool {
	return s.Ignored > 0 && s.Events+s.Unparsed == 0 && s.First.IsZero() && len(s.Streams) == 0
}
