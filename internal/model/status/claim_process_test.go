package status_test

import (
	"testing"

	"zlog/internal/model/status"
	"zlog/internal/pipeline/analysistest"
)

func TestNewDatabase_UnlessEarlierDataReturns(t *testing.T) {
	const (
		earlier  = "ctrl1: 07:00 starts-standalone ctrl1, 07:01 router-accepted er1, 08:59 controller-stops, "
		emptied  = "09:01 starts-without-database ctrl1"
		restarts = ", 09:20 controller-stops, 09:21 starts-standalone ctrl1, 09:22 router-accepted "
	)
	for _, c := range []struct {
		name, logs string
		routers    []string
		want       bool
	}{
		{"it restarts with its data", earlier + "09:01 starts-standalone ctrl1", nil, false},
		{"it creates a database", earlier + emptied, nil, true},
		{"it did so earlier", "ctrl1: 08:00 starts-without-database ctrl1", nil, false},
		{"a later process admits an earlier router", earlier + emptied + restarts + "er1", nil, false},
		{"it admits a new router", earlier + emptied + restarts + "er2", nil, true},
		{"the router was registered again",
			earlier + emptied + ", 09:10 router-accepted er1" + restarts + "er1", nil, true},
		{"it admits a router that it had rejected",
			"ctrl1: " + emptied + ", 09:05 router-is-unknown er1" + restarts + "er1", nil, false},
		{"only the caller knows the router", "ctrl1: " + emptied + restarts + "er1", []string{"er1"}, false},
		{"nothing shows that the router is an earlier one", "ctrl1: " + emptied + restarts + "er1", nil, true},
	} {
		hist := analysistest.Analyze(t, c.logs).History
		created := status.NewDatabase(hist, "ctrl1", analysistest.At(t, "09:00"), c.routers)
		if got := created != nil; got != c.want {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}
