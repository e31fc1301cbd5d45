package link

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/decide/rank"
	"zlog/rules"
)

// maxUnknown limits the findings without a rule in one report.
const maxUnknown = 3

// Result is the outcome of linking.
type Result struct {
	All     []*finding.Linked                // in the order given
	Found   []*finding.Linked                // in the order of the report
	Dropped []*finding.Linked                // the candidates that turned out to be no findings
	Brief   map[*finding.Scope]BriefFailures // the incidents that turned out to be interruptions
}

// Run links the candidates of all clusters.
func Run(judged []*finding.Judged) Result {
	all := make([]*finding.Linked, len(judged))
	for i, j := range judged {
		all[i] = finding.NewLinked(j)
	}

	found := slices.Clone(all)
	for _, a := range attemptCoverages {
		found = a.apply(found)
	}
	for _, r := range relations {
		found = r.apply(found)
	}

	unknown := 0
	found = slices.DeleteFunc(found, func(c *finding.Linked) bool {
		if len(c.Explains) > 0 {
			return false
		}
		if c.Kind == finding.Unknown && !c.Conditional {
			unknown++
		}
		return c.Conditional || c.Kind == finding.Unknown && unknown > maxUnknown
	})

	out := Result{All: all, Brief: map[*finding.Scope]BriefFailures{}}
	var scopes []*finding.Scope
	byScope := map[*finding.Scope][]*finding.Linked{}
	for _, c := range found {
		byScope[c.Scope] = append(byScope[c.Scope], c)
		if len(byScope[c.Scope]) == 1 {
			scopes = append(scopes, c.Scope)
		}
	}

	for _, s := range scopes {
		kept, brief := linkIncidents(s, byScope[s])
		out.Found = append(out.Found, kept...)
		out.Brief[s.Whole()] = append(out.Brief[s.Whole()], brief...)
	}

	out.Found = (&relation{holds: accountsForState, crossesClusters: true}).apply(out.Found)
	linkPodExits(out.Found)
	for _, c := range finding.OfKind(out.Found, finding.Check) {
		dateCheck(c, out.Found)
	}
	settleOutlasted(out.Found)
	shareRecoveries(out.Found)
	demoteSlightSkew(out.Found)

	for _, c := range out.Found {
		c.Place = namePlace(c)
	}
	markOutranked(out.Found)
	assignRoles(out.Found)
	locateOutage(out.Found)
	out.Dropped = slices.DeleteFunc(slices.Clone(all),
		func(c *finding.Linked) bool { return slices.Contains(out.Found, c) })

	rank.Sort(out.Found, (*finding.Linked).Outline)
	if len(out.Found) > 0 {
		adoptPrecedingReason(out.Found[0], out.Dropped)
	}
	return out
}

// assignRoles sets the role of each finding. A finding without an origin is a root cause if it names a cause, if one of
// its consequences does, or if it is the first of its cluster. Otherwise it is contributing.
func assignRoles(all []*finding.Linked) {
	roots := map[*finding.Linked]bool{}
	for _, c := range all {
		namesCause := c.Kind == finding.Rule || c.Kind == finding.Check || c.IsConclusiveBug()
		if namesCause || c.Incident != nil && hasCause(c.Incident) {
			roots[cmp.Or(c.Origin, c)] = true
		}
	}

	for _, c := range all {
		c.Role = diagnosis.Contributing
		switch {
		case c.Transient:
			c.Role = diagnosis.Transient
		case c.Origin != nil:
			c.Role = diagnosis.Consequence
		case roots[c]:
			c.Role = diagnosis.RootCause
		}
	}

	rank.Sort(all, (*finding.Linked).Outline)
	seen := map[*finding.Scope]bool{}
	for _, c := range all {
		if !seen[c.Scope] && c.Role == diagnosis.Contributing {
			lead := latestEvent(firstLogged(c, all), all)
			lastFailedCommand(lead, all).Role = diagnosis.RootCause
		}
		seen[c.Scope] = true
	}
}

// hasCause reports whether an incident has a fault, an exhausted resource or a known error at a backend server.
func hasCause(in *finding.Incident) bool {
	lead := in.Lead()
	isKnownBackendError := lead.Layer == diagnosis.BackendLayer && lead.Class != ""
	return in.Fault != nil || lead.Class == rules.Resource || isKnownBackendError
}

// lastFailedCommand returns c, unless c is the error of a typed command or an enrollment. It then returns the last
// such error of that log, because the user got past the earlier ones.
func lastFailedCommand(c *finding.Linked, all []*finding.Linked) *finding.Linked {
	isCommand := func(c *finding.Linked) bool { return c.FailedCommand || isIndependentAttempt(c) }
	if !isCommand(c) {
		return c
	}
	for _, o := range all {
		isComparable := isCommand(o) && o.Role == c.Role && o.Past() == c.Past()
		if !isComparable || o.LastLine().Source != c.LastLine().Source {
			continue
		}

		isOtherAttempt := c.FailedCommand && o.FailedCommand || !o.LastLine().Coincides(c.LastLine())
		if isOtherAttempt && o.LastLine().Line > c.LastLine().Line {
			c = o
		}
	}
	return c
}

