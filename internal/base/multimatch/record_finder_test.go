package multimatch

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// The literals have various lengths, and are prefixes, suffixes and overlaps of each other.
func TestRecordFinder_AgreesWithContains(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	letters := func(n int) string {
		var b strings.Builder
		for range n {
			b.WriteByte("ab c"[r.IntN(4)])
		}
		return b.String()
	}
	for range 300 {
		var ls []Literal
		for i := range 1 + r.IntN(40) {
			ls = append(ls, Literal{letters(4 + r.IntN(12)), i})
		}
		text := letters(r.IntN(80)) + ls[0].Text + letters(r.IntN(5))
		var want []int
		for _, l := range ls {
			if strings.Contains(text, l.Text) {
				want = append(want, l.Owner)
			}
		}
		var got []int
		for _, h := range NewRecordFinder(ls).Find(text, nil) {
			if !strings.HasPrefix(text[h.At:], ls[h.Owner].Text) {
				t.Fatalf("%q is not at %d of %q", ls[h.Owner].Text, h.At, text)
			}
			got = append(got, h.Owner)
		}
		slices.Sort(got)
		if got = slices.Compact(got); !slices.Equal(got, want) {
			t.Fatalf("in %q found %v, want %v of %v", text, got, want, ls)
		}
	}
}

func TestSmallFinder_FindsLiteralsOfAnyLength(t *testing.T) {
	f := NewSmallFinder([]Literal{{"->", 0}, {"aaaa", 1}, {"timed out", 2}})
	want := []Hit{{5, 0}, {0, 1}, {7, 1}, {8, 1}, {13, 2}}
	if got := f.Find("aaaa ->aaaaa timed out", nil); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
