package redact

import (
	"strings"
	"testing"
)

// Generated IDs are kept, so that a reader can follow a circuit through the logs. Names must not be mistaken for them.
func TestIsGeneratedID(t *testing.T) {
	for id, want := range map[string]bool{
		"3waMmq7w7": true, "6TQxkqhUR": true, "40X2wPSbvVMiIuHE7N4J6J": true, "4TZ6RbUykpvMQsrQSvud8L": true, "7CFpHhwHLxBzeagFB4ulLz": true,
		"a5a33aa4-82e8-4969-a036-4792dee05891": true, "cmvne7pvtmxsk2yx1yr88mefx": true,
		"router-west": false, "FactoryFloor2Sensor14A": false, "ACMEberlinGW01toHamburg": false, "CustomerA1SiteB2RackC3": false, "RaspberryPi4": false,
	} {
		if got := isGeneratedID(id); got != want {
			t.Errorf("isGeneratedID(%q) = %v, want %v", id, got, want)
		}
	}
}

func TestRedact_HostedNetworkIsNotDocumentation(t *testing.T) {
	const docs = "https://netfoundry.io/docs/openziti"
	out := redactLines(t, Standard, []string{
		`{"level":"error","msg":"dial tcp: lookup 11111111-2222-3333-4444-555555555555.production.netfoundry.io: i/o timeout"}`,
		`{"level":"info","msg":"see ` + docs + `"}`,
	})
	if strings.Contains(out[0], "production") || !strings.Contains(out[1], docs) {
		t.Errorf("want the router replaced and the link kept:\n%s", strings.Join(out, "\n"))
	}
}
