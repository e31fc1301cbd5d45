package rules

import (
	"slices"

	"zlog/internal/data/diagnosis"
)

// A usage says how other rules use the lines of a signature.
type usage struct {
	inStep   bool     // a diagnosis requires them
	timed    bool     // their times end or excuse a failure
	subjects []string // the captures by which they are compared with other lines

	awaitedBy []string // the signatures whose lines are harmless or not, depending on a later one of these
	awaitedAs []string // the captures by which only those compare them
}

// IsOnlyCounted reports whether no decision depends on when the lines of a signature were logged. A finding may still
// quote them.
func (s *Set) IsOnlyCounted(signature string) bool {
	return s.IsOnlyTimed(signature) && !s.IsSuccess(signature)
}

// IsOnlyTimed reports whether decisions need no more than the times of a signature's lines: it is no finding, cannot
// explain one, and no diagnosis requires it.
func (s *Set) IsOnlyTimed(signature string) bool {
	sig := s.byID[signature]
	if sig == nil || sig.IsFinding() {
		return false
	}

	failsOperation := sig.Operation != "" && sig.Severity != diagnosis.Info
	canExplain := failsOperation || sig.Effect != ""
	return !canExplain && !s.usages()[signature].inStep
}

// IsSuccess reports whether the lines of a signature end or excuse the failures of another.
func (s *Set) IsSuccess(signature string) bool { return s.usages()[signature].timed }

// IsSubject reports whether a capture of a signature identifies what failed or recovered.
func (s *Set) IsSubject(signature, capture string) bool {
	u := s.usages()[signature]
	return slices.Contains(u.subjects, capture) || slices.Contains(u.awaitedAs, capture)
}

// AwaitedBy returns the signatures after whose lines a subject of another signature matters, or nil if it always does.
func (s *Set) AwaitedBy(signature, capture string) []string {
	if u := s.usages()[signature]; !slices.Contains(u.subjects, capture) {
		return u.awaitedBy
	}
	return nil
}

// Successes returns the signatures whose lines end a failure of sig.
func (s *Set) Successes(sig *Signature) []string {
	var ids []string
	if op := s.Operation(sig.Operation); op != nil {
		ids = op.Success
	}
	if r := s.RetrySettings(sig); r != nil {
		return slices.Concat(ids, r.Success)
	}
	return ids
}

// IsFollowedBySuccess reports whether a program carries on after a failure of sig, and logs a success all the same.
func (s *Set) IsFollowedBySuccess(sig *Signature) bool {
	return slices.ContainsFunc(s.Successes(sig), func(id string) bool {
		return s.byID[id] != nil && slices.Contains(s.byID[id].Despite, sig.ID)
	})
}

func (s *Set) findUsages() map[string]usage {
	all := map[string]usage{}
	union := func(a, b []string) []string { return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b)))) }
	add := func(more usage, lists ...[]string) {
		for _, id := range slices.Concat(lists...) {
			u := all[id]
			all[id] = usage{
				u.inStep || more.inStep, u.timed || more.timed, union(u.subjects, more.subjects),
				union(u.awaitedBy, more.awaitedBy), union(u.awaitedAs, more.awaitedAs),
			}
		}
	}

	for _, d := range s.Diagnoses {
		clauses := slices.Clone(d.ResolvedBy)
		for i := range d.When {
			clauses = append(clauses, d.When[i].Clauses...)
		}
		for i := range clauses {
			add(usage{inStep: true}, clauses[i].See, clauses[i].Maybe, clauses[i].Absent)
		}
	}

	for _, op := range s.operations {
		add(usage{timed: true}, op.Success)
		if op.Subject != "" {
			add(usage{inStep: true, subjects: []string{op.Subject}}, op.Success, op.NamedBy)
		}
	}

	for _, sig := range s.Signatures {
		var subjects, others, later []string
		if r := s.RetrySettings(sig); r != nil {
			subjects, others = r.Subject, r.Success
		}
		for _, c := range s.HarmlessConditions(sig) {
			subjects = slices.Concat(subjects, c.Same)
			others = slices.Concat(others, c.After)
			later = slices.Concat(later, c.Then, c.Without)
		}
		if len(subjects)+len(others)+len(later) > 0 {
			add(usage{subjects: subjects}, []string{sig.ID})
			add(usage{timed: true, subjects: subjects}, others, s.Successes(sig))
			add(usage{timed: true, awaitedBy: []string{sig.ID}, awaitedAs: subjects}, later)
		}
	}
	return all
}

// EndsWithProcess reports whether the lines of sig are about the state of one process, so that a later process that
// runs well ends them. Stored data outlives the process.
func (s *Set) EndsWithProcess(sig *Signature) bool {
	return s.LayerOf(sig) == diagnosis.ProcessLayer && sig.Category != "storage"
}

// MayRelay reports whether the error in a line of sig may come from another host, as that of a dial may from any hop.
func (s *Set) MayRelay(sig *Signature) bool {
	return s.LayerOf(sig) == diagnosis.DialLayer && (sig.Operation == "" || s.IsOnDemand(sig.Operation))
}

// IsOwnConnection reports whether sig is about a connection that its node keeps up, to a controller or to a router.
// Whoever listens also logs the failures of strangers.
func (s *Set) IsOwnConnection(sig *Signature) bool {
	switch s.LayerOf(sig) {
	case diagnosis.ControlLayer, diagnosis.APILayer, diagnosis.LinkLayer:
	case diagnosis.EdgeLayer:
		if sig.Program == string(diagnosis.Router) {
			return false
		}
	default:
		return false
	}
	return sig.Operation != "" && sig.Program != string(diagnosis.Controller) && !s.IsOnDemand(sig.Operation)
}

// IsAboutRaft reports whether an ID is that of a signature whose lines only a clustered controller logs. Some
// errors of the mesh are also logged for routers, and have no effect on a cluster's history.
func (s *Set) IsAboutRaft(id string) bool {
	sig := s.Signature(id)
	if sig == nil {
		return false
	}
	return sig.Category == "raft" || sig.Category == "mesh" && sig.Effect != ""
}

// MayBeAboutRaft is like IsAboutRaft, but includes the errors that are also logged for routers.
func (s *Set) MayBeAboutRaft(id string) bool {
	sig := s.Signature(id)
	return sig != nil && (sig.Category == "raft" || sig.Category == "mesh")
}

// HasBuiltinSteps reports whether the rule with an ID is built in, and no user has replaced its steps.
func (s *Set) HasBuiltinSteps(id string) bool {
	isInPack := s.isInPack(id)
	if dg := s.diagByID[id]; dg != nil {
		isInPack = s.builtin[dg.files[0]]
	}
	return isInPack && !slices.Contains(s.overridden[id], "remedy") && !slices.Contains(s.overridden[id], "steps")
}
