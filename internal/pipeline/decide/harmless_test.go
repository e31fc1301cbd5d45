package decide

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/solve"
)

// A pasted line without a timestamp is as serious next to a long log from the same node as it is alone.
func TestHarmless_UntimedLineIsNotBrief(t *testing.T) {
	set, err := rules.Load([]rules.File{{Name: "a.yaml", Text: `
signatures:
  - {id: refused, title: Refused, category: site, severity: error, finding: true, when: [{msg: refused}], harmless: [{lasts: 1m}]}
  - {id: beat, title: Beat, category: site, severity: info, when: [{msg: beat}]}
`}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	noon := time.Date(2026, 11, 22, 12, 0, 0, 0, time.UTC)
	for _, x := range []struct {
		name string
		at   time.Time
		want int
	}{{"seen once in a day", noon, 0}, {"without a time", time.Time{}, 1}} {
		matches := []*event.Match{{Signature: "refused", Source: "a.log", Line: 9, Node: "ctrl1", At: x.at, LastAt: x.at, Count: 1}}
		for hour := range 12 {
			at := noon.Add(time.Duration(hour) * time.Hour)
			matches = append(matches, &event.Match{Signature: "beat", Source: "a.log", Line: 10 + hour, Node: "ctrl1", At: at, LastAt: at, Count: 1})
		}
		f := decideLogs(set, solve.Input{Matches: matches, Nodes: []diagnosis.Node{{Name: "ctrl1"}}, NodeName: func(string) string { return "" }})
		if len(f.Diagnoses) != x.want {
			t.Errorf("%s: %d findings, want %d", x.name, len(f.Diagnoses), x.want)
		}
	}
}

// A log that was reduced to warnings and errors has no success lines, so a long silence has to show recovery.
func TestHarmless_SilenceEndsEpisodeInWarningsOnlyLog(t *testing.T) {
	set, err := rules.Load([]rules.File{{Name: "a.yaml", Text: `
attempts:
  - {attempt: connect, cannot: cannot connect, works: [connected]}
signatures:
  - {id: refused, title: Refused, category: site, severity: error, finding: true, attempt: connect, when: [{msg: refused}], harmless: [{works: 5m}]}
  - {id: connected, title: Connected, category: site, severity: info, when: [{msg: connected}]}
  - {id: other, title: Other, category: site, severity: info, when: [{msg: other}]}
`}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	noon := time.Date(2026, 11, 22, 12, 0, 0, 0, time.UTC)
	for _, x := range []struct {
		name    string
		minutes []int
		loud    bool
		want    int
	}{
		{"two minutes, then none for hours", []int{0, 1, 2}, true, 0},
		{"an hour long", []int{0, 10, 20, 30, 40, 50, 60}, true, 1},
		{"until the log ends", []int{230, 232}, true, 1},
		{"until the log ends, after earlier recoveries", []int{0, 60, 120, 180, 230, 232}, true, 0},
		{"a whole log without a success", []int{0, 1, 2}, false, 1},
	} {
		line := func(id string, minute int) *event.Match {
			at := noon.Add(time.Duration(minute) * time.Minute)
			return &event.Match{Signature: id, Source: "a.log", Line: minute + 1, Node: "r1", At: at, LastAt: at, Count: 1}
		}
		matches := []*event.Match{line("other", 240)}
		for _, m := range x.minutes {
			matches = append(matches, line("refused", m))
		}
		s := finding.NewScope(set, solve.Input{Matches: matches, Nodes: []diagnosis.Node{{Name: "r1"}}})
		s.Quiet = map[string]bool{"r1": x.loud}
		f := decideScope(s)
		if len(f.Diagnoses) != x.want {
			t.Errorf("%s: %d findings, want %d", x.name, len(f.Diagnoses), x.want)
		}
	}
}
