package describe

import (
	"testing"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/model/subject"
)

func TestTellReturns(t *testing.T) {
	told := func(all ...health.Subject) diagnosis.Diagnosis {
		c := linked("failed 0", incident(), resolved)
		c.Incident.AtCause = generic.Map(all, health.Subject.Fate)
		d := diagnosis.Diagnosis{Status: c.Status()}
		tellRecoveries(&d, c)
		return d
	}
	ending := func(all ...health.Subject) string {
		d := told(all...)
		return show(d.RecoveryIsProven, d.HasLooseEnds, d.Aside)
	}
	at := func(m float64) *event.Match { return &event.Match{At: minute(m), LastAt: minute(m)} }
	with := func(name string, signs ...subject.Sign) health.Subject {
		return health.Subject{Name: name, Record: subject.NewRecord(signs...), WatchedUntil: minute(60)}
	}
	r1, r2 := with("r1", subject.Works(at(7), "r1 is back")), subject.Works(at(6), "r2 is back")
	retired := with("r2", subject.Retires(at(6), "r2 was deleted"))
	dropped := subject.Fails(at(8), "r2 dropped again")
	logged := with("r1", subject.Works(linked("failed 0; up 5 | connected").Scope.Of("up")[0], ""))

	check(t, []row{
		{"the last return is the proof", ending(r1, with("r2", r2)), show(true, false, "r1 is back at 19:07:00.")},
		{"one is missing", ending(r1, with("r2")), show(false, true, "A recovery is logged for r1, but not for r2.")},
		{"one failed again", ending(r1, with("r2", r2, dropped)), show(false, true, "r2 dropped again at 19:08:00.")},
		{"but only briefly", ending(r1, with("r2", r2, dropped, subject.Works(at(9), ""))), show(true, false, "r1 is back at 19:07:00.")},
		{"one was retired", ending(r1, retired), show(true, false, "r2 was deleted at 19:06:00. r1 is back at 19:07:00.")},
		{"retiring the only one repairs nothing", ending(retired), show(false, true, "r2 was deleted at 19:06:00.")},
		{"nothing is listed", ending(), show(false, false, "")},
		{"a line that was kept is quoted", quoted(told(logged)), "2*"},
		{"one of a node's two connections is back", ending(r1, with("r1")), show(false, true, "No recovery is logged for r1.")},
	})
}
