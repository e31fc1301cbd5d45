package redact

import (
	"math/rand/v2"
	"strings"
	"testing"
)

func TestKeywordFilter_FindsEveryKeyword(t *testing.T) {
	rnd := rand.New(rand.NewPCG(3, 9))
	randomText := func(n int) string {
		b := make([]byte, n)
		for i := range b {
			b[i] = "ab-\xc3"[rnd.IntN(4)]
		}
		return string(b)
	}
	keywords := make([]string, 64)
	for k := range keywords {
		keywords[k] = randomText(1 + rnd.IntN(6))
	}
	f := newKeywordFilter(keywords, func(s string) string { return s })
	for range 2000 {
		s := randomText(rnd.IntN(12))
		candidates := f.candidates(s)
		for k, keyword := range keywords {
			if strings.Contains(s, keyword) && candidates&(1<<k) == 0 {
				t.Fatalf("candidates(%q) lacks %q", s, keyword)
			}
		}
	}
	if got := f.candidates("xyz 123"); got != 0 {
		t.Errorf("candidates of an unrelated text = %b, want none", got)
	}
}
