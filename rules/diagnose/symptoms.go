package diagnose

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/rules"
)

// Symptoms returns, for each signature, a description of the matches that may be symptoms of a fault although they
// are no finding by themselves. Of several matches on one line, the most specific describes it.
//
// A match is left out if its signature is always harmless, or can only have been dismissed on positive evidence such
// as a success line.
func Symptoms(set *rules.Set, matches []*event.Match) []diagnosis.Diagnosis {
	s := engine{set}
	premises := s.faultRolesBySignature()
	best := map[lineKey]*event.Match{}
	for _, m := range matches {
		sig := s.Signature(m.Signature)
		if sig == nil || sig.Bug != nil || !s.isSymptom(sig, m, premises) {
			continue
		}
		if other := best[lineOf(m)]; other == nil || sig.Specificity() > s.Signature(other.Signature).Specificity() {
			best[lineOf(m)] = m
		}
	}
	bySignature := map[string][]*event.Match{}
	for _, m := range matches {
		if best[lineOf(m)] == m {
			bySignature[m.Signature] = append(bySignature[m.Signature], m)
		}
	}
	var symptoms []diagnosis.Diagnosis
	for _, id := range sortedKeys(bySignature) {
		d := s.describeSymptom(s.Signature(id), bySignature[id])
		if p := premises[id]; p.required {
			d.Cause = strings.TrimSpace(d.Cause + " It is also a symptom of " + p.fault.ID + ".")
		}
		symptoms = append(symptoms, d)
	}
	slices.SortStableFunc(symptoms, func(a, b diagnosis.Diagnosis) int {
		return cmp.Or(
			cmp.Compare(premises[b.ID].weight(), premises[a.ID].weight()),
			cmp.Compare(b.Severity.Rank(), a.Severity.Rank()),
			a.First.Compare(b.First.Time))
	})
	return symptoms
}

func (s engine) isSymptom(sig *rules.Signature, m *event.Match, premises map[string]signatureRole) bool {
	_, isPremise := premises[sig.ID]
	switch {
	case m.Level != event.LevelUnknown && m.Level < event.LevelWarning:
		return false
	case sig.Severity == diagnosis.Info:
		return isPremise && m.Level != event.LevelUnknown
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
func (p signatureRole) weight() int {
	if !p.required {
		return -1
	}
	return p.fault.Severity.Rank()
}

// faultRolesBySignature returns the most significant role of each signature that the diagnosis of some fault uses.
func (s engine) faultRolesBySignature() map[string]signatureRole {
	premises := map[string]signatureRole{}
	add := func(ids []string, p signatureRole) {
		for _, id := range ids {
			if old, ok := premises[id]; !ok || p.weight() > old.weight() {
				premises[id] = p
			}
		}
	}
	for _, dg := range s.Diagnoses {
		if dg.Kind == "transient" || dg.Severity == diagnosis.Info {
			continue
		}
		add(dg.Evidence, signatureRole{fault: dg})
		for i := range dg.When {
			for j := range dg.When[i].Steps {
				add(dg.When[i].Steps[j].See, signatureRole{fault: dg, required: true})
			}
		}
	}
	return premises
}

// describeSymptom returns what the matches of one signature mean. Cause says when they are harmless.
func (s engine) describeSymptom(sig *rules.Signature, matches []*event.Match) diagnosis.Diagnosis {
	first, last := matches[0], matches[len(matches)-1]
	meaning := s.Describe(sig, nil, rules.LineContext{Text: last.Text}, last.Capture)
	d := diagnosis.Diagnosis{
		ID:          sig.ID,
		Title:       meaning.Title,
		Summary:     meaning.Summary,
		Cause:       sig.HarmlessNote,
		Role:        diagnosis.Contributing,
		Severity:    sig.Severity,
		Confidence:  diagnosis.Possible,
		Status:      diagnosis.UnknownStatus,
		First:       diagnosis.Time{Time: first.At},
		Last:        diagnosis.Time{Time: last.LastAt},
		Evidence:    s.buildEvidence(matches),
		References:  append([]string{}, sig.References...),
		Remediation: []diagnosis.Step{},
		Confirm:     []diagnosis.Confirm{},
		Rivals:      []diagnosis.AlternativeCause{},
		Explains:    []string{},
	}
	nodes := map[string]bool{}
	for _, m := range matches {
		d.Count += m.Count
		nodes[m.Node] = true
	}
	d.Nodes = sortedKeys(nodes)
	for _, c := range meaning.Causes {
		if c.Check != "" {
			d.Rivals = append(d.Rivals, diagnosis.AlternativeCause{Cause: c.Cause, Tell: c.Check})
		}
	}
	return d
}
