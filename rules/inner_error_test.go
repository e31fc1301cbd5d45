package rules

import "testing"

func TestMentions_OnlyTheWordsOfOneText(t *testing.T) {
	sig := &Signature{Title: "Backup failed"}
	sig.Causes.set([]Cause{{Cause: "The volume is full", Check: "Quota reports show it", ConfirmedBy: []string{"lease expired"}}})
	sig.Steps.set([]RemediationStep{{Do: "Remove the stale lock file."}})

	for failure, want := range map[string]bool{
		"write: volume is full":   true,
		"Lease expired":           true,
		"found a stale lock file": true,
		"stale lock holder":       false,
		"is full: quota":          false, // spans a cause and its check
		"caused by lease expired": false, // confirmed-by is a key, not a text
		"507":                     false,
	} {
		if got := sig.mentions(failure); got != want {
			t.Errorf("%q: got %v, want %v", failure, got, want)
		}
	}
}
