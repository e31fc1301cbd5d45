package describe

import (
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
)

func TestTellReturns(t *testing.T) {
	told := func(recoveries ...health.Recovery) diagnosis.Diagnosis {
		c := linked("failed 0", incident(), resolved)
		c.Incident.Recoveries = recoveries
		d := diagnosis.Diagnosis{Status: c.Status}
		tellRecoveries(&d, c)
		return d
	}
	ending := func(recoveries ...health.Recovery) string {
		d := told(recoveries...)
		return show(d.RecoveryIsProven, d.HasLooseEnds, d.Aside)
	}
	back := func(name string, at float64) health.Recovery {
		return health.Recovery{Name: name, Status: health.Back, Line: &event.Match{At: minute(at)}, Says: name + " is back"}
	}
	missing := health.Recovery{Name: "r2", Status: health.Missing}
	retired := back("r2", 6)
	retired.Status, retired.Says = health.Retired, "r2 was deleted"
	relapsed := back("r2", 6)
	relapsed.NoteRelapse(minute(8), "r2 dropped again")
	logged := health.Recovery{Name: "r1", Status: health.Back, Line: linked("failed 0; up 5 | connected").Scope.Of("up")[0]}

	check(t, []row{
		{"the last return is the proof", ending(back("r1", 7), back("r2", 6)), show(true, false, "r1 is back at 19:07:00.")},
		{"one is missing", ending(back("r1", 7), missing), show(false, true, "A recovery is logged for r1, but not for r2.")},
		{"one failed again", ending(back("r1", 7), relapsed), show(false, true, "r2 dropped again at 19:08:00.")},
		{"one was retired", ending(back("r1", 7), retired), show(true, false, "r2 was deleted at 19:06:00. r1 is back at 19:07:00.")},
		{"retiring the only one repairs nothing", ending(retired), show(false, true, "r2 was deleted at 19:06:00.")},
		{"nothing is listed", ending(), show(false, false, "")},
		{"a line that was kept is quoted", quoted(told(logged)), "2*"},
		{"one of a node's two connections is back", describeAbsence(list("r1"), list("r1")), "No recovery is logged for r1."},
	})
}
