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

// describeDoubt says what the lines of an excerpt mean, what may have caused them and when they are harmless.
func describeDoubt(d *diagnosis.Diagnosis, advice *finding.Advice, c *finding.Linked) {
	set := c.Scope.Rules
	last := c.LastLine()
	at := rules.LineContext{Text: last.Text, Kind: c.Scope.Node(last.Node).Kind}
	meaning := set.Describe(c.Signature, nil, at, loggedValues(c.Scope, c.Signature, last))
	d.Title = meaning.Title
	d.Summary = meaning.Summary
	d.Caveat = c.Signature.HarmlessNote
	d.References = append(d.References, c.Signature.References...)

	isAttempt := set.RetrySettings(c.Signature) != nil || c.Signature.Operation != ""
	mayPass := c.Signature.Effect != "" && c.Signature.HarmlessNote != "" // later lines show whether the state lasted
	isNotice := c.Rule == nil && !isAttempt && !mayPass && set.InnermostReason(last.Text) == nil
	hasRemedy := len(meaning.Steps) > 0 || meaning.Remedy != ""
	advice.Meaning = meaning
	advice.IsNotice = isNotice && hasRemedy
	advice.Retried = !advice.IsNotice && succeededLater(c)
	if advice.Retried {
		d.Headline = textutil.PastTense(d.Title) + " (a retry succeeded)"
		return
	}

	d.Cause, d.Alternatives = rules.SplitCauses(meaning)
	switch {
	case c.Rule != nil && (d.Cause == "" || showsSymptom(c)):
		d.Caveat = `This can be a symptom of "` + c.Rule.Title + `" (` + c.Rule.ID + ")."
	case c.Rule == nil && c.Signature.HarmlessNote != "" && !endsInExit(c):
		d.Headline = d.Title + " (may be harmless)"
	}
}

// showsSymptom reports whether the last line of c is one of the errors by which an operator notices its fault.
func showsSymptom(c *finding.Linked) bool {
	at := c.LastLine().Position()
	return slices.ContainsFunc(c.Rule.Symptoms, func(id string) bool {
		return slices.ContainsFunc(c.Scope.Of(id), func(m *event.Match) bool { return m.Position() == at })
	})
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
