package fill

import (
	"strings"
	"testing"
)

func TestRunOn(t *testing.T) {
	value := func(name string) string {
		return map[string]string{"nodes": "a and 2 others", "node": "sales and marketing, east"}[name]
	}
	lists := func(name string) []string { return map[string][]string{"nodes": {"a", "b", "c"}}[name] }
	for template, want := range map[string]string{
		"":                                "; ",
		"{nodes}, as root":                "a|b|c; as root",
		"{x,nodes} and the leader":        "a|b|c|the leader; ",
		"on {node,nodes}":                 "sales and marketing, east; ",
		"{x,y|the leader}, as root, once": "the leader; as root, once",
		"the client and the controller":   "the client|the controller; ",
	} {
		on := RunOn(template, value, lists)
		if got := strings.Join(on.Hosts, "|") + "; " + on.Manner; got != want {
			t.Errorf("%q: got %q, want %q", template, got, want)
		}
		if got, want := on.String(), Prose(template, value); got != want {
			t.Errorf("%q is rendered as %q, want %q", template, got, want)
		}
	}
}
