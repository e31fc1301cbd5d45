package link

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/subject"
	"zlog/internal/pipeline/decide/finding"
)

// settleOutlasted gives each incident one status, even if a rule declares a consequence that outlasts its cause. A
// cause that is over no longer explains what goes on, and hands it on to its own cause, if it has one.
func settleOutlasted(all []*finding.Linked) {
	for range all { // one pass for each finding is enough for the longest chain
		changed := false
		for _, c := range all {
			cause := c.Origin
			goesOn := c.Status() == diagnosis.Ongoing || c.LeavesDamage()
			if cause == nil || !cause.Past() || !c.IsProblem() || !goesOn {
				continue
			}

			changed = true
			cause.Explains = slices.DeleteFunc(cause.Explains, func(id string) bool { return id == c.ID })
			c.Origin = cause.Origin
			if c.Origin == c {
				c.Origin = nil
			} else if c.Origin != nil {
				c.Origin.Explains = append(c.Origin.Explains, c.ID)
			}
		}

		if !changed {
			return
		}
	}
}

// shareRecoveries gives a user's finding that stands alone the recovery of another finding with its last line. The
// user's rule need not know that recovery.
func shareRecoveries(all []*finding.Linked) {
	for _, c := range all {
		if !c.Signature.StandsAlone() || c.Status() == diagnosis.Resolved || len(c.Occurrences) == 0 {
			continue
		}

		isLast := func(m *event.Match) bool { return m.Position() == c.LastLine().Position() }
		for _, o := range all {
			endsAfter := o.Status() == diagnosis.Resolved && c.Last.Sub(o.Until.Time) <= event.Simultaneous
			if endsAfter && (slices.ContainsFunc(o.AllLines(), isLast) || slices.ContainsFunc(o.Supporting, isLast)) {
				c.Settle(subject.Sign{Condition: subject.Working, At: o.Until.Time})
				break
			}
		}
	}
}
