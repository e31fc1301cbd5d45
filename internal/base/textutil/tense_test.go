package textutil

import (
	"cmp"
	"testing"
)

func TestPastTense(t *testing.T) {
	for title, want := range map[string]string{
		"zrok cannot reach the share's target: host is unreachable": "zrok could not reach the share's target: host is unreachable",
		"zrok environment is not enabled":                           "zrok environment was not enabled",
		"Cannot connect to the Docker daemon":                       "Could not connect to the Docker daemon",
		"Client cannot dial because it is not authenticated":        "Client could not dial because it was not authenticated",
		"ctrl1 may have lost its data directory":                    "",
		"Router link went down and has recovered":                   "",
		"Dial failed: service has no terminators":                   "",
		"Tunneler crashes when a cluster member has no API version": "",
	} {
		if got := PastTense(title); got != cmp.Or(want, title) {
			t.Errorf("%q became %q", title, got)
		}
	}
}
