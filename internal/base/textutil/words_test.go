package textutil

import (
	"testing"
	"time"
)

func TestDuration(t *testing.T) {
	for in, want := range map[string]string{
		"0s": "0s", "350ms": "350ms", "2.54s": "2.5s", "-46s": "46s", "59.7s": "1m", "200s": "3m20s",
		"59m59.8s": "1h", "2h5m10s": "2h5m", "23h59m50s": "1d", "52h": "2d4h",
	} {
		d, _ := time.ParseDuration(in)
		if got := Duration(d); got != want {
			t.Errorf("Duration(%s) = %q, want %q", in, got, want)
		}
	}
}

func TestCount(t *testing.T) {
	for n, want := range map[int]string{0: "0 lines", 1: "1 line", 1234567: "1,234,567 lines", -123: "-123 lines"} {
		if got := Count(n, "line", "lines"); got != want {
			t.Errorf("Count(%d) = %q, want %q", n, got, want)
		}
	}
}
