package compare

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/rules"
	"zlog/rules/solve"
)

// findRecoveryLine returns the line after since that shows that d is resolved on all of its nodes, or nil. It also
// returns descriptions of the lines that would show it.
func (c *comparison) findRecoveryLine(
	d *diagnosis.Diagnosis, nodes []string, since time.Time,
) (line *diagnosis.Evidence, expected []string) {
	if d.Status == diagnosis.Resolved && !d.Until.Before(since) {
		return nil, nil
	}
	var successes []*event.Match
	for _, part := range c.current.History.Parts() {
		v := part.View()
		var matches []*event.Match
		matches, expected = solve.FindRecoveryEvidence(
			c.rules,
			&solve.Input{Matches: v.Matches, Facts: v.Facts, Nodes: v.Nodes, NodeName: part.Inventory.ControllerName},
			solve.PriorFinding{ID: d.ID, Nodes: nodes, Since: since, Mentions: c.mentionPredicate(d)},
		)
		successes = append(successes, matches...)
	}
	switch {
	case len(successes) == 0:
		return nil, expected
	case c.canResolveFromAnyNode(d.ID):
		return c.evidence(successes[0]), expected
	case len(nodes) < len(d.Nodes):
		return nil, expected
	}
	last := successes[0]
	for _, node := range nodes {
		i := slices.IndexFunc(successes, func(m *event.Match) bool { return m.Node == node })
		if i < 0 {
			return nil, expected
		}
		if successes[i].At.After(last.At) {
			last = successes[i]
		}
	}
	return c.evidence(last), expected
}

// canResolveFromAnyNode reports whether the rule with the given ID lets one line from any node resolve its finding,
// instead of requiring a line from each affected node.
func (c *comparison) canResolveFromAnyNode(id string) bool {
	dg := c.rules.Diagnosis(id)
	return dg != nil && slices.ContainsFunc(dg.ResolvedBy, func(s rules.Step) bool { return s.At == "" })
}

// mentionPredicate returns a function that reports whether a value identifies a node of d or appears in its evidence.
func (c *comparison) mentionPredicate(d *diagnosis.Diagnosis) func(string) bool {
	return func(value string) bool {
		isNode := func(n diagnosis.Node) bool {
			identifies := value == n.Name || value == n.ID || value == n.Address
			return identifies && slices.Contains(d.Nodes, n.Name)
		}
		inLine := func(e diagnosis.Evidence) bool { return strings.Contains(e.Text, value) }
		return value != "" && (slices.ContainsFunc(c.earlier.Nodes, isNode) || slices.ContainsFunc(d.Evidence, inLine))
	}
}

// firstLineAfterResolution returns the first successful dial of a service that d affected, or else the first line that
// one of d's nodes logged once d was resolved. It returns nil rather than a warning, which would show no recovery.
func (c *comparison) firstLineAfterResolution(d *diagnosis.Diagnosis) *diagnosis.Evidence {
	for _, service := range d.FailingServices() {
		for _, part := range c.current.History.Parts() {
			if m := part.Dials.FirstSuccess(service, d.Until.Time); m != nil {
				line := c.evidence(m)
				line.Label = "A dial to " + service + " succeeded"
				return line
			}
		}
	}
	var first *event.Match
	for _, m := range c.current.History.Matches {
		followsResolution := slices.Contains(d.Nodes, m.Node) && !m.Time.Before(d.Until.Time)
		if followsResolution && m.Level < event.LevelWarning && (first == nil || m.Time.Before(first.Time)) {
			first = m
		}
	}
	if first == nil {
		return nil
	}
	return c.evidence(first)
}

// evidence converts a match to a citation. For a fact, it cites the last line that the fact is based on.
func (c *comparison) evidence(m *event.Match) *diagnosis.Evidence {
	if _, isFact := m.Fact(); isFact && len(m.Because) > 0 {
		m = m.Because[len(m.Because)-1]
	}
	e := diagnosis.Evidence{
		Source: m.Source, Line: m.Quotable().Line,
		Node: m.Node, Signature: m.Signature, Text: m.Text, Count: m.Count,
		Time: diagnosis.Time{Time: m.Quotable().Time}, Last: diagnosis.Time{Time: m.Last},
	}
	if sig := c.rules.Signature(m.Signature); sig != nil {
		e.Label = sig.Title
	}
	r := diagnosis.Result{
		Sources:   c.current.Result.Sources,
		Diagnoses: []diagnosis.Diagnosis{{Evidence: []diagnosis.Evidence{e}}},
	}
	r.RestoreLineNumbers() // renumbers lines of logs that were read in reverse
	return &r.Diagnoses[0].Evidence[0]
}

// verificationAdvice explains how to find out whether d has been resolved.
func (c *comparison) verificationAdvice(d *diagnosis.Diagnosis, nodes, expected []string) string {
	missing := slices.DeleteFunc(slices.Clone(d.Nodes), func(n string) bool { return c.nodeNames[n] != "" })
	anyNode := c.canResolveFromAnyNode(d.ID)
	examples := strings.Join(expected[:min(3, len(expected))], "; ")
	if rule := c.rules.Diagnosis(d.ID); rule != nil && rule.RecoveryLabel != "" {
		examples = rule.RecoveryLabel
	}
	switch {
	case !c.currentEnd.After(c.earlierEnd):
		return "These logs end no later than the earlier report. Export the current logs."
	case len(missing) > 0 && (len(nodes) == 0 || !anyNode):
		logs := textutil.Plural(len(missing), "log", "logs")
		return fmt.Sprintf("Include the %s from %s.", logs, textutil.And(missing))
	case len(expected) > 0 && anyNode:
		return fmt.Sprintf("Not seen again. Wait for a message that shows recovery: %s.", examples)
	case len(expected) > 0:
		return fmt.Sprintf("Not seen again. Wait for a message from %s that shows recovery: %s.",
			textutil.And(nodes), examples)
	case len(d.Confirm) > 0:
		return fmt.Sprintf(
			"Not seen again, but nothing shows a recovery. Run `%s`. If the problem persists, expect: %s",
			d.Confirm[0].Command,
			d.Confirm[0].Expect,
		)
	}
	return "Not seen again, but nothing shows a recovery. Retry the operation that failed, then check again."
}
