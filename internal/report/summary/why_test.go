package summary

import (
	"strings"
	"testing"

	"zlog/internal/diagnosis"
)

func TestTheWhyHasRoomOnTheFirstPage(t *testing.T) {
	const refused = "Most often: `used before`: the token was used up; or TOKEN_TOO_OLD: the token has expired; or the network is down."
	long := "One sentence says what the logs show. " // 38 letters
	for _, x := range []struct{ name, summary, cause, line, want string }{
		{"a short one", "It failed", "The disk is full. Then nothing works. More.", "", "It failed. The disk is full. Then nothing works."},
		{"no cause is known", "It failed", "", "", "It failed."},
		{"the causes have room", "It failed", refused, "enrolment failed", "It failed. " + refused},
		{"the line names the cause", "It failed", refused, "enrolment failed: TOKEN_TOO_OLD (-3)", "It failed. Most likely: the token has expired."},
		{"the line names it in its own way", "It failed", refused, "the token was Used Before", "It failed. Most likely: the token was used up."},
		{"too much to show", long + long + long + long + long + long + long, strings.TrimSuffix(refused, ".") + "; or the server is down.", "", long + long + long + long + long + "Most often: `used before`: the token was used up; or TOKEN_TOO_OLD: the token has expired; or the network is down; or 1 other cause, below."},
	} {
		d := &diagnosis.Diagnosis{Summary: x.summary, Cause: x.cause, Evidence: []diagnosis.Evidence{{Text: x.line}}}
		if got := why(d); got != x.want {
			t.Errorf("%s:\n got %s\nwant %s", x.name, got, x.want)
		}
	}
}
