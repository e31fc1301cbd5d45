package drift

import (
	"regexp"
	"strings"

	"zlog/internal/base/textutil"
)

// Patterns for the verbs of package fmt and of printf.
var (
	goVerb = textutil.LazyRegexp(`%%|%[-+#0]*(?:\d+|\*)?(?:\.(?:\d+|\*)?)?(?:\[\d+\])?[a-zA-Z]`)
	cVerb  = textutil.LazyRegexp(`%%|%[-+#0]*(?:\d+|\*)?(?:\.(?:\d+|\*)?)?(?:hh|ll|I64|[hlLjzt])?[a-zA-Z]`)
)

// replaceVerbs replaces each verb in a format string with a wildcard, which is quoted for %q.
func replaceVerbs(format string, verb *regexp.Regexp) string {
	if !strings.Contains(format, "%") {
		return format
	}
	return verb.ReplaceAllStringFunc(format, func(v string) string {
		switch v[len(v)-1] {
		case '%':
			return "%"
		case 'q':
			return `"` + wildcard + `"`
		}
		return wildcard
	})
}

// containsInOrder reports whether text contains the parts in order, ignoring the spaces around each.
func containsInOrder(text string, parts []string) bool {
	for _, p := range parts {
		_, rest, ok := strings.Cut(text, strings.TrimSpace(p))
		if !ok {
			return false
		}
		text = rest
	}
	return true
}

// countAlphanumeric returns the number of letters and digits in s.
func countAlphanumeric(s string) (n int) {
	for _, r := range s {
		if textutil.IsLetterOrDigit(r) {
			n++
		}
	}
	return n
}
