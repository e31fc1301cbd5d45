package testscope

import (
	"slices"
	"testing"
)

func TestSample_DistinctCasesOrAll(t *testing.T) {
	cases := []int{1, 2, 3, 4, 5, 6, 7}
	for n := 1; n <= len(cases)+1; n++ {
		t.Setenv(exhaustiveEnv, "")
		got := slices.Clone(Sample(t, cases, n))
		if !slices.IsSorted(got) || len(slices.Compact(got)) != min(n, len(cases)) {
			t.Errorf("sample of %d = %v", n, got)
		}
		t.Setenv(exhaustiveEnv, "1")
		if got := Sample(t, cases, n); !testing.Short() && !slices.Equal(got, cases) {
			t.Errorf("exhaustive sample of %d = %v", n, got)
		}
	}
}
