package event

import (
	"math/rand/v2"
	"testing"
)

func TestLineSet_AgreesWithMap(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	var set LineSet
	plain := map[Position]bool{}
	for range 1000 {
		p := Position{[]string{"", "a.log", "b.log"}[r.IntN(3)], r.IntN(100) - 20}
		if set.Has(p) != plain[p] {
			t.Fatalf("Has(%v) = %v", p, !plain[p])
		}
		if r.IntN(2) == 0 {
			if set.Add(p) == plain[p] {
				t.Fatalf("Add(%v) = %v", p, plain[p])
			}
			plain[p] = true
		}
	}
}
