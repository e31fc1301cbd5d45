package rules

import "testing"

func TestAppendMasked_MasksVariableParts(t *testing.T) {
	for text, want := range map[string]string{
		`dial tcp 10.0.0.1:6262: i/o timeout after 5.0s`:   `dial tcp <addr>: i/o timeout after <span>`,
		`id 4f2-a9--7 of "a 'b' c" and 'd5' can't 'x`:      `id <span>--<n> of <text> and <text> can't 'x`,
		`x509: OAuth2 base64 utf8 at 2026-11-22T12:33:05Z`: `x509: OAuth2 base64 utf8 at <time>`,
		`é5 "é" '' "" "5`: `<id> <text> '' <text> "<n>`,
	} {
		if got := string(appendMasked(nil, []byte(text))); got != want {
			t.Errorf("%q:\n%q, want\n%q", text, got, want)
		}
	}
}
