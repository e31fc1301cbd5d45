package index

import (
	"bytes"
	"testing"

	"zlog/internal/base/textutil"
)

func TestLowerBlock_AgreesWithAppendLower(t *testing.T) {
	var block []byte
	for c := range 256 {
		block = append(block, byte(c), 'Z')
		if got, want := lowerBlock(nil, block[1:]), textutil.AppendLower(nil, block[1:]); !bytes.Equal(got, want) {
			t.Fatalf("got %q, want %q", got, want)
		}
	}
}
