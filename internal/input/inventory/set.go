package inventory

import (
	"cmp"
	"maps"
	"slices"
)

// A Set is a set of entities.
type Set map[*Entity]bool

// NewSet returns the set of some entities, ignoring nil.
func NewSet(entities ...*Entity) Set {
	s := Set{}
	s.Add(entities...)
	return s
}

// Add adds entities, ignoring nil.
func (s Set) Add(entities ...*Entity) {
	for _, e := range entities {
		if e != nil {
			s[e.Resolve()] = true
		}
	}
}

// Union returns the entities that are in any of the sets.
func Union(sets ...Set) Set {
	all := Set{}
	for _, s := range sets {
		maps.Copy(all, s)
	}
	return all
}

// OfKind returns the entities of the given kinds.
func (s Set) OfKind(kinds ...Kind) Set {
	out := Set{}
	for e := range s {
		if slices.Contains(kinds, e.Kind) {
			out[e] = true
		}
	}
	return out
}

// HasOnly reports whether all entities are of the given kinds.
func (s Set) HasOnly(kinds ...Kind) bool {
	for e := range s {
		if !slices.Contains(kinds, e.Kind) {
			return false
		}
	}
	return true
}

// Without returns the entities that are not in other.
func (s Set) Without(other Set) Set {
	out := maps.Clone(s)
	maps.DeleteFunc(out, func(e *Entity, _ bool) bool { return other[e] })
	return out
}

// Intersects reports whether two sets have an entity in common.
func (s Set) Intersects(other Set) bool {
	for e := range s {
		if other[e] {
			return true
		}
	}
	return false
}

// WithProviders returns the entities together with what they depend on: a service, its hosts and their routers.
func (s Set) WithProviders() Set {
	all := Union(s)
	for range 2 {
		for _, e := range slices.Collect(maps.Keys(all)) {
			all.Add(e.needs...)
		}
	}
	return all
}

// Sorted returns the entities in order of name.
func (s Set) Sorted() []*Entity {
	return slices.SortedFunc(maps.Keys(s), func(a, b *Entity) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
	})
}

// Names returns the names of the entities that have one, in order.
func (s Set) Names() []string {
	var names []string
	for _, e := range s.Sorted() {
		if e.Name != "" {
			names = append(names, e.Name)
		}
	}
	return slices.Compact(names)
}
