// Package fuzzseed adds deterministic mutations of a seed to a fuzz target, so that the exhaustive tests cover more
// than the seeds and remain reproducible. Only tests import it.
package fuzzseed

import (
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"testing"

	"zlog/internal/base/testscope"
)

const mutationsPerSeed = 8

// trickyFragments are strings that commonly break log parsers.
var trickyFragments = []string{
	"\n", "\r\n", "\x00", "\xff", "\\", `\u00`, `"`, "{", "}", "[", "]", ":", "=", " ", "\t", "\x1b[31m",
	"\ufeff", "é", "0", "-1", "99999999999999999999",
}

// Add adds seed to f's corpus, and several mutations of it in an exhaustive run. The mutations depend only on the
// seed's content, not on the order of calls.
func Add(f *testing.F, seed ...any) {
	f.Helper()
	f.Add(seed...)
	sum := fnv.New64a()
	fmt.Fprintf(sum, "%v", seed)
	r := rand.New(rand.NewPCG(sum.Sum64(), 1)) //nolint:gosec // must be reproducible, and is not secret
	for range testscope.Choose(0, mutationsPerSeed) {
		changed := make([]any, len(seed))
		for i, v := range seed {
			switch v := v.(type) {
			case string:
				changed[i] = string(mutate(r, []byte(v)))
			case []byte:
				changed[i] = mutate(r, append([]byte(nil), v...))
			case int:
				changed[i] = v + r.IntN(9) - 4
			case uint8:
				changed[i] = uint8(r.UintN(256))
			default:
				f.Fatalf("cannot mutate a seed of type %T", v)
			}
		}
		f.Add(changed...)
	}
}

// mutate applies one to four random edits to b. Each inserts a fragment, or deletes, repeats or replaces some bytes.
func mutate(r *rand.Rand, b []byte) []byte {
	for range 1 + r.IntN(4) {
		from := r.IntN(len(b) + 1)
		to := from + r.IntN(min(len(b)-from, 1+r.IntN(64))+1)
		part := string(b[from:to])
		switch r.IntN(4) {
		case 0:
			part = trickyFragments[r.IntN(len(trickyFragments))] + part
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
