package finding

import (
	"slices"

	"zlog/internal/model/cluster"
	"zlog/rules/fill"
)

// Choice returns which of the separately bootstrapped clusters that c is about has the data to keep. It has no sides
// unless the rule names them and the logs identify the first.
func (c *Judged) Choice() cluster.Choice {
	if c.Rule == nil || c.Best == nil {
		return cluster.Choice{}
	}

	var value fill.ValueFunc = func(name string) string { return c.Scope.Value(name, c.Best) }
	keeps := fill.Substitute(c.Rule.Keeps, value.First)

	var controllers []string
	for _, side := range c.Rule.Sides {
		controllers = append(controllers, fill.Substitute(side, value.First))
	}
	if len(controllers) == 0 {
		controllers = []string{keeps}
	}
	if controllers[0] == "" {
		return cluster.Choice{}
	}
	controllers = slices.DeleteFunc(controllers, func(name string) bool { return name == "" })

	h := c.Scope.History
	sides := h.Sides(controllers, c.From.Time)
	if keeps != "" {
		return cluster.Choice{Sides: sides, Keep: h.Controller(keeps).Name}
	}

	var all []*cluster.Raft
	for _, part := range c.Scope.Clusters {
		all = append(all, part.Raft)
	}
	if h.MayLackSide(sides, c.From.Time, all) {
		return cluster.Choice{Sides: sides}
	}
	return cluster.Choose(sides)
}
