package dial

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func TestSelect_LeavesTheNetworkUnchanged(t *testing.T) {
	all := newNetwork(
		failedDial("host", 1, at("08:00:00"), "host", "server refused", "service wiki", "client anna"),
		successfulDial("host", 2, at("08:05:00"), "host", "service wiki", "client ben"),
		successfulDial("host", 3, at("08:06:00"), "host", "service wiki", "client ben"),
	)
	anna := all.Select(all.Client("anna"), time.Time{})
	if d := anna.AnalyzeService("wiki"); d.Dials != 1 || d.Failed != 1 || anna.Client("ben") != nil {
		t.Errorf("anna: %d of %d dials failed, and the clients are %v", d.Failed, d.Dials, anna.Clients())
	}
	if d := all.AnalyzeService("wiki"); d.Dials != 3 || all.Client("ben") == nil {
		t.Errorf("the network is left with %d dials and the clients %v", d.Dials, all.Clients())
	}
}

func TestSelect_HostDoesNotCountRetriesAsDials(t *testing.T) {
	all := newNetwork(
		failedDial("host", 1, at("08:00:00"), "host", "server refused", "service wiki", "client anna"),
		failedDial("host", 2, at("08:00:00"), "host", "server refused", "service wiki", "client anna"),
		failedDial("client", 1, at("08:00:00"), "client", "unsure host-refused", "service wiki"),
		failedDial("client", 2, at("08:05:00"), "client", "host nobody-hosts", "service wiki"),
	)
	host := &diagnosis.Subject{Name: "host", Logged: true}
	if d := all.Select(host, time.Time{}).AnalyzeService("wiki"); d.Failed != 1 {
		t.Errorf("%d dials failed at the host, want 1", d.Failed)
	}
}
