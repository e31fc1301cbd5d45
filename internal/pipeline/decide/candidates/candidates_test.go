package candidates

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/evidence"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
	"zlog/rules"
)

var testRules = logtest.LoadRules(`
attempts:
  - {name: connect, failure: cannot connect}
  - {name: sync, failure: cannot sync, depends-on: [connect]}
signatures:
  - {id: failed, FAILURE, operation: sync}
  - {id: vague, FAILURE, symptom: true}
  - {id: bug, FAILURE, bug: {issue: "a/b#1", fixed: [1.2.0]}}
  - {id: reworded-bug, FAILURE, bug: {issue: "a/b#1", fixed: [1.2.0], unaffected: {title: Other}}}
  - {id: crash, title: Crash, category: site, severity: error, frames: [queue.Push]}
  - {id: rare, FAILURE, harmless: [{times: 2}]}
  - {id: hourly, FAILURE, harmless: [{times: 2, in: 1h}]}
  - {id: alone, FAILURE, harmless: [{without: [failed]}]}
  - {id: notice, LINE, severity: warning, symptom: true}
  - {id: shown, FAILURE}
  - {id: vote, INFO}
  - {id: join, INFO}
  - {id: ok, INFO}
diagnoses:
  - {id: stuck, FAULT, evidence: [shown, vote], when: [{confidence: likely, steps: [{see: vote, as: it}, {absent: ok, after: it}]}]}
  - {id: split, FAULT, SEE(join), resolved-by: [{see: ok}]}
  - {id: routine, RULE, kind: transient, severity: warning, SEE(hourly)}
  - {id: joining-controller-bootstraps-itself, FAULT, SEE("fact:joining-controller-bootstraps-itself"), explains: [split], evidence: [shown]}
`)

func showCandidates(all []*finding.Candidate) any {
	return each(all, func(c *finding.Candidate) any { return show(c.ID, lineNumbers(c.Lines)) })
}

func fromLog(log string) []*finding.Candidate {
	all, _ := FromLogs(newScope(log))
	return all
}

func TestFromLogs_RulesAndSignatures(t *testing.T) {
	listed := func(log string) any { return showCandidates(fromLog(log)) }
	gaps := newScope("vote 1; failed 60")
	gaps.Missing = func(string, time.Time, time.Time) string { return "a gap" }
	_, undecided := FromLogs(gaps)
	const stack = " | goroutine 7 [running]:\nqueue.Push()"
	check(t, []row{
		{"rules, and then signatures by ID", listed("notice 1; failed 2; join 3"), "[split [] failed [2] notice [1]]"},
		{"a gap leaves a rule undecided", each(undecided, func(u diagnosis.Limitation) any { return show(u.ID, u.Reason) }), "[stuck a gap]"},
		{"information is no candidate", listed("ok 1"), "[]"},
		{"unless it ends a command", listed("fact:command end=2; ok | Error: no"), "[ok [2]]"},
		{"other output of a command", listed("fact:command end=2; ok | done"), "[]"},
		{"an error outside the command", listed("fact:command end=1; ok | Error: no"), "[]"},
		{"the most specific signature takes a line", listed("vague+failed 1; failed+vague 2"), "[failed [1 2]]"},
		{"a bug in an affected version", listed("vague+bug 1 version=v1.1.0"), "[bug [1]]"},
		{"a fixed bug comes last", listed("bug+vague 1 version=v1.2.0"), "[vague [1]]"},
		{"unless it has a text for that case", listed("vague+reworded-bug 1 version=v1.2.0"), "[reworded-bug [1]]"},
		{"a known stack takes the line before it", listed("failed 1; crash 1" + stack), "[crash [1]]"},
		{"another stack does not", listed("failed 1; vague 1" + stack), "[failed [1] vague [2]]"},
		{"dependencies come from the operation", fromLog("failed 1")[0].DependsOn, "[connect]"},
	})
}

func TestFromLogs_UnknownOrder(t *testing.T) {
	group := func(text string, level event.Level, count int, at float64) rules.UnknownGroup {
		return rules.UnknownGroup{Severity: level, Text: text, Count: count, First: stamp(at)}
	}
	order := func(other rules.UnknownGroup) any {
		s := newScope("")
		s.Unknown = list(group("a", event.LevelError, 5, 5), other)
		all, _ := FromLogs(s)
		return each(all, func(c *finding.Candidate) any { return c.Unknown.Text })
	}
	check(t, []row{
		{"the most severe", order(group("b", event.LevelFatal, 1, 9)), "[b a]"},
		{"then one that recurs", order(group("b", event.LevelError, 10, 9)), "[b a]"},
		{"then the earliest", order(group("b", event.LevelError, 1, 1)), "[b a]"},
		{"never a stack", order(group("goroutine 7 [running]:\nmain.f()", event.LevelError, 1, 1)), "[a]"},
	})
}

