package query

import "testing"

func TestMentionsAny_WholeNamesOnly(t *testing.T) {
	for line, want := range map[string]bool{
		"edge": true, "[r/edge]": true, "tls:edge.example.org:443": true, "edge->core": true, "edge2, then edge": true,
		`core-\u003eedge`: true, "edge2": false, "edge-02": false, "xgress_edge": false, "ledger": false, "": false,
	} {
		if got := mentionsAny([]byte(line), [][]byte{[]byte("edge")}); got != want {
			t.Errorf("%q: got %v", line, got)
		}
	}
}
