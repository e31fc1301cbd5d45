package fastre

import (
	"strings"
	"testing"
)

func TestNeedle_AgreesWithStringsIndex(t *testing.T) {
	line := "hosted_service[wiki] " + strings.Repeat("[", 20) + " client[café] client[b]"
	for from := range len(line) {
		for to := from; to <= len(line); to++ {
			n := newNeedle(line[from:to])
			for cut := range len(line) {
				for _, s := range []string{line[:cut], line[cut:]} {
					if got, want := n.index(s), strings.Index(s, n.text); got != want {
						t.Fatalf("index of %q in %q = %d, want %d", n.text, s, got, want)
					}
				}
			}
		}
	}
}
