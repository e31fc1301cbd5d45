package decide

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/rules"
	"zlog/rules/solve"
)

func TestEpisodes_ProvisionalUntilLimit(t *testing.T) {
	set, err := rules.Load([]rules.File{{Name: "a.yaml", Text: `
signatures:
  - {id: refused, title: Refused, category: site, severity: error, finding: true, when: [{msg: refused}], retried: {}}
  - {id: crashed, title: Crashed, category: site, severity: error, finding: true, when: [{msg: crashed}]}
`}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	noon := time.Date(2026, 11, 22, 12, 0, 0, 0, time.UTC)
	for _, x := range []struct {
		id      string
		minutes int
		want    time.Time
	}{
		{"refused", 2, noon.Add(2 * time.Minute)},
		{"refused", 6, time.Time{}},
		{"crashed", 0, time.Time{}},
	} {
		var matches []*event.Match
		for minute := range x.minutes + 1 {
			at := noon.Add(time.Duration(minute) * time.Minute)
			matches = append(matches,
				&event.Match{Signature: x.id, Source: "a.log", Line: minute + 1, Node: "r1", At: at, LastAt: at, Count: 1})
		}
		f := decideLogs(set, solve.Input{Matches: matches, Nodes: []diagnosis.Node{{Name: "r1"}}, NodeName: func(string) string { return "" }})
		if len(f.Diagnoses) != 1 {
			t.Fatalf("%s for %d minutes: %d findings, want 1", x.id, x.minutes, len(f.Diagnoses))
		}
		if got := f.Diagnoses[0].ProvisionalAt; !got.Equal(x.want) {
			t.Errorf("%s for %d minutes: provisional at %v, want %v", x.id, x.minutes, got, x.want)
		}
	}
}

func TestRules_RoutineStateIsProvisionalAtFirst(t *testing.T) {
	set, err := rules.Load([]rules.File{{Name: "a.yaml", Text: `
signatures:
  - {id: waits, title: Waits, category: site, severity: info, when: [{msg: waits}]}
diagnoses:
  - {id: idle, title: Idle, kind: fault, severity: warning, summary: It waits., cause: Nobody added it., routine: true,
     when: [{confidence: certain, steps: [{see: waits, at: node}]}]}
`}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	noon := time.Date(2026, 11, 22, 12, 0, 0, 0, time.UTC)
	for lasted, want := range map[time.Duration]bool{4 * time.Minute: true, 6 * time.Minute: false} {
		end := noon.Add(lasted)
		f := decideLogs(set, solve.Input{
			Matches: []*event.Match{{Signature: "waits", Source: "a.log", Line: 1, Node: "c1", At: noon, LastAt: end, Count: 5}},
			Nodes:   []diagnosis.Node{{Name: "c1"}}, NodeName: func(string) string { return "" }, End: func(string) time.Time { return end },
		})
		if len(f.Diagnoses) != 1 || f.Diagnoses[0].ProvisionalAt.Equal(end) != want {
			t.Errorf("after %v: %+v, want provisional: %v", lasted, f.Diagnoses, want)
		}
	}
}
