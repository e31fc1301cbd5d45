package rules

import (
	"slices"

	"zlog/internal/diagnosis"
)

// SeverityOf returns the severity of a signature. A saved history may name one that is no longer in the rules.
func (s *Set) SeverityOf(signature string) diagnosis.Severity {
	if sig := s.Signature(signature); sig != nil {
		return sig.Severity
	}
	return diagnosis.Error
}

// IsOnlyCounted reports whether no decision depends on when the lines of a signature were logged: it is no finding,
// cannot explain one, and no rule requires it. A finding may still quote them.
func (s *Set) IsOnlyCounted(signature string) bool {
	sig := s.byID[signature]
	return sig != nil && !sig.IsFinding() && (sig.Severity == diagnosis.Info || sig.Operation == "") &&
		sig.Effect == "" && !s.required()[signature]
}

// requiredSignatures returns the signatures that a diagnosis, a recovery or a harmless condition depends on.
func (s *Set) requiredSignatures() map[string]bool {
	required := map[string]bool{}
	add := func(lists ...[]string) {
		for _, id := range slices.Concat(lists...) {
			required[id] = true
		}
	}
	for _, d := range s.Diagnoses {
		steps := slices.Clone(d.ResolvedBy)
		for i := range d.When {
			steps = append(steps, d.When[i].Steps...)
		}
		for i := range steps {
			add(steps[i].See, steps[i].Maybe, steps[i].Absent)
		}
	}
	for _, op := range s.operations {
		add(op.Success)
	}
	for _, sig := range s.Signatures {
		if r := s.RetrySettings(sig); r != nil {
			add(r.Success)
		}
		for _, c := range s.HarmlessConditions(sig) {
			add(c.Then, c.After, c.Without)
		}
	}
	return required
}
