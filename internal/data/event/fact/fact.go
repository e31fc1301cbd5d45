// Package fact declares the conclusions that the model offers to the rules, and the captures of each.
package fact

import (
	"slices"

	"zlog/internal/data/event/effect"
)

// A Fact is a kind of conclusion. Each instance is an event.Match, which may lack some of the captures.
type Fact struct {
	Name     string
	ID       string // what a rule's step and Match.Signature call it, such as "fact:restart"
	Says     string // when it holds, for the reference
	Captures []effect.Capture
}

var (
	all  []*Fact
	byID = map[string]*Fact{}
)

// All returns the facts in the order of their declaration.
func All() []*Fact { return slices.Clone(all) }

// ByID returns the fact with the given ID, or nil if there is none.
func ByID(id string) *Fact { return byID[id] }

func declare(name, says string, captures ...[]effect.Capture) *Fact {
	f := &Fact{Name: name, ID: "fact:" + name, Says: says, Captures: slices.Concat(captures...)}
	all = append(all, f)
	byID[f.ID] = f
	return f
}

func values(names string) []effect.Capture { return effect.AnyValue(names) }

func oneOf(name, words string) []effect.Capture { return []effect.Capture{effect.OneOf(name, words)} }
