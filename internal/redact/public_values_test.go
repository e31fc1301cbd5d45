package redact

import "testing"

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
