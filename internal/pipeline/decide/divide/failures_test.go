package divide

import (
	"fmt"
	"testing"

	"zlog/internal/base/testcase"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
)

func TestCutter_AtPauses(t *testing.T) {
	cut := func(log string, occurrences ...diagnosis.Occurrence) string {
		s := newScope(log)
		return showFailures(newCutter(s).AtPauses(candidate(s, "control", occurrences...))...)
	}
	const outage = "control 0 10 5;"
	check(t, []row{
		{"a pause of over 40 minutes", cut(outage+"control 51", resolved(0, 10, 10), ongoing(51, 51)), "0-10 x3 over; 51-51 x1 ongoing"},
		{"a shorter pause", cut(outage+"control 50", resolved(0, 10, 10), ongoing(50, 50)), "0-50 x4 ongoing"},
		{"over five minutes after a logged recovery", cut(outage+"control 17", resolved(0, 10, 11), ongoing(17, 17)), "0-10 x3 over; 17-17 x1 ongoing"},
		{"sooner after it", cut(outage+"control 16", resolved(0, 10, 11), ongoing(16, 16)), "0-16 x4 ongoing"},
		{"a much later success dates no recovery", cut(outage+"control 45", resolved(0, 10, 35), ongoing(45, 45)), "0-45 x4 ongoing"},
		{"a flapping connection stays whole", cut("control 0; control 17", resolved(0, 0, 1), ongoing(17, 17)), "0-17 x2 ongoing"},
		{"one match stands for the repeats in both", cut("control 0", resolved(0, 0, 0), ongoing(90, 90)), "0-0 x1 over; 90-90 x1 ongoing"},
	})
}

func TestCutter_AtRelapses(t *testing.T) {
	// A control channel fails from minute 0 to 10, and again at relapse. The result is the parts of the failed dials.
	cut := func(back, relapse float64, dials string, occurrences ...diagnosis.Occurrence) []*finding.Failure {
		s := newScope(fmt.Sprintf("control 0 10 5; control %v; %s", relapse, dials))
		cutter := newCutter(s)
		causes := cutter.AtPauses(candidate(s, "control", resolved(0, 10, back), ongoing(relapse, relapse)))
		return cutter.Apart(append(causes, cutter.AtPauses(candidate(s, "dial", occurrences...))...))[len(causes):]
	}
	parts := func(back, relapse float64, dials string, occurrences ...diagnosis.Occurrence) string {
		return showFailures(cut(back, relapse, dials, occurrences...)...)
	}
	const paused = "dial 0 10 5; dial 30 35 5"
	firstEnd := func(occurrences ...diagnosis.Occurrence) string {
		return since(cut(11, 30, paused, occurrences...)[0].LastOccurrence().Until.Time)
	}
	check(t, []row{
		{"the dials pause with their cause", parts(11, 30, paused), "0-10 x3 over; 30-35 x2 ongoing"},
		{"a late timeout belongs to the first part", parts(11, 30, paused+"; dial 13"), "0-13 x4 over; 30-35 x2 ongoing"},
		{"a dial fails in between", parts(11, 30, paused+"; dial 20"), "0-35 x6 ongoing"},
		{"the recovery is not proven", parts(10, 30, paused), "0-35 x5 ongoing"},
		{"the cause returns too late for a relapse", parts(11, 60, "dial 0 10 5; dial 60"), "0-60 x4 ongoing"},
		{"the dials do not return", parts(11, 30, "dial 0 12 6"), "0-12 x3 ongoing"},
		{"the dials fail only in the relapse", parts(11, 30, "dial 30 35 5"), "30-35 x2 ongoing"},
		{"a later line is no part of their outage", parts(11, 30, paused, ongoing(0, 12)), "0-12 x5 ongoing"},
		{"the first part ends with its last failure", firstEnd(resolved(0, 35, 36)), 10},
		{"unless it has a recovery of its own", firstEnd(resolved(8, 10, 12), ongoing(30, 35)), 12},
	})
}

func TestCutter_IntoTurns(t *testing.T) {
	// Dials fail at minutes 0, 100 and 200. The result is into how many failures they are cut.
	turns := func(isRetried bool, others ...diagnosis.Occurrence) int {
		s := newScope("dial 0 200 100; control 0")
		cutter, dials := newCutter(s), candidate(s, "dial")
		dials.Retried = isRetried
		causes := cutter.AtPauses(candidate(s, "control", others...))
		return len(cutter.Apart(append(causes, cutter.AtPauses(dials)...))) - len(causes)
	}
	brief := func(at float64) diagnosis.Occurrence { return resolved(at, at+1, at+1) }
	check(t, []row{
		{"most turns coincide with shorter failures", turns(true, brief(0), brief(100)), 3},
		{"only one does", turns(true, brief(100)), 1},
		{"the others come between the turns", turns(true, brief(50), brief(150)), 1},
		{"the other failure is as long", turns(true, ongoing(0, 200)), 1},
		{"a failure that is not retried has no turns", turns(false, brief(0), brief(100)), 1},
	})
}

func TestCutter_AtEndOfCause(t *testing.T) {
	// A backend refuses connections until minute 10.
	overruns := func(log string, options ...option) []any {
		s := newScope("backend@t2 0 10 1 REFUSED service=s1;" + log)
		inc := incident(s, "backend", "dial")
		for _, apply := range options {
			apply(inc)
		}
		return testcase.Each(newCutter(s).AtEndOfCause(inc, inc.Last.Time), func(o Overrun) any { return showFailures(o.Before, o.After) })
	}
	ended := func(inc *finding.Incident) { inc.Lead().Occurrences[0] = resolved(0, 10, 10) }
	onDemand := func(inc *finding.Incident) { inc.Lead().OnDemand = true }
	atEdge := func(isVague bool) option {
		return func(inc *finding.Incident) {
			f := inc.Members[1]
			f.Layer, f.OnDemand, f.Vague = diagnosis.EdgeLayer, true, isVague
		}
	}
	const dials, served, halves = "dial@t1 0 20 5 effect=named;", "ok@t2 12 20 1 SERVED service=s1", "[0-10 x3 over; 15-20 x2 ongoing]"
	check(t, []row{
		{"dials outlast their cause", overruns(dials, ended), halves},
		{"by no more than a timeout", overruns("dial@t1 1 13 4 effect=named", ended), "[]"},
		{"they only begin after it", overruns("dial@t1 15 20 5 effect=named", ended), "[15-20 x2 ongoing]"},
		{"the cause has not ended", overruns(dials), "[]"},
		{"its clock is wrong", overruns(dials, ended, isDisplaced), "[]"},
		{"a successful dial ends failed requests", overruns(dials+served, onDemand), halves},
		{"but no other failure", overruns(dials + served), "[]"},
		{"silence ends no failed requests", overruns(dials, onDemand), "[]"},
		{"requests that name no error are cut too", overruns(dials, ended, atEdge(true)), halves},
		{"those that name one are not", overruns(dials, ended, atEdge(false)), "[]"},
		{"nor is a node's error about itself", overruns(dials, ended, func(inc *finding.Incident) { inc.Members[1].Own = true }), "[]"},
	})
}
