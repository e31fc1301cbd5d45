package textutil

import (
	"strconv"
	"strings"
	"testing"
)

func TestCache_KnowsOnlyTheSameText(t *testing.T) {
	var c Cache[int]
	known := 0
	for i := range 20_000 {
		n := i % 3000 / 2 // more texts than slots, each twice in a row
		value, isKnown := c.Lookup([]byte(strconv.Itoa(n)))
		if isKnown && *value != n {
			t.Fatalf("%d has the value of %d", n, *value)
		} else if isKnown {
			known++
		}
		*value = n
	}
	if known < 10_000 {
		t.Errorf("only %d texts were known", known)
	}
}

func TestShape_ReplacesOnlyDigits(t *testing.T) {
	var s Shaper
	for b := range 256 {
		text := "9" + strings.Repeat(string([]byte{byte(b)}), 1+b%19)
		want := "0" + text[1:]
		if b >= '0' && b <= '9' {
			want = strings.Repeat("0", len(text))
		}
		if got := string(s.Shape(text)); got != want {
			t.Errorf("%q has the shape %q", text, got)
		}
	}
}
