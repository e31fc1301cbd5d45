package survey

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"testing"
)

func TestRemoveValues_AgreesWithPattern(t *testing.T) {
	pattern := regexp.MustCompile(`\[[^\]]*\]|\([^) ]*\)|=[^\s\[(]+`)
	const alphabet = "ab []()==\t"
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		text := make([]byte, random.IntN(14))
		for i := range text {
			text[i] = alphabet[random.IntN(len(alphabet))]
		}
		if got, want := string(removeValues(slices.Clone(text))), pattern.ReplaceAllString(string(text), ""); got != want {
			t.Fatalf("%q: got %q, want %q", text, got, want)
		}
	}
}
