package rules

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"sort"
	"strings"
	"testing"

	"zlog/internal/fuzzseed"
)

// naiveFind is the reference for blockFinder.find. It returns every occurrence of every literal, sorted.
func naiveFind(ls []literal, block []byte) []string {
	var out []string
	for _, l := range ls {
		for at := 0; at+len(l.text) <= len(block); at++ {
			if bytes.HasPrefix(block[at:], []byte(l.text)) {
				out = append(out, fmt.Sprint(at, " ", l.owner))
			}
		}
	}
	sort.Strings(out)
	return out
}

func fastFind(ls []literal, block []byte) []string {
	var out []string
	for _, p := range newBlockFinder(append([]literal(nil), ls...), gramsOrNil(block)).find(block, nil) {
		out = append(out, fmt.Sprint(p.at, " ", p.owner))
	}
	sort.Strings(out)
	return out
}

// gramsOrNil returns the gram counts of a block of even length, and nil otherwise, so that both cases are tested.
func gramsOrNil(block []byte) *gramCounts {
	if len(block)%2 == 1 {
		return nil
	}
	c := new(gramCounts)
	countGrams(c, block)
	return c
}

// splitLiterals splits fuzzed text into literals, padding those that are too short.
func splitLiterals(words string) []literal {
	var ls []literal
	for i, w := range strings.Split(words, "\n") {
		for len(w) < minLiteral {
			w += "a"
		}
		ls = append(ls, literal{w, i})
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
		var ls []literal
		for i := range 1 + r.IntN(20) {
			ls = append(ls, literal{random(minLiteral + r.IntN(12)), i})
		}
		block := []byte(random(r.IntN(400) * (1 + 19*(round%2)))) // with and without the interleaved scan
		if quick, slow := fastFind(ls, block), naiveFind(ls, block); strings.Join(quick, ",") != strings.Join(slow, ",") {
			t.Fatalf("round %d: finder %q, contains %q", round, quick, slow)
		}
	}
}

// A single literal shorter than minLongLiteral would make the prefilter scan every block twice. Such a condition must
// also require a level of warning or above.
func TestPack_HasNoShortPrefilterLiterals(t *testing.T) {
	ids := map[string]bool{}
	for _, sig := range loadPack(t).Signatures {
		for i := range sig.When {
			ids[sig.ID] = true
			if l := sig.When[i].literal(); len(l) < minLongLiteral && !sig.When[i].alarmsOnly() {
				t.Errorf("%s: the prefilter must look for %q", sig.ID, l)
			}
		}
	}
	if len(ids) < 300 {
		t.Errorf("%d signatures", len(ids))
	}
}
