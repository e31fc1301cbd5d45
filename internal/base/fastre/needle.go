package fastre

import "strings"

// A needle is a literal that is searched for by its rarest byte. strings.Index stops at each occurrence of the first
// byte, which is usually a common letter or a space.
type needle struct {
	text string
	rare int // an offset in text
}

// commonBytes lists the bytes that are frequent in log lines, roughly from the least to the most frequent.
const commonBytes = `xkwy()_bv[]9876543-,mfgh2u1.0/p:dlcsa"rno ite`

func newNeedle(text string) needle {
	n := needle{text: text}
	for i := range len(text) {
		if strings.IndexByte(commonBytes, text[i]) < strings.IndexByte(commonBytes, text[n.rare]) {
			n.rare = i
		}
	}
	return n
}

// index returns strings.Index(s, n.text).
func (n needle) index(s string) int {
	const maxMisses = 16 // after that, the byte is not rare in s
	at := 0
	last := len(s) - len(n.text)
	for misses := 0; misses < maxMisses && at <= last && n.text != ""; misses++ {
		skip := strings.IndexByte(s[at+n.rare:last+n.rare+1], n.text[n.rare])
		if skip < 0 {
			return -1
		}
		at += skip
		if hasPrefix(s[at:], n.text) {
			return at
		}
		at++
	}

	if skip := strings.Index(s[at:], n.text); skip >= 0 {
		return at + skip
	}
	return -1
}

// hasPrefix is strings.HasPrefix, without a function call if the first byte decides.
func hasPrefix(s, prefix string) bool {
	if prefix == "" {
		return true
	}
	if s == "" || s[0] != prefix[0] {
		return false
	}
	return len(prefix) == 1 || strings.HasPrefix(s, prefix)
}
