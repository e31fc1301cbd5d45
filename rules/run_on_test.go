package rules

import (
	"strings"
	"testing"
)

func TestFillRunOn(t *testing.T) {
	value := func(name string) string { return map[string]string{"nodes": "a, b and c"}[name] }
	for template, want := range map[string]string{
		"":                                "; ",
		"{nodes}, as root":                "a|b|c; as root",
		"{x,y|the leader}, as root, once": "the leader; as root, once",
		"the client and the controller":   "the client|the controller; ",
	} {
		on := FillRunOn(template, value)
		if got := strings.Join(on.Hosts, "|") + "; " + on.Manner; got != want {
			t.Errorf("%q: got %q, want %q", template, got, want)
		}
		if got, want := on.String(), Fill(template, value); got != want {
			t.Errorf("%q is rendered as %q, want %q", template, got, want)
		}
	}
}
