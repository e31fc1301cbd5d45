package fill

import (
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
)

func TestPlaceholders_AgreeWithPattern(t *testing.T) {
	pattern := regexp.MustCompile(`\{(\.?[a-z][A-Za-z0-9_.,-]*)(?:\|([^{}]*))?\}`)
	parts := []string{"{", "{", "{a", "}", "}", "|", ".", ",", "node", "A_1-", " ", "\n", "é", "$"}
	random := rand.New(rand.NewPCG(1, 2))
	mark := func(whole, names, fallback string) string { return "<" + whole + ";" + names + ";" + fallback + ">" }

	for range 20000 {
		var b strings.Builder
		for range 1 + random.IntN(9) {
			b.WriteString(parts[random.IntN(len(parts))])
		}
		text := b.String()

		if got, want := ReplacePlaceholders(text, mark), pattern.ReplaceAllString(text, "<$0;$1;$2>"); got != want {
			t.Fatalf("%q: got %q, want %q", text, got, want)
		}
		if isWhole := WholePlaceholder(text) != nil; isWhole != (pattern.FindString(text) == text) {
			t.Fatalf("%q: whole = %t", text, isWhole)
		}
	}
}
