package status_test

import (
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/status"
	"zlog/internal/model/subject"
	"zlog/internal/pipeline/analysistest"
)

// A row is some logs, and what they show about a subject after 09:00: "works TIME: TEXT", "fails TIME: TEXT" or "".
type row struct{ name, logs, want string }

func check(t *testing.T, s status.Subject, rows ...row) {
	t.Helper()
	verbs := map[subject.Condition]string{subject.Working: "works", subject.Failing: "fails"}
	for _, r := range rows {
		got, state := "", status.Of(analysistest.Analyze(t, r.logs).History, s, analysistest.At(t, "09:00"))
		if state.Condition != subject.Unknown {
			got = verbs[state.Condition] + state.Line.LastAt.Format(" 15:04: ") + state.Says
		}
		if got != r.want {
			t.Errorf("%s: got %q, want %q", r.name, got, r.want)
		}
	}
}

const (
	host       = "db1: 07:00 tunneler-starts db1 er1, 10:00 tunneler-runs, "
	client     = "anna: 07:00 tunneler-starts anna er1, 10:00 tunneler-runs, "
	router     = "er1: 07:00 router-starts er1, "
	controller = "ctrl1: 07:00 controller-starts ctrl1, "
)

func TestOf_Service(t *testing.T) {
	const (
		refused    = " backend-fails wiki connection_refused"
		terminator = controller + "09:10 terminator-created er1 wiki"
	)
	check(t, status.Service{Name: "wiki"},
		row{"a dial arrives", host + "09:05 dial-arrives wiki", "works 09:05: A dial to wiki succeeded"},
		row{"it arrived earlier", host + "08:55 dial-arrives wiki", ""},
		row{"it is for another service", host + "09:05 dial-arrives crm", ""},
		row{"the next fails", host + "09:05 dial-arrives wiki, 09:15" + refused, "fails 09:15: A dial to wiki failed"},
		row{"one follows a failure", host + "09:05" + refused + ", 09:15 dial-arrives wiki", "works 09:15: A dial to wiki succeeded"},
		row{"the failure is earlier", host + "08:55" + refused, ""},
		row{"a terminator alone", terminator, ""},
		row{"a terminator that was missing", terminator + ", 09:08 circuit-fails wiki", "works 09:10: Service wiki got a terminator"},
	)
	check(t, status.Service{Name: "wiki", TimedOut: true},
		row{"a dial may yet time out", "gw1: 09:05..09:07 dial-arrives wiki", ""},
		row{"its timeout is overdue", "gw1: 09:05..09:08 dial-arrives wiki", "works 09:05: A dial to wiki succeeded"},
	)
	check(t, status.Service{Name: "wiki", LackedHost: true},
		row{"a terminator is created", terminator, "works 09:10: Service wiki got a terminator"},
		row{"a dial fails after it", terminator + ", 09:20 circuit-fails wiki", "fails 09:20: A dial to wiki failed"},
	)
	check(t, status.Service{Name: "wiki", LackedHost: true, NeedsDial: true}, row{"only a dial counts", terminator, ""})
	check(t, status.Service{Name: "wiki", Clients: []string{"ben", "anna"}},
		row{"its client dials", client + "07:01 intercepts wiki; " + host + "09:05 dial-arrives wiki", "works 09:05: A dial to wiki succeeded"},
		row{"one fails, and the other dials later", "ben: 07:00 tunneler-starts ben er1, 09:03 dial-fails wiki invalid_session; " +
			client + "07:01 intercepts wiki; " + host + "09:05 dial-arrives wiki", "fails 09:03: A dial to wiki failed"},
	)
	check(t, status.Service{Name: "wiki", Clients: []string{"ben"}}, row{"another client dials", host + "09:05 dial-arrives wiki", ""})
}

func TestDialed_NeedsADial(t *testing.T) {
	for logs, want := range map[string]bool{
		host + "09:05 dial-arrives wiki":                                           true,
		controller + "09:08 circuit-fails wiki, 09:10 terminator-created er1 wiki": false,
	} {
		if got := status.Dialed(analysistest.Analyze(t, logs).History)("wiki", nil); got != want {
			t.Errorf("%s: got %v, want %v", logs, got, want)
		}
	}
}

func TestOf_Tunneler(t *testing.T) {
	const restarts = "anna: 07:00 tunneler-starts anna er1, 09:05 identity-awaited anna, 09:06 api-fails -110(connection_timed_out)"
	check(t, status.Tunneler{Node: "anna"},
		row{"its API session outlives the controller", client + "09:06 api-fails -110(connection_timed_out)", ""},
		row{"it restarts without a controller", restarts, "fails 09:05: anna has not authenticated since it last started"},
		row{"it restarts and connects", "anna: 09:05 tunneler-starts anna er1", "works 09:05: anna connected to an edge router"},
		row{"it loses its only router", client + "09:05 edge-lost er1", "fails 09:05: anna has lost all of its edge routers"},
		row{"it may have other routers", "anna: 09:05 edge-lost er1, 10:00 tunneler-runs", ""},
		row{"the router returns", client + "09:05 edge-lost er1, 09:06 edge-back", "works 09:06: anna connected to an edge router"},
	)
}

