package health

import (
	"slices"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/subject"
)

func atMinute(m int) diagnosis.Time {
	return diagnosis.Time{Time: time.Date(2026, 11, 22, 0, m, 0, 0, time.UTC)}
}

func resolvedOccurrence(from, last, until int) diagnosis.Occurrence {
	return diagnosis.Occurrence{From: atMinute(from), Last: atMinute(last), Until: atMinute(until), Status: diagnosis.Resolved}
}

func TestCourse_MergesPlaces(t *testing.T) {
	first, second := []diagnosis.Occurrence{resolvedOccurrence(10, 14, 15), resolvedOccurrence(500, 500, 501)}, []diagnosis.Occurrence{resolvedOccurrence(12, 16, 17)}
	ongoing := diagnosis.Occurrence{From: atMinute(502), Last: atMinute(502), Status: diagnosis.Ongoing}
	for name, tc := range map[string]struct {
		places [][]diagnosis.Occurrence
		want   []diagnosis.Occurrence
	}{
		"all recovered": {[][]diagnosis.Occurrence{first, second}, []diagnosis.Occurrence{resolvedOccurrence(10, 16, 17), resolvedOccurrence(500, 500, 501)}},
		"one is ongoing": {[][]diagnosis.Occurrence{{ongoing}, first, second},
			[]diagnosis.Occurrence{resolvedOccurrence(10, 16, 17), {From: atMinute(500), Last: atMinute(502), Status: diagnosis.Ongoing}}},
		"relapse": {[][]diagnosis.Occurrence{{resolvedOccurrence(10, 10, 11), resolvedOccurrence(14, 14, 15), resolvedOccurrence(18, 18, 19)}}, []diagnosis.Occurrence{resolvedOccurrence(10, 18, 19)}},
	} {
		var d Course
		d.setOccurrences(relapseWindow, tc.places...)
		if !slices.EqualFunc(d.Occurrences, tc.want, func(a, b diagnosis.Occurrence) bool {
			return a.From == b.From && a.Last == b.Last && a.Until == b.Until && a.Status == b.Status
		}) {
			t.Errorf("%s: occurrences = %v, want %v", name, d.Occurrences, tc.want)
		}
		if last := tc.want[len(tc.want)-1]; d.status != last.Status || d.From != last.From || d.Until != last.Until {
			t.Errorf("%s: %s from %v until %v, want %v", name, d.status, d.From, d.Until, last)
		}
	}
}

func TestCourse_Status(t *testing.T) {
	open := diagnosis.Occurrence{From: stamp(0), Last: stamp(2), Status: diagnosis.UnknownStatus}
	over := diagnosis.Occurrence{From: stamp(50), Last: stamp(51), Until: stamp(53), Status: diagnosis.Resolved}
	course := func(end bool, places ...[]diagnosis.Occurrence) any {
		var c Course
		if c.setOccurrences(relapseWindow, places...); end {
			c.Settle(subject.Passing)
		}
		return show(c.status, since(c.From.Time)+"-"+since(c.Until.Time), c.Past())
	}
	check(t, []row{
		{"no occurrences", course(false), "unknown - false"},
		{"the last status of a place counts", course(false, list(open, over)), "over 50-53 true"},
		{"the worst place counts", course(false, list(open), list(over), nil), "unknown 0- false"},
		{"ended at its last line", course(true, list(open)), "over 0-2 true"},
		{"ended at its recovery", course(true, list(over)), "over 50-53 true"},
	})
}

func TestCourse_LastSeenIn(t *testing.T) {
	lasts := func(mayShorten bool, lines ...float64) []any {
		c := Course{Occurrences: []diagnosis.Occurrence{
			{From: stamp(10), Last: stamp(20), Until: stamp(25), Status: diagnosis.Resolved},
			{From: stamp(60), Last: stamp(70), Status: diagnosis.Ongoing},
		}}
		c.LastSeenIn(linesAt(lines...), mayShorten)
		return each(c.Occurrences, func(o diagnosis.Occurrence) any { return since(o.Last.Time) })
	}
	check(t, []row{
		{"only an open occurrence is prolonged", lasts(false, 22, 80), list(20, 80)},
		{"earlier lines change nothing", lasts(false, 12, 65), list(20, 70)},
		{"unless they may", lasts(true, 12, 65), list(12, 65)},
		{"an occurrence without lines", lasts(true, 65), list(20, 65)},
	})
}

func courseOf(all ...diagnosis.Occurrence) *Course {
	var c Course
	c.setOccurrences(relapseWindow, all)
	return &c
}

func TestCounted(t *testing.T) {
	status := func(isProblem bool, end float64) diagnosis.Status {
		return Counted(event.Run{From: minute(0), Last: minute(10), Count: 11}, isProblem, minute(end)).status
	}
	check(t, []row{
		{"until three lines are overdue", status(true, 12), "ongoing"},
		{"until ten are", status(true, 18), "unknown"},
		{"after that", status(true, 21), "over"},
		{"no new problem", status(false, 10), "unknown"},
	})
}

func TestCourse_IsBrief(t *testing.T) {
	judge := func(end float64, all ...diagnosis.Occurrence) string {
		return show(courseOf(all...).IsBrief(DefaultLimit, minute(end)))
	}
	const brief, tooSoon, problem = "true false", "false true", "false false"
	four := list(resolvedAt(0, 3), resolvedAt(100, 103), resolvedAt(200, 203), resolvedAt(300, 303))
	check(t, []row{
		{"it recovered in time", judge(20, resolvedAt(0, 5)), brief},
		{"too late", judge(60, resolvedAt(0, 6)), problem},
		{"just before the logs end", judge(19, resolvedAt(0, 5)), tooSoon},
		{"it may still recover", judge(5, ongoingSince(0)), tooSoon},
		{"it has not", judge(6, ongoingSince(0)), problem},
		{"four in a day", judge(2000, append(four, resolvedAt(1500, 1503))...), brief},
		{"five", judge(2000, append(four, resolvedAt(400, 403))...), problem},
	})
}

func TestCourse_SettleTakesTheWorstSign(t *testing.T) {
	works, fails := subject.Sign{Condition: subject.Working, At: minute(70)}, subject.Sign{Condition: subject.Failing}
	settled := func(signs ...subject.Sign) any {
		c := courseOf(ongoingSince(60))
		c.Settle(signs...)
		return showCourse(*c)
	}
	check(t, []row{
		{"a later success dates the end", settled(works), "over 60 [over 60-70] false"},
		{"one subject still fails", settled(works, fails), "ongoing 60 [ongoing 60-] false"},
		{"nothing is known of one", settled(works, subject.Sign{}), "unknown 60 [unknown 60-] false"},
	})
}

func TestCourse_Revisions(t *testing.T) {
	doubted := func(c *Course) any { c.Settle(subject.Sign{}); return showCourse(*c) }
	isStale := func(status diagnosis.Status, end float64) bool {
		c := Course{status: status}
		c.Age(linesAt(0), func(string) time.Time { return minute(end) })
		return c.stale
	}
	check(t, []row{
		{"short input leaves an open occurrence unknown", doubted(courseOf(resolvedAt(0, 5), ongoingSince(60))), "unknown 60 [over 0-5 unknown 60-] false"},
		{"but not a recovery", doubted(courseOf(resolvedAt(0, 5))), "over 0 [over 0-5] false"},
		{"stale after a day without news", isStale(diagnosis.UnknownStatus, 1440), true},
		{"not sooner", isStale(diagnosis.UnknownStatus, 1439), false},
		{"not while it is ongoing", isStale(diagnosis.Ongoing, 1440), false},
	})
}
