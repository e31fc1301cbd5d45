package query

import "bytes"

// matchFuzzyWord reports whether one word of line contains the bytes of w in order, within 2*len(w)+1 bytes.
func matchFuzzyWord(line, w []byte) bool {
	maxSpan := 2*len(w) + 1
	for i := 0; ; {
		k := bytes.IndexByte(line[i:], w[0])
		if k < 0 {
			return false
		}
		i += k
		at := 1
		for j := i + 1; j < len(line) && j-i < maxSpan && isWordByte(line[j]); j++ {
			if line[j] == w[at] {
				at++
				if at == len(w) {
					return true
				}
			}
		}
		i++
	}
}

func isWordByte(c byte) bool {
	return c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '-' || c == '_' || c == '.' || c == ':' || c >= 0x80
}
