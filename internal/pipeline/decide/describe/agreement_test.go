package describe

import "testing"

func TestHeadline_AgreesWithItsSubject(t *testing.T) {
	for _, c := range [][3]string{
		{"{subject} has lost its link", "a", "a has lost its link"},
		{"{subject} has lost its link", "a and b", "a and b have lost their link"},
		{"{subject} accepts dials, but does not respond", "a and b", "a and b accept dials, but do not respond"},
		{"{node} is up, but a recovery is not logged", "a and b", "a and b are up, but a recovery is not logged"},
		{"The disk of {subject} is full", "a and b", "The disk of a and b is full"},
	} {
		if got := fillComplete(c[0], func(string) string { return c[1] }); got != c[2] {
			t.Errorf("got %q, want %q", got, c[2])
		}
	}
}
