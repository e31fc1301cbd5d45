package link

import (
	"slices"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/rules"
)

// maxCausesPerDay is how often a message can be logged in a day and still be news.
const maxCausesPerDay = 12

// findKnownCause returns the last line before an incident whose rule says that it produces such a failure, or nil.
// suspects are the nodes that can have logged it. Its lines are kept in every selection, so it needs no survey.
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

// canResultFrom reports whether the lead of g is a failure that a signature produces: a process that is down, or a
// refusal at some layer. An error of the network or the host has another cause.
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

// concerns reports whether a line names an entity of an incident, or none at all.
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
