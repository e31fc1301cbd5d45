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

func TestRetell(t *testing.T) {
	for text, want := range map[string]string{
		"": "",
		"The key is old, so signed tokens do not work.":     "The key was old, so signed tokens did not work.",
		"The token does not have the claim that is needed.": "The token did not have the claim that is needed.",
		"The disk is full. Logs are kept. It cannot start.": "The disk was full. Logs are kept. It could not start.",
		"It cannot dial (host is down): network is down.":   "It could not dial (host is down): network is down.",
		"The router is up and rejects dials.":               "At the time: The router is up and rejects dials.",
		"Every intercepted name fails.":                     "At the time: Every intercepted name fails.",
		"The router logged `token is expired`.":             "",
		"The host, or a firewall, rejected the dials.":      "",
		"Dials were refused, as they are when it is down.":  "",
		"The router has since started.":                     "",
	} {
		if got := Retell(text); got != cmp.Or(want, text) {
			t.Errorf("%q became %q", text, got)
		}
	}
}
