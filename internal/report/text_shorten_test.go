package report

import (
	"strings"
	"testing"
)

func TestShortening_KeepsVerbAndError(t *testing.T) {
	const quote = "hosting failed to establish a connection with the terminator at that address: route failed: " +
		"no response from the first router on the way: second attempt over the other path also failed: timed out"
	for width := 30; width < 70; width++ {
		got := strings.Join(wrapAndElideMiddle(dropMiddleCauses(quote, width*2), "", width, 2), " ")
		if !strings.Contains(got, "to establish") || !strings.HasSuffix(got, "timed out") || strings.Count(got, "…") > 1 {
			t.Errorf("width %d: %s", width, got)
		}
	}
}
