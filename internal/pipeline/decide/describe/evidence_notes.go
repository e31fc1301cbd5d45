package describe

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
)

const recoveryNote = "the recovery"

// markRecoveries points out the lines that show a recovery, which would otherwise read as routine or as more failures.
func markRecoveries(d *diagnosis.Diagnosis, c *finding.Linked) {
	note := recoveryNote
	if ending := c.Ending(); ending != nil {
		note = cmp.Or(ending.Note, note)
	}
	if c.Kind == finding.Rule {
		note = cmp.Or(c.Rule.RecoveryLabel, note)
	}

	isRecovery := map[event.Position]bool{}
	for _, m := range event.Logged(c.Recoveries...) {
		isRecovery[m.Position()] = true
	}
	for _, m := range c.Lines {
		delete(isRecovery, m.Position())
	}

	for i := range d.Evidence {
		if e := &d.Evidence[i]; isRecovery[event.Position{Source: e.Source, Line: e.Line}] {
			e.Recovery = true
			e.Note = cmp.Or(e.Note, note)
		}
	}
}

// quoteLastLines quotes the last line of each node that is blamed without a line of its own, and whose log ends before
// the failures. Only matched lines are kept, so others may follow it in the same instant.
func quoteLastLines(d *diagnosis.Diagnosis, c *finding.Linked) {
	if c.Incident == nil || c.Incident.Fault == nil || c.Incident.Fault.Observation {
		return
	}

	for _, name := range d.Place {
		node := c.Scope.History.Node(name)
		isQuoted := slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool { return e.Node == name })
		if isQuoted || node == nil || len(node.Matches) == 0 {
			continue
		}

		last := node.Matches[len(node.Matches)-1].Quotable()
		if last.At.Equal(node.Last) && last.At.Sub(d.From.Time) <= event.Simultaneous {
			quoteTrigger(d, c, last, "its log ends at this time")
		}
	}
}
