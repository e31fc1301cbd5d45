package parser

import (
	"encoding/binary"
	"math/bits"
	"slices"
	"unicode/utf16"
	"unicode/utf8"
)

// unescape decodes the content of a JSON string whose escapes are valid.
func (j *jsonScanner) unescape(s string) string {
	from := len(j.text)
	out, _ := appendUnescaped(j.text, s)
	if !j.reuseBuffers {
		j.text = out[:from]
		return string(out[from:])
	}
	j.text = out
	return unsafeString(out[from:])
}

// appendUnescaped decodes the content of a JSON string, up to its closing quote or the end of s, and appends it to out.
// end is the offset at which it stopped, or -1 if s ends in a backslash. An unpaired surrogate becomes U+FFFD, as in
// gjson, and an unknown escape stands for its second byte. Plain text is copied eight bytes at a time.
func appendUnescaped[T string | []byte](out []byte, s T) (text []byte, end int) {
	n := len(out)
	out = slices.Grow(out, len(s)+8)[:n+len(s)+8] // decoding never makes the text longer
	for i := 0; ; {
		for ; i+8 <= len(s); i, n = i+8, n+8 {
			x := load8(s, i)
			binary.LittleEndian.PutUint64(out[n:], x)
			// The lowest set high bit marks the first backslash or quote. Higher bits may be false positives.
			slash, quote := x^lowBits*'\\', x^lowBits*'"'
			if found := ((slash-lowBits)&^slash | (quote-lowBits)&^quote) & highBits; found != 0 {
				k := bits.TrailingZeros64(found) / 8
				i, n = i+k, n+k
				break
			}
		}
		for ; i < len(s) && s[i] != '\\' && s[i] != '"'; i, n = i+1, n+1 {
			out[n] = s[i]
		}

		switch {
		case i == len(s) || s[i] == '"':
			return out[:n], i
		case i+1 == len(s):
			return out[:n], -1
		case s[i+1] != 'u':
			out[n] = unescapeTable[s[i+1]]
			i, n = i+2, n+1
		default:
			c, length := decodeUnicodeEscape(s[i:])
			i, n = i+length, len(utf8.AppendRune(out[:n], c))
		}
	}
}

// decodeUnicodeEscape decodes a leading escape such as \u00e9, or a surrogate pair, and returns the rune and the
// escape's length.
func decodeUnicodeEscape[T string | []byte](s T) (rune, int) {
	c, ok := parseHex4(s[2:min(6, len(s))])
	if !ok {
		return 'u', 2
	}
	if !utf16.IsSurrogate(c) {
		return c, 6
	}
	if len(s) >= 12 && s[6] == '\\' && s[7] == 'u' {
		if low, ok := parseHex4(s[8:12]); ok {
			if both := utf16.DecodeRune(c, low); both != utf8.RuneError {
				return both, 12
			}
		}
	}
	return utf8.RuneError, 6
}

// unescapeTable maps the byte after a backslash to the byte that the JSON escape stands for. It does not cover \u.
var unescapeTable = func() (all [256]byte) {
	for i := range all {
		all[i] = byte(i)
	}
	all['b'] = '\b'
	all['f'] = '\f'
	all['n'] = '\n'
	all['r'] = '\r'
	all['t'] = '\t'
	return all
}()

// parseHex4 parses four hexadecimal digits.
func parseHex4[T string | []byte](p T) (rune, bool) {
	var r rune
	if len(p) != 4 {
		return 0, false
	}
	for i := range len(p) {
		switch c := p[i]; {
		case isDigit(c):
			r = r<<4 | rune(c-'0')
		case c|0x20 >= 'a' && c|0x20 <= 'f':
			r = r<<4 | rune(c|0x20-'a'+10)
		default:
			return 0, false
		}
	}
	return r, true
}
