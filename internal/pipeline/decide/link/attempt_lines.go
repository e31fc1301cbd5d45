package link

import (
	"cmp"
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// An attemptCoverage is one way in which the signature of a failed attempt speaks for the attempt's other lines.
type attemptCoverage struct {
	holds func(lead, part *finding.Linked) bool
	// inform tells the lead why it failed, given the part's line directly before its own.
	inform func(lead, part *finding.Linked, m *event.Match)
}

// attemptCoverages are applied in this order, so that a script gets the line that leads the attempt which it ran.
var attemptCoverages = []attemptCoverage{
	// An enrollment logs "no controllers are online" and "failed to fetch CA bundle". No client is left to retry.
	{
		holds: func(lead, part *finding.Linked) bool { return lead.Scope.Rules.IsEcho(part.ID, lead.Signature) },
		inform: func(lead, part *finding.Linked, m *event.Match) {
			if !part.Symptom && part.ReasonIn(m) != nil {
				lead.Preceding = m
			}
		},
	},
	// A startup script logs "failed to enroll" after the enrollment's own ENROLLMENT_EXPIRED.
	{
		holds: func(lead, part *finding.Linked) bool { return lead.Scope.Rules.Wraps(lead.Signature, part.Signature) },
		inform: func(lead, part *finding.Linked, m *event.Match) {
			lead.Preceding = cmp.Or(part.Preceding, m)
			lead.Wrapped = part
		},
	},
}

// apply returns the candidates, except those whose every line belongs to an attempt that another one reports.
func (a *attemptCoverage) apply(all []*finding.Linked) []*finding.Linked {
	failures := generic.Filter(finding.OfKind(all, finding.Signature),
		func(c *finding.Linked) bool { return c.Severity.Rank() >= diagnosis.Error.Rank() })

	var kept []*finding.Linked
	for _, part := range all {
		var leads []*finding.Linked
		var attempts []*event.Match
		for _, lead := range failures {
			if part.Signature != nil && lead.Scope == part.Scope && a.holds(lead, part) {
				leads = append(leads, lead)
				attempts = append(attempts, lead.Lines...)
				a.passReason(lead, part)
			}
		}

		if len(attempts) == 0 || !generic.Every(part.Lines, finding.During(attempts)) {
			kept = append(kept, part)
			continue
		}
		for _, lead := range leads {
			for _, id := range idsOf(part) {
				textutil.AppendUnique(&lead.Echoes, id)
			}
		}
	}
	return kept
}

// idsOf returns the IDs that would have selected part. An exhausted resource is reported under the ID of its reason.
func idsOf(part *finding.Linked) []string {
	ids := append([]string{part.ID}, part.Echoes...)
	if part.Reason != nil && part.Reason.Class == rules.Resource {
		ids = append(ids, part.Reason.ID)
	}
	return ids
}

// passReason gives lead the reason for its last attempt, if only part has logged it.
func (a *attemptCoverage) passReason(lead, part *finding.Linked) {
	if lead.Reason != nil || lead.Preceding != nil && part.Symptom {
		return
	}

	last := lead.LastLine()
	for _, m := range slices.Backward(part.Lines) {
		if m.Node == last.Node && m.Seq < last.Seq && m.Coincides(last) {
			a.inform(lead, part, m)
			return
		}
	}
}
