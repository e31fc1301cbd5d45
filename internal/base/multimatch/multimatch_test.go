package multimatch

import (
	"strings"
	"testing"

	"zlog/internal/base/fuzzseed"
)

// A literal that occurs in the input must be a candidate, at any offset.
func FuzzCandidates_NoFalseNegatives(f *testing.F) {
	fuzzseed.Add(f, "broken pipe\n with id ", "write tcp 10.0.0.1: broken pipe")
	fuzzseed.Add(f, "aaaa\naaaaaaaaaaaaaaaaaaaaa", strings.Repeat("a", 4))
	fuzzseed.Add(f, "abc", "abc")
	f.Fuzz(func(t *testing.T, words, text string) {
		texts := strings.Split(words, "\n")
		s := New(texts)
		for i, w := range texts {
			for at := range min(8, len(text)+1) {
				if in := text[:at] + w + text[at:]; s != nil && !isCandidate(s, i, at, in) {
					t.Errorf("%q occurs in %q but is not a candidate at that offset", w, in)
				}
			}
		}
	})
}

// isCandidate reports whether s yields literal i at offset at of text.
func isCandidate(s *Filter, i, at int, text string) bool {
	for k, from := range Candidates(s, text) {
		if k == i && from == at {
			return true
		}
	}
	return false
}

// A filter that yields everything would be correct but useless.
func TestCandidates_RejectsUnrelatedText(t *testing.T) {
	s := New([]string{"broken pipe", " with id ", " with name "})
	for _, text := range []string{"", "dial tcp 10.0.0.1:6262: i/o timeout", "channel closed", "timeout waiting for message reply", "log not found"} {
		for i := range Candidates(s, text) {
			t.Errorf("%q is a candidate for literal %d", text, i)
		}
	}
}
