package candidates

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// Doubts returns, for each signature in an excerpt, the lines that may be symptoms of a fault although they are no
// finding by themselves, the most suggestive first. Of several matches on one line, the most specific describes it.
//
// A match is left out if its signature is always harmless, or can only have been dismissed on positive evidence such
// as a success line.
func Doubts(s *finding.Scope) []*finding.Candidate {
	if s.Excerpt == nil {
		return nil
	}

	premises := faultRolesBySignature(s)
	best := map[event.Position]*rules.Signature{}
	for _, m := range s.Matches {
		sig := s.Rules.Signature(m.Signature)
		if sig == nil || sig.Bug != nil || !isSymptom(s.Rules, sig, m, premises) || followsRemoval(s, sig, m) {
			continue
		}
		if other := best[m.Position()]; other == nil || sig.Specificity() > other.Specificity() {
			best[m.Position()] = sig
		}
	}

	var all []*finding.Candidate
	for _, id := range s.IDs() {
		c := newCandidate(s, finding.Doubt, id)
		c.Signature = s.Signature(id)
		c.Lines = slices.DeleteFunc(slices.Clone(s.Of(id)), func(m *event.Match) bool {
			return c.Signature == nil || best[m.Position()] != s.Rules.Signature(id)
		})
		if premises[id].required {
			c.Rule = premises[id].fault
		}
		if len(c.Lines) > 0 {
			all = append(all, c)
		}
	}

	slices.SortStableFunc(all, func(a, b *finding.Candidate) int {
		return cmp.Or(
			cmp.Compare(premises[b.ID].weight(), premises[a.ID].weight()),
			cmp.Compare(b.Signature.Severity.Rank(), a.Signature.Severity.Rank()),
			a.Lines[0].At.Compare(b.Lines[0].At))
	})
	return all
}

// followsRemoval reports whether m only shows that a removed controller has lost its leader or its routers.
func followsRemoval(s *finding.Scope, sig *rules.Signature, m *event.Match) bool {
	layer := s.Rules.LayerOf(sig)
	return (layer == diagnosis.RaftLayer || layer == diagnosis.ControlLayer) && s.History.IsLeaving(m.Node, m.At)
}

func isSymptom(s *rules.Set, sig *rules.Signature, m *event.Match, premises map[string]signatureRole) bool {
	_, isPremise := premises[sig.ID]
	switch {
	case m.Level != event.LevelUnknown && m.Level < event.LevelWarning:
		return false
	case sig.Severity == diagnosis.Info:
		// A diagnosis may use an orderly stop only to tell how long a process ran.
		return isPremise && m.Level != event.LevelUnknown && len(sig.Harmless) == 0 && !m.InShutdown
	case sig.IsFinding() && !isPremise:
		return slices.ContainsFunc(s.HarmlessConditions(sig), func(c rules.HarmlessCondition) bool {
			return c.Times > 0 && c.In.Duration == 0 || len(c.Without) > 0
		})
	}
	return true
}

// A signatureRole is the role of a signature in the diagnosis of a fault: the diagnosis either requires the signature's
// lines or only accounts for them.
type signatureRole struct {
	fault    *rules.Diagnosis
	required bool // the diagnosis depends on the signature, rather than only accounting for it
}

// weight orders premises by how much their lines suggest a serious fault.
func (r signatureRole) weight() int {
	if !r.required {
		return -1
	}
	return r.fault.Severity.Rank()
}

// faultRolesBySignature returns the most significant role of each signature that the diagnosis of some fault uses.
func faultRolesBySignature(s *finding.Scope) map[string]signatureRole {
	premises := map[string]signatureRole{}
	add := func(ids []string, p signatureRole) {
		for _, id := range ids {
			if old, ok := premises[id]; !ok || p.weight() > old.weight() {
				premises[id] = p
			}
		}
	}

	for _, dg := range s.Rules.Diagnoses {
		if dg.Kind == "transient" || dg.Severity == diagnosis.Info || lacksCauseOfRetries(s, dg) {
			continue
		}

		add(dg.Evidence, signatureRole{fault: dg})
		for i := range dg.When {
			for j := range dg.When[i].Clauses {
				add(dg.When[i].Clauses[j].See, signatureRole{fault: dg, required: true})
			}
		}
	}
	return premises
}

// lacksCauseOfRetries reports whether a diagnosis explains failed retries by an earlier line, which the logs lack. The
// failures alone then say nothing about it.
func lacksCauseOfRetries(s *finding.Scope, dg *rules.Diagnosis) bool {
	isLogged := func(id string) bool { return len(s.Of(id)) > 0 }
	mayHold := func(v rules.Variant) bool {
		return len(v.Clauses) < 2 || slices.ContainsFunc(v.Clauses[0].See, isLogged)
	}
	return dg.Retried != nil && !slices.ContainsFunc(dg.When, mayHold)
}
