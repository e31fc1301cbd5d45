package compare

import "testing"

func TestFollowUp_StillPresentNeedsRecentFailure(t *testing.T) {
	const (
		before = "anna: 07:00 tunneler-starts anna er1, 09:00..09:06/10s no-terminator wiki"
		more   = before + ", 09:06:10..09:07/10s no-terminator wiki"
	)
	check(t, before,
		row{"dials failed a minute ago", more + ", 09:08 tunneler-runs", "still-there", "09:07"},
		row{"none has for four minutes", more + ", 09:11 tunneler-runs", "too-early", "include the log of its host"},
	)
}

func TestFollowUp_StartupFailure(t *testing.T) {
	const (
		before = "anna: 09:00..09:04/2m tun-missing"
		more   = before + ", 09:06 tun-missing, 09:07 "
	)
	check(t, before,
		row{"a process works", more + "tunneler-starts anna er1, 09:18 tunneler-runs", "mended", ""},
		row{"the next fails too", more + "tun-missing", "still-there", ""},
	)
}

func TestFollowUp_SuccessMustNameThePeer(t *testing.T) {
	const runs = ", 09:12..09:20/10s tunneler-runs"
	check(t, "anna: 07:00 tunneler-starts anna er1, 09:00 edge-lost er1, 09:01..09:10 edge-fails er1 -110/timed_out",
		row{"its router is back", "anna: 09:12 edge-back, 09:12 edge-back-named er1" + runs, "mended", "to er1"},
		row{"another one is", "anna: 09:12 edge-back, 09:12 edge-back-named er2" + runs, "too-early", "to er1"},
	)
	check(t, routerCut,
		row{"the ID of the host", "er1: 09:16 control-back ctrl1, 09:16..09:20/5s router-runs", "mended", ""},
		row{"another ID", "er1: 09:16 control-back ctrl2, 09:16..09:20/5s router-runs", "too-early", ""},
	)
	check(t, "er1: 09:00..09:06/5s link-silent",
		row{"some link is established", "er1: 09:08 link-back er3, 09:09 router-runs", "too-early", ""},
	)
}

func TestFollowUp_LateFailuresTowardMember(t *testing.T) {
	const (
		before = "ctrl1: 07:00 controller-starts ctrl1, 09:00..09:12/10s peer-dial-fails ctrl2; " +
			"ctrl2: 07:00 controller-starts ctrl2"
		late = "ctrl1: 09:20..09:20:40/5s peer-dial-fails ctrl2, 09:21..09:23/2s controller-runs; ctrl2: "
	)
	check(t, before,
		row{"both apply entries", late + "09:21..09:23/2s controller-runs", "mended", ""},
		row{"the peer does not", late + "09:21..09:23/20s leaderless", "still-there", ""},
	)
}

func TestFollowUp_AnsweredQueryProvesResolver(t *testing.T) {
	const before = "anna: 09:00 tunneler-starts anna er1, 09:00:01 resolver-denied, 09:01..09:10/2s tunneler-runs"
	check(t, before,
		row{"a query is answered", before + ", 09:12..09:15 name-resolved wiki", "mended", "09:12"},
		row{"a name is only registered", before + ", 09:12..09:15 name-registered wiki", "still-there", ""},
	)
}

// Recorded clusters apply entries although their members have entered read-only mode.
func TestFollowUp_WritesDoNotProveThatVersionsMatch(t *testing.T) {
	const (
		before = "ctrl1: 07:00 controller-starts ctrl1, 07:01 read-only ctrl2 v1.6.9, 09:00 router-accepted er1; " +
			"ctrl2: 07:00 controller-starts ctrl2, 07:01 read-only ctrl1 v1.6.8, 09:00 router-accepted er1"
		writes = "09:21..09:23/2s controller-runs"
		first  = "ctrl1: " + writes + "; ctrl2: "
		again  = "09:20 controller-starts ctrl2, 09:20:05 read-only ctrl1 v1.6.8, 09:20:06 controller-runs"
	)
	check(t, before,
		row{"both members apply entries", first + writes, "too-early", ""},
		row{"one restarts with the same version, and catches up", first + again, "still-there", ""},
	)
}

func TestFollowUp_SilentFollowerProvesNothingAboutMember(t *testing.T) {
	const before = "ctrl1: 07:00 controller-starts ctrl1, 07:00:05 elected, 07:01 peer-connected ctrl2, " +
		"09:00..09:12/10s peer-fails ctrl2 connection_refused"
	const after = "ctrl1: 09:13 follows ctrl3, 09:14..10:30/20s controller-runs"
	check(t, before,
		row{"the leader stepped down", after, "too-early", ""},
		row{"the member connects to it", after + ", 09:20 peer-connected ctrl2", "mended", ""},
	)
}
