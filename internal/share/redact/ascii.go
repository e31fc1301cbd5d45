package redact

import (
	"slices"
	"strings"
)

// byteAt returns s[i], or 0 if i is outside s.
func byteAt(s string, i int) byte {
	if i < 0 || i >= len(s) {
		return 0
	}
	return s[i]
}

// startsWithShape reports whether s starts with shape, in which 0 stands for any digit and ? for any byte.
func startsWithShape(s, shape string) bool {
	if len(s) < len(shape) {
		return false
	}

	for i := range len(shape) {
		switch shape[i] {
		case '?', s[i]:
		case '0':
			if !isDigit(s[i]) {
				return false
			}
		default:
			return false
		}
	}
	return true
}

func isLetter(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' }

func isUpper(c byte) bool { return c >= 'A' && c <= 'Z' }

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

// isDigits reports whether s consists of one or more ASCII digits.
func isDigits(s string) bool {
	for i := 0; i < len(s); i++ {
		if s[i] < '0' || s[i] > '9' {
			return false
		}
	}
	return len(s) > 0
}

func isHexDigit(c byte) bool { return isDigit(c) || lowerByte(c) >= 'a' && lowerByte(c) <= 'f' }

// isHex reports whether s consists of hex digits.
func isHex(s string) bool {
	for i := range len(s) {
		if !isHexDigit(s[i]) {
			return false
		}
	}
	return true
}

// isWordByte reports whether c is an ASCII letter, a digit or an underscore.
func isWordByte(c byte) bool {
	return isLetter(c) || isDigit(c) || c == '_'
}

// isHostByte reports whether c can be part of a hostname.
func isHostByte(c byte) bool { return isWordByte(c) || c == '.' || c == '-' }

func lowerByte(c byte) byte {
	if c >= 'A' && c <= 'Z' {
		return c | 0x20
	}
	return c
}

// lowerASCII returns s with its ASCII letters in lowercase. Unlike strings.ToLower, it preserves byte offsets.
func lowerASCII(s string) string {
	for i := range len(s) {
		if lowerByte(s[i]) != s[i] {
			out := []byte(s)
			for j := i; j < len(out); j++ {
				out[j] = lowerByte(out[j])
			}
			return string(out)
		}
	}
	return s
}

// isNotLetter reports whether c is anything other than an ASCII letter.
func isNotLetter(c rune) bool { return c|0x20 < 'a' || c|0x20 > 'z' }

func hasAnySuffix(s string, suffixes ...string) bool {
	return slices.ContainsFunc(suffixes, func(suffix string) bool { return strings.HasSuffix(s, suffix) })
}

// newStringSet returns the set of the space-separated words.
func newStringSet(words string) map[string]bool {
	m := map[string]bool{}
	for w := range strings.FieldsSeq(words) {
		m[w] = true
	}
	return m
}
