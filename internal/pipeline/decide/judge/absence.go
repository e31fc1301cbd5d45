package judge

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/fact"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules/solve"
)

// dropExplainedAbsences removes each solution that only reports an unreachable member, if another rule reports the
// cause. A controller that panicked is then reported once, as a panic.
func (j *judge) dropExplainedAbsences(all []*finding.Judged) {
	for i := 0; i < len(all) && len(j.Of(fact.MemberAway.ID)) > 0; i++ {
		c := all[i]
		removeSolutions(c, func(a *solve.Solution) bool {
			isAbsence := len(a.Required) > 0 && a.Required[0].Signature == fact.MemberAway.ID
			return isAbsence && slices.ContainsFunc(all, func(o *finding.Judged) bool {
				return o != c && j.explainsAbsence(o, c.ID, a.Required[0])
			})
		})
	}
}

// explainsAbsence reports whether the rule of c found a fault of the absent member during the absence. That rule must
// be about the end of a process, or must list id, the rule about the absence, under explains.
func (j *judge) explainsAbsence(c *finding.Judged, id string, absence *event.Match) bool {
	endsProcess := c.Rule.EffectiveLayer().Depth() <= diagnosis.ProcessLayer.Depth()
	if !endsProcess && !slices.Contains(c.Rule.Explains, id) {
		return false
	}

	name := absence.Capture(capture.Member)
	isAboutMember := func(m *event.Match) bool {
		if endsProcess && m.Node == name {
			return true // the member logged its own end
		}
		return j.Peer(m) == name || m.Capture(capture.Address) == absence.Capture(capture.Address)
	}

	return slices.ContainsFunc(c.Solutions(), func(a *solve.Solution) bool {
		from, to := a.Span()
		during := !from.After(absence.LastAt) && !to.Before(absence.At.Add(-event.Nearby))
		isFault := cmp.Or(a.Variant.Kind, c.Rule.Kind) == "fault"
		if endsProcess && j.ranAgainThroughout(absence, to) {
			return false
		}
		return during && isFault && slices.ContainsFunc(a.Required, isAboutMember)
	})
}

// ranAgainThroughout reports whether the absent member had restarted by the end of a fault, and was lost only
// afterward, with that process still running.
func (j *judge) ranAgainThroughout(absence *event.Match, faultEnd time.Time) bool {
	n := j.History.Node(absence.Capture(capture.Member))
	if n == nil || !absence.At.After(faultEnd) {
		return false
	}
	restarted := n.LifetimeAt(faultEnd)
	return restarted != nil && restarted.From().Equal(faultEnd) && n.RanThroughout(faultEnd, absence.LastAt)
}
