package link

import (
	"testing"

	"zlog/internal/base/logic"
)

const linksFail = "a link 10-30 r1,r2>r3 silence resolved"

func (s *scenario) hypothesis() *hypothesis {
	h := &hypothesis{n: s.net, g: newGroup(s.failures()...)}
	h.edges, h.class = edgesOf(h.g, nil)
	h.Fault = s.net.locate(h.edges, h.class)
	h.outbound = h.Fault.Outbound
	return h
}

// answerTo asks a question about the nodes that the failing connections have in common.
func answerTo(q question) func(*scenario) any {
	return func(s *scenario) any {
		return map[logic.Truth]string{logic.Yes: "yes", logic.No: "no", logic.Unknown: "not observed"}[q(s.hypothesis()).is]
	}
}

func TestHypothesis_Middle(t *testing.T) {
	check(t, func(s *scenario) any { return period(s.hypothesis().middle()) }, []row{
		{"leaves out the edges", linksFail + "=50", "11.5-27"},
		{"a single loss lasts until its recovery", "a link 10 r1,r2>r3 resolved=50", "11.5-47"},
		{"starts with the first refusal", "z dial 10 t1>; a link 11-30 r1>r3 refused", "12.5-27"},
		{"a timeout began earlier", "z dial 10 t1>; a link 11-30 r1>r3 silence", "11.5-27"},
		{"a late refusal is not the onset", "z dial 10 t1>; a link 15-30 r1>r3 refused", "11.5-27"},
	})
}

func TestLoggedShutdown(t *testing.T) {
	check(t, answerTo(loggedShutdown), []row{
		{"no log", linksFail, "not observed"},
		{"no shutdown", linksFail + "; r3 logs 9", "no"},
		{"at the onset", linksFail + "; r3 stops 9", "yes"},
		{"down for most of the incident", linksFail + "; r3 stops 9; r3 starts 29", "yes"},
		{"after the onset", linksFail + "; r3 stops 15", "no"},
		{"long before", "a link 40-50 r1,r2>r3; r1 logs 0; r3 stops 9", "no"},
		{"long before the logs of its peers", "a link 40-50 r1,r2>r3; r3 stops 9", "yes"},
		{"running again", linksFail + "; r3 stops 9; r3 logs 15", "no"},
		{"only restarted", linksFail + "; r3 stops 9; r3 starts 9.5", "no"},
		{"only restarted, after a single line", "a link 10 r1,r2>r3; r3 stops 10; r3 starts 10.1", "no"},
		{"only one of two suspects", "a link 10-30 r1>r2,r3 refused; r2 logs 9; r3 stops 9", "no"},
		{"both suspects", "a link 10-30 r1>r2,r3 refused; r2 stops 9; r3 stops 9", "yes"},
	})
}

func TestKeptRunning(t *testing.T) {
	check(t, answerTo(keptRunning), []row{
		{"the log ends before", linksFail + "; r3 logs 0,9", "not observed"},
		{"the log begins after", linksFail + "; r3 logs 40", "not observed"},
		{"logs meanwhile", linksFail + "; r3 logs 0,20; r3 is quiet", "yes"},
		{"logs before a restart", linksFail + "; r3 logs 0,20; r3 starts 31", "yes"},
		{"logs only as it starts", linksFail + "; r3 logs 0,29; r3 starts 29.5", "no"},
		{"the timeouts outlast its start", linksFail + "; r3 logs 0,20; r3 starts 20.5", "yes"},
		{"it goes on restarting", linksFail + "; r3 logs 0,20; r3 starts 20.5; r3 crashes 21; r3 starts 29", "no"},
		{"idle until an orderly shutdown", linksFail + "; r3 logs 0; r3 stops 30.5; r3 starts 31", "yes"},
		{"had shut down", linksFail + "; r3 stops 9; r3 logs 20", "no"},
		{"had restarted earlier", linksFail + "; r3 stops 1; r3 starts 2; r3 logs 20", "yes"},
		{"logs later without a restart", linksFail + "; r3 logs 0,40", "yes"},
		{"a quiet log would hide a restart", linksFail + "; r3 logs 0,40; r3 is quiet", "not observed"},
		{"silent until it starts", linksFail + "; r3 logs 0; r3 starts 31", "no"},
		{"restarts long after the recovery", linksFail + "; r3 logs 0; r3 starts 90", "yes"},
	})
}

func TestFellSilent(t *testing.T) {
	check(t, answerTo(fellSilent), []row{
		{"the log ends at the onset", linksFail + "; r3 logs 9", "yes"},
		{"the log resumes afterward", linksFail + "; r3 logs 9,31", "yes"},
		{"logs meanwhile", linksFail + "; r3 logs 9,20", "no"},
		{"a quiet log", linksFail + "; r3 logs 9; r3 is quiet", "not observed"},
		{"the log ended long before", "a link 40-50 r1,r2>r3; r3 logs 9", "not observed"},
		{"too brief to tell", "a link 10-14 r1,r2>r3; r3 logs 9", "not observed"},
	})
}

