package health

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

func TestIncident_Outcome(t *testing.T) {
	last := time.Date(2026, 4, 2, 8, 0, 0, 0, time.UTC)
	failing := func(attempts int, every time.Duration) Symptom {
		s := Symptom{Repeats: true}
		s.Status, s.Last.Time = diagnosis.Ongoing, last
		for i := range 3 * attempts { // each attempt is logged three times
			at := last.Add(time.Duration(i/3-attempts+1) * every)
			s.Lines = append(s.Lines, &event.Match{At: at, LastAt: at, Count: 1})
		}
		return s
	}
	fast, slow := failing(40, 15*time.Second), failing(4, 10*time.Minute)
	dials, awaiting := failing(40, time.Minute), fast
	dials.OnDemand, awaiting.StillDown = true, true
	soon := last.Add(10 * time.Second)
	for _, tc := range []struct {
		name     string
		in       Incident
		minutes  int
		resolved bool
	}{
		{"retries pause", Incident{Symptoms: []Symptom{fast}}, 6, false},
		{"retries stop", Incident{Symptoms: []Symptom{fast}}, 10, true},
		{"one node is backing off", Incident{Symptoms: []Symptom{fast, slow}}, 10, false},
		{"the retries of its cause stop", Incident{Symptoms: []Symptom{fast, slow}, Cause: fast.Lines}, 10, true},
		{"the retries of its cause pause", Incident{Symptoms: []Symptom{fast, slow}, Cause: fast.Lines}, 6, false},
		{"effects outlast a silent cause", Incident{Symptoms: []Symptom{dials}, Cause: fast.Lines[:45]}, 5, false},
		{"effects outlasted a repair", Incident{Symptoms: []Symptom{dials}, Cause: fast.Lines[:45], CauseRestored: true}, 5, true},
		{"effects of a repair go on", Incident{Symptoms: []Symptom{dials}, Cause: fast.Lines[:45], CauseRestored: true}, 2, false},
		{"another node reconnected", Incident{Symptoms: []Symptom{fast, slow}, Reconnected: soon}, 10, true},
		{"a reconnect, and a retry is not yet due", Incident{Symptoms: []Symptom{slow}, Reconnected: soon}, 2, false},
		{"the success line is missing", Incident{Symptoms: []Symptom{awaiting}}, 600, false},
		{"but a dial succeeded", Incident{Symptoms: []Symptom{awaiting}, Recovered: soon}, 600, true},
		{"a burst has no pace", Incident{Symptoms: []Symptom{failing(10, 3*time.Second)}}, 10, false},
		{"unless it may be the end of an outage",
			Incident{Symptoms: []Symptom{failing(10, 3*time.Second)}, BeginsLogs: true}, 10, true},
		{"few dials are missed", Incident{Symptoms: []Symptom{dials}}, 9, false},
		{"many dials are missed", Incident{Symptoms: []Symptom{dials}}, 12, true},
		{"a successful dial would be logged", Incident{Symptoms: []Symptom{dials}, AwaitsRecovery: true}, 12, false},
		{"a dial succeeded", Incident{Symptoms: []Symptom{dials}, Recovered: soon}, 1, true},
	} {
		in := tc.in
		in.Lead, in.Last, in.ObservedUntil = in.Symptoms[0], last, last.Add(time.Duration(tc.minutes)*time.Minute)
		if o := in.Outcome(); (o.Status == diagnosis.Resolved) != tc.resolved || o.Until.IsZero() == tc.resolved {
			t.Errorf("%s: %s until %v", tc.name, o.Status, o.Until)
		}
	}
}

