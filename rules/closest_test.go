package rules

import "testing"

// People type part of a line, or copy one that the screen has truncated.
func TestClosestSignature_Fragments(t *testing.T) {
	set := loadPack(t)
	for piece, want := range map[string]string{
		"has no terminators":             "dial-service-no-terminators",
		"service X has no ter":           "dial-service-no-terminators",
		"cluster running without lead":   "leaderless-threshold",
		"the service has no money left":  "",
		"how do I find out what is here": "",
	} {
		got := ""
		if sig := set.ClosestSignature(piece); sig != nil {
			got = sig.ID
		}
		if got != want {
			t.Errorf("%q is near %q, want %q", piece, got, want)
		}
	}
}
