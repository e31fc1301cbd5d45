package textutil

// IsPrintableASCII reports whether s consists of printable ASCII characters.
func IsPrintableASCII(s string) bool {
	for i := range len(s) {
		if s[i] < 0x20 || s[i] >= 0x7f {
			return false
		}
	}
	return true
}
