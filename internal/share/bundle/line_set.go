package bundle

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
			n.bits = append(n.bits, make([]uint64, max(0, line/64+1-len(n.bits)))...)
			n.bits[line/64] |= 1 << (line % 64)
			n.count++
		}
	}
}

// lineNumbers is a bit set, because an excerpt often has most of the lines of a log.
type lineNumbers struct {
	bits  []uint64
	count int
}

// has reports whether line is in n, which may be nil.
func (n *lineNumbers) has(line int) bool {
	return n != nil && line >= 0 && line/64 < len(n.bits) && n.bits[line/64]&(1<<(line%64)) != 0
}
