package solve

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/rules"
)

// Of two folded runs, the one that starts first may end last.
func TestCandidates_IncludesLongRunThatStartedEarlier(t *testing.T) {
	at := func(minute int) time.Time { return time.Date(2026, 11, 22, 19, minute, 0, 0, time.UTC) }
	long := &event.Match{Signature: "s", At: at(0), LastAt: at(10), Line: 1}
	short := &event.Match{Signature: "s", At: at(1), LastAt: at(1), Line: 2}
	late := &event.Match{Signature: "s", At: at(7), LastAt: at(7), Line: 3}
	begin := &event.Match{Signature: "begin", At: at(5), LastAt: at(5), Line: 4}
	s := newSolver(NewLogs(&rules.Set{}, Input{Matches: []*event.Match{long, short, begin, late}}))
	a := &Solution{named: bindings[*event.Match]{{"begin", begin}}}
	got := s.candidates(&rules.Clause{After: "begin"}, []string{"s"}, a)
	if len(got) != 2 || got[0] != long || got[1] != late {
		t.Errorf("%d candidates", len(got))
	}
}

// The last clause never holds, and the others hold in 2^40 ways.
func TestSolve_StopsAtSearchLimit(t *testing.T) {
	minute := func(n int) time.Time { return time.Date(2026, 11, 22, 19, n, 0, 0, time.UTC) }
	var ms []*event.Match
	for i := range 8 {
		ms = append(ms, &event.Match{Signature: "s", Node: string(rune('a' + i%2)), At: minute(i), LastAt: minute(i), Line: i, Count: 1})
	}

	late := rules.Clause{See: []string{"s"}, Within: rules.Window{Of: "first", From: rules.Span{Duration: time.Hour}, To: rules.Span{Duration: 2 * time.Hour}}}
	tests := map[string]rules.Clause{
		"matches":            {See: []string{"s"}, As: "first"},
		"groups of matches":  {See: []string{"s"}, As: "first", Times: 2},
		"groups on nodes":    {See: []string{"s"}, As: "first", Times: 2},
		"matches, with more": {See: []string{"s"}, As: "first", NotAt: []string{"nobody"}},
	}

	for name, clause := range tests {
		t.Run(name, func(t *testing.T) {
			v := &rules.Variant{}
			for i := range 40 {
				if clause.Times > 1 && name == "groups on nodes" {
					clause.At = "n" + strings.Repeat("x", i) // a new variable for each clause
				}
				v.Clauses = append(v.Clauses, clause)
			}
			v.Clauses = append(v.Clauses, late)

			found, missing := newSolver(NewLogs(&rules.Set{}, Input{Matches: ms})).solve(v)

			if len(found) > 0 {
				t.Errorf("%d found", len(found))
			}
			// one group allows only one choice
			if stopped := slices.Contains(missing, searchLimitReason); stopped != (name != "groups of matches") {
				t.Errorf("reasons = %q", missing)
			}
		})
	}
}

func TestSolver_VariantsShareBudget(t *testing.T) {
	one, many := newSolver(NewLogs(&rules.Set{}, Input{})), newSolver(&Logs{variants: 100 * maxFullSearches})
	if one.tries != maxTries || one.checks != maxChecks {
		t.Errorf("one has %d tries and %d checks", one.tries, one.checks)
	}
	if many.tries != maxTries/100 || many.checks != maxChecks/100 {
		t.Errorf("each of many has %d tries and %d checks", many.tries, many.checks)
	}
}

// The sliding window must agree with testing a window from every match and merging those that overlap.
func TestDenseRuns_AgreesWithNaiveSearch(t *testing.T) {
	slow := func(ms []*event.Match, clause *rules.Clause) [][]*event.Match {
		var out [][]*event.Match
		begin, until := 0, 0
		for i := range ms {
			n, count, nodes := i, 0, map[string]bool{}
			for ; n < len(ms) && ms[n].At.Sub(ms[i].At) <= clause.In.Duration; n++ {
				count += ms[n].Count
				nodes[ms[n].Node] = true
			}
			switch {
			case count < clause.Times || len(nodes) < clause.Nodes:
			case i < until:
				until = n
				out[len(out)-1] = ms[begin:until]
			default:
				begin, until = i, n
				out = append(out, ms[begin:until])
			}
		}
		return out
	}

	r, found, several := rand.New(rand.NewPCG(7, 7)), 0, 0
	for range 5000 {
		at, ms := time.Time{}, []*event.Match(nil)
		for range r.IntN(12) {
			at = at.Add(time.Duration(r.IntN(4)) * time.Second)
			ms = append(ms, &event.Match{At: at, Node: string(rune('a' + r.IntN(4))), Count: 1 + r.IntN(3)})
		}
		clause := &rules.Clause{Times: 1 + r.IntN(8), Nodes: r.IntN(4), In: rules.Span{Duration: time.Duration(1+r.IntN(6)) * time.Second}}

		got, want := denseRuns(ms, clause), slow(ms, clause)
		if !slices.EqualFunc(got, want, slices.Equal) {
			t.Fatalf("%d matches: got %d runs, want %d: %+v", len(ms), len(got), len(want), clause)
		}

		if len(got) > 0 {
			found++
		}
		if len(got) > 1 {
			several++
		}
	}

	if found < 500 || several < 100 {
		t.Errorf("too few useful cases: %d with a run, %d with several", found, several)
	}
}

// In a flooded log, one match stands for lines that are hours apart. It must not count as its own recurrence.
func TestCandidates_FoldedRunIsNotItsOwnRecurrence(t *testing.T) {
	at := func(minutes int) time.Time {
		return time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC).Add(time.Duration(minutes) * time.Minute)
	}
	folded := &event.Match{Signature: "s", At: at(0), LastAt: at(300), Line: 1}
	next := &event.Match{Signature: "s", At: at(5), LastAt: at(5), Line: 2}
	clause := &rules.Clause{See: []string{"s"}, Within: rules.Window{Of: "one", From: rules.Span{Duration: 2 * time.Minute}, To: rules.Span{Duration: 20 * time.Minute}}}
	s := newSolver(NewLogs(&rules.Set{}, Input{Matches: []*event.Match{folded, next}}))
	a := &Solution{named: bindings[*event.Match]{{"one", folded}}}
	if got := s.candidates(clause, clause.See, a); len(got) != 1 || got[0] != next {
		t.Errorf("%v", got)
	}
}

func TestDenseRuns_LinesFoldedOverADayAreNotABurst(t *testing.T) {
	clause, start := &rules.Clause{Times: 20, In: rules.Span{Duration: 10 * time.Minute}}, time.Unix(1e9, 0)
	for span, want := range map[time.Duration]int{time.Minute: 1, 24 * time.Hour: 0} {
		m := &event.Match{At: start, LastAt: start.Add(span), Count: 100}
		for i := range 99 {
			m.Repeats = append(m.Repeats, event.Repeat{After: span * time.Duration(i+1) / 99, Count: 1})
		}
		if got := len(denseRuns([]*event.Match{m}, clause)); got != want {
			t.Errorf("100 lines in %v: %d runs, want %d", span, got, want)
		}
	}
}
