package summary

import (
	"strings"
	"testing"
)

func TestFitQuote(t *testing.T) {
	wrappers := strings.Repeat("wrapped by a caller: ", 40)
	whole := "cannot open link: " + wrappers[:340] + "certificate is valid for a, not b"
	for _, c := range []struct {
		name, quote, phrase string
		want                []string
	}{
		{"whole", whole, "", []string{whole}},
		{"token", "bad token " + strings.Repeat("aB3", 60) + " refused", "", []string{"bad token aB3aB3aB3aB3aB3a… refused"}},
		{"long", "cannot open link: " + wrappers + "connection refused", "", []string{"cannot open link:", " … ", "connection refused"}},
		{"phrase", "dial: " + wrappers + "has expired " + wrappers + "end", "has expired", []string{"dial:", "… has expired …", "end"}},
		{"one word", strings.Repeat("x.", 5000), "", []string{"x. … x."}},
	} {
		got := FitQuote(c.quote, c.phrase, MaxWholeQuote)
		for _, want := range c.want {
			if !strings.Contains(got, want) || len(got) > MaxWholeQuote {
				t.Errorf("%s: got %q, want %q in it", c.name, got, want)
			}
		}
	}
}
