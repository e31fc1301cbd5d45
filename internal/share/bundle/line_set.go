package bundle

import "zlog/internal/data/diagnosis"

// lineSet holds line numbers by log name.
type lineSet map[string]*lineNumbers

// add adds a range of lines of the named log, including both ends.
func (s lineSet) add(source string, from, to int) {
	n := s[source]
	if n == nil {
		n = &lineNumbers{}
		s[source] = n
	}
	for line := max(from, 1); line <= to; line++ {
		if !n.has(line) {
			n.bits.Add(line, 1)
			n.count++
		}
	}
}

// lineNumbers is a bit set, because an excerpt often has most of the lines of a log.
type lineNumbers struct {
	bits  diagnosis.LineSet
	count int
}

// has reports whether line is in n, which may be nil.
func (n *lineNumbers) has(line int) bool {
	return n != nil && n.bits.Has(line)
}
