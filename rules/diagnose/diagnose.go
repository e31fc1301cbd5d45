// Package diagnose correlates the matches of signatures into diagnoses.
//
// Run works in four stages:
//
//  1. The solver finds the matches and facts that satisfy each diagnosis rule (solve.go), and assembles them into
//     diagnoses (assemble.go).
//  2. Lines that no diagnosis explains become findings of their own (finding.go), unless they are harmless
//     (harmless.go).
//  3. Episodes determine when each problem started and whether it is over (episode.go, retry.go).
//  4. Findings are ranked and linked into incidents, with the cause first (ordering.go, incident.go).
//
// The package does not read files, parse logs or consult the clock.
package diagnose

import (
	"cmp"
	"maps"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/panics"
	"zlog/rules"
)

// An engine evaluates the rules of a set. It has no state of its own; that of one run is in a solver.
type engine struct{ *rules.Set }

// Result is the outcome of Run.
type Result struct {
	Diagnoses     []diagnosis.Diagnosis
	Signatures    []diagnosis.Signature
	NotAssessable []diagnosis.Unassessed
	Interruptions *diagnosis.Interruptions // nil if there were none
}

// Run returns every diagnosis that the input supports, with its role assigned, in report order.
func Run(set *rules.Set, c *Input) Result {
	s := engine{set}
	sv := newSolver(c, s.variantCount())
	var f Result
	evals := s.evaluateAll(sv)
	sv.suppress(evals)
	found := map[string]*diagnosis.Diagnosis{}
	for _, a := range evals {
		if len(a.subjects) > 0 {
			found[a.dg.ID] = s.assemble(sv, a)
		}
	}
	s.linkConsequences(found)
	ds, findings, brief := s.signatureFindings(sv, found)
	brief = slices.DeleteFunc(brief, func(e episode) bool { return maxTime(e.last, e.until).Before(c.Since) })
	f.Diagnoses, f.Interruptions = ds, summarizeInterruptions(brief)
	for _, id := range sortedKeys(found) {
		f.Diagnoses = append(f.Diagnoses, *found[id])
	}
	diagnosis.Rank(f.Diagnoses)
	s.linkIncidents(f.Diagnoses, findings)
	diagnosis.Rank(f.Diagnoses)
	if len(f.Diagnoses) > 0 && f.Diagnoses[0].Role == diagnosis.Contributing {
		f.Diagnoses[0].Role = diagnosis.RootCause
	}
	for _, a := range evals {
		if len(a.missing) > 0 {
			f.NotAssessable = append(f.NotAssessable,
				diagnosis.Unassessed{ID: a.dg.ID, Reason: strings.Join(a.missing, "; ")})
		}
	}
	slices.SortFunc(f.NotAssessable, func(a, b diagnosis.Unassessed) int { return cmp.Compare(a.ID, b.ID) })
	f.Signatures = s.summarizeSignatures(sv, found)
	return f
}

// An evaluation is the result of evaluating one diagnosis rule.
type evaluation struct {
	dg       *rules.Diagnosis
	subjects []*subject // empty if no variant holds
	missing  []string   // why the rule could not be assessed, if no variant holds
}

// solutions returns the solutions of all subjects, ordered by variant.
func (a *evaluation) solutions() []*solution {
	var out []*solution
	for _, p := range a.subjects {
		out = append(out, p.sols...)
	}
	order := map[*rules.Variant]int{}
	for i := range a.dg.When {
		order[&a.dg.When[i]] = i
	}
	slices.SortStableFunc(out, func(a, b *solution) int { return order[a.variant] - order[b.variant] })
	return out
}

// occurrences returns the occurrences of each subject.
func (a *evaluation) occurrences() [][]diagnosis.Occurrence {
	out := make([][]diagnosis.Occurrence, len(a.subjects))
	for i, p := range a.subjects {
		out[i] = p.occurrences(a.dg)
	}
	return out
}

// recoveryMatch returns the line that ended an occurrence, or nil if none did.
func (a *evaluation) recoveryMatch(o diagnosis.Occurrence) *event.Match {
	for _, p := range a.subjects {
		for _, m := range p.recoveries {
			if !o.Until.IsZero() && m.At.Equal(o.Until.Time) {
				return m
			}
		}
	}
	return nil
}

// relatedGap is the longest time between two diagnoses for one to explain or suppress the other.
const relatedGap = 10 * time.Minute

// suppress removes the solutions that another diagnosis suppresses at the same time on the same nodes. Their lines are
// attributed to that diagnosis.
func (s *solver) suppress(evals []*evaluation) {
	byID, when := map[string]*evaluation{}, map[string]*diagnosis.Diagnosis{}
	for _, a := range evals {
		byID[a.dg.ID] = a
	}
	found := func(id string) bool { return byID[id] != nil && len(byID[id].subjects) > 0 }
	for _, a := range evals {
		if found(a.dg.ID) && slices.ContainsFunc(a.dg.Suppresses, found) {
			when[a.dg.ID] = &diagnosis.Diagnosis{}
			when[a.dg.ID].SetOccurrences(a.occurrences()...)
		}
	}
	for _, a := range evals {
		if d := when[a.dg.ID]; d != nil && len(a.subjects) > 0 {
			nodes := s.involvedNodes(a)
			isAbsent := func(id string) bool { return !found(id) }
			for _, id := range slices.DeleteFunc(slices.Clone(a.dg.Suppresses), isAbsent) {
				s.markExplained(d, byID[id].removeSolutions(d.Occurrences, nodes))
			}
		}
	}
}

