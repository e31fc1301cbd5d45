package rules

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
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

// AllIDs returns a rule's ID followed by the IDs that it had in earlier versions.
func (s *Set) AllIDs(id string) []string {
	if sig := s.byID[id]; sig != nil {
		return append([]string{id}, sig.Aliases...)
	}
	for i := range s.network.Faults {
		if fault := &s.network.Faults[i]; len(fault.Aliases) > 0 && fault.Label() == id {
			return append([]string{id}, fault.Aliases...)
		}
	}
	return []string{id}
}

// WithAliases returns rows followed by a copy of each row under each of its former IDs, so that scripts which select
// signatures by ID keep working after a rename.
func (s *Set) WithAliases(rows []diagnosis.Signature) []diagnosis.Signature {
	all := slices.Clip(rows)
	for _, row := range rows {
		row.AliasOf = row.ID
		for _, row.ID = range s.AllIDs(row.AliasOf)[1:] {
			row.Nodes = slices.Clone(row.Nodes)
			all = append(all, row)
		}
	}
	return all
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
