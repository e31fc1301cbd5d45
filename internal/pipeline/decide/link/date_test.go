package link

import (
	"testing"

	"zlog/internal/model/health"
)

func dated(s *scenario) any { return course(s.incident().Occurrence) }

func TestDate_RecoveryBySuccessfulDial(t *testing.T) {
	const dials = "a dial 10-14 t1>s1 op=dial; "
	check(t, dated, []row{
		{"a successful dial ends it", dials + "t2 dials 16 s1", "resolved 10-16"},
		{"the first success counts", dials + "t2 dials 5,16,18 s1", "resolved 10-16"},
		{"a much later success does not prolong it", dials + "t2 dials 25 s1", "resolved 10-14"},
		{"an earlier success proves nothing", dials + "t2 dials 5 s1", "ongoing 10-"},
		{"another service proves nothing", dials + "t2 dials 16 s2", "ongoing 10-"},
		{"an intermittent failure outlasts a success", dials + "t2 dials 13.5,16 s1", "ongoing 10-"},
		{"a burst is not intermittent", "a dial 10,11 t1>s1 op=dial; t2 dials 10.8,16 s1", "resolved 10-16"},
		{"one of two services is not enough", "a dial 10-14 t1>s1,s2 op=dial; t2 dials 16 s1", "ongoing 10-"},
		{"the last service ends it", "a dial 10-14 t1>s1,s2 op=dial; t2 dials 18 s1; t2 dials 16 s2", "resolved 10-18"},
		{"a new terminator ends the want of one", dials + "r1 rejects 14 s1 t1; c1 registers 15 s1", "resolved 10-15"},
		{"even as the last dial fails", dials + "r1 rejects 14 s1 t1; c1 registers 14.02 s1", "resolved 10-14.02"},
		{"a success at that moment is not intermittent", dials + "t2 dials 14.02,16 s1", "resolved 10-16"},
		{"a terminator ends no other failure", dials + "t2 fails 14 s1 server; c1 registers 15 s1", "ongoing 10-"},
		{"nor one that has returned before", dials + "r1 rejects 10-14 s1 t1; c1 registers 13,15 s1", "ongoing 10-"},
		{"a dial shows that retries have stopped", dials + "z edge 10-14 t1>r1; t2 dials 16 s1; t1 logs 20", "resolved 10-14"},
		{"unless one may still follow", dials + "z link 10-14 r1>r2; t2 dials 16 s1", "ongoing 10-"},
	})
}

func TestDate_RecoveryBySilence(t *testing.T) {
	const retries, dials = "a control 10-30 r1>c1 retried; ", "a dial 10-30 t1>s1 op=dial retried; "
	check(t, dated, []row{
		{"more than ten missed attempts end it", retries + "r1 logs 41", "resolved 10-30"},
		{"nine missed attempts do not", retries + "r1 logs 39", "ongoing 10-"},
		{"an unrelated log proves nothing", retries + "t1 logs 90", "ongoing 10-"},
		{"its own log ends before the others", retries + "t1 logs 90; t2 logs 90", "unknown 10-"},
		{"a host is no witness of that", "a edge 10-30 t1>r1 retried; z dial 10-30 t1>s1 op=dial retried; s1 needs t2; t2 logs 90", "unknown 10-"},
		{"a timestamp far beyond the other logs proves nothing", retries + "r1 logs 900; t1 logs 30; t2 logs 30", "ongoing 10-"},
		{"unless its log agrees on the incident", "a control 10-30 r1,r2,r3>c1 retried; r1 logs 900", "resolved 10-30"},
		{"a loss in an excerpt stays in doubt", "a control 10,11 c1> retried once unconfirmed unclear; c1 logs 90", "unknown 10-"},
		{"a late dial of the same service", dials + "z dial 75 t1>s1 op=dial; t1 logs 80", "ongoing 10-"},
		{"a log that ends with the others counts", retries + "r1 logs 50; t1 logs 50; t2 logs 50", "resolved 10-30"},
		{"the host of a service is a witness", dials + "s1 needs t2; t2 logs 45", "unknown 10-"},
		{"a success that would be logged is awaited", dials + "t2 dials 5 s1; t1 logs 45", "unknown 10-"},
		{"one success does not end intermittent dials", dials + "t2 dials 25.5,32 s1; t1 logs 45", "unknown 10-"},
		{"a burst of retries ends", "a control 10-12 r1> retried; r1 logs 60", "resolved 10-12"},
		{"a failure that is not retried stays", "a control 10-12 r1>; r1 logs 60", "ongoing 10-"},
		{"a periodic failure will return", "a control 10-12 r1> retried pattern=periodic; r1 logs 60", "ongoing 10-"},
		{"traced dials repeat", "a dial 10-12 t1> rule path=t1,r1!; t1 logs 60", "unknown 10-"},
		{"a retried certificate error ends", "a trust 10-12 r1> rule repeats; r1 logs 60", "resolved 10-12"},
		{"a certificate error that is logged once stays", "a trust 10-12 r1> rule once; r1 logs 60", "ongoing 10-"},
		{"a certificate rule without retries stays", "a trust 10-12 r1> rule; r1 logs 60", "ongoing 10-"},
		{"a retried certificate signature ends", "a trust 10-12 r1> retried; r1 logs 60", "resolved 10-12"},
		{"the history overrules silence", "a raft 10-30 c1> history; c1 logs 90", "ongoing 10-"},
	})
}