func TestIncident_OutcomeAndEnd(t *testing.T) {
	// The last failure is at minute 0, and the logs end at end.
	outcome := func(in Incident, end float64, symptoms ...Symptom) any {
		in.Lead, in.Symptoms, in.Last, in.ObservedUntil = symptoms[0], symptoms, minute(0), minute(end)
		o := in.Outcome()
		return show(o.Status, since(o.Until.Time))
	}
	over := func(s Symptom, until float64) Symptom {
		s.Status, s.Last, s.Until = diagnosis.Resolved, stamp(min(0, until)), stamp(until)
		return s
	}
	ongoing := func(s Symptom) Symptom { s.Status = diagnosis.Ongoing; return s }
	var plain Incident
	steady, burst := linesEvery(-12, 0, .5), linesAt(-.1, 0)
	open, unknown := ongoing(Symptom{}), Symptom{Status: diagnosis.UnknownStatus}
	concluded := ongoing(Symptom{Concluded: true, Lines: steady})
	requests := ongoing(Symptom{Repeats: true, OnDemand: true, Lines: steady})
	check(t, []row{
		{"the clock was corrected", outcome(Incident{ClockCorrected: true}, 0, open), "over 0"},
		{"the history resolved it", outcome(plain, 5, over(Symptom{Concluded: true}, -9), open), "over -9"},
		{"the history outranks a dial", outcome(Incident{Recovered: minute(1)}, 60, concluded), "ongoing"},
		{"but not the end of the cause", outcome(Incident{Cause: steady}, 60, concluded), "over 0"},
		{"or the silence of a repeating lead", outcome(plain, 60, ongoing(Symptom{Concluded: true, Repeats: true, Lines: steady})), "over 0"},
		{"failures just after the lead recovered", outcome(plain, 1, over(Symptom{}, -3), open), "over 0"},
		{"failures long after", outcome(plain, 1, over(Symptom{}, -4), open), "ongoing"},
		{"all symptoms recovered", outcome(plain, 9, over(Symptom{}, -9), over(Symptom{}, 2)), "over 2"},
		{"all recovered, whatever the next dial", outcome(Incident{Recovered: minute(8)}, 9, over(Symptom{}, -9), over(Symptom{}, 2)), "over 2"},
		{"one controller is still down", outcome(plain, 1, over(Symptom{StillDown: true, Lines: steady}, 0)), "ongoing"},
		{"a later error has no known end", outcome(plain, 9, over(Symptom{}, -9), unknown), "unknown"},
		{"nothing is known", outcome(plain, 500, unknown), "unknown"},
		{"a dial dates the end", outcome(Incident{Recovered: minute(1)}, 2, open), "over 1"},
		{"requests are not retried after a reconnect", outcome(Incident{Reconnected: minute(1)}, 1, ongoing(Symptom{OnDemand: true, Lines: steady})), "over 1"},
		{"many lines show that it repeats", outcome(plain, 9, ongoing(Symptom{Lines: steady})), "over 0"},
		{"a few do not", outcome(plain, 900, ongoing(Symptom{Lines: linesAt(-12, 0)})), "ongoing"},
		{"a burst of requests ends soon", outcome(plain, 6, ongoing(Symptom{Repeats: true, OnDemand: true, Lines: burst})), "over 0"},
		{"another burst ends later", outcome(plain, 21, ongoing(Symptom{Repeats: true, Lines: burst})), "over 0"},
		{"the cause ended, but no dial followed", outcome(Incident{Cause: steady, AwaitsRecovery: true}, 9, open), "unknown"},
		{"requests stop, but no dial followed", outcome(Incident{AwaitsRecovery: true}, 60, requests), "unknown"},
		{"a dial would not be logged", outcome(plain, 60, requests), "over 0"},
		{"nor are a peer's failures", outcome(plain, 1, over(Symptom{Lines: linesAt(-9, -5, 0)}, 0)), "over 0"},
	})
}

func TestIncident_AfterItsLeadEnded(t *testing.T) {
	// The lead recovers at minute 10, and another failure is last seen at 11.
	outcome := func(in Incident, end float64, other Symptom) string {
		other.Occurrence, in.Lead = ongoingSince(9), Symptom{Occurrence: resolvedAt(0, 10)}
		in.Symptoms, in.Last, in.ObservedUntil = list(in.Lead, other), minute(11), minute(end)
		o := in.Outcome()
		return show(o.Status, since(o.Until.Time), since(o.LeadEnded))
	}
	dials, retries := Symptom{OnDemand: true}, Symptom{}
	check(t, []row{
		{"the logs end with failed dials", outcome(Incident{FailedDial: minute(11)}, 11, dials), "unknown 10"},
		{"or with failed retries", outcome(Incident{FailedDial: minute(11)}, 11, retries), "ongoing"},
		{"those stop within three minutes", outcome(Incident{}, 30, retries), "over 11"},
		{"dials got further in the next phase", outcome(Incident{GaveWay: true, CauseEnded: minute(12)}, 30, dials), "over 12"},
		{"the next phase may hide it", outcome(Incident{GaveWay: true}, 30, dials), "unknown"},
	})
}
