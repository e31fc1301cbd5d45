package solve

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/rules"
)

var noon = time.Date(2026, 11, 22, 12, 0, 0, 0, time.UTC)

// matchAt returns a match the given number of seconds after noon.
func matchAt(id, node string, second float64, captures ...string) *event.Match {
	at := noon.Add(time.Duration(second * float64(time.Second)))
	m := &event.Match{Signature: id, Node: node, Source: node + ".log", Line: int(second) + 1, LoggedAt: at, At: at, LastLoggedAt: at, LastAt: at, Count: 1, Text: id}
	for i := 0; i+1 < len(captures); i += 2 {
		m.Captures = append(m.Captures, event.Field{Key: captures[i], Value: captures[i+1]})
	}
	return m
}

const explainRules = `
signatures:
  - {id: lost, title: Lost, category: x, severity: warning, when: [{msg: lost it}], capture: {peer: peer}}
  - {id: back, title: Back, category: x, severity: info, when: [{msg: back again}], capture: {peer: peer}}
  - {id: late, title: Late, category: x, severity: info, when: [{msg: much later}]}
diagnoses:
  - id: gone
    title: Gone
    kind: fault
    severity: error
    summary: gone
    cause: gone
    when:
      - name: for good
        confidence: certain
        steps:
          - {see: lost, on: node, as: first}
          - {no: back, on: node, where: {peer: $first.peer}, within: {of: first, from: 0s, to: 10s}}
          - {see: late, on: node, within: {of: first, from: 0s, to: 30s}}
      - name: often
        confidence: likely
        steps: [{see: lost, on: node, times: 3, in: 1m}]
`

// formatTrace returns one line for each variant and clause.
func formatTrace(x *Trace) string {
	var b strings.Builder
	for _, w := range x.Variants {
		fmt.Fprintf(&b, "%s holds %v\n", w.Variant.Name, w.Holds)
		for _, s := range w.Clauses {
			fmt.Fprintf(&b, "  %s: %s", s.State, s.Clause)
			if s.Why != "" {
				fmt.Fprintf(&b, " [%s]", s.Why)
			}
			for _, m := range s.Matches {
				fmt.Fprintf(&b, " by %s:%d", m.Source, m.Line)
			}
			for _, m := range s.Misses {
				fmt.Fprintf(&b, " near %s:%d (%s)", m.Match.Source, m.Match.Line, strings.Join(m.Why, "; "))
			}
			b.WriteString("\n")
		}
	}
	return b.String()
}

