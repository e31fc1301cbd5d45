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

func TestSampleMap_SomeCasesOrAll(t *testing.T) {
	cases := map[string]int{"a": 1, "b": 2, "c": 3}
	for _, exhaustive := range []string{"", "1"} {
		t.Setenv(exhaustiveEnv, exhaustive)
		got := SampleMap(t, cases, 2)
		if want := Choose(2, len(cases)); len(got) != want {
			t.Errorf("got %v, want %d cases", got, want)
		}
		for name, value := range got {
			if value != cases[name] {
				t.Errorf("%s = %d, want %d", name, value, cases[name])
			}
		}
	}
}
