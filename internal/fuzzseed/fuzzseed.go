// Package fuzzseed gives fuzz targets changed copies of their seeds, the same ones at every run: so a plain `go test` tries more than the
// seeds and never finds in one run what it did not find in the last. Only tests import it.
package fuzzseed

import (
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"testing"
)

const copies = 8

// pieces are what parsers of logs trip over.
var pieces = []string{"\n", "\r\n", "\x00", "\xff", "\\", `\u00`, `"`, "{", "}", "[", "]", ":", "=", " ", "\t", "\x1b[31m", "\ufeff", "é", "0", "-1", "99999999999999999999"}

// Add gives the target the seed and changed copies of it. A seed's own bytes say how they are changed, not its place among others.
func Add(f *testing.F, seed ...any) {
	f.Helper()
	f.Add(seed...)
	sum := fnv.New64a()
	fmt.Fprintf(sum, "%v", seed)
	r := rand.New(rand.NewPCG(sum.Sum64(), 1)) //nolint:gosec // the same changes at every run, and no secret
	for range copies {
		changed := make([]any, len(seed))
		for i, v := range seed {
			switch v := v.(type) {
			case string:
				changed[i] = string(text(r, []byte(v)))
			case []byte:
				changed[i] = text(r, append([]byte(nil), v...))
			case int:
				changed[i] = v + r.IntN(9) - 4
			case uint8:
				changed[i] = uint8(r.UintN(256))
			default:
				f.Fatalf("no changed copies of a %T", v)
			}
		}
		f.Add(changed...)
	}
}

// text changes one to four places: a piece is put in, some bytes are left out, said twice or become others.
func text(r *rand.Rand, b []byte) []byte {
	for range 1 + r.IntN(4) {
		from := r.IntN(len(b) + 1)
		to := from + r.IntN(min(len(b)-from, 1+r.IntN(64))+1)
		part := string(b[from:to])
		switch r.IntN(4) {
		case 0:
			part = pieces[r.IntN(len(pieces))] + part
		case 1:
			part = ""
		case 2:
			part += part
		case 3:
			if part != "" {
				part = string(byte(r.UintN(256))) + part[1:]
			}
		}
		b = append(b[:from:from], append([]byte(part), b[to:]...)...)
	}
	return b
}
