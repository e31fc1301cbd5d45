package decide

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/rules"
	"zlog/rules/solve"
)

// Without a member, a step's impact applies to the affected nodes. If the member is unknown, the impact is dropped.
func TestRun_StepImpactAndMember(t *testing.T) {
	set, err := rules.Load([]rules.File{{Name: "a.yaml", Text: `
signatures:
  - {id: lost, title: Lost, category: site, severity: warning, when: [{msg: peer lost}], capture: {peer: peer}}
diagnoses:
  - id: one
    title: One
    kind: fault
    severity: error
    summary: One
    cause: One
    remedy:
      - {do: "Take out {gone.peer}.", takes: remove, member: "{gone.peer}"}
      - {do: "Empty it.", takes: empty}
      - {do: "Stop another.", takes: stop, member: "{nobody}"}
    when: [{confidence: likely, steps: [{see: lost, on: node, as: gone}]}]
`}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	f := decideLogs(set, solve.Input{Matches: []*event.Match{{Signature: "lost", Node: "ctrl1", At: at, LastAt: at, Count: 1, Captures: []event.Field{{Key: "peer", Value: "ctrl2"}}}}})
	if len(f.Diagnoses) != 1 || len(f.Diagnoses[0].Remediation) != 3 {
		t.Fatalf("%+v", f.Diagnoses)
	}
	for i, want := range []diagnosis.Step{{Impact: diagnosis.ImpactRemove, Member: "ctrl2"}, {Impact: diagnosis.ImpactReset}, {}} {
		if got := f.Diagnoses[0].Remediation[i]; got.Impact != want.Impact || got.Member != want.Member {
			t.Errorf("step %d takes %q from %q, want %q from %q", i, got.Impact, got.Member, want.Impact, want.Member)
		}
	}
}

func TestRun_FillsPlaceholdersInCause(t *testing.T) {
	set, err := rules.Load([]rules.File{{Name: "a.yaml", Text: `
signatures:
  - {id: full, title: Full, category: site, severity: error, when: [{msg: disk full}], capture: {disk: disk}}
diagnoses:
  - {id: is-full, title: Full, kind: fault, severity: error, summary: Full, cause: "{it.disk} is full, and {it.other|another} is not", when: [{confidence: likely, steps: [{see: full, as: it}]}]}
`}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	m := &event.Match{Signature: "full", Node: "ctrl1", Count: 1, Captures: []event.Field{{Key: "disk", Value: "sda"}}}
	f := decideLogs(set, solve.Input{Matches: []*event.Match{m}, Nodes: []diagnosis.Node{{Name: "ctrl1"}}})
	if len(f.Diagnoses) != 1 || f.Diagnoses[0].Cause != "sda is full, and another is not" {
		t.Errorf("%+v", f.Diagnoses)
	}
}
