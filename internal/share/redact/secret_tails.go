package redact

import "strings"

// A password may contain the characters that end other values.

// escapedQuotes are the ways to write a single quote between single quotes: that of YAML, SQL and PowerShell, and those
// of a POSIX shell, also within JSON.
var escapedQuotes = []string{`''`, `'\''`, `'\\''`, `'"'"'`}

// escapedQuoteFragment matches any of escapedQuotes.
const escapedQuoteFragment = `'(?:\\+'|"'")?'`

// escapedQuoteLen returns the length of the escaped quote at the start of s, or 0.
func escapedQuoteLen(s string) int {
	for _, quote := range escapedQuotes {
		if strings.HasPrefix(s, quote) {
			return len(quote)
		}
	}
	return 0
}

var (
	// nextParameterPattern matches the next parameter of a query or a form.
	nextParameterPattern = newLazyRegexp(`^&+[\w.%\[\]-]{1,64}=`)
	// htmlEntityPattern matches the HTML entities that can follow a value.
	htmlEntityPattern = newLazyRegexp(`^&(?:amp|quot|apos|lt|gt|#\w{2,4});`)
)

// unquotedSecretEnd returns the end of a secret, given the offset at which any other unquoted value would end. If the
// secret may be a parameter of a query or a form, it ends before the next parameter.
func unquotedSecretEnd(s string, end int, inQuery bool) int {
	for {
		rest := strings.TrimLeft(s[end:], ".:")
		if !strings.HasPrefix(rest, "&") && !strings.HasPrefix(rest, "''") {
			return end
		}
		if htmlEntityPattern.get().MatchString(rest) || inQuery && nextParameterPattern.get().MatchString(rest) {
			return end
		}

		from := len(s) - len(strings.TrimLeft(rest, "&'"))
		to := unquotedValueEnd(s, from, false)
		if to == from {
			return end
		}
		end = to
	}
}

// mayBeParameter reports whether the key before the separator at s[i] may belong to a query or a form, unlike a YAML
// key, a flag or an environment variable.
func mayBeParameter(s string, i int, key string) bool {
	before := byteAt(s, i-len(key)-1)
	if before == '?' || before == '&' {
		return true
	}
	return s[i] == '=' && before != '-' && key != strings.ToUpper(key)
}
