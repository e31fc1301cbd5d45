package rules

import "testing"

// A read-only command gets the address from the line. A command that changes something still requires variables.
func TestFillFromLine_OnlyReadOnlyCommands(t *testing.T) {
	s := newSet()
	s.lineValues = lineValues{ReadOnlyCommands: []string{"nc", "ziti edge list"}, Patterns: []string{`dial tcp (?P<host>\[[^\]]+\]|[^\s:]+):(?P<port>\d+)`}}
	const text = `error="dial tcp [2001:db8::7]:6262: connect: connection refused" routerId=uQ7d.Kx2p`
	for command, want := range map[string]string{
		"nc -vz {.host} {.port}":                              "nc -vz 2001:db8::7 6262",
		`ziti edge list edge-routers 'id="{routerId}"'`:       `ziti edge list edge-routers 'id="uQ7d.Kx2p"'`,
		"nc -vz {.host} {.port}; ziti edge delete {routerId}": `: "${MY_HOST:?the host}" "${MY_PORT:?the port}" "${MY_ROUTERID:?the router ID}" && nc -vz "${MY_HOST}" "${MY_PORT}"; ziti edge delete "${MY_ROUTERID}"`,
	} {
		got := (&LineContext{set: s, Text: text}).fillFromLine([]RemediationStep{{Do: "Look", Command: command}}, noValues)
		if got[0].Command != want {
			t.Errorf("%s\ngot  %s\nwant %s", command, got[0].Command, want)
		}
	}
}

func TestLineValues_UnquotesFields(t *testing.T) {
	var told lineValues
	for text, want := range map[string]string{
		"service: 'lobby'":      "lobby",
		`service="front desk"`:  "front desk",
		"service=[front desk]":  "front desk",
		`{"service":"lobby"}`:   "lobby",
		"service=lobby, again":  "lobby",
		"service=[front des":    "",
		"no such service today": "",
	} {
		if got := told.extract("service", text); got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
}

func TestLineValues_IgnoresClientSourceAddress(t *testing.T) {
	const text = "hosted_service[db] client[pc] client_src_addr[tcp:100.64.0.1:40001]: connect to 192.0.2.7:5432 failed"
	at := &LineContext{set: loadPack(t), Text: text}
	steps := at.fillFromLine([]RemediationStep{{Do: "Test the port.", Command: "nc -vz {.address} {.port}"}}, noValues)
	if want := "nc -vz 192.0.2.7 5432"; steps[0].Command != want {
		t.Errorf("got %q, want %q", steps[0].Command, want)
	}
}

func TestFillFromLine_ValueAddsNoLineToAFile(t *testing.T) {
	steps := []RemediationStep{{Do: "Edit.", Write: "  address: {host}\n  port: 1\n"}}
	for value, want := range map[string]string{"a": "a", "a\ndb: x": "<host>", "a\rdb: x": "<host>", "a\u2028b": "<host>"} {
		got := (&LineContext{set: newSet()}).fillFromLine(steps, func(string) string { return value })[0].Write
		if got != "  address: "+want+"\n  port: 1" {
			t.Errorf("%q: got %q", value, got)
		}
	}
}