func TestExplain(t *testing.T) {
	set := mustLoad(t, explainRules)
	tests := []struct {
		name    string
		matches []*event.Match
		missing string
		want    string
	}{
		{"every step that holds names its line", []*event.Match{matchAt("lost", "n1", 0, "peer", "p"), matchAt("late", "n1", 20)}, "", `for good holds true
  met: see lost at node as first by n1.log:1
  met: absent back at node, where peer is $first.peer, within 0s to 10s of first
  met: see late at node, within 0s to 30s of first by n1.log:21
often holds false
  failed: see lost at node, 3 times in 1m [too few matches: 1 line on 1 node; the window is 1m] by n1.log:1
`},
		{"a violated absent step shows the line", []*event.Match{matchAt("lost", "n1", 0, "peer", "p"), matchAt("back", "n1", 5, "peer", "p")}, "", `for good holds false
  met: see lost at node as first by n1.log:1
  failed: absent back at node, where peer is $first.peer, within 0s to 10s of first [this must be absent, but was found] by n1.log:6
  not reached: see late at node, within 0s to 30s of first
often holds false
  failed: see lost at node, 3 times in 1m [too few matches: 1 line on 1 node; the window is 1m] by n1.log:1
`},
		{"near misses show how far off they are", []*event.Match{matchAt("lost", "n1", 0, "peer", "p"), matchAt("late", "n2", 10), matchAt("late", "n1", 42)}, "", `for good holds false
  met: see lost at node as first by n1.log:1
  met: absent back at node, where peer is $first.peer, within 0s to 10s of first
  failed: see late at node, within 0s to 30s of first near n2.log:11 (on n2, but node is n1) near n1.log:43 (12s too late)
often holds false
  failed: see lost at node, 3 times in 1m [too few matches: 1 line on 1 node; the window is 1m] by n1.log:1
`},
		{"missing lines make it not assessable", []*event.Match{matchAt("lost", "n1", 0, "peer", "p")}, "n1.log has a gap", `for good holds false
  met: see lost at node as first by n1.log:1
  not assessable: absent back at node, where peer is $first.peer, within 0s to 10s of first [n1.log has a gap]
  not reached: see late at node, within 0s to 30s of first
often holds false
  failed: see lost at node, 3 times in 1m [too few matches: 1 line on 1 node; the window is 1m] by n1.log:1
`},
		{"nothing at all", nil, "", `for good holds false
  failed: see lost at node as first [no line matched lost]
  not reached: absent back at node, where peer is $first.peer, within 0s to 10s of first
  not reached: see late at node, within 0s to 30s of first
often holds false
  failed: see lost at node, 3 times in 1m [no line matched lost]
`},
	}

	for _, c := range tests {
		t.Run(c.name, func(t *testing.T) {
			cs := &Input{Matches: c.matches, Nodes: []diagnosis.Node{{Name: "n1"}, {Name: "n2"}}}
			cs.Missing = func(string, time.Time, time.Time) string { return c.missing }

			if got := formatTrace(Explain(set, cs, "gone")); got != c.want {
				t.Errorf("got:\n%swant:\n%s", got, c.want)
			}
		})
	}

	if Explain(set, &Input{}, "none") != nil {
		t.Error("got a trace for an unknown ID")
	}
}

func TestFailedConditions_AgreesWithSatisfies(t *testing.T) {
	s := newSolver(NewLogs(&rules.Set{}, Input{Nodes: []diagnosis.Node{{Name: "n1", ID: "id1"}}}))
	a := &Solution{nodes: bindings[string]{{"node", "n1"}}, vars: bindings[string]{{"v", "p"}}, named: bindings[*event.Match]{{"first", matchAt("lost", "n1", 0, "peer", "p")}}}
	for _, clause := range []rules.Clause{
		{At: "node"}, {At: "other"}, {NotAt: []string{"node"}}, {Bind: rules.Terms{{Name: "peer", Value: "v"}}}, {Bind: rules.Terms{{Name: "peer", Value: "w"}}},
		{Where: rules.Terms{{Name: "peer", Value: "p"}}}, {Where: rules.Terms{{Name: "peer", Value: "!"}}}, {Where: rules.Terms{{Name: "peer", Value: "!p"}}},
		{Where: rules.Terms{{Name: "peer", Value: "$first.peer"}}}, {Where: rules.Terms{{Name: "peer", Value: "$v"}}}, {Where: rules.Terms{{Name: "peer", Value: "~p|q"}}},
		{Where: rules.Terms{{Name: "peer", Value: ">=3s"}}}, {Where: rules.Terms{{Name: "gone", Value: "x"}}},
	} {
		for _, m := range []*event.Match{matchAt("lost", "n1", 0, "peer", "p"), matchAt("lost", "n2", 0, "peer", "q"), matchAt("lost", "n1", 0), matchAt("lost", "n1", 0, "peer", "5s")} {
			if why, fits := s.failedConditions(&clause, m, a), s.satisfies(&clause, m, a, new([]comparison)); (len(why) == 0) != fits {
				t.Errorf("%s: fits %v, reasons %q", &clause, fits, why)
			}
		}
	}
}

func mustLoad(t *testing.T, text string) *rules.Set {
	t.Helper()
	set, err := rules.Load([]rules.File{{Name: "a.yaml", Text: text}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return set
}
