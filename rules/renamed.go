package rules

import (
	"slices"
	"strings"
)

// Now gives the signatures of today that a file of an earlier release calls id: that of this id, or those that stand for it by was:.
func (s *Set) Now(id string) []string {
	if s.byID[id] != nil || strings.HasPrefix(id, "fact:") {
		return []string{id}
	}
	var out []string
	for now, sig := range s.byID {
		if slices.Contains(sig.Was, id) {
			out = append(out, now)
		}
	}
	if out == nil {
		return []string{id}
	}
	slices.Sort(out)
	return out
}

// Was gives a rule's id and those that it had in earlier releases.
func (s *Set) Was(id string) []string {
	if sig := s.byID[id]; sig != nil {
		return append([]string{id}, sig.Was...)
	}
	return []string{id}
}

// renew lets every rule name others by their ids of today.
func (s *Set) renew() {
	now := func(ids *[]string) {
		if slices.ContainsFunc(*ids, func(id string) bool { return s.Now(id)[0] != id }) {
			var out []string
			for _, id := range *ids {
				out = append(out, s.Now(id)...)
			}
			*ids = slices.Compact(out)
		}
	}
	steps := func(list []Step) {
		for i := range list {
			now(&list[i].See)
			now(&list[i].Maybe)
			now(&list[i].No)
		}
	}
	for _, dg := range s.diagByID {
		now(&dg.Shows)
		steps(dg.Over)
		for i := range dg.When {
			steps(dg.When[i].Steps)
		}
	}
	for _, sig := range s.byID {
		if sig.Retried != nil {
			now(&sig.Retried.Success)
		}
		for i := range sig.Harmless {
			c := &sig.Harmless[i]
			now(&c.Then)
			now(&c.After)
			now(&c.Without)
		}
	}
	for _, a := range s.attempts {
		now(&a.Works)
	}
	for i := range s.Tests {
		t := &s.Tests[i]
		now(&t.Want)
		now(&t.Not)
		now(&t.Matches)
	}
}
