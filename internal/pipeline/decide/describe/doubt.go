package describe

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

const needsLongerLog = "A longer log would show whether this persisted."

// describeDoubt says what the lines of an excerpt mean, and which fault they suggest or else when they are harmless.
func describeDoubt(d *diagnosis.Diagnosis, advice *finding.Advice, c *finding.Linked) {
	last := c.LastLine()
	value := loggedValues(c.Scope, c.Signature, last)
	m := c.Scope.Rules.Describe(c.Signature, nil, rules.LineContext{Text: last.Text}, value)
	d.Title = m.Title
	d.Summary = m.Summary
	d.Cause = c.Signature.HarmlessNote
	d.References = append(d.References, c.Signature.References...)
	for _, cause := range m.Causes {
		if cause.Check != "" {
			d.Alternatives = append(d.Alternatives, diagnosis.AlternativeCause{Cause: cause.Cause, Check: cause.Check})
		}
	}
	set := c.Scope.Rules
	isAttempt := set.RetrySettings(c.Signature) != nil || c.Signature.Operation != ""
	isNotice := c.Rule == nil && !isAttempt && set.InnermostReason(last.Text) == nil
	hasRemedy := len(m.Steps) > 0 || m.Remedy != ""
	advice.Meaning = m
	switch {
	case isNotice && hasRemedy:
		advice.IsNotice = true
	case succeededLater(c):
		advice.Retried = true
		d.Headline = textutil.PastTense(d.Title) + " (a retry succeeded)"
		return
	case c.Rule != nil:
		d.Cause = `This can be a symptom of "` + c.Rule.Title + `" (` + c.Rule.ID + ")."
		return
	case !isNotice:
		d.Cause = strings.TrimSpace(d.Cause + " " + needsLongerLog)
	}
	if c.Signature.HarmlessNote != "" && !endsInExit(c) {
		d.Headline = d.Title + " (may be harmless)"
	}
}

// succeededLater reports whether the node that logged the last line of c then logged a success of the same operation.
func succeededLater(c *finding.Linked) bool {
	var successes []string
	if retry := c.Scope.Rules.RetrySettings(c.Signature); retry != nil {
		successes = retry.Success
	}
	if op := c.Scope.Rules.Operation(c.Signature.Operation); op != nil {
		successes = slices.Concat(successes, op.Success)
	}
	last := c.LastLine()
	address := last.Capture(capture.Address)
	return slices.ContainsFunc(successes, func(id string) bool {
		return slices.ContainsFunc(c.Scope.Of(id), func(m *event.Match) bool {
			laterOnSameNode := m.Node == last.Node && m.At.After(last.LastAt)
			return laterOnSameNode && (address == "" || strings.Contains(m.Text, address))
		})
	})
}
