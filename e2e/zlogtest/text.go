package zlogtest

import (
	"regexp"
	"strings"
	"testing"
)

// CheckText requires that text, with its lines joined, matches the pattern want and does not match the pattern not.
func CheckText(t *testing.T, text, want, not string) {
	t.Helper()
	if !Matches(want, Unwrap(text)) || not != "" && Matches(not, Unwrap(text)) {
		t.Errorf("want %q and not %q in\n%s", want, not, text)
	}
}

// Matches reports whether a regular expression matches text.
func Matches(pattern, text string) bool { return regexp.MustCompile(pattern).MatchString(text) }

// Unwrap replaces line breaks and indentation with single spaces.
func Unwrap(text string) string { return strings.Join(strings.Fields(text), " ") }

// OneLine joins the lines of a command.
func OneLine(command string) string { return Unwrap(strings.ReplaceAll(command, "\\\n", "")) }
