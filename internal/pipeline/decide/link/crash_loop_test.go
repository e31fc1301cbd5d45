package link

import (
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

const crashLoop = "; c1 boots 10-20; c1 crashes 10.1-20.1"

func TestCausesLoop(t *testing.T) {
	const loop = "; z process 10-20 c1> history fact=restart-loop" + crashLoop
	check(t, func(s *scenario) any { return words(causesLoop(s.linked[0], s.linked[1]), s.failures()[0].Layer) }, []row{
		{"a critical error at the last exit", "a api 20.1 c1> critical" + loop, "true process"},
		{"only at an earlier one", "a api 12.1 c1> critical" + loop, "false api"},
		{"a lesser error", "a api 20.1 c1>" + loop, "false api"},
		{"a symptom", "a api 20.1 c1> critical symptom" + loop, "false api"},
		{"on another node", "a api 20.1 c2> critical" + loop, "false api"},
	})
}

func TestSupersededAfter(t *testing.T) {
	const first = "a process 10.1-14.1 c1> critical; "
	check(t, func(s *scenario) any {
		all := s.failures()
		groups := []*group{newGroup(all[0]), newGroup(all[1])}
		return clock(s.net.supersededAfter(groups[0], groups))
	}, []row{
		{"another error stops the later starts", first + "b process 15.1-20.1 c1> critical" + crashLoop, "14.1"},
		{"both stop them", first + "b process 12.1-20.1 c1> critical" + crashLoop, ""},
		{"it stops only one", first + "b process 15.1 c1> critical" + crashLoop, ""},
		{"it is not fatal", first + "b process 15.1-20.1 c1>" + crashLoop, ""},
		{"it is on another node", first + "b process 15.1-20.1 c2> critical; c2 boots 15-20" + crashLoop, ""},
	})
}

func TestExitedAtLayer(t *testing.T) {
	check(t, func(s *scenario) any {
		s.linked[0].LastLine().Level = event.LevelFatal
		return exitedAtLayer(s.Scope, "r1", minute("10"), diagnosis.ControlLayer)
	}, []row{
		{"a fatal failure of that layer", "a control 10 r1> critical", "true"},
		{"of another", "a link 10 r1> critical", "false"},
		{"at another time", "a control 9 r1> critical", "false"},
		{"on another node", "a control 10 r2> critical", "false"},
		{"its rule is not critical", "a control 10 r1>", "false"},
	})
}

func TestKeepsMembersDown(t *testing.T) {
	const away = "; z raft 10-30 c1> history fact=member-away; c1 boots 0; c1 leads 0.1; c2 boots 0; c2 crashes 10; c1 misses 10.1-30 c2"
	check(t, func(s *scenario) any {
		all := s.failures()
		p := causalPair{cause: all[0], effect: all[1], causes: newGroup(all[0])}
		return words(p.keepsMembersDown(), joined(all[1].Targets), joined(s.net.findPlace(newGroup(all[1]))))
	}, []row{
		{"a fault of the missing member's process", "a process 10 c2>" + away, "true c2 c2"},
		{"of another member's", "a process 10 c1>" + away, "false c2 c2"},
		{"it ended long before the absence", "a process 10 c2> resolved" + away, "false c2 c2"},
		{"it is only a symptom", "a process 10 c2> symptom" + away, "false c2 c2"},
		{"it is not about the process", "a api 10 c2>" + away, "false c2 c2"},
	})
}
