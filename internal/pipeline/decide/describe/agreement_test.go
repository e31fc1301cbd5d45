package describe

import (
	"strings"
	"testing"
)

func TestHeadline_AgreesWithItsSubject(t *testing.T) {
	for _, c := range [][3]string{
		{"{subject} has lost its link", "a", "a has lost its link"},
		{"{subject} has lost its link", "a|b", "a and b have lost their link"},
		{"{subject} accepts dials, but does not respond", "a|b", "a and b accept dials, but do not respond"},
		{"{node} is up, but a recovery is not logged", "a|b", "a and b are up, but a recovery is not logged"},
		{"{subject} has lost its link", "sales and support", "sales and support has lost its link"},
		{"The disk of {subject} is full", "a|b", "The disk of a and b is full"},
	} {
		names := func(string) []string { return strings.Split(c[1], "|") }
		if got := fillComplete(c[0], func(name string) string { return listNames(names(name)) }, names); got != c[2] {
			t.Errorf("got %q, want %q", got, c[2])
		}
	}
}
