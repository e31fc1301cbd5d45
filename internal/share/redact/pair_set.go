package redact

// pairSet is a Bloom filter of the pairs of adjacent bytes in a text. A message can match a statement only if it has
// all the pairs of the statement's literal text.
type pairSet [8]uint64

func (p *pairSet) add(s string) {
	for i := 1; i < len(s); i++ {
		h := (uint32(s[i-1])<<8 | uint32(s[i])) * 0x9e3779b1 >> 23
		p[h>>6] |= 1 << (h & 63)
	}
}

// includes reports whether p has every bit of q.
func (p *pairSet) includes(q *pairSet) bool {
	for i := range p {
		if q[i]&^p[i] != 0 {
			return false
		}
	}
	return true
}
