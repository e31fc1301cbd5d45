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

func TestShellJoin(t *testing.T) {
	got, err := ShellJoin([]string{"zlog", "", "a b", "--node=x", "up!", "it's !1", "~"})
	if want := `zlog '' 'a b' '--node=x' up\! "it's "\!"1" '~'`; got != want || err != nil {
		t.Errorf("got %s, %v; want %s", got, err, want)
	}
	if _, err := ShellJoin([]string{"a\nb"}); err == nil {
		t.Error("a newline was accepted")
	}
}