func TestDate_RecoveryByReconnect(t *testing.T) {
	const retries, lost = "a control 10-14 r1>c1; ", "a control 10-30 r1>c1 once; r1 logs 90"
	check(t, dated, []row{
		{"the observer reconnects", retries + "r1 connects 15 c1; r1 logs 20", "resolved 10-15"},
		{"the target logs the reconnect", retries + "c1 connects 15 r1; r1 logs 20", "resolved 10-15"},
		{"another connection proves nothing", retries + "r1 connects 15 c2; r1 logs 20", "ongoing 10-"},
		{"a retry may still follow", retries + "r1 connects 15 c1", "ongoing 10-"},
		{"a reconnected node has nothing to log", retries + "r1 connects 15 c1; t1 logs 60; t2 logs 60", "resolved 10-15"},
		{"dials are not retried", "a edge 10 t1>r1; z dial 10-14 t1>s1 op=dial; t1 connects 15 r1", "resolved 10-15"},
		{"a loss awaits its reconnect", lost, "ongoing 10-"},
		{"a loss ends with its reconnect", lost + "; c1 connects 35 r1", "resolved 10-35"},
		{"a quiet log would show no reconnect", lost + "; r1 is quiet", "resolved 10-30"},
		{"a loss without a peer awaits a success", "a control 10-30 r1> once; r1 logs 90", "ongoing 10-"},
		{"a quiet log awaits no success", "a control 10-30 r1> once; r1 logs 90; r1 is quiet", "resolved 10-30"},
		{"a repeated line awaits no success", "a control 10-30 r1> repeats; r1 logs 90", "resolved 10-30"},
		{"a resolved loss awaits nothing", "a control 10 r1> once resolved=20", "resolved 10-20"},
		{"a loss at a later layer is not awaited", "a control 10 r1> resolved=20; z edge 10 t1> once", "resolved 10-20"},
		{"a log that ends first awaits nothing", "a edge 10 t1>r1 once retried; z edge 10-40 t2>r1; t2 logs 90", "resolved 10-40"},
		{"a controller is only quiet", "a control 10 c1>r1 once retried; z control 10-40 r2>r1; r2 logs 90", "ongoing 10-"},
		{"unless another logs a reconnect", "a control 10 c1,c2>r1 once; c1 connects 20 r1", "resolved 10-20"},
		{"every observer must reconnect", "a edge 10 t1,t2>r1 once; t1 connects 20 r1; t2 logs 30", "ongoing 10-"},
		{"a log that ends before the reconnect is excused", "a edge 10 t1,t2>r1 once; t1 connects 20 r1", "resolved 10-20"},
	})
}

func TestDate_RecoveryByRestartOrClock(t *testing.T) {
	check(t, dated, []row{
		{"a restart frees a resource", "a host 10 r1> memory; r1 starts 15; r1 logs 60", "resolved 10-15"},
		{"no restart", "a host 10 r1> memory; r1 logs 60", "ongoing 10-"},
		{"failures follow the restart", "a host 10 r1> memory; z link 25 r1>; r1 starts 15; r1 logs 60", "ongoing 10-"},
		{"one of two nodes restarts", "a host 10 r1,r2> memory; r1 starts 15; r1 logs 60", "ongoing 10-"},
		{"a restart fixes no other error", "a host 10 r1>; r1 starts 15; r1 logs 60", "ongoing 10-"},
		{"a corrected clock gives the true times", "a api 110-120 t1>; t1 jumps 121 21; c1 logs 0", "resolved 10-20"},
		{"a displaced failure does not date others", "a api 110-120 t1>; t1 jumps 121 21; z api 12 c1>", "ongoing 12-"},
	})
}

func TestDate_WakingLaptopDoesNotDateRecovery(t *testing.T) {
	s := newScenario(t, "a edge 10-30 t1>r1; t1 connects 60 r1")
	s.Wakings = health.Wakings{"t1": health.FailuresAt(times("60"))}
	if got := words(dated(s)); got != "resolved 10-30" {
		t.Errorf("got %q, want it resolved at minute 30", got)
	}
}
