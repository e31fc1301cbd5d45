package solve

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/rules"
)

// A PriorFinding is a finding from an earlier report, to be checked against later logs.
type PriorFinding struct {
	ID       string
	Nodes    []string          // the affected nodes
	Since    time.Time         // only later lines can show recovery
	Mentions func(string) bool // reports whether the report mentions a node, address or ID
}

// FindRecoveryEvidence returns the lines that show that an earlier finding is resolved, in order. A condition that
// refers to the earlier log, such as the same peer, holds if the earlier report mentions the value.
func FindRecoveryEvidence(set *rules.Set, in *Input, finding PriorFinding) (lines []*event.Match) {
	sv := newSolver(NewLogs(set, *in))
	clauses := recoveryClauses(set, finding.ID)
	for i := range clauses {
		clause := clauses[i]
		referenceTerms := rules.Terms{}
		clause.Where = slices.DeleteFunc(slices.Clone(clause.Where), func(t rules.Term) bool {
			hasReference := strings.ContainsAny(t.Value, "${")
			if hasReference {
				referenceTerms = append(referenceTerms, t)
			}
			return hasReference
		})
		for _, m := range sv.candidates(&clause, clause.See, &Solution{}) {
			followsFinding := m.At.After(finding.Since) && (clause.At == "" || slices.Contains(finding.Nodes, m.Node))
			isUnmentioned := func(t rules.Term) bool { return !finding.Mentions(m.Capture(t.Name)) }
			if followsFinding && !slices.ContainsFunc(referenceTerms, isUnmentioned) {
				lines = append(lines, m)
			}
		}
	}
	slices.SortStableFunc(lines, event.ByTime)
	return lines
}

// recoveryClauses returns the clauses that show that a finding is resolved: the resolved-by clauses of a diagnosis, or
// the success lines of a signature.
func recoveryClauses(s *rules.Set, id string) []rules.Clause {
	if dg := s.Diagnosis(id); dg != nil {
		return dg.ResolvedBy
	}
	if sig := s.Signature(id); sig != nil && len(s.Successes(sig)) > 0 {
		clause := rules.Clause{See: s.Successes(sig), At: "node"}
		if op := s.Operation(sig.Operation); op != nil && op.Subject != "" {
			named, unnamed := clause, clause
			named.Where = rules.Terms{{Name: op.Subject, Value: "$" + op.Subject}}
			unnamed.Where = rules.Terms{{Name: op.Subject}}
			return []rules.Clause{named, unnamed}
		}
		return bySubject(s, sig, clause)
	}
	return nil
}

// bySubject divides the clause for the successes of sig. One of its own that names the whole subject of a retry counts
// only for a subject that the finding mentions.
func bySubject(s *rules.Set, sig *rules.Signature, all rules.Clause) []rules.Clause {
	retry := s.RetrySettings(sig)
	if retry == nil || len(retry.Subject) == 0 {
		return []rules.Clause{all}
	}

	namesSubject := func(id string) bool {
		return slices.Contains(retry.Success, id) && generic.Every(retry.Subject, func(name string) bool {
			return slices.ContainsFunc(s.Signature(id).Capture, func(c rules.Capture) bool { return c.Name == name })
		})
	}
	named, others := all, all
	named.See = generic.Filter(all.See, namesSubject)
	others.See = slices.DeleteFunc(slices.Clone(all.See), namesSubject)
	for _, name := range retry.Subject {
		named.Where = append(named.Where, rules.Term{Name: name, Value: "$" + name})
	}
	return []rules.Clause{named, others}
}
