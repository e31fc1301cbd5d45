package rules

import (
	"maps"
	"path"
	"slices"
	"strings"
)

// CurrentIDs returns the current IDs for a signature ID that may come from an earlier version. A signature that was
// split has several. Any other ID is returned unchanged.
func (s *Set) CurrentIDs(id string) []string {
	if s.byID[id] != nil || strings.HasPrefix(id, "fact:") {
		return []string{id}
	}

	var out []string
	for current, sig := range s.byID {
		if slices.Contains(sig.Aliases, id) {
			out = append(out, current)
		}
	}
	if out == nil {
		return []string{id}
	}

	slices.Sort(out)
	return out
}

// CurrentPatterns returns what an ID or a pattern from a filter or a stored file stands for: itself if it matches a
// rule, or else the signatures that were renamed from the IDs that it matches. It returns nil if there are none.
func (s *Set) CurrentPatterns(pattern string) (renamed []string) {
	isDefined := s.byID[pattern] != nil || s.diagByID[pattern] != nil
	if isDefined || strings.HasPrefix(pattern, strings.TrimSuffix(UnmatchedPrefix, "-")) {
		return []string{pattern}
	}

	matches := func(id string) bool {
		ok, _ := path.Match(pattern, id)
		return ok
	}
	ids := slices.AppendSeq(slices.Collect(maps.Keys(s.byID)), maps.Keys(s.diagByID))
	for _, fault := range s.FaultTexts() {
		ids = append(ids, fault.Label())
	}
	if slices.ContainsFunc(ids, matches) {
		return []string{pattern}
	}

	for id, sig := range s.byID {
		if slices.ContainsFunc(sig.Aliases, matches) {
			renamed = append(renamed, id)
		}
	}
	slices.Sort(renamed)
	return renamed
}

// resolveAliases replaces former IDs in references between rules with the current ones.
func (s *Set) resolveAliases() {
	update := func(ids *[]string) {
		if slices.ContainsFunc(*ids, func(id string) bool { return s.CurrentIDs(id)[0] != id }) {
			var out []string
			for _, id := range *ids {
				out = append(out, s.CurrentIDs(id)...)
			}
			*ids = slices.Compact(out)
		}
	}
	updateClauses := func(list []Clause) {
		for i := range list {
			update(&list[i].See)
			update(&list[i].Maybe)
			update(&list[i].Absent)
		}
	}

	for _, dg := range s.diagByID {
		update(&dg.Evidence)
		update(&dg.Symptoms)
		updateClauses(dg.ResolvedBy)
		for i := range dg.When {
			updateClauses(dg.When[i].Clauses)
		}
	}

	for _, sig := range s.byID {
		update(&sig.Despite)
		update(&sig.Explains)
		if sig.Retried != nil {
			update(&sig.Retried.Success)
		}
		for i := range sig.Harmless {
			c := &sig.Harmless[i]
			update(&c.Then)
			update(&c.After)
			update(&c.Without)
		}
	}

	for _, a := range s.operations {
		update(&a.Success)
		update(&a.NamedBy)
		update(&a.Echoes)
	}

	for i := range s.Tests {
		t := &s.Tests[i]
		update(&t.Want)
		update(&t.Not)
		update(&t.Matches)
	}
}
