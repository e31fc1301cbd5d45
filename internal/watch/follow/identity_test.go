package follow

import (
	"fmt"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

// replay returns the events of some evaluations that are three seconds apart.
func replay(l *Ledger, evaluations ...[]diagnosis.Diagnosis) string {
	resolution := func(d *diagnosis.Diagnosis) string {
		if d.Status == diagnosis.Resolved {
			return "recovered"
		}
		return ""
	}
	var got []string
	for i, ds := range evaluations {
		events, _ := l.Observe(ds, resolution, at(3*i))
		for _, e := range events {
			got = append(got, fmt.Sprintf("%ds %s %s", 3*i, e.Event, e.Incident))
		}
	}
	return strings.Join(got, ", ")
}

func TestLedger_OneOutageIsOneAlert(t *testing.T) {
	failing := func(id, service string, since int) diagnosis.Diagnosis {
		d := backendDown(id, service, since)
		d.Status = diagnosis.Ongoing
		return d
	}
	over := func(d diagnosis.Diagnosis, until int) diagnosis.Diagnosis {
		d.Status, d.Last.Time, d.Until.Time = diagnosis.Resolved, at(until), at(until)
		return d
	}
	first, next := failing("a", "crm", 0), failing("b", "crm", 900)
	ended := over(first, 900)
	mild, worse := first, failing("b", "crm", 0)
	mild.Severity, mild.Place, worse.Place = diagnosis.Warning, []string{"er1"}, []string{"er1"}
	byID, byName := failing("a", "7SgWQ0tOD", 20), first
	byID.Evidence = []diagnosis.Evidence{{Text: "service 7SgWQ0tOD has no terminators", Time: byID.From}}
	byName.Evidence = byID.Evidence
	tail := over(first, 930)
	tail.Evidence = []diagnosis.Evidence{{Time: tail.Last}}
	whole, part := first, failing("b", "crm", 300)
	whole.Last.Time = at(600)
	killed, away := failing("a", "crm", 0), failing("b", "wiki", 3)
	killed.Place, away.Place, away.Layer = []string{"ctrl1", "ctrl2"}, []string{"ctrl2"}, "raft"
	const once, twice = "0s open a, 3s update a, 9s resolved a", "0s open a, 3s resolved a, 3s open b"
	type all = [][]diagnosis.Diagnosis
	for name, c := range map[string]struct {
		evaluations all
		want        string
	}{
		"the fault shows more effects":  {all{{mild}, {worse}, {worse}, {over(worse, 900)}}, once},
		"the service's name is learned": {all{{byID}, {byName}, {byName}, {over(byName, 900)}}, once},
		"another rule dates it later":   {all{{first}, {next}, {next}, {over(next, 1800)}}, once},
		"another cause takes over":      {all{{first}, {ended, next}, {ended, next}, {ended, over(next, 1800)}}, once},
		"a part is split off": {
			all{{whole}, {whole, part}, {ended, over(part, 900)}, {ended, over(part, 900)}}, "0s open a, 6s resolved a",
		},
		"a member is split off": {all{{killed}, {over(killed, 900), over(away, 900)}}, "0s open a, 3s resolved a"},
		"that part lasts longer": {
			all{{whole}, {whole, part}, {ended, part}, {ended, over(part, 1800)}, {ended, over(part, 1800)}},
			"0s open a, 6s update a, 9s resolved a",
		},
		"the last dials fail late":      {all{{first}, {ended}, {tail}}, "0s open a, 3s resolved a"},
		"the service worked in between": {all{{first}, {over(first, 600), next}}, twice},
		"another service fails next":    {all{{first}, {ended, failing("b", "wiki", 900)}}, twice},
	} {
		if got := replay(NewLedger(), c.evaluations...); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestLedger_StopEndsWithItsRestart(t *testing.T) {
	down := backendDown("down", "crm", 0)
	down.Status, down.Last.Time = diagnosis.Ongoing, at(300)
	down.Evidence = []diagnosis.Evidence{{Text: "shutting down", Time: down.From}}
	for started, want := range map[int]bool{900: true, 3: false} { // the failures outlasted the latter
		until := diagnosis.Time{Time: at(started)}
		restart := diagnosis.Diagnosis{ID: "restart", Role: diagnosis.Transient, Evidence: down.Evidence}
		restart.Occurrences = []diagnosis.Occurrence{{}}
		o := &restart.Occurrences[0]
		o.Status, o.From, o.Last, o.Until = diagnosis.Resolved, down.From, until, until
		got := replay(NewLedger(), []diagnosis.Diagnosis{down}, []diagnosis.Diagnosis{restart})
		if strings.Contains(got, "3s resolved down") != want {
			t.Errorf("started after %ds: %q", started, got)
		}
	}
}
