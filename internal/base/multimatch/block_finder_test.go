package multimatch

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"sort"
	"strings"
	"testing"

	"zlog/internal/base/fuzzseed"
)

// naiveFind is the reference for BlockFinder.Find. It returns every occurrence of every literal, sorted.
func naiveFind(ls []Literal, block []byte) []string {
	var out []string
	for _, l := range ls {
		for at := 0; at+len(l.Text) <= len(block); at++ {
			if bytes.HasPrefix(block[at:], []byte(l.Text)) {
				out = append(out, fmt.Sprint(at, " ", l.Owner))
			}
		}
	}
	sort.Strings(out)
	return out
}

func fastFind(ls []Literal, block []byte) []string {
	var out []string
	for _, p := range NewBlockFinder(append([]Literal(nil), ls...), gramsOrNil(block)).Find(block, nil) {
		out = append(out, fmt.Sprint(p.At, " ", p.Owner))
	}
	sort.Strings(out)
	return out
}

// gramsOrNil returns the gram counts of a block of even length, and nil otherwise, so that both cases are tested.
func gramsOrNil(block []byte) *GramCounts {
	if len(block)%2 == 1 {
		return nil
	}
	c := new(GramCounts)
	CountGrams(c, block)
	return c
}

// splitLiterals splits fuzzed text into literals, padding those that are too short.
func splitLiterals(words string) []Literal {
	var ls []Literal
	for i, w := range strings.Split(words, "\n") {
		for len(w) < MinLiteral {
			w += "a"
		}
		ls = append(ls, Literal{w, i})
	}
	return ls
}

func FuzzBlockFinder_AgreesWithNaiveSearch(f *testing.F) {
	fuzzseed.Add(f, "peer\nlog not found\nnot found", []byte("error=log not found peerpeer"))
	fuzzseed.Add(f, "aaaa\naaaaa\naaaaaaaaaaaaaaaa", []byte(strings.Repeat("a", 40)))
	fuzzseed.Add(f, "abcd", []byte("abc"))
	fuzzseed.Add(f, "", []byte("aaaa"))
	fuzzseed.Add(f, strings.Repeat("x", 300), []byte(strings.Repeat("x", 301)))
	f.Fuzz(func(t *testing.T, words string, block []byte) {
		if len(words) > 2000 || len(block) > 4000 {
			return
		}
		ls := splitLiterals(words)
		long := bytes.Repeat(block, 1+5000/(len(block)+1)) // long enough for the interleaved scan
		for _, b := range [][]byte{block, long} {
			quick, slow := fastFind(ls, b), naiveFind(ls, b)
			if strings.Join(quick, ",") != strings.Join(slow, ",") {
				t.Fatalf("finder %q, contains %q", quick, slow)
			}
		}
	})
}

func TestBlockFinder_AgreesWithNaiveSearch(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	random := func(n int) string {
		b := make([]byte, n)
		for i := range b {
			b[i] = "abc"[r.IntN(3)] // a small alphabet produces many hits
		}
		return string(b)
	}
	for round := range 300 {
		var ls []Literal
		for i := range 1 + r.IntN(20) {
			ls = append(ls, Literal{random(MinLiteral + r.IntN(12)), i})
		}
		block := []byte(random(r.IntN(400) * (1 + 19*(round%2)))) // with and without the interleaved scan
		if quick, slow := fastFind(ls, block), naiveFind(ls, block); strings.Join(quick, ",") != strings.Join(slow, ",") {
			t.Fatalf("round %d: finder %q, contains %q", round, quick, slow)
		}
	}
}
