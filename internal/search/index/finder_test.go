package index

import (
	"bytes"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"zlog/internal/base/textutil"
)

func TestTextFinder_AgreesWithSearchInLowerCase(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	text := func(n int) (b []byte) {
		const alphabet = "aAzZ[{\xc1"
		for range random.IntN(n) {
			b = append(b, alphabet[random.IntN(len(alphabet))])
		}
		return b
	}

	for range 2000 {
		block, need := text(60), textutil.AppendLower(nil, text(5))
		if got, want := newTextFinder(need).index(block), bytes.Index(textutil.AppendLower(nil, block), need); got != want {
			t.Fatalf("%q in %q: got %d, want %d", need, block, got, want)
		}
	}
}

func TestLacks_FindsTextAcrossBlocks(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a.log")
	if Lacks(path, []byte("needle")) {
		t.Error("a file that cannot be read lacks the text")
	}

	if err := os.WriteFile(path, append(bytes.Repeat([]byte("\n"), scanBlockBytes-3), "NEEDLE"...), 0o600); err != nil {
		t.Fatal(err)
	}
	if Lacks(path, []byte("needle")) || !Lacks(path, []byte("needles")) {
		t.Error("want needle, but not needles")
	}
}
