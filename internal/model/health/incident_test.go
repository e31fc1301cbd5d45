package health

import (
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/subject"
)

// withSign returns a subject that failed at minute 0, and has a sign at some minute.
func withSign(s Subject, c subject.Condition, at float64) Subject {
	s.Failed, s.Record = minute(0), subject.NewRecord(subject.Sign{Condition: c, At: minute(at), Line: &event.Match{}})
	return s
}

func retrying(lines []*event.Match) Symptom {
	s := Symptom{Lines: lines, Repeats: true}
	s.Status, s.Last = diagnosis.Ongoing, diagnosis.Time{Time: lines[len(lines)-1].At}
	return s
}

func TestSubject_Fate(t *testing.T) {
	steady := (&Incident{Symptoms: []Symptom{retrying(linesEvery(-12, 0, .5))}}).pace()
	fate := func(s Subject, c subject.Condition, end float64) any {
		s = withSign(s, c, 0)
		s.WatchedUntil = minute(end)
		f := s.Fate()
		return show(f.Status(), f.decidedBy.Name)
	}
	check(t, []row{
		{"it works", fate(Subject{Lasts: true}, subject.Working, 1), "over works-again"},
		{"it was deleted", fate(Subject{Lasts: true}, subject.Retired, 1), "over retired"},
		{"a start proves nothing", fate(Subject{Pace: steady}, subject.Unknown, 60), "unknown unproven"},
		{"a state outlasts its retries", fate(Subject{Pace: steady, Lasts: true}, subject.Failing, 600), "ongoing state-lasts"},
		{"retries go on", fate(Subject{Pace: steady}, subject.Failing, 6), "ongoing still-failing"},
		{"retries stop", fate(Subject{Pace: steady}, subject.Failing, 9), "over retries-stopped"},
		{"their success would be logged", fate(Subject{Pace: steady, ShowsReturn: true}, subject.Failing, 9), "unknown unproven"},
		{"requests stop", fate(Subject{Pace: steady, IsRequested: true}, subject.Failing, 9), "unknown unproven"},
		{"nothing repeats it", fate(Subject{}, subject.Failing, 1), "unknown unproven"},
	})
}

func TestIncident_Outcome(t *testing.T) {
	// The last failure is at minute 0, and the logs end at end.
	outcome := func(in Incident, end float64, symptoms ...Symptom) Outcome {
		in.Symptoms, in.Last, in.WatchedUntil = symptoms, minute(0), minute(end)
		return in.Outcome()
	}
	status := func(in Incident, end float64, symptoms ...Symptom) any {
		o := outcome(in, end, symptoms...)
		return show(o.Status, since(o.Until.Time))
	}
	over := func(until float64) Symptom {
		s := retrying(linesAt(-20, min(0, until-.1)))
		s.Status, s.Until = diagnosis.Resolved, stamp(until)
		return s
	}
	fast, slow, burst := retrying(linesEvery(-10, 0, .25)), retrying(linesEvery(-30, 0, 10)), retrying(linesAt(-.1, 0))
	dials := retrying(linesEvery(-39, 0, 1))
	dials.OnDemand = true

	var plain Incident
	back := withSign(Subject{IsPrerequisite: true}, subject.Working, 1)
	down := withSign(Subject{Lasts: true, ShowsReturn: true}, subject.Failing, 0)
	unseen := withSign(Subject{ShowsReturn: true}, subject.Failing, 0)
	needed := unseen
	needed.IsNeeded = true
	unhosted := down
	unhosted.IsRequested, unhosted.IsNeeded = true, true
	dialed := func(at float64) Incident {
		return Incident{Services: list(withSign(Subject{IsRequested: true}, subject.Working, at))}
	}
	undialed := Incident{Services: list(Subject{IsRequested: true, ShowsReturn: true})}
	partlyDialed := Incident{Services: append(dialed(1).Services, undialed.Services...)}

	check(t, []row{
		{"retries pause", status(plain, 6, fast), "unknown"},
		{"retries stop", status(plain, 10, fast), "over 0"},
		{"one node is backing off", status(plain, 10, fast, slow), "ongoing"},
		{"a burst has no pace", status(plain, 10, burst), "ongoing"},
		{"unless it is the end of what precedes the logs", status(Incident{BeginsLogs: true}, 10, burst), "over 0"},
		{"another node reconnected", status(Incident{Cause: list(back)}, 10, fast, slow), "over 1"},
		{"a reconnect, and a retry is not yet due", status(Incident{Cause: list(back)}, 2, slow), "ongoing"},
		{"another connection stays down", status(Incident{Cause: list(back, down)}, 600, fast), "ongoing"},
		{"a client is not seen again", status(Incident{Cause: list(back, unseen)}, 60, fast), "over 1"},
		{"a router is not seen again", status(Incident{Cause: list(back, needed)}, 60, fast), "unknown"},
		{"few dials are missed", status(plain, 9, dials), "ongoing"},
		{"many dials are missed", status(plain, 12, dials), "unknown"},
		{"a dial ends the retries that it depends on", status(dialed(1), 5, fast), "over 0"},
		{"but not beside a service without one", status(partlyDialed, 5, fast), "unknown"},
		{"until they have been silent for long", status(partlyDialed, 10, fast), "over 0"},
		{"a dial dates the end", status(dialed(1), 2, dials), "over 1"},
		{"a much later one does not", status(dialed(30), 60, dials), "over 0"},
		{"failures just after the lead recovered", status(plain, 1, over(-3), fast), "over 0"},
		{"failures long after", status(plain, 1, over(-4), fast), "ongoing"},
		{"all symptoms recovered", status(plain, 9, over(-9), over(2)), "over 2"},
		{"the logs end with retries after the lead", status(plain, 0, over(-1), fast), "ongoing"},
		{"or with dials", since(outcome(undialed, 0, over(-1), dials).LeadEnded), "-1"},
		{"a service stays unhosted", status(Incident{Services: list(unhosted)}, 600, dials), "ongoing"},
		{"after its router is back", status(Incident{Services: list(unhosted)}, 600, over(1), dials), "unknown"},
		{"another fault hides it", status(Incident{Hidden: subject.Sign{Line: &event.Match{}}}, 60, fast), "unknown"},
		{"no log would show a dial", new(outcome(plain, 60, dials)).Silence(), diagnosis.Lapsed},
		{"one would", new(outcome(undialed, 60, dials)).Silence(), diagnosis.AwaitsSuccess},
		{"that goes stale", outcome(undialed, 1500, dials).Stale, true},
		{"a state does not", outcome(Incident{Services: list(unhosted)}, 1500, over(1), dials).Stale, false},
	})
}
