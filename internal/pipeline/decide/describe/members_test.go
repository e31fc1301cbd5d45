package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/cluster"
	"zlog/internal/pipeline/logtest"
	"zlog/rules"
	"zlog/rules/solve"
)

// ledByC1 returns the log in which c1 leads so many voters.
func ledByC1(voters int) string {
	log := "started 0 id=c1; became-leader 2s; up 30; configured 1s servers="
	for i := 1; i <= voters; i++ {
		log += fmt.Sprintf("{Suffrage:Voter~ID:c%d~Address:tls:h%[1]d:1}", i)
	}
	return log + ";"
}

// refuses returns the lines in which c1 cannot reach a member from a time on.
func refuses(member, from string) string {
	return fmt.Sprintf("unreachable %s 30 1 peer=%s why=refused;", from, member)
}

const stepsDown = "stepped-down 20.1; became-candidate 20.2 30 1;"

func TestMemberValue(t *testing.T) {
	value := func(name, log string, options ...option) string {
		return mentioned(placeholderValues(linked("failed 0", append(list(inNetwork(log), asRule("away")), options...)...))(name))
	}
	inTurn, together := ledByC1(3)+refuses("c3", "10")+refuses("c2", "20")+stepsDown, ledByC1(3)+refuses("c3", "20")+refuses("c2", "20")+stepsDown
	const stopped = "started@c3 0 id=c3; stopping@c3 20; stopped@c3 20;"
	check(t, []row{
		{"the missing members", value("missing-members", inTurn), "c2 c3"},
		{"losses are told in order", value("member-losses", inTurn), "c3 19:10 c2 19:20"},
		{"simultaneous ones share a time", value("member-losses", together), "c2 c3 19:20"},
		{"unless they differ in kind", value("member-losses", together+stopped), "c2 19:20 c3 19:20"},
		{"a loss before the logs has no time", value("member-losses", ledByC1(3)+refuses("c2", "3s")), "c2"},
		{"2 of 3 are missing, and quorum is 2", value("voter-count", inTurn), "2 3 2"},
		{"1 of 3, which leaves no margin", value("voter-count", ledByC1(3)+refuses("c2", "10")), "1 3 2"},
		{"1 of 5, with a margin of 1", value("voter-count", ledByC1(5)+refuses("c2", "10")), "1 5 3 1"},
		{"a past margin does not matter", value("voter-count", ledByC1(5)+refuses("c2", "10"), resolved), "1 5 3"},
	})
}

func TestDescribeMargin(t *testing.T) {
	// Of three members, the first is down.
	margin := func(suffrage diagnosis.Suffrage, isListed, isPast bool, cutOff int) string {
		all := []*cluster.Status{{Suffrage: suffrage}, {}, {}}
		all[0].State, all[1].State, all[2].State = diagnosis.MemberStopped, diagnosis.MemberRunning, diagnosis.MemberRunning
		return mentioned(describeMargin(&cluster.Snapshot{Members: all, Listed: isListed}, isPast, all[1:1+cutOff]...))
	}
	check(t, []row{
		{"a non-voter is not counted", margin(diagnosis.NonVoter, true, false, 0), ""},
		{"a voter that is cut off is", margin(diagnosis.Voter, true, false, 1), "2 3 2"},
		{"without a list, the count is a supposition", margin("", false, false, 0), "3"},
		{"which a leader can refute", margin("", false, false, 1), ""},
		{"and which a recovery makes needless", margin("", false, true, 0), ""},
	})
}

func TestDescribeMissing(t *testing.T) {
	for state, word := range map[diagnosis.MemberState]string{
		diagnosis.MemberStopped: "stopped", diagnosis.MemberCrashed: "down", diagnosis.MemberStalled: "unresponsive", diagnosis.MemberSilent: "unreachable",
	} {
		if got := describeMissing(list(&cluster.Status{State: state}), false); !strings.Contains(got, word) {
			t.Errorf("%s: %q lacks %q", state, got, word)
		}
	}
}

func TestAddMembers(t *testing.T) {
	crash := ledByC1(3) + "started@c2 0 id=c2; failed@c2 4 effect=panicked;" + refuses("c2", "4.1")
	// The result says whether there is a table, and has the counts in the summary.
	table := func(line, rule string, options ...option) string {
		var d diagnosis.Diagnosis
		addMembers(&d, linked(line, append(list(inNetwork(crash), asRule(rule)), options...)...))
		return show(d.Members != nil, mentioned(d.Summary))
	}
	notes := func(log string) (all []string) {
		c := linked("failed 0", inNetwork(log), asRule("away"))
		d := diagnosis.Diagnosis{Evidence: quoteLines(c.Scope, nil, c.Scope.Of("started"), event.Logged(c.Best.Evidence...))}
		addMembers(&d, c)
		for _, e := range d.Evidence {
			if e.Note != "" {
				all = append(all, show(logtest.Since(e.Time.Time), cmp.Or(mentioned(e.Note), "quorum")))
			}
		}
		return slices.Sorted(slices.Values(all))
	}
	check(t, []row{
		{"a crashed member is counted", table("failed@c2 4", "exited"), "true 1 3 2"},
		{"a past crash only gets the table", table("failed@c2 4", "exited", resolved), "true"},
		{"another member is missing", table("failed 4", "exited"), "false"},
		{"the rule is not about a process", table("failed@c2 4", "api"), "false"},
		{"the last loss costs quorum", notes(ledByC1(3) + refuses("c3", "10") + refuses("c2", "20") + stepsDown), "[10 c3 20 quorum]"},
		{"one loss does not", notes(ledByC1(3) + refuses("c3", "10")), "[10 c3]"},
	})
}

func TestDescribeSides(t *testing.T) {
	side := func(name string, index int) string {
		log := fmt.Sprintf("started@%s 0 id=%[1]s; founded@%[1]s 1;", name)
		for i := 2; i <= index; i++ {
			log += fmt.Sprintf("applied@%s 2 index=%d type=Create;", name, i)
		}
		return log + fmt.Sprintf("peer-connected@%s 5 peer=c1;", name)
	}
	told := func(log string, options ...option) string {
		c := linked("failed 5", append(options, withHistory(side("c1", 10)+log))...)
		c.Rule, c.Best = &rules.Diagnosis{Sides: []string{"c1"}}, &solve.Solution{}
		return describeSides(c)
	}
	check(t, []row{
		{"the other side is unused", told(side("c2", 40)), "The steps keep c2's data, because c1 was new and nearly empty."},
		{"neither was used", told(side("c2", 10)), "The logs do not show whose data to keep."},
		{"an imported database", told(side("c2", 3) + "applied+snapshot-applied@c2 3 index=4 type=SyncSnapshotCommand"), "The steps keep c2's data, because it imported a database."},
		{"several controllers must be reset", mentioned(told(side("c2", 40) + side("c3", 10))), "c2 c1 c3 c1 c3"},
		{"a side that has lost its leader since", mentioned(told(side("c2", 10) + "became-candidate@c2 9 20 1")), "c2 19:09"},
		{"nothing is left to decide", told(side("c2", 40), resolved), ""},
	})
}

func TestVersionValues(t *testing.T) {
	behind := func(version string) string {
		c := linked("failed 5", withHistory("started 0 id=c1 version=v1.10.0; started@c2 0 id=c2 version="+version))
		return show(newestVersion(c), controllersBehind(c))
	}
	check(t, []row{{"an older version", behind("v1.9.0"), "v1.10.0 c2"}, {"the same", behind("v1.10.0"), ""}, {"an unknown one", behind(""), ""}})
}
