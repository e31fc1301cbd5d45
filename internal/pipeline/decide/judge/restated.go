package judge

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// withoutRestated returns the diagnosis rules in found, except those that only restate a signature to which they yield.
// Dials are traced only while they have been failing for minutes, whereas the message of their host is a finding from
// its first line to the recovery. That message must lead throughout, or one fault would have two IDs and two plans.
func (j *judge) withoutRestated(found, signatures []*finding.Judged) []*finding.Judged {
	return slices.DeleteFunc(found, func(c *finding.Judged) bool {
		facts := c.Facts()
		if len(c.Rule.YieldsTo) == 0 || len(facts) == 0 {
			return false
		}

		reported := j.reportedInstead(c, signatures)
		reporterOf := func(f *event.Match) *finding.Judged {
			for _, m := range f.Because {
				if s := reported[m.Position()]; s != nil {
					return s
				}
			}
			return nil
		}
		if !generic.Every(facts, func(f *event.Match) bool { return reporterOf(f) != nil }) {
			return false
		}

		for _, f := range facts {
			s := reporterOf(f)
			s.RestatedBy = append(s.RestatedBy, f)
		}
		return true
	})
}

// reportedInstead returns the lines that the signatures listed under yields-to in the rule of c would report as a
// problem that has not ended, each with its signature.
func (j *judge) reportedInstead(c *finding.Judged, signatures []*finding.Judged) map[event.Position]*finding.Judged {
	reported := map[event.Position]*finding.Judged{}
	for _, s := range signatures {
		if !slices.Contains(c.Rule.YieldsTo, s.ID) {
			continue
		}

		// Copies, because the signature is judged again with the others.
		trial := *j
		own := *s
		trial.Result = Result{Dispositions: Dispositions{}}
		if !trial.judgeSignature(&own, own.Lines, true) || own.Status() == diagnosis.Resolved {
			continue
		}

		// An exhausted resource is no fault of the backend server, although its errors can look like one.
		lacksResource := func(m *event.Match) bool {
			reason := own.ReasonIn(m)
			return reason != nil && reason.Class == rules.Resource
		}
		if slices.ContainsFunc(event.Sample(own.Lines), lacksResource) {
			continue
		}

		for _, m := range own.Lines {
			reported[m.Position()] = s
		}
	}
	return reported
}
