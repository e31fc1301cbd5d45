// Package link is the third stage of a decision. It relates the judged candidates to each other through one table of
// relations, and derives their roles from the result.
package link

import (
	"cmp"
	"slices"

	"zlog/internal/decide/finding"
	"zlog/internal/decide/rank"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// maxUnknown limits the findings without a rule in one report.
const maxUnknown = 3

// Run links the candidates of all clusters. It returns the findings, and the candidates that turned out to be none.
func Run(all []*finding.Candidate) (found, dropped []*finding.Candidate) {
	found = slices.Clone(all)
	var likeliest map[*finding.Scope]*finding.Candidate
	for _, r := range relations {
		if r.ranked && likeliest == nil {
			likeliest = likeliestCauses(found)
			assignRoles(found, likeliest)
		}
		found = r.apply(found)
	}
	unknown := 0
	for _, c := range all { // in order of relevance
		stands := slices.Contains(found, c) && (!c.Conditional || len(c.Explains) > 0)
		if stands && c.Kind == finding.Unknown {
			unknown++
			stands = unknown <= maxUnknown || len(c.Explains) > 0
		}
		if !stands {
			dropped = append(dropped, c)
		}
	}
	found = slices.DeleteFunc(found, func(c *finding.Candidate) bool { return slices.Contains(dropped, c) })
	assignRoles(found, likeliest)
	for _, c := range found {
		if c.Kind == finding.Check {
			dateCheck(c, found)
		}
	}
	return found, dropped
}

// apply tests the relation for every pair of candidates, and returns those that were not replaced.
func (r *relation) apply(all []*finding.Candidate) []*finding.Candidate {
	replaced := map[*finding.Candidate]bool{}
	for e, effect := range all {
		for c, cause := range all {
			switch {
			case c == e || cause.Scope != effect.Scope && cause.Kind != finding.Check || r.inOrder && c > e:
			case !r.declared && effect.Origin != nil || r.ranked && !mayJoin(cause, effect):
			case !r.holds(cause, effect):
			case r.replaces:
				replaced[effect] = true
			default:
				explain(cause, effect, all, r.declared)
			}
		}
	}
	return slices.DeleteFunc(all, func(c *finding.Candidate) bool { return replaced[c] })
}

// explain makes effect a consequence of cause. Only the pack declares chains of causes, and several causes for one
// effect. An inferred relation makes effect and its consequences part of the incident that cause belongs to.
func explain(cause, effect *finding.Candidate, all []*finding.Candidate, declared bool) {
	if declared {
		cause.Explains, effect.Origin = append(cause.Explains, effect.ID), cmp.Or(effect.Origin, cause)
		return
	}
	cause = cmp.Or(cause.Origin, cause)
	for _, c := range all {
		if c != cause && (c == effect || c.Origin == effect && !c.Transient) {
			c.Origin, cause.Explains = cause, append(cause.Explains, c.ID)
			effect.Explains = slices.DeleteFunc(effect.Explains, func(id string) bool { return id == c.ID })
		}
	}
}

// assignRoles derives the role of each candidate from the links, and sorts them into report order. A rule, a check, a
// conclusive bug and a cluster's likeliest cause are root causes. So is whatever explains one of them, or comes first.
func assignRoles(all []*finding.Candidate, likeliest map[*finding.Scope]*finding.Candidate) {
	namesCause := func(c *finding.Candidate) bool {
		return c.Kind == finding.Rule || c.Kind == finding.Check || c.IsConclusiveBug()
	}
	roots := map[*finding.Candidate]bool{}
	for _, c := range all {
		if namesCause(c) || likeliest[c.Scope] == c {
			roots[cmp.Or(c.Origin, c)] = true
		}
	}
	for _, c := range all {
		switch {
		case c.Transient:
			c.Role = diagnosis.Transient
		case c.Origin != nil:
			c.Role = diagnosis.Consequence
		case roots[c]:
			c.Role = diagnosis.RootCause
		default:
			c.Role = diagnosis.Contributing
		}
		if c.Origin != nil {
			c.ExplainedBy = c.Origin.ID
		}
	}
	rank.Sort(all, func(c **finding.Candidate) *diagnosis.Diagnosis { return &(*c).Diagnosis })
	seen := map[*finding.Scope]bool{}
	for _, c := range all {
		if !seen[c.Scope] && c.Role == diagnosis.Contributing && (!c.Conditional || len(c.Explains) > 0) {
			c.Role = diagnosis.RootCause
		}
		seen[c.Scope] = true
	}
}

// likeliestCauses returns, for each cluster in which no rule names a cause, the signature that is likeliest to: the
// first of the most severe burst. A burst is a group of findings that began together:
//
//	18:00:05.101  DNS lookup failed               the cause
//	18:00:05.101  could not verify the token      a side effect
//	18:00:05.102  enrollment was rejected         a side effect
func likeliestCauses(all []*finding.Candidate) map[*finding.Scope]*finding.Candidate {
	named := map[*finding.Scope]bool{}
	var signatures []*finding.Candidate
	for _, c := range all {
		named[c.Scope] = named[c.Scope] || c.Kind == finding.Rule && c.Origin == nil && c.IsProblem() ||
			c.IsConclusiveBug()
		if c.Kind == finding.Signature && c.Origin == nil && (!c.Conditional || len(c.Explains) > 0) {
			signatures = append(signatures, c)
		}
	}
	slices.SortStableFunc(signatures, func(a, b *finding.Candidate) int { return event.ByTime(a.Lines[0], b.Lines[0]) })
	first, likeliest := map[*finding.Scope]*finding.Candidate{}, map[*finding.Scope]*finding.Candidate{}
	highest := map[*finding.Scope]int{}
	for _, c := range signatures {
		s := c.Scope
		if first[s] == nil || !beganTogether(first[s].Lines[0], c.Lines[0]) {
			first[s] = c
		}
		if u := urgency(c); !named[s] && (likeliest[s] == nil || u > highest[s]) {
			likeliest[s], highest[s] = first[s], u
		}
	}
	return likeliest
}

func beganTogether(a, b *event.Match) bool {
	if a.At.IsZero() || b.At.IsZero() {
		return a.Coincides(b)
	}
	return b.At.Sub(a.At) <= event.Simultaneous
}

// urgency is higher for a more severe finding, and lower for one that is over or has not been logged for a long time.
func urgency(c *finding.Candidate) int {
	n := 2 * c.Signature.Severity.Rank()
	if _, end := c.Scope.Span(c.LastLine().Node); c.Past() {
		n -= 20
	} else if c.Pattern == "" && end.Sub(c.Last.Time) > event.Unrelated {
		n -= 3
	}
	return n
}

// dateCheck gives a failed check the times of the first finding that it explains, or else of the lines that it does.
func dateCheck(c *finding.Candidate, all []*finding.Candidate) {
	c.Status = diagnosis.UnknownStatus
	for _, d := range all {
		if slices.Contains(c.Explains, d.ID) && !d.First.IsZero() && d.Kind != finding.Check {
			c.First, c.Last, c.From, c.Status, c.Count = d.First, d.Last, d.From, d.Status, d.Count
			c.Occurrences, c.Supporting = slices.Clone(d.Occurrences), d.Lines
			return
		}
	}
	for _, m := range c.Lines {
		c.First.Time, c.Last.Time, c.Count = cmp.Or(c.First.Time, m.Time), m.Last, c.Count+m.Count
	}
}
