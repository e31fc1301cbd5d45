package rules

import "testing"

func TestNarrator_Tell(t *testing.T) {
	const present, past = "It has no services.", "It had no services."
	if got := new(Narrator).Tell(present, past); got != present {
		t.Errorf("a current incident got %q", got)
	}
	narrator := Narrator{Resolved: true}
	for _, next := range []struct{ name, current, resolved, want string }{
		{"a resolved form is preferred", present, past, past},
		{"any other is the general meaning", present, "", GeneralMeaning + " " + present},
		{"which is introduced once, and keeps its tense", present, past, present},
	} {
		if got := narrator.Tell(next.current, next.resolved); got != next.want {
			t.Errorf("%s: got %q", next.name, got)
		}
	}
}