func TestDoubts(t *testing.T) {
	doubts := func(log string, level event.Level) []*finding.Candidate {
		s := newScope(log)
		s.Excerpt = &diagnosis.Excerpt{}
		for _, m := range s.Matches {
			m.Level = level
		}
		return Doubts(s)
	}
	warned := func(log string) any { return showCandidates(doubts(log, event.LevelWarning)) }
	check(t, []row{
		{"a full log has none", len(Doubts(newScope("notice 1"))), 0},
		{"nor have lines at info level", len(doubts("notice 1", event.LevelInfo)), 0},
		{"without a level, the signature decides", showCandidates(doubts("notice 1; vote 2", event.LevelUnknown)), "[notice [1]]"},
		{"findings, bugs and information are settled", warned("failed 1; bug 2; ok 3; hourly 4; fact:command"), "[]"},
		{"harmless only for want of more lines", warned("rare 1; alone 2"), "[rare [1] alone [2]]"},
		{"premises first, then by severity", warned("notice 1; shown 2; vote 3"), "[vote [3] shown [2] notice [1]]"},
		{"the most specific takes a line", warned("notice+rare 1"), "[rare [1]]"},
		{"a premise names its fault", doubts("vote 1", event.LevelError)[0].Rule.ID, "stuck"},
		{"mere evidence does not", doubts("shown 1", event.LevelError)[0].Rule == nil, true},
	})
}

func TestFromChecks(t *testing.T) {
	checked := func(name evidence.Check, failed bool, nodes ...string) any {
		var outcomes []evidence.Outcome
		for _, n := range nodes {
			outcomes = append(outcomes, evidence.Outcome{Check: name, Failed: failed, Nodes: list(n)})
		}
		return each(FromChecks(newScope("shown@c1 1; shown@c2 2; failed 3"), outcomes), func(c *finding.Candidate) any {
			return show(lineNumbers(c.Lines), each(c.Others, func(o *finding.Candidate) any { return o.Rule != nil }))
		})
	}
	check(t, []row{
		{"it passed", checked(evidence.SelfBootstrap, false, "c1"), "[]"},
		{"it has no rule", checked(evidence.Expired, true, "c1"), "[]"},
		{"it explains the lines of its node", checked(evidence.SelfBootstrap, true, "c2"), "[[2] []]"},
		{"three failures get a sentence", checked(evidence.SelfBootstrap, true, "c1", "c2", "c3", "c4"), "[[1 2] [true true false]]"},
	})
}

func TestLogsForChecks(t *testing.T) {
	logs := func(log string, sources ...diagnosis.Source) evidence.Logs {
		s := newScope(log)
		s.History, s.Sources = newHistory(), sources
		all, _ := FromLogs(s)
		return LogsForChecks(s, all)
	}

	bootstrapped := newScope("")
	bootstrapped.History = newHistory("started@c1 0s id=c1", "started@c2 0s id=c2", "founded@c1 1s", "founded@c2 2s")
	split := fromLog("join 1")
	split[0].Subjects[0].Solutions[0].Evidence = bootstrapped.History.Matches
	const leader, refused = "ok 1 effect=became-leader;", "join@c2 1 effect=refused-cluster;"

	check(t, []row{
		{"elected", logs(leader).HasLeader, true},
		{"stepped down", logs(leader + "ok 2 effect=stepped-down").HasLeader, false},
		{"follows a leader", logs("ok 2 effect=became-follower leader=c2").HasLeader, true},
		{"follows none", logs(leader + "ok 2 effect=became-follower").HasLeader, false},
		{"writable", logs("ok 1 effect=read-write").Writable, true},
		{"read-only again", logs("ok 1 effect=read-write; ok 2 effect=read-only").Writable, false},
		{"the end of the logs", logs("", diagnosis.Source{Last: stamp(5)}).End, minute(5)},
		{"relative times have none", logs("", diagnosis.Source{Last: diagnosis.Time{Time: time.Unix(60, 0)}}).End, time.Time{}},
		{"the dialed controller is joining", logs(refused + "join 2 effect=refused-cluster address=b:1").Joining, "[b:1]"},
		{"or else the one that refuses", logs(refused).Joining, "[c2]"},
		{"or the one that was added", logs("join 1 effect=members-changed member=c2 address=b:1").Joining, "[c2 b:1]"},
		{"or the second to bootstrap", LogsForChecks(bootstrapped, split).Joining, "[c2]"},
		{"other lines name none", logs("join 1 address=b:1; join@c2 2; join@c3 3 effect=members-changed").Joining, "[]"},
		{"nor does a resolved problem", logs(refused + "ok 2").Joining, "[]"},
		{"nor an unrelated one", logs("hourly 1 effect=refused-cluster").Joining, "[]"},
	})
}
