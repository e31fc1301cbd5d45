package health

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func showCourse(c Course) any {
	return show(c.status, since(c.From.Time), each(c.Occurrences, showOccurrence), c.Pattern, c.stale)
}

func ongoingSince(from float64) diagnosis.Occurrence {
	return diagnosis.Occurrence{From: stamp(from), Last: stamp(from + 2), Status: diagnosis.Ongoing}
}

func resolvedAt(from, until float64) diagnosis.Occurrence {
	return diagnosis.Occurrence{From: stamp(from), Last: stamp(from + 2), Until: stamp(until), Status: diagnosis.Resolved}
}

func TestCourse_Leading(t *testing.T) {
	lead := func(s Share, scheduled time.Time) any {
		return showCourse(Course{}.Leading(list(s), Outcome{Occurrence: s.Incident, Decisive: Fate{status: s.Incident.Status}}, scheduled))
	}
	twice := list(resolvedAt(0, 3), resolvedAt(20, 23))
	check(t, []row{
		{"it takes the times of its incident", lead(Share{resolvedAt(0, 30), twice, false}, time.Time{}), "over 0 [over 0-30] false"},
		{"alone, it keeps its own", lead(Share{resolvedAt(0, 23), twice, true}, time.Time{}), "over 0 [over 0-3 over 20-23] false"},
		{"unless the incident has another status", lead(Share{ongoingSince(0), twice, true}, time.Time{}), "ongoing 0 [ongoing 0-] false"},
		{"a schedule begins with its first turn", lead(Share{ongoingSince(60), list(ongoingSince(60)), false}, minute(0)), "ongoing 0 [ongoing 60-] periodic false"},
	})
}

func TestCourse_Following(t *testing.T) {
	follow := func(incident diagnosis.Occurrence, conclusive bool) any {
		var own Course
		own.setOccurrences(relapseWindow, list(ongoingSince(1)))
		got := own.Following(list(Share{incident, own.Occurrences, conclusive}), Outcome{Occurrence: incident, Stale: true})
		if own.Occurrences[0].Status != diagnosis.Ongoing {
			t.Errorf("the finding's own outage was changed: %v", own)
		}
		return showCourse(got)
	}
	check(t, []row{
		{"it ends with its incident", follow(resolvedAt(0, 9), false), "over 1 [over 1-9] false"},
		{"or stays open with it", follow(ongoingSince(0), false), "ongoing 1 [ongoing 1-] false"},
		{"or is in doubt with it", follow(diagnosis.Occurrence{Status: diagnosis.UnknownStatus}, false), "unknown 1 [unknown 1-] true"},
		{"the history is not overruled", follow(resolvedAt(0, 9), true), "ongoing 1 [ongoing 1-] false"},
	})
}
