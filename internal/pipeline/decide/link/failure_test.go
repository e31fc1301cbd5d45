package link

import (
	"testing"

	"zlog/internal/base/generic"
	"zlog/internal/pipeline/decide/finding"
)

func TestFailures_Runs(t *testing.T) {
	check(t, func(s *scenario) any {
		return list(s.failures(), func(f *finding.Failure) string {
			return words(period(f.Start, f.Last), len(f.Lines), "lines in", len(f.Occurrences))
		})
	}, []row{
		{"a pause of 40 minutes continues a run", "a api 10 t1>; a api 50 t1>", "10-50 2 lines in 2"},
		{"a proven recovery splits it", "a api 10 t1> resolved=20; a api 30 t1>", "10-10 1 lines in 1; 30-30 1 lines in 1"},
		{"that of a flap does not", "a api 10 t1> resolved=11; a api 30 t1>", "10-30 2 lines in 2"},
		{"a longer pause splits it", "a api 10,11 t1>; a api 52 t1>", "10-11 2 lines in 1; 52-52 1 lines in 1"},
	})
}

func TestFailures_OccurrenceOutlastsLines(t *testing.T) {
	check(t, func(s *scenario) any {
		c := s.linked[0]
		c.Lines = c.Lines[:1]
		return list(s.failures(), func(f *finding.Failure) string { return words(clock(f.Last), joined(f.Observers)) })
	}, []row{
		{"a fault ends with its occurrence", "a control 10,30 r1> rule", "30 r1"},
		{"a folded line serves every run", "a api 10 t1>; a api 90 t1>", "10 t1; 90 t1"},
	})
}

func TestCharacterize(t *testing.T) {
	check(t, func(s *scenario) any {
		f := s.failures()[0]
		return words(f.Layer, joined(f.Observers)+">"+joined(f.Targets), f.Class, when(len(f.Edges) > 0, "connection"),
			when(f.Own, "own"), when(f.Vague, "vague"), when(f.OnDemand, "on-demand"))
	}, []row{
		{"a failing connection", "a control 10 r1>c1 refused", "control r1>c1 refused connection"},
		{"a node is not its own target", "a link 10 r1>r1", "link r1>"},
		{"only nodes are peers", "a api 10 c1>i1", "api c1>i1"},
		{"only the blamed node's errors count", "a api 10 t1> dns blames=t1; a api 10-12 t2> refused", "api t1> dns"},
		{"every hop's errors count for a dial", "a dial 10 t2> rule dns blames=t1 path=t1,b1!", "dial t1>s1 dns on-demand"},
		{"the most frequent error", "a api 10 t1> dns; a api 11,12 t1> refused", "api t1> refused"},
		{"a tie is decided by name", "a api 10 t1> refused; a api 11 t1> dns", "api t1> dns"},
		{"a class outweighs frequency", "a api 10 t1> dns; a api 11,12 t1> eof", "api t1> dns"},
		{"one resource error outweighs all", "a api 10 t1> memory; a api 11,12 t1> dns", "host t1> resource own"},
		{"a resource error moves a rule", "a api 10 t1> rule memory", "host t1> resource own"},
		{"a certificate error moves a signature", "a api 10 t1> trust", "trust t1> trust"},
		{"but not a rule", "a api 10 t1> rule trust", "api t1> trust"},
		{"and never to a later layer", "a process 10 t1> trust", "process t1> trust own"},
		{"a node's own certificate", "a api 10 t1> own-cert", "trust t1> trust own"},
		{"the API fails for one service", "a api 10 t1>s1", "bind t1>s1"},
		{"the API fails for a controller too", "a api 10 t1>s1+c1", "api t1>c1,s1 connection"},
		{"relays are not the target of a dial", "a dial 10 t1>s1+r1+c1", "dial t1>s1"},
		{"a router is, without a service", "a bind 10 t1>r1+c1", "bind t1>r1"},
		{"a backend is used on demand", "a backend 10 t1>b1 op=connect", "backend t1>b1 on-demand"},
		{"a bind is not", "a bind 10 t1> op=bind", "bind t1>"},
		{"the pack declares on-demand operations", "a api 10 t1> op=login", "api t1> on-demand"},
		{"an unknown error", "a - 10 t1> unknown", "dial t1> vague"},
		{"a symptom without an error", "a bind 10 t1>s1 symptom", "bind t1>s1 vague"},
		{"a symptom without a target", "a bind 10 t1> symptom eof", "bind t1> vague"},
		{"a symptom with both", "a bind 10 t1>s1 symptom eof; a bind 11,12 t1>s1", "bind t1>s1"},
		{"a dial fails at a router", "a dial 10 t1> rule path=t1,r1,r2!", "dial t1>r2,s1 on-demand"},
		{"a dial fails at a logged host", "a dial 10 t1> rule path=t1,t2!; t2 logs 0", "dial t1>s1,t2 on-demand"},
		{"a dial fails at a host without a log", "a dial 10 t1> rule path=t1,t2!", "dial t1>s1 on-demand"},
	})
}

