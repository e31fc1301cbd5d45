package link

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/rules"
)

// maxCausesPerDay is how often a message can be logged in a day before it is too routine to be a cause.
const maxCausesPerDay = 12

// findKnownCause returns the last line shortly before an incident whose signature lists the failing layer under
// produces, or nil. Only the logs of the suspects are searched. It works on excerpts and bundles too, because a rule
// matches that line.
func (n *network) findKnownCause(g *group, suspects []string) (cause *event.Match) {
	for _, sig := range n.Rules.Producers() {
		if !g.canResultFrom(sig) {
			continue
		}
		earlier := 0
		for _, m := range n.Of(sig.ID) {
			switch before := g.start.Sub(m.At); {
			case before > 24*time.Hour || before < -event.Simultaneous || !slices.Contains(suspects, m.Node):
			case before > lag:
				earlier += m.Count
			case earlier < maxCausesPerDay && n.concerns(m, g) && (cause == nil || m.At.Sub(cause.At) > event.Nearby):
				cause = m
			}
		}
	}
	return cause
}

// canResultFrom reports whether the lead of g is a failure that sig produces: a process that is down, or rejected
// requests at some layer. An error of the network or the host has a different cause.
func (g *group) canResultFrom(sig *rules.Signature) bool {
	lead := g.Lead()
	if lead.Of.IsConclusiveBug() || lead.Of.Signature == sig || lead.Of.Trouble() != nil {
		return false
	}
	isDown := g.Fault != nil && slices.Contains([]string{"refusing", "down", "stopped"}, g.Fault.ID)
	if isDown {
		return slices.Contains(sig.Produces, rules.ProcessLayer)
	}
	isRefusal := lead.Class == "" && !lead.Own && (g.Fault == nil || g.Fault.IsShared)
	return isRefusal && slices.Contains(sig.Produces, lead.Layer)
}

// concerns reports whether the line m names a node or a service of the incident, or names none at all.
func (n *network) concerns(m *event.Match, g *group) bool {
	named := n.namedIn(m)
	return len(named) == 0 || named.Meets(g.reach)
}

// namedIn returns the entities that a line names, apart from controllers.
func (n *network) namedIn(m *event.Match) inventory.Set {
	named := inventory.Set{}
	for _, e := range n.place(m, n.Read(m)[0]).entities {
		if e = e.Resolve(); e != nil && e.Kind != inventory.Controller {
			named.Add(e)
		}
	}
	return named
}