func TestOf_Connection(t *testing.T) {
	const lost = router + "09:04 control-lost ctrl1, 09:04:10 control-fails ctrl1 i/o_timeout"
	const down = "fails 09:04: er1 is not connected to ctrl1"
	check(t, status.Connection{Kind: diagnosis.ControlChannel, From: "er1", To: "ctrl1"},
		row{"its retries fail", lost, down},
		row{"the router reconnects", lost + ", 09:05 control-back ctrl1", "works 09:05: er1 connected to ctrl1"},
		row{"it reconnects to another controller", lost + ", 09:05 control-back ctrl2", down},
		row{"only the controller logs the reconnect", lost + "; " + controller + "09:06 router-accepted er1", "works 09:06: er1 connected to ctrl1"},
		row{"the controller's line is older", lost + "; " + controller + "09:01 router-accepted er1", down},
		row{"the controller accepts another router", controller + "09:06 router-accepted er2", ""},
		row{"it connected earlier", router + "08:55 control-back ctrl1", ""},
		row{"it failed earlier", router + "08:55 control-lost ctrl1", ""},
		row{"a shutdown closes it", router + "09:05 router-stops, 09:05 control-lost ctrl1", ""},
		row{"the router does not name its controller", "er1: 09:05 router-starts er1", "works 09:05: er1 connected to ctrl1"},
	)
	check(t, status.Connection{Kind: diagnosis.RouterLink, From: "er1", To: "er2"},
		row{"the link is registered", router + "09:05 link-back er2", "works 09:05: er1 connected to er2"},
		row{"another link is", router + "09:05 link-back er3", ""},
		row{"a control channel is no link", "er1: 09:05 router-starts er1", ""},
	)
	check(t, status.Connection{Kind: diagnosis.Authentication, From: "anna", To: "ctrl1"},
		row{"the client authenticates", "anna: 09:05 tunneler-starts anna er1", "works 09:05: anna authenticated"},
		row{"another client does", "ben: 09:05 tunneler-starts ben er1", ""},
	)
}

func TestOf_Process(t *testing.T) {
	const worked = " worked again"
	check(t, status.Process{Node: "er1"},
		row{"it starts and connects", "er1: 09:05 router-starts er1", "works 09:05: er1" + worked},
		row{"it only starts", "er1: 09:05 router-starts-alone er1 7; " + controller + "09:30 controller-runs", ""},
		row{"it exits again, and has yet to outlast that run", "er1: 09:05 router-starts er1, 09:20 fatal, 09:21 router-starts er1, 09:40 router-runs", ""},
		row{"it outlasts that run", "er1: 09:05 router-starts er1, 09:20 fatal, 09:21 router-starts er1, 09:55 router-runs", "works 09:21: er1" + worked},
		row{"it started earlier", router + "09:10 router-runs", ""},
		row{"it crashes", router + "09:05 fatal", "fails 09:05: er1 exited abnormally"},
		row{"it crashed earlier", router + "08:55 fatal", ""},
		row{"a crash loop starts it again", "er1: 09:05..09:05:50/5s router-starts er1, 09:05:01..09:05:46/5s fatal", "fails 09:05: er1 keeps exiting"},
		row{"that loop was earlier", "er1: 08:05..08:05:50/5s router-starts er1, 08:05:01..08:05:46/5s fatal", ""},
		row{"its log is missing", controller + "09:10 controller-runs", ""},
	)
	const started = router + "09:10 router-runs; ctrl1: 09:05 controller-starts ctrl1"
	check(t, status.Process{Node: "ctrl1"},
		row{"a controller is elected", started + ", 09:05:03 elected", "works 09:05: ctrl1" + worked},
		row{"it accepts a router", started + ", 09:07 router-accepted er1", "works 09:07: ctrl1" + worked},
		row{"it only stays up", started, ""},
	)
}

