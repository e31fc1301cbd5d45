package judge

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/model/status"
	"zlog/internal/pipeline/decide/finding"
)

// noteOpenClaims records the claims of the diagnosis c that nothing has ended.
func noteOpenClaims(c *finding.Judged) {
	for _, subject := range c.Subjects {
		if subject.Claim.Kind != "" && !c.Transient {
			c.AddClaim(subject.Claim, !subject.Recovered())
		}
	}
}

// claimedOutages returns the outages of the lines of a signature that makes a claim about their writer.
// successes are those of the failed operation.
func (j *judge) claimedOutages(c *finding.Judged, ms []*event.Match, successes []time.Time) []health.Outage {
	claim := diagnosis.Claim{Kind: c.Signature.Claim, Nodes: []string{ms[0].Node}}
	failures := generic.Map(ms, func(m *event.Match) time.Time { return m.LastAt })
	slices.SortFunc(failures, time.Time.Compare)
	last := failures[len(failures)-1]
	claim = status.Narrow(j.History, claim, failures)

	recoveries := slices.DeleteFunc(c.Refute(claim, failures), func(m *event.Match) bool {
		return precedesInSameSecond(m, ms)
	})
	c.Recoveries = append(c.Recoveries, event.Logged(recoveries...)...)
	ends := generic.Map(recoveries, func(m *event.Match) time.Time { return m.At })
	if claim.Kind.EndsWithSuccess() {
		ends = append(ends, successes...)
		slices.SortFunc(ends, time.Time.Compare)
	}

	isObservable := status.WouldShowEnd(j.History, claim, last)
	all := outagesOfClaim(j.Scope, claim, health.Failures(ms), ends, isObservable, j.EndFor(claim))
	c.AddClaim(claim, len(all) == 0 || !all[len(all)-1].End.IsRecovery())
	return all
}

// outagesOfClaim is health.PersistentOutages for failures with a claim, whose repair may have gone unlogged.
func outagesOfClaim(
	s *finding.Scope, claim diagnosis.Claim, failures []health.Outage, ends []time.Time, observable bool, end time.Time,
) []health.Outage {
	all := health.PersistentOutages(failures, ends, observable, end)
	n := len(all) - 1
	if n >= 0 && all[n].End == health.Open && status.MayHaveEndedUnseen(s.History, claim, all[n].Last) {
		all[n].End = health.Unobserved
	}
	return all
}
