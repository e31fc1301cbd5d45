package compare

import "testing"

func TestFollowUp_NewDatabaseIsNoRepair(t *testing.T) {
	const (
		emptied = "ctrl1: 09:05 starts-without-database ctrl1"
		works   = ", 09:06 router-accepted er2, 09:15 router-accepted er3"
		warning = "ctrl1 started with a new, empty database"
	)
	check(t, "ctrl1: 07:00 starts-standalone ctrl1, 07:01 router-accepted er1, 09:00 fatal",
		row{"it starts with its data", "ctrl1: 09:05 starts-standalone ctrl1" + works, "mended", ""},
		row{"it creates a database", emptied + works, "too-early", warning},
		row{"a later process admits a router that it rejected", emptied + ", 09:06 router-is-unknown er1, " +
			"09:20 controller-stops, 09:21 starts-standalone ctrl1, " +
			"09:22 router-accepted er1, 09:30 router-accepted er2", "mended", ""},
	)
	check(t, "ctrl1: 09:00 controller-starts ctrl1, 09:00:01 controller-port-in-use",
		row{"it had never started", emptied + works, "mended", ""},
	)
}