func TestCharacterize_Displaced(t *testing.T) {
	const twoDaysOn = "; c7 logs 3000,3060; c8 logs 3000,3060"
	check(t, func(s *scenario) any { return s.failures()[0].Displaced }, []row{
		{"long after the other logs", "a api 130 t1>" + threeLogs, "true"},
		{"not if the other logs end with it too", "a api 50-180 t1>; a api 50-60 t2>" + threeLogs, "false"},
		{"soon after them", "a api 110 t1>" + threeLogs, "false"},
		{"too few logs to compare", "a api 900 t1>; c1 logs 0,60", "false"},
		{"a log from days before", "a api 10 t1>" + twoDaysOn, "true"},
		{"a log from hours before", "a api 2000 t1>" + twoDaysOn, "false"},
		{"an older part of a longer log", "a api 10 t1>; t1 logs 3060" + twoDaysOn, "false"},
		{"an older part with certificate errors", "a api 10 t1> expired; t1 logs 3060" + twoDaysOn, "true"},
		{"a part from over a month before", "a api 10 t1>; t1 logs 50000; c7 logs 50000; c8 logs 50000", "true"},
		{"the clock is set back as it ends", "a api 120 t1>; t1 jumps 121 21; c1 logs 0", "true"},
		{"a small correction", "a api 120 t1>; t1 jumps 121 111; c1 logs 0", "false"},
		{"a correction at another time", "a api 60 t1>; t1 jumps 121 21; c1 logs 0", "false"},
		{"a correction in the only log", "a api 120 t1>; t1 jumps 121 21", "false"},
		{"a correction at one of two observers", "a api 120 t1,t2>; t1 jumps 121 21", "false"},
		{"the history has weighed the clocks", "a raft 120 c2> history; c2 jumps 121 21; c1 logs 0", "false"},
	})
}

func TestSplitPeriodic(t *testing.T) {
	const turns, others = "a api 10,11,110,210 t1> retried", "; z edge 10 t2> resolved; z edge 110 t2> resolved"
	const whole, split = "ongoing 10-", "resolved 10-11; resolved 110-110; ongoing 210-"
	check(t, func(s *scenario) any {
		all := generic.Filter(s.net.cutter().IntoTurns(s.failures()), func(f *finding.Failure) bool { return f.Of.ID == "a" })
		return list(all, func(f *finding.Failure) string { return course(f.LastOccurrence()) })
	}, []row{
		{"most turns coincide with other failures", turns + others + "; t1 logs 300", split},
		{"only the first does", turns + "; z edge 10 t2>", whole},
		{"only the last does", turns + "; z edge 210 t2>", whole},
		{"the other failure is continuous", turns + "; z edge 10-210/10 t2>", whole},
		{"it is not retried", "a api 10,110,210 t1>" + others, whole},
		{"a recent periodic turn is ongoing", turns + " periodic" + others, split},
		{"an old periodic turn has ended", turns + " periodic" + others + "; t1 logs 300",
			"resolved 10-11; resolved 110-110; resolved 210-210"},
	})
}