// involvedNodes returns the nodes that logged, or are named in, the lines of a diagnosis. A diagnosis can suppress
// others only on these nodes.
func (s *solver) involvedNodes(a *evaluation) map[string]bool {
	out := map[string]bool{}
	for _, sol := range a.solutions() {
		for _, n := range sol.nodes {
			out[n.value] = true
		}
		for _, m := range sol.evidence {
			out[m.Node] = true
			for _, k := range []string{"peer", "address", "member", "leader"} {
				if s.input.NodeName != nil && m.Capture(k) != "" {
					out[s.input.NodeName(m.Capture(k))] = true
				}
			}
		}
	}
	ids := map[string]bool{}
	for name := range out {
		if id := s.nodes[name].ID; id != "" {
			ids[id] = true
		}
	}
	for i := range s.input.Nodes { // two processes with the same ID are one controller
		if ids[s.input.Nodes[i].ID] {
			out[s.input.Nodes[i].Name] = true
		}
	}
	return out
}

// loggedByAnyNode reports whether one of the nodes logged a line of the solution, or the solution has no lines.
func (a *solution) loggedByAnyNode(nodes map[string]bool) bool {
	return len(a.evidence) == 0 || slices.ContainsFunc(a.evidence, func(m *event.Match) bool { return nodes[m.Node] })
}

// removeSolutions removes the solutions at the given times on the given nodes, and returns their lines.
func (a *evaluation) removeSolutions(times []diagnosis.Occurrence, nodes map[string]bool) (gone []*event.Match) {
	for _, p := range a.subjects {
		p.sols = slices.DeleteFunc(p.sols, func(a *solution) bool {
			from, to := a.span()
			hidden := a.loggedByAnyNode(nodes) &&
				(len(times) == 0 || from.IsZero() || slices.ContainsFunc(times, func(o diagnosis.Occurrence) bool {
					return o.Overlaps(from.Add(-relatedGap), to.Add(relatedGap))
				}))
			for _, m := range a.evidence {
				if hidden {
					gone = append(gone, underlyingLogMatches(m)...)
				}
			}
			return hidden
		})
	}
	a.subjects = slices.DeleteFunc(a.subjects, func(p *subject) bool { return len(p.sols) == 0 })
	return gone
}

// linkConsequences makes a diagnosis the consequence of another that explains it and covers all of its occurrences.
func (s engine) linkConsequences(found map[string]*diagnosis.Diagnosis) {
	for _, dg := range s.Diagnoses {
		d := found[dg.ID]
		if d == nil || d.Role == diagnosis.Transient && dg.Retried != nil {
			continue
		}
		for _, id := range dg.Explains {
			e := found[id]
			if e == nil || !coversOccurrences(d, e) {
				continue
			}
			d.Explains = append(d.Explains, id)
			if e.Role == diagnosis.RootCause || e.Role == diagnosis.Contributing {
				e.Role = diagnosis.Consequence
			}
			if e.ExplainedBy == "" {
				e.ExplainedBy = dg.ID
			}
		}
	}
}

// coversOccurrences reports whether every occurrence of e is within relatedGap of an occurrence of d.
func coversOccurrences(d, e *diagnosis.Diagnosis) bool {
	return len(d.Occurrences) == 0 || !slices.ContainsFunc(e.Occurrences, func(o diagnosis.Occurrence) bool {
		return !slices.ContainsFunc(d.Occurrences, func(by diagnosis.Occurrence) bool {
			return by.Overlaps(o.From.Add(-relatedGap), o.End().Add(relatedGap))
		})
	})
}

// variantCount returns the total number of variants of all diagnoses.
func (s engine) variantCount() int {
	n := 0
	for _, dg := range s.Diagnoses {
		n += len(dg.When)
	}
	return n
}

// evaluateAll evaluates every diagnosis rule. The rules are independent, so it does so in parallel.
func (s engine) evaluateAll(sv *solver) []*evaluation {
	out := make([]*evaluation, len(s.Diagnoses))
	var taken atomic.Int64
	work := func(sv *solver) {
		for i := int(taken.Add(1)) - 1; i < len(out); i = int(taken.Add(1)) - 1 {
			out[i] = s.evaluate(sv, s.Diagnoses[i])
		}
	}
	var others panics.Group
	for range min(runtime.GOMAXPROCS(0), maxSolvers) - 1 {
		others.Go(func() { work(sv.fork()) })
	}
	work(sv)
	others.Wait()
	return out
}

// maxSolvers limits the goroutines of evaluateAll. A few rules take most of the time, so more would not help.
const maxSolvers = 4

func (s engine) evaluate(sv *solver, dg *rules.Diagnosis) *evaluation {
	out := &evaluation{dg: dg}
	var sols []*solution
	missing := map[string]bool{}
	for i := range dg.When {
		got, why := sv.solve(&dg.When[i])
		sols = append(sols, got...)
		if len(got) == 0 {
			for _, w := range why {
				missing[w] = true
			}
		}
	}
	if len(sols) == 0 {
		out.missing = sortedKeys(missing)
		return out
	}
	out.subjects = sv.groupBySubject(dg, sols)
	return out
}

// sortedKeys returns the keys of m in order. The result is never nil, so that it encodes as a JSON array.
func sortedKeys[V any](m map[string]V) []string {
	keys := slices.AppendSeq(make([]string, 0, len(m)), maps.Keys(m))
	slices.Sort(keys)
	return keys
}