func TestOf_Member(t *testing.T) {
	const (
		own         = "ctrl2: 07:00 controller-starts ctrl2, 07:01 peer-connected ctrl1, "
		peer        = controller + "07:00:05 elected, 07:01 peer-connected ctrl2, "
		unreachable = peer + "09:02..09:10/20s peer-fails ctrl2 connection_refused"
		applied     = "works 09:05: ctrl2 applied a Raft entry"
	)
	check(t, status.Member{Name: "ctrl2"},
		row{"it applies an entry", own + "09:05 controller-runs", applied},
		row{"it did so earlier", own + "08:55 controller-runs", ""},
		row{"it then has no leader", own + "09:05 controller-runs, 09:10..09:15 leaderless", "fails 09:15: ctrl2 has no leader"},
		row{"it had none before", own + "09:01..09:04 leaderless, 09:05 controller-runs", applied},
		row{"an election ends that", own + "09:01..09:04 leaderless, 09:05 elected", ""},
		row{"it then crashes", own + "09:05 controller-runs, 09:10 fatal", "fails 09:10: ctrl2 exited abnormally"},
		row{"it crashed earlier", own + "08:10 fatal", ""},
		row{"a peer reaches it, and its log is missing", peer + "08:58 peer-fails ctrl2 EOF, 09:05 peer-connected ctrl2", "works 09:05: ctrl1 reached ctrl2"},
		row{"its log shows no entry since", peer + "08:58 peer-fails ctrl2 EOF, 09:05 peer-connected ctrl2; " + own + "08:55 controller-runs", ""},
		row{"the peer reaches another member", peer + "09:05 peer-connected ctrl3", ""},
		row{"a peer fails after its last entry", unreachable + "; " + own + "09:01 controller-runs", "fails 09:10: ctrl1 cannot reach ctrl2"},
	)
	const restarted = "ctrl2: 09:02 controller-starts ctrl2, 09:05 controller-runs"
	check(t, status.Member{Name: "ctrl2", NeedsPeer: true},
		row{"it applies entries on its own", restarted, ""},
		row{"it has connected to a peer", restarted + ", 09:03 peer-connected ctrl1", applied},
		row{"it crashes on its own", restarted + ", 09:10 fatal", "fails 09:10: ctrl2 exited abnormally"},
	)
}

func TestOf_InitializationRepairsOnlyMemberWithoutData(t *testing.T) {
	const initialized = "ctrl2: 09:01 starts-empty ctrl2, 09:02 leaderless, 09:03 bootstraps, 09:05 controller-runs"

	check(t, status.Member{Name: "ctrl2", HadData: true}, row{"it lost its network", initialized, ""})
	check(t, status.Member{Name: "ctrl2"}, row{"it had none", initialized, "works 09:05: ctrl2 applied a Raft entry"})
}

func TestOf_FollowerNoLongerDialsMember(t *testing.T) {
	const failed = controller + "07:01 peer-connected ctrl2, 09:01 campaigns, 09:02 peer-fails ctrl2 EOF, "
	const unreachable = "fails 09:02: ctrl1 cannot reach ctrl2"
	check(t, status.Member{Name: "ctrl2"},
		row{"the candidate becomes a follower", failed + "09:03 follows ctrl3, 09:04 controller-runs", ""},
		row{"the member last worked before", failed + "09:03 follows ctrl3, 09:04 controller-runs; " +
			"ctrl2: 07:00 controller-starts ctrl2, 09:01 controller-runs", ""},
		row{"it applies no entry", failed + "09:03 follows ctrl3", unreachable},
		row{"it becomes the leader", failed + "09:03 elected, 09:04 controller-runs", unreachable},
	)
}

func TestOf_HostsThatAreNamedAlike(t *testing.T) {
	const dialed, reached = "er1: 09:05 control-dialed-at ", controller + "09:05 peer-connected-at "
	check(t, status.Connection{Kind: diagnosis.ControlChannel, From: "er1", To: "ctrl.a.example"},
		row{"the same host", dialed + "ctrl ctrl.a.example", "works 09:05: er1 connected to ctrl.a.example"},
		row{"another domain", dialed + "ctrl ctrl.b.example", ""},
		row{"another domain and ID", dialed + "west ctrl.b.example", ""},
	)
	check(t, status.Connection{Kind: diagnosis.ControlChannel, From: "er1", To: "10.0.0.1:6262"},
		row{"another IP address", dialed + "west 10.0.0.2", ""},
		row{"an ID like its first byte", "er1: 09:05 control-back 10", ""},
	)
	check(t, status.Member{Name: "ctrl.a.example"},
		row{"the member's host", reached + "ctrl ctrl.a.example", "works 09:05: ctrl1 reached ctrl.a.example"},
		row{"a member in another domain", reached + "ctrl ctrl.b.example", ""},
	)
}

func TestOfAll_AllWorkNeedsProofOfEach(t *testing.T) {
	hist := analysistest.Analyze(t, host+"09:05 dial-arrives wiki, 09:06 backend-fails crm connection_refused").History
	works, fails, unknown := status.Service{Name: "wiki"}, status.Service{Name: "crm"}, status.Service{Name: "mail"}
	for _, c := range []struct {
		subjects []status.Subject
		counts   [3]int // working, failing, unknown
		allWork  bool
	}{
		{nil, [3]int{}, false},
		{[]status.Subject{works}, [3]int{1, 0, 0}, true},
		{[]status.Subject{works, fails}, [3]int{1, 1, 0}, false},
		{[]status.Subject{works, unknown}, [3]int{1, 0, 1}, false},
	} {
		tally := status.OfAll(hist, c.subjects, analysistest.At(t, "09:00"))
		counts := [3]int{len(tally.Working), len(tally.Failing), len(tally.Unknown)}
		if counts != c.counts || tally.AllWork() != c.allWork {
			t.Errorf("%v: got %v and %v, want %v and %v", c.subjects, counts, tally.AllWork(), c.counts, c.allWork)
		}
	}
}
