package event

import "github.com/tidwall/gjson"

// maxJSONDepth limits the nesting of objects and arrays. gjson recurses with 100 to 250 bytes of stack per level, so 1
// MB of brackets would take 250 MB, and 6 MB would exceed Go's stack limit of 1 GB.
const maxJSONDepth = 10_000

// IsJSON reports whether s is a single valid JSON value that is not nested excessively.
func IsJSON(s string) bool { return !nestsTooDeeply(s) && gjson.Valid(s) }

// IsJSONBytes is like IsJSON but takes a byte slice.
func IsJSONBytes(p []byte) bool { return !nestsTooDeeply(p) && gjson.ValidBytes(p) }

// nestsTooDeeply reports whether the brackets in s, excluding those in strings, nest deeper than maxJSONDepth.
func nestsTooDeeply[T string | []byte](s T) bool {
	if len(s) <= maxJSONDepth {
		return false
	}

	depth := 0
	for i := 0; i < len(s); i++ {
		switch s[i] {
		case '"':
			for i++; i < len(s) && s[i] != '"'; i++ {
				if s[i] == '\\' {
					i++
				}
			}
		case '{', '[':
			depth++
			if depth > maxJSONDepth {
				return true
			}
		case '}', ']':
			depth--
		}
	}
	return false
}
