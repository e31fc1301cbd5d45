package event

import (
	"fmt"
	"strings"
	"testing"
)

// The matches vary in size and span several batches. Each original is overwritten after it is copied.
func TestClone_CopiesAreIndependent(t *testing.T) {
	var kept, want []*Match
	for i := range 200 {
		original := &Match{Signature: "s", Line: i, Text: fmt.Sprint(i, strings.Repeat("x", i*i%9000)), Count: 1}
		for j := range i % 7 * (i % 11) {
			original.Captures = append(original.Captures, Field{"key", fmt.Sprint(i, j)})
		}
		same := *original
		same.Captures = append([]Field{}, original.Captures...)
		want = append(want, &same)
		earlier := []string{"", "another line", strings.Clone(original.Text)}[i%3]
		kept = append(kept, original.Clone(earlier))
		if c := kept[i].Captures; c == nil || cap(c) != len(c) {
			t.Fatalf("match %d: captures have capacity %d and length %d, so an append would overwrite the next match", i, cap(c), len(c))
		}
		for j := range original.Captures {
			original.Captures[j].Value = "overwritten"
		}
		original.Text = "overwritten"
	}
	for i, m := range kept {
		if got, want := fmt.Sprintf("%+v", *m), fmt.Sprintf("%+v", *want[i]); got != want {
			t.Fatalf("match %d is %.200s, want %.200s", i, got, want)
		}
	}
}
