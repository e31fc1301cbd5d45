package describe

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/decide/finding"
	"zlog/internal/diagnosis"
	"zlog/internal/inventory"
	"zlog/rules"
)

// impactStatement says which services and clients an incident affects, or that dials kept working.
func impactStatement(inc *finding.Incident, impact *diagnosis.Impact) string {
	past := inc.Status == diagnosis.Resolved
	tense := func(now, then string) string { return map[bool]string{false: now, true: then}[past] }
	var sentences []string
	dialed := slices.ContainsFunc(inc.Members, func(f *finding.Failure) bool { return f.OnDemand })
	switch services := withKinds(inc.Services); {
	case services != "" && dialed:
		sentences = append(sentences, "Dials to "+services+tense(" fail.", " failed."))
	case services != "":
		sentences = append(sentences, "Access to "+services+tense(" is affected.", " was affected."))
	}
	for _, f := range inc.Members[1:] {
		op := f.Of.Scope.Rules.Operation(f.Of.Operation())
		if clients := inc.Observers(rules.APILayer).OfKind(inventory.Tunneler); f.Observers.Meets(clients) &&
			f.Layer == rules.APILayer && op != nil && len(f.Of.Scope.Nodes) > 1 && !f.Vague {
			failure := op.Failure
			if past {
				failure = strings.Replace(failure, "cannot ", "could not ", 1)
			}
			if len(clients) == 1 || !strings.Contains(failure, " its ") {
				sentences = append(sentences, listNames(clients.Names())+" "+failure+".")
				break
			}
		}
	}
	if impact.Redundant {
		sentences = append(sentences, "Every dial in the logs succeeded in the meantime.")
	}
	return strings.Join(sentences, " ")
}

// addCriticalConsequences puts the critical consequences of a finding on the first screen, as part of its impact.
func addCriticalConsequences(
	d *diagnosis.Diagnosis, c *finding.Candidate, found []*finding.Candidate, all []diagnosis.Diagnosis,
) {
	for i, effect := range found {
		origin := effect.Origin
		for depth := 0; origin != nil && origin != c && depth < len(found); depth++ {
			origin = origin.Origin
		}
		e := &all[i]
		if origin != c || effect.Kind != finding.Rule || !effect.IsProblem() ||
			effect.Rule.Severity != diagnosis.Critical ||
			e.Status == diagnosis.Resolved && d.Status != diagnosis.Resolved || e.Headline == "" ||
			c.Rule != nil && slices.Contains(c.Rule.Implies, effect.ID) {
			continue
		}
		impact := *cmp.Or(d.Impact, &diagnosis.Impact{})
		impact.Statement, d.Impact = strings.TrimSpace(e.Headline+". "+impact.Statement), &impact
	}
}
