package rules

import (
	"reflect"
	"slices"
)

// A variantList keeps some variants of a diagnosis in another file. The diagnosis says where they belong, so that a
// user's copy of it keeps them.
type variantList struct {
	ID   string    `yaml:"id"`
	When []Variant `yaml:"when"`
}

// includeVariants replaces each "include" among the variants of dg with the last list of that ID.
func (s *Set) includeVariants(dg *Diagnosis) (errs ValidationErrors) {
	if !slices.ContainsFunc(dg.When, func(v Variant) bool { return v.Include != "" }) {
		return nil
	}

	lists := map[string][]Variant{}
	for _, list := range s.variantLists {
		lists[list.ID] = list.When
	}

	var all []Variant
	for _, v := range dg.When {
		switch list, ok := lists[v.Include]; {
		case v.Include == "":
			all = append(all, v)
		case !ok:
			errs.add(v.pos, dg.ID, "include: unknown list of variants %q%s", v.Include, didYouMean(v.Include, lists))
		case !reflect.DeepEqual(v, Variant{Include: v.Include, pos: v.pos}):
			errs.add(v.pos, dg.ID, "include cannot be combined with other keys")
		default:
			all = append(all, list...)
		}
	}

	dg.When = all
	return errs
}
