package rules

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// UnappliedOverrides returns a warning for each override of a rule some of whose findings another rule now reports. The
// override cannot follow them, because its placeholders and conditions are those of the former rule.
func (s *Set) UnappliedOverrides() ValidationErrors {
	return s.unappliedOverrides(func(Move) bool { return true })
}

// UnappliedOverridesIn returns those of UnappliedOverrides that would have changed one of the findings.
func (s *Set) UnappliedOverridesIn(findings []diagnosis.Diagnosis) ValidationErrors {
	return s.unappliedOverrides(func(mv Move) bool {
		return slices.ContainsFunc(findings, func(d diagnosis.Diagnosis) bool {
			return d.ID == mv.To && slices.Contains(slices.Concat(d.LineIDs...), mv.From)
		})
	})
}

func (s *Set) unappliedOverrides(matters func(Move) bool) (warnings ValidationErrors) {
	warned := map[[2]string]bool{}
	for _, mv := range s.moves {
		isSplit := mv.Was == "" && s.diagByID[mv.From] != nil
		keys := generic.Filter([]string{"remedy", "steps", "severity"}, func(key string) bool {
			return slices.Contains(s.overridden[mv.From], key) && (key != "severity" || !isSplit)
		})
		isNoticed := len(s.overridden[mv.To]) > 0
		if mv.Was != wasCause && !isSplit || len(keys) == 0 || isNoticed || !matters(mv) {
			continue
		}
		pair := [2]string{mv.From, mv.To}
		if warned[pair] { // a pair of rules can have several moves
			continue
		}
		warned[pair] = true

		var at position
		if dg := s.diagByID[mv.From]; dg != nil {
			at = dg.pos
		} else if sig := s.Signature(mv.From); sig != nil {
			at = sig.pos
		}
		warnings.add(at, mv.From, "this override of %s does not apply to the findings that are now reported as %s; "+
			"override that rule too", textutil.And(keys), mv.To)
	}
	return warnings
}
