package redact

import (
	"slices"
	"strings"
)

// The address patterns are slow and rarely match. The functions in this file are cheap tests that rule out most texts.
// They may return true for a text that does not match, but never false for one that does.

// mayMatchURLHost reports whether urlHostPattern may match s, which requires a scheme before a colon. Non-ASCII letters
// count as a possible match, because some of them case-fold to ASCII.
func mayMatchURLHost(s string) bool {
	const longest = len("postgresql")
	for i := nextColon(s, 0); i < len(s); i = nextColon(s, i+1) {
		from := i
		for from > 0 && i-from <= longest && isWordByte(s[from-1]) {
			from--
		}
		if from > 0 && s[from-1] >= 0x80 || slices.Contains(schemes, strings.ToLower(s[from:i])) {
			return true
		}
	}
	return false
}

// mayMatchHostPort reports whether hostPortPattern may match s, which requires a keyword, a separator, a host, a colon
// and two digits.
func mayMatchHostPort(s string) bool {
	for i := nextColon(s, 0); i < len(s); i = nextColon(s, i+1) {
		if i+2 >= len(s) || !isDigits(s[i+1:i+3]) {
			continue
		}

		from := i
		for from > 0 && isHostByte(s[from-1]) {
			from--
		}
		hostStart := from
		for from > 0 && strings.IndexByte(`'"[`, s[from-1]) >= 0 {
			from--
		}
		separatorEnd := from
		for from > 0 && strings.IndexByte(" :=", s[from-1]) >= 0 {
			from--
		}

		if hostStart < i && from < separatorEnd && endsInAddressKeyword(s[:from]) {
			return true
		}
	}
	return false
}

// endsInAddressKeyword reports whether s ends in one of addressKeywords, or in non-ASCII text that may case-fold to
// one.
func endsInAddressKeyword(s string) bool {
	tail := s[max(0, len(s)-len("connect to")):]
	for i := range len(tail) {
		if tail[i] >= 0x80 {
			return true
		}
	}
	tail = strings.ToLower(tail)
	return slices.ContainsFunc(addressKeywords, func(word string) bool { return strings.HasSuffix(tail, word) })
}

// mayMatchNetErrorHost reports whether netErrorHostPattern may match s.
func mayMatchNetErrorHost(s string) bool {
	for _, word := range []string{" tcp", " udp", "lookup ", "Host:", "DNS:", "ssh ", "resol"} {
		if strings.Contains(s, word) {
			return true
		}
	}

	for rest := s; ; {
		_, behind, found := strings.Cut(rest, "->")
		if !found {
			return false
		}
		end := 0
		for end < len(behind) && isHostByte(behind[end]) {
			end++
		}
		if end > 0 && (end == len(behind) || strings.IndexByte(": ,", behind[end]) >= 0) {
			return true
		}
		rest = behind
	}
}

func nextColon(s string, from int) int {
	if i := strings.IndexByte(s[from:], ':'); i >= 0 {
		return from + i
	}
	return len(s)
}

// isScheme reports whether s is a known URL or transport scheme, such as https or tls.
func isScheme(s string) bool {
	return len(s) > 1 && slices.Contains(schemes, s)
}