func TestWorksOtherwise(t *testing.T) {
	const control = "a control 10-30 r1,r2>c1 silence; c1 logs 0"
	check(t, answerTo(worksOtherwise), []row{
		{"no controller would notice", linksFail, "not observed"},
		{"the controller lost no channel", linksFail + "; c1 logs 0", "yes"},
		{"the controller lost its channel", linksFail + "; z control 10 c1>r3; t1 logs 0,40", "not observed"},
		{"its own log overrules the controller", linksFail + "; c1 logs 0; r3 stops 9; r3 starts 31", "no"},
		{"routers kept their channels", "a api 10-30 t1,t2>c1 silence; r1 logs 0", "yes"},
		{"no router would notice", "a api 10-30 t1,t2>c1 silence; c1 logs 0", "not observed"},
		{"Raft fails", "a raft 10-30 c2,c3>c1 silence; r1 logs 0", "not observed"},
		{"clients still reach the API", control + "; t1 logs 0,40", "yes"},
		{"no client would notice", control, "not observed"},
		{"clients may use another controller", control + "; t1 logs 0,40; c2 logs 0", "not observed"},
		{"the API fails too", control + "; t1 logs 0,40; z api 10 t2>c1 silence", "not observed"},
	})
}

func TestLostEverywhere(t *testing.T) {
	check(t, answerTo(lostEverywhere), []row{
		{"several observers", linksFail, "yes"},
		{"one observer", "a link 10-30 r1>r3 silence", "not observed"},
		{"one observer and its own log", "a link 10-30 r1>r3 silence; r3 logs 0; r3 starts 31", "yes"},
		{"one observer on two ports", "a control 10-30 r1>c1 silence; z api 10-30 r1>c1 silence", "yes"},
		{"links close without an error", "a link 10 r1,r2>r3", "not observed"},
		{"control channels close without an error", "a control 10 c1,c2>r3", "yes"},
		{"control channels close after another failure", "a control 10 c1,c2>r3; z raft 10 c1>", "not observed"},
	})
}

func TestBeganLate(t *testing.T) {
	check(t, answerTo(beganLate), []row{
		{"in the first half", "z dial 10 t1>; a link 18-30 r1>r3 refused", "no"},
		{"in the second half", "z dial 10 t1>; a link 22-30 r1>r3 refused", "yes"},
	})
}

func TestReconnected(t *testing.T) {
	check(t, answerTo(reconnected), []row{
		{"twice", linksFail + "; r2 connects 15 r3; r3 connects 20 r2", "yes"},
		{"once", linksFail + "; r2 connects 15 r3", "not observed"},
		{"both ends log one reconnect", linksFail + "; r2 connects 15 r3; r3 connects 15.1 r2", "not observed"},
		{"the second is the recovery", linksFail + "; r2 connects 15 r3; r3 connects 31 r2", "not observed"},
	})
}

func TestOthersConnected(t *testing.T) {
	check(t, answerTo(othersConnected), []row{
		{"a peer connects meanwhile", linksFail + "; r4 connects 20 r3", "yes"},
		{"a peer connected before", linksFail + "; r4 connects 5 r3", "not observed"},
		{"a peer connects afterward", linksFail + "; r4 connects 31 r3", "not observed"},
		{"another kind of node connects", linksFail + "; t1 connects 20 r3", "not observed"},
	})
}

func TestFailsAlone(t *testing.T) {
	const api, edge, control = "a api 40-60 t1>c1 silence", "z edge 40-60 t1>r1,r2 silence", "a control 40-60 r1>c1 silence"
	check(t, answerTo(failsAlone), []row{
		{"independent targets fail", api + "; " + edge + "; c1 logs 0", "yes"},
		{"a single log", api + "; " + edge, "not observed"},
		{"a peer stays connected", edge + "; t2 connects 0 r1; t2 logs 70", "yes"},
		{"a peer may not use those routers", edge + "; t2 logs 0,70", "not observed"},
		{"every peer uses the controller", control + "; r2 logs 0,70", "yes"},
		{"the peer's log begins too late", control + "; r2 logs 50,70", "not observed"},
		{"a router's log ends too soon", control + "; r2 logs 0,35", "not observed"},
		{"a tunneler has nothing to log", api + "; t2 logs 0,35", "yes"},
		{"a tunneler's log ended long before", api + "; t2 logs 0,5", "not observed"},
	})
}

func TestUnaffected(t *testing.T) {
	check(t, func(s *scenario) any { return joined(s.hypothesis().unaffected(s.Inventory.Nodes().Sorted())) }, []row{
		{"only failures toward a controller count", "a api 10-30 t1>c1; z api 10-30 t2>r1", "t2"},
	})
}

func TestRejectsEveryRouter(t *testing.T) {
	const rejected = "a control 20-30 r1,r2,r3>c1; c1 boots 0"
	check(t, answerTo(rejectsEveryRouter), []row{
		{"none was accepted since the restart", rejected + ",19; c1 accepts 5 r4", "yes"},
		{"one was", rejected + ",19; c1 accepts 25 r4", "no"},
		{"no restart", rejected, "no"},
		{"a restart after the onset", rejected + ",25", "no"},
		{"only two routers", "a control 20-30 r1,r2>c1; c1 boots 0,19", "no"},
		{"a network error is no rejection", "a control 20-30 r1,r2,r3>c1 refused; c1 boots 0,19", "no"},
	})
}
