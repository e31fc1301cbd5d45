package solve

import (
	"slices"

	"zlog/internal/data/event"
	"zlog/rules"
)

// A Solution is one choice of nodes and matches for which all clauses of a variant hold.
type Solution struct {
	Variant  *rules.Variant
	Evidence []*event.Match
	Required []*event.Match // the evidence that "see" clauses required

	nodes bindings[string] // node names by variable
	vars  bindings[string]
	named bindings[*event.Match]
	marks []int // for Explain: the length of evidence before each clause
}

// bindings maps names to values, in the order in which they were bound.
type bindings[V comparable] []binding[V]

type binding[V comparable] struct {
	name  string
	value V
}

// get returns the latest value bound to name, and whether there is one.
func (b bindings[V]) get(name string) (V, bool) {
	for _, v := range slices.Backward(b) {
		if v.name == name {
			return v.value, true
		}
	}
	var none V
	return none, false
}

// with returns b with name bound to a value.
func (b bindings[V]) with(name string, to V) bindings[V] {
	if old, has := b.get(name); has && old == to {
		return b
	}
	return append(b, binding[V]{name, to})
}

// node returns the node bound to a variable, or "" if it is unbound.
func (s *Solution) node(variable string) string {
	n, _ := s.nodes.get(variable)
	return n
}

// Nodes returns the nodes that the clauses name.
func (s *Solution) Nodes() []string {
	var names []string
	for _, n := range s.nodes {
		names = append(names, n.value)
	}
	return names
}

// extend binds matches to a clause. Most choices fail at the next clause, so the search extends a single solution,
// backtracks with restore, and clones only complete solutions.
func (s *Solution) extend(clause *rules.Clause, ms ...*event.Match) *Solution {
	if len(ms) > 0 {
		s.Evidence = append(s.Evidence, ms...)
		if len(clause.See) > 0 {
			s.Required = append(s.Required, ms...)
		}
		m := ms[0]
		if clause.At != "" {
			s.nodes = s.nodes.with(clause.At, m.Node)
		}
		if clause.As != "" {
			s.named = s.named.with(clause.As, m)
		}
		for _, t := range clause.Bind {
			s.vars = s.vars.with(t.Value, m.Capture(t.Name))
		}
	}
	return s
}

// A checkpoint records the size of a solution, for restore.
type checkpoint struct{ nodes, vars, named, evidence, required int }

func (s *Solution) checkpoint() checkpoint {
	return checkpoint{len(s.nodes), len(s.vars), len(s.named), len(s.Evidence), len(s.Required)}
}

// restore undoes everything that was bound since the checkpoint.
func (s *Solution) restore(to checkpoint) {
	s.nodes = s.nodes[:to.nodes]
	s.vars = s.vars[:to.vars]
	s.named = s.named[:to.named]
	s.Evidence = s.Evidence[:to.evidence]
	s.Required = s.Required[:to.required]
}

// clone returns a copy that later calls to extend and restore do not affect.
func (s *Solution) clone() *Solution {
	return &Solution{
		Variant: s.Variant, Evidence: slices.Clone(s.Evidence), Required: slices.Clone(s.Required),
		nodes: slices.Clone(s.nodes), vars: slices.Clone(s.vars), named: slices.Clone(s.named),
		marks: slices.Clone(s.marks),
	}
}