// firstLogged returns c, unless c has no timestamps. It then returns the finding of equal rank whose line directly
// precedes that of c, if there is one.
func firstLogged(c *finding.Linked, all []*finding.Linked) *finding.Linked {
	for _, o := range all {
		untimed := c.First.IsZero() && o.First.IsZero() && len(c.Lines) > 0
		equal := o.Role == c.Role && o.Kind == c.Kind && o.Severity == c.Severity
		if !untimed || !equal {
			continue
		}

		// A line that can be harmless is not, if an error follows it at once.
		asConfident := o.Confidence == c.Confidence || o.Unconfirmed && !o.Symptom
		if asConfident && slices.ContainsFunc(o.Lines, c.Lines[0].Follows) {
			c = o
		}
	}
	return c
}

// apply tests r for every pair of candidates, links those for which it holds, and returns the candidates that were not
// replaced.
func (r *relation) apply(all []*finding.Linked) []*finding.Linked {
	var kept []*finding.Linked
	for e, effect := range all {
		replaced := false
		for c, cause := range all {
			switch {
			case c == e || replaced:
			case cause.Scope != effect.Scope && cause.Kind != finding.Check && !r.crossesClusters:
			case cause.FailedCommand && effect.FailedCommand: // each ended a command of its own
			case !r.declared && effect.Origin != nil:
			case effect.Signature.StandsAlone() && !declares(cause, effect):
			case !r.holds(cause, effect):
			case r.replaces:
				replaced = true
				cause.Replaced = append(cause.Replaced, effect.ID)
			default:
				explain(cause, effect, all, r.declared)
			}
		}
		if !replaced {
			kept = append(kept, effect)
		}
	}
	return kept
}

// explain makes effect a consequence of cause. If the relation is declared by a rule, causes can form chains, and an
// effect can have several. Otherwise effect and its own consequences are all attached to the origin of cause.
func explain(cause, effect *finding.Linked, all []*finding.Linked, declared bool) {
	if declared {
		cause.Explains = append(cause.Explains, effect.ID)
		effect.Origin = cmp.Or(effect.Origin, cause)
		return
	}

	cause = cmp.Or(cause.Origin, cause)
	for _, c := range all {
		followsEffect := c.Origin == effect && !c.Transient
		if c != cause && (c == effect || followsEffect) {
			c.Origin = cause
			cause.Explains = append(cause.Explains, c.ID)
			effect.Explains = slices.DeleteFunc(effect.Explains, func(id string) bool { return id == c.ID })
		}
	}
}

// dateCheck gives c, a failed check or an undated cause, the times of the first finding that it explains or, if there
// is none, of its own lines.
func dateCheck(c *finding.Linked, all []*finding.Linked) {
	c.Course = health.Undated()
	for _, d := range all {
		if slices.Contains(c.Explains, d.ID) && !d.First.IsZero() && d.Kind != finding.Check {
			c.First = d.First
			c.Last = d.Last
			c.Course = d.Explained()
			c.Count = d.Count
			c.Supporting = d.Lines
			return
		}
	}

	for _, m := range c.Lines {
		c.First.Time = cmp.Or(c.First.Time, m.LoggedAt)
		c.Last.Time = m.LastLoggedAt
		c.Count += m.Count
	}
}

// adoptPrecedingReason applies if the lines of c have no known error. It records in c the line directly before them, if
// that line has one.
func adoptPrecedingReason(c *finding.Linked, dropped []*finding.Linked) {
	if c.Kind != finding.Signature || c.Reason != nil || c.Signature.Operation == "" {
		return
	}

	const maxLinesOfAttempt = 50 // a tunneler logs one for each request of each identity
	var before, latest []*event.Match
	for _, u := range finding.OfKind(dropped, finding.Unknown) {
		before = append(before, u.Lines[0])
	}
	for i := 0; c.Incident != nil && i < len(c.Incident.Members); i++ {
		if f := c.Incident.Members[i]; f.Class != "" {
			before = append(before, f.Lines[0])
			latest = append(latest, f.Lines[max(0, len(f.Lines)-maxLinesOfAttempt):]...)
		}
	}

	givesReason := func(m, next *event.Match) bool {
		return next.Follows(m) && c.Scope.Rules.InnermostReason(m.Text) != nil
	}
	for _, m := range before {
		if c.Preceding == nil && givesReason(m, c.Lines[0]) {
			c.Preceding = m
		}
	}
	lacksReason := c.Scope.Rules.InnermostReason(c.LastLine().Text) == nil
	for _, m := range latest {
		if c.Preceding == nil && lacksReason && givesReason(m, c.LastLine()) {
			c.Preceding = m
		}
	}
	if c.Preceding != nil || len(c.Lines) < 2 {
		return
	}

	// A library logs the error, and then its caller logs only that the call failed.
	inner, outer := c.Lines[len(c.Lines)-2], c.LastLine()
	if givesReason(inner, outer) && lacksReason {
		c.Preceding = inner
	}
}
