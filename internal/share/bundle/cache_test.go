package bundle

import "testing"

func TestCacheLast_ComputesOnlyForANewKey(t *testing.T) {
	calls := 0
	next := cacheLast(func(n int) int { calls++; return n + 1 })
	for _, c := range []struct{ key, calls int }{{0, 1}, {0, 1}, {5, 2}, {0, 3}} {
		if got := next(c.key); got != c.key+1 || calls != c.calls {
			t.Errorf("key %d gives %d after %d calls, want %d calls", c.key, got, calls, c.calls)
		}
	}
}
