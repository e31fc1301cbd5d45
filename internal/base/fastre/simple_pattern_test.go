package fastre

import (
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"zlog/internal/base/fuzzseed"
)

var simplePatterns = []string{
	`dst_addr\[(?:\w+:)?(.*?)\]: incoming`, ` client\[(.*?)\]`, `^(.+):\d+$`, `^([12]?\d{1,2})(?:\.\d+)?ms$`, `(?s)a(.*)b`,
	`\bch\[(?P<channel>\d+)\](?: (?:from|to) ER\[(?P<name>[^\]]+)\])?`, `(?:[^r]|[^o]r) service\[([^\]]+)\]`, `(a|ab)(c|bcd)?`,
	`(a*?)(a{2,3}?)b`, `(\S+)\b`, `x?()`, `(?:(a)b|ac)`, `@(\S+)$`,
}

// checkAgreement fails if x decides text differently from package regexp.
func checkAgreement(t *testing.T, x *Expr, text string) {
	t.Helper()
	var groups groupOffsets
	found, decided := x.simple.find(text, &groups)
	want := x.re().FindStringSubmatch(text)
	if !decided {
		return
	}
	if found != (want != nil) {
		t.Fatalf("%q in %q: found is %v, regexp says %q", x.text, text, found, want)
	}
	for i := 1; i < len(want); i++ {
		if got := text[groups[2*i]:groups[2*i+1]]; got != want[i] {
			t.Fatalf("%q in %q: group %d is %q, regexp says %q", x.text, text, i, got, want[i])
		}
	}
}

func FuzzSimplePattern_AgreesWithRegexp(f *testing.F) {
	for i, text := range []string{
		"client[a] dst_addr[tcp:b:80]: incoming", " client[é] x", "a:b:80", "123.5ms", "a\nbb", "ch[1] to ER[r1]", "xch[1] ch[2]",
		"for service[a] service[b]", "abcd", "aaaaab", "é a-b", "", "ac", "a@b @c", "\xffab",
	} {
		fuzzseed.Add(f, simplePatterns[i%len(simplePatterns)], text)
	}
	f.Fuzz(func(t *testing.T, pattern, text string) {
		if x, err := Parse(pattern); err == nil {
			checkAgreement(t, x, text)
		}
		for _, p := range simplePatterns {
			x := Cached(p)
			if x.ensureParsed(); x.simple == nil {
				t.Fatalf("%q is not simple", p)
			}
			checkAgreement(t, x, text)
		}
	})
}

func TestSimplePattern_LeavesHardTextsToRegexp(t *testing.T) {
	for _, c := range []struct{ pattern, text string }{
		{`(a.*a.*a.*)b\d`, strings.Repeat("a", 300) + "b1" + strings.Repeat("ab", 300)},
		{`client\[(.*?)\]`, "client[zoë]"},
		{`((?:ab)+)`, "abab"},
	} {
		x, err := Parse(c.pattern)
		if err != nil {
			t.Fatal(err)
		}
		if _, decided := x.simple.find(c.text, new(groupOffsets)); decided {
			t.Errorf("%s: decided without regexp", c.pattern)
		}
		if got, want := x.FirstGroup(c.text), regexp.MustCompile(c.pattern).FindStringSubmatch(c.text)[1]; got != want {
			t.Errorf("%s: got %q, want %q", c.pattern, got, want)
		}
	}
}

// A small alphabet makes the repeats backtrack, which random bytes rarely do.
func TestSimplePattern_AgreesWithRegexpOnRandomPatterns(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(n int, from ...string) (s string) {
		for range random.IntN(n + 1) {
			s += from[random.IntN(len(from))]
		}
		return s
	}
	steps := []string{"a", "b]", ".*?", ".+?", "[ab]*", "[^]]+", "a{1,2}?", ".{2,3}", `\b`, "$", "(?:a|b )", `\w+?`}
	for range 2000 {
		x, err := Parse(pick(2, steps...) + "(" + pick(2, steps...) + ")" + pick(2, steps...))
		if err != nil {
			t.Fatal(err)
		}
		for range 20 {
			checkAgreement(t, x, pick(10, "a", "a", "b", "b]", "]", " ", "\n", "é"))
		}
	}
}
