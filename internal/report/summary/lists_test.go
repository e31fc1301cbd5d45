package summary

import "testing"

func TestShortenLists(t *testing.T) {
	for text, want := range map[string]string{
		"Valid for a, b, c.": "Valid for a, b, c.",
		"Valid for a, b, c, d, e, f, g, h, i, j, k, 10.0.0.1. Next.": "Valid for a, b, c, d, e and 7 more. Next.",
	} {
		if got := shortenLists(text); got != want {
			t.Errorf("shortenLists(%q) = %q, want %q", text, got, want)
		}
	}
}
