package tui

import "bytes"

// appendLower appends b to to, with ASCII letters converted to lower case.
func appendLower(to, b []byte) []byte {
	n := len(to)
	to = append(to, b...)
	for i, c := range to[n:] {
		to[n+i] = lowerTable[c]
	}
	return to
}

// lowerTable maps each byte to its ASCII lower case. A lookup avoids a poorly predicted branch per byte.
var lowerTable = func() (t [256]byte) {
	for i := range t {
		t[i] = byte(i)
		if 'A' <= i && i <= 'Z' {
			t[i] += 'a' - 'A'
		}
	}
	return t
}()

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
				if at++; at == len(w) {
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
