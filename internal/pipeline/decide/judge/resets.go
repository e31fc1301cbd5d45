package judge

import (
	"slices"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/rules"
)

// withoutOrdinaryResets drops the lines about broken backend connections on each node where they are a small, steady
// share of each service's connections.
func (j *judge) withoutOrdinaryResets(sig *rules.Signature, lines []*event.Match) []*event.Match {
	if sig.Effect != effect.BackendBroke {
		return lines
	}

	isOrdinary := map[string]bool{}
	for node, own := range groupByNode(lines) {
		isOrdinary[node] = j.Dials.ResetShareOf(own).IsOrdinary
	}
	return slices.DeleteFunc(slices.Clone(lines), func(m *event.Match) bool { return isOrdinary[m.Node] })
}
