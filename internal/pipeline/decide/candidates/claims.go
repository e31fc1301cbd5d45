package candidates

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/raftlog"
	"zlog/internal/model/status"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules/fill"
	"zlog/rules/solve"
)

// A sharedClaim is the claim that some solutions of one rule have in common.
type sharedClaim struct {
	diagnosis.Claim
	from, to time.Time // of those solutions
}

// applyClaims divides the subjects of c by what their solutions claim, and adds the evidence that ends each claim to
// their recoveries.
func applyClaims(c *finding.Candidate) {
	if !c.Rule.HasClaim() {
		return
	}

	claims := claimsOf(c)
	var subjects []*solve.Subject
	for _, whole := range c.Subjects {
		parts := map[*sharedClaim]*solve.Subject{}
		for _, a := range whole.Solutions {
			claim := claims[a]
			if parts[claim] == nil {
				part := *whole
				part.Solutions = nil
				parts[claim] = &part
				subjects = append(subjects, &part)
			}
			parts[claim].Solutions = append(parts[claim].Solutions, a)
		}
	}

	c.Subjects = subjects
	for _, subject := range subjects {
		claim := claims[subject.Solutions[0]].Claim
		isAboutNode := claim.Kind != "" && len(claim.Nodes) > 0
		if isAboutNode || claim.IsAboutData() { // damaged data lasts even if no line names its owner
			addRefutations(c, subject, claim)
		}
	}
}

// claimsOf returns the claim of each solution of c. A solution that lacks a controller's name takes the claim of one at
// the same time that has it, since both are views of one occurrence.
func claimsOf(c *finding.Candidate) map[*solve.Solution]*sharedClaim {
	claims := map[*solve.Solution]*sharedClaim{}
	byKey := map[string]*sharedClaim{}
	var all []*sharedClaim
	for _, a := range c.Solutions() {
		own := claimOf(c, a)
		from, to := a.Span()
		key := string(own.Kind) + "\x00" + own.Dialer + "\x00" + strings.Join(own.Nodes, "\x00")
		if byKey[key] == nil {
			byKey[key] = &sharedClaim{own, from, to}
			all = append(all, byKey[key])
		}

		shared := byKey[key]
		shared.from, shared.to = event.Earlier(shared.from, from), event.Later(shared.to, to)
		shared.Inbound = shared.Inbound || own.Inbound
		shared.Outbound = shared.Outbound || own.Outbound
		shared.ClusterID = cmp.Or(own.ClusterID, shared.ClusterID)
		shared.Index = cmp.Or(own.Index, shared.Index)
		claims[a] = shared
	}

	for a, own := range claims {
		for _, other := range all {
			if len(other.Nodes) > len(claims[a].Nodes) && other.completes(own, a) {
				claims[a] = other
			}
		}
	}
	return claims
}

// completes reports whether s says all that the claim partial of the solution a does, at about the same time.
func (s *sharedClaim) completes(partial *sharedClaim, a *solve.Solution) bool {
	from, to := a.Span()
	isNear := s.from.Sub(to) <= event.Related && from.Sub(s.to) <= event.Related
	isNamed := func(name string) bool { return slices.Contains(s.Nodes, name) }
	return s.Kind == partial.Kind && isNear && generic.Every(partial.Nodes, isNamed)
}

// claimOf returns what one solution claims by itself.
func claimOf(c *finding.Candidate, a *solve.Solution) diagnosis.Claim {
	kind, about := c.Rule.ClaimOf(a.Variant)
	claim := diagnosis.Claim{Kind: kind}

	var value fill.ValueFunc = func(name string) string { return c.Scope.Value(name, a) }
	for _, template := range about {
		given := fill.Substitute(template, value.First)
		if given != "" && kind.Fits(c.Scope.Node(given).Kind) {
			textutil.AppendUnique(&claim.Nodes, c.Scope.History.Controller(given).Name)
		}
	}
	slices.Sort(claim.Nodes)

	for _, m := range a.Required {
		switch {
		case kind == diagnosis.SeparateData && m.Effect == effect.RefusedCluster:
			claim.ClusterID = m.Capture(capture.Theirs)
		case kind == diagnosis.Unreachable:
			claim.Dialer = m.Node
		case m.Signature == fact.RolledBack.ID:
			claim.Index = raftlog.ParseIndex(m.Capture(capture.Had))
		case m.Signature == fact.IndexAhead.ID:
			claim.Index = raftlog.ParseIndex(m.Capture(capture.Index))
		}
	}
	if kind == diagnosis.Rejected && len(claim.Nodes) > 0 { // only a dialer logs its peer's address
		name := c.Scope.History.MemberName(claim.Nodes[0])
		claim.Inbound = slices.ContainsFunc(a.Required, func(m *event.Match) bool {
			return c.Scope.History.MemberName(m.Capture(capture.Address)) == name
		})
		claim.Outbound = !claim.Inbound
	}
	return claim
}

// addRefutations gives a subject of c its claim, and what the logs show about the end of that claim.
func addRefutations(c *finding.Candidate, subject *solve.Subject, claim diagnosis.Claim) {
	if claim.Kind == diagnosis.SeparateData {
		dropReplayedLines(c.Scope, subject, claim)
	}

	failures := generic.Map(subject.Solutions, func(a *solve.Solution) time.Time {
		_, last := a.Span()
		return last
	})
	slices.SortFunc(failures, time.Time.Compare)

	claim = status.Narrow(c.Scope.History, claim, failures)
	subject.Claim = claim
	subject.Recoveries = slices.Concat(subject.Recoveries, c.Refute(claim, failures))
	slices.SortStableFunc(subject.Recoveries, func(a, b *event.Match) int { return a.At.Compare(b.At) })
	subject.Observable = c.Rule.NeedsRepair || status.WouldShowEnd(c.Scope.History, claim, failures[len(failures)-1])
	subject.End = c.Scope.EndFor(claim)
}

// dropReplayedLines removes from each solution the lines that follow its repair. A controller that rejoins logs the
// errors of old entries again, which a rule can pair with the lines of a join that was only minutes earlier.
func dropReplayedLines(s *finding.Scope, subject *solve.Subject, claim diagnosis.Claim) {
	var asked time.Time
	var repair *status.Refutation
	for _, a := range subject.Solutions {
		from, last := a.Span()
		if !from.Equal(asked) {
			asked, repair = from, status.Refute(s.History, claim, from)
		}
		if repair == nil || from.IsZero() || last.Before(repair.At) {
			continue
		}

		isEarlier := func(m *event.Match) bool { return m.At.Before(repair.At) }
		a.Required = generic.Filter(a.Required, isEarlier)
		a.Evidence = generic.Filter(a.Evidence, isEarlier)
	}
}
