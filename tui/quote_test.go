package tui

import (
	"strings"
	"testing"
)

func TestWrapKeeping_ShowsThePhraseAtEveryWidth(t *testing.T) {
	const message = `failed to make requestVote RPC: error dialing peer tls:127.0.2.1:6262: tls: failed to verify ` +
		`certificate: x509: certificate signed by unknown authority (possibly because of "HA Lab Trust Root")`
	for _, phrase := range []string{"failed to make", "x509: certificate signed by unknown authority", "Trust Root"} {
		for w := 20; w < 200; w++ {
			lines := wrapKeeping(message, phrase, " ×53", w, 1)
			if got := strings.Join(lines, " "); !strings.Contains(got, phrase) || !strings.HasSuffix(got, " ×53") {
				t.Fatalf("%d cells: %q lacks %q or the count", w, lines, phrase)
			}
			if width(lines[0]) > w || len(lines) > 1 && w >= width(phrase)+8 {
				t.Fatalf("%d cells: %q takes too much room", w, lines)
			}
		}
	}
}

func TestElideKeeping_KeepsBothEnds(t *testing.T) {
	const message = `unable to refresh apiSession: Get "https://ctrl.example:443/edge/client/v1/current-api-session": ` +
		`dial tcp: lookup ctrl.example on 127.0.0.53:53: read udp 127.0.0.1:41234->127.0.0.53:53: i/o timeout`
	want := "unable to refresh … dial tcp: lookup … i/o timeout"
	if got := elideKeeping(message, "dial tcp: lookup", 60); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// A finding can quote a wrapping message from one line and the error inside it from another.
func TestMatchedPhrase_PrefersTheInnermostError(t *testing.T) {
	m := &Model{cachedPhrases: map[string]bool{"": true, "failed to check for service updates": true, "i/o timeout": true, "timeout": true}}
	if got := m.matchedPhrase("failed to check for service updates: Get: i/o timeout"); got != "i/o timeout" {
		t.Errorf("got %q", got)
	}
}

func TestElideKeeping_DoesNotJoinTheEndsOfASentence(t *testing.T) {
	const message = "peer ctrl2 has version v1.6.9, not matching local version v1.6.8, entering read-only mode"
	if got, want := elideKeeping(message, "", 50), "peer ctrl2 has version v1.6.9, not matching…"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
