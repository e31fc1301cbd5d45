package describe

import (
	"fmt"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/pipeline/decide/finding"
)

// noteResetShare says what share of its connections a backend server broke.
func noteResetShare(d *diagnosis.Diagnosis, c *finding.Linked) {
	if c.Signature.Effect != effect.BackendBroke {
		return
	}

	node := c.LastLine().Node
	lines := generic.Filter(c.Scope.Of(c.Signature.ID), func(m *event.Match) bool { return m.Node == node })
	note := "The share of a service's connections that broke is unknown."
	switch share := c.Scope.Dials.ResetShareOf(lines); {
	case share.IsRegular && share.Delay < time.Second:
		note = "Resets repeatedly followed a connection to one service within a second."
	case share.IsRegular:
		note = "Resets repeatedly followed a connection to one service by about " + textutil.Duration(share.Delay) + "."
	case share.Resets > 0:
		note = fmt.Sprintf("A reset closely followed %d of the %d connections to one service.",
			share.Resets, share.Connections)
	}
	d.Summary = textutil.AppendSentence(d.Summary, note)
}

// countQuickResets sets the Resets and Connections of a signature about broken backend connections.
func countQuickResets(tally *diagnosis.Signature, scopes []*finding.Scope) {
	for _, s := range scopes {
		lines := s.Of(tally.ID)
		if len(lines) == 0 || lines[0].Effect != effect.BackendBroke {
			continue
		}
		for _, own := range generic.Group(lines, func(m *event.Match) string { return m.Node }) {
			if resets, connections := s.Dials.QuickResets(own, s.Since); resets > tally.Resets {
				tally.Resets, tally.Connections = resets, connections
			}
		}
	}
}
