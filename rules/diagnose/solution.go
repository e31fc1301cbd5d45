package diagnose

import (
	"slices"

	"zlog/internal/event"
	"zlog/rules"
)

// A solution is one choice of nodes and matches for which all steps of a variant hold.
type solution struct {
	variant  *rules.Variant
	nodes    bindings[string] // node names by variable
	vars     bindings[string]
	named    bindings[*event.Match]
	evidence []*event.Match
	required []*event.Match // the evidence that "see" steps required
	marks    []int          // for Explain: the length of evidence before each step
}

// bindings maps names to values, in the order in which they were bound.
type bindings[V comparable] []binding[V]

type binding[V comparable] struct {
	name  string
	value V
}

// get returns the latest value bound to name, and whether there is one.
func (b bindings[V]) get(name string) (V, bool) {
	for i := len(b) - 1; i >= 0; i-- {
		if b[i].name == name {
			return b[i].value, true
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
func (a *solution) node(variable string) string {
	n, _ := a.nodes.get(variable)
	return n
}

// extend binds matches to a step. Most choices fail at the next step, so the search extends a single solution,
// backtracks with restore, and clones only complete solutions.
func (a *solution) extend(st *rules.Step, ms ...*event.Match) *solution {
	if len(ms) > 0 {
		a.evidence = append(a.evidence, ms...)
		if len(st.See) > 0 {
			a.required = append(a.required, ms...)
		}
		m := ms[0]
		if st.At != "" {
			a.nodes = a.nodes.with(st.At, m.Node)
		}
		if st.As != "" {
			a.named = a.named.with(st.As, m)
		}
		for _, t := range st.Bind {
			a.vars = a.vars.with(t.Value, m.Capture(t.Name))
		}
	}
	return a
}

// A checkpoint records the size of a solution, for restore.
type checkpoint struct{ nodes, vars, named, evidence, required int }

func (a *solution) checkpoint() checkpoint {
	return checkpoint{len(a.nodes), len(a.vars), len(a.named), len(a.evidence), len(a.required)}
}

// restore undoes everything that was bound since the checkpoint.
func (a *solution) restore(to checkpoint) {
	a.nodes, a.vars, a.named = a.nodes[:to.nodes], a.vars[:to.vars], a.named[:to.named]
	a.evidence, a.required = a.evidence[:to.evidence], a.required[:to.required]
}

// clone returns a copy that later calls to extend and restore do not affect.
func (a *solution) clone() *solution {
	return &solution{
		a.variant,
		slices.Clone(a.nodes),
		slices.Clone(a.vars),
		slices.Clone(a.named),
		slices.Clone(a.evidence),
		slices.Clone(a.required),
		slices.Clone(a.marks),
	}
}
