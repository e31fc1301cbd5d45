package textutil

import (
	"slices"
	"testing"
)

func TestSplitCommand(t *testing.T) {
	for line, want := range map[string][]string{
		"a b":             {"a", "b"},
		`a 'b c' "d e"`:   {"a", "b c", "d e"},
		`a\ b "c\"d" ''`:  {"a b", `c"d`, ""},
		"a $HOME `x` ; y": {"a", "$HOME", "`x`", ";", "y"},
		"post #ops (eu)":  {"post", "#ops", "(eu)"},
		" ":               nil,
		"'a":              nil,
		`a\`:              nil,
	} {
		if got, err := SplitCommand(line); (err != nil) != (want == nil) || !slices.Equal(got, want) {
			t.Errorf("SplitCommand(%q) = %q, %v; want %q", line, got, err, want)
		}
	}
}
