package link

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/cluster"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/solve"
)

// troubleSubjects returns a subject for each kind of trouble that c reports, except the one that lasts longest into the
// logs. A finding has one headline and one member table. The lines of each subject are added to taken.
func troubleSubjects(c *finding.Linked, found []*finding.Linked, taken map[*event.Match]bool) (all []Subject) {
	troubles := c.Troubles()
	var kinds []*cluster.Trouble // the last of each kind
	for _, t := range troubles {
		kinds = append(slices.DeleteFunc(kinds, t.IsRelapseOf), t)
	}
	for i := 0; i < len(kinds)-1 && len(kinds) <= maxSubjects; i++ {
		kind := kinds[i]
		if kind.Subject != nil && kind.End().After(kinds[len(kinds)-1].From) {
			continue // members that are in trouble together are told together
		}
		own := withoutOtherTroubles(c, found, linesDuring(c, generic.Filter(troubles, kind.IsRelapseOf)))
		name := textutil.And(cluster.Names(kind.Members)) + " from " + kind.From.UTC().Format(time.RFC3339)
		all = append(all, memberSubject(c, name, own, taken))
	}
	return all
}

// recoveredSubjects returns a subject for the controllers of c that crashed and have come back, if another is still
// down. The headline of an ongoing finding must not name a node that is running.
func recoveredSubjects(c *finding.Linked, taken map[*event.Match]bool) []Subject {
	back := generic.Filter(c.Subjects, (*solve.Subject).Recovered)
	isAboutCrashes := c.Rule.Layer == rules.ProcessLayer && c.Rule.Program != "any"
	if !isAboutCrashes || len(back) == 0 || len(back) == len(c.Subjects) {
		return nil
	}
	var lines []*event.Match
	var names []string
	for _, subject := range back {
		for _, solution := range subject.Solutions {
			lines = append(lines, solution.Evidence...)
			names = append(names, solution.Nodes()...)
		}
	}
	slices.Sort(names)
	return []Subject{memberSubject(c, textutil.And(slices.Compact(names)), lines, taken)}
}

// linesDuring returns the facts that report some troubles of c, and the warnings and errors during them. It includes
// the facts of the rules that c includes, such as the crash behind a loss of quorum.
func linesDuring(c *finding.Linked, troubles []*cluster.Trouble) []*event.Match {
	s := c.Scope
	lines := generic.Filter(s.Matches, func(m *event.Match) bool { return isFailureLine(s, m) })
	for _, id := range c.Rule.Includes {
		if included := s.Rules.Diagnosis(id); included != nil {
			isSeen := func(fact *event.Match) bool { return sees(included, fact) }
			lines = append(lines, generic.Filter(s.Facts, isSeen)...)
		}
	}
	lines = generic.Filter(lines, func(m *event.Match) bool {
		i := sort.Search(len(troubles), func(i int) bool { return m.LastAt.Sub(troubles[i].End()) <= event.Nearby })
		return i < len(troubles) && troubles[i].From.Sub(m.At) <= event.Nearby
	})
	return append(lines, generic.Filter(c.Facts(), func(fact *event.Match) bool {
		t := s.History.TroubleOf(fact)
		return t != nil && t.IsRelapseOf(troubles[0])
	})...)
}

// withoutOtherTroubles returns lines without those that only the finding of another trouble accounts for. A member is
// away for an hour, and meanwhile quorum is lost for a minute: the leader's stepping down belongs to that loss.
func withoutOtherTroubles(c *finding.Linked, found []*finding.Linked, lines []*event.Match) []*event.Match {
	others := generic.Filter(found, func(o *finding.Linked) bool {
		return o.Scope == c.Scope && o.Kind == finding.Rule && o.Trouble() != nil
	})
	return slices.DeleteFunc(lines, func(m *event.Match) bool {
		accountsFor := func(o *finding.Linked) bool {
			return slices.Contains(o.Rule.Evidence, m.Signature) && diagnosis.AnyOverlaps(o.Occurrences, m.At, m.LastAt)
		}
		return !slices.Contains(c.Rule.Evidence, m.Signature) && slices.ContainsFunc(others, accountsFor)
	})
}

// sees reports whether a variant of a rule rests on a fact.
func sees(rule *rules.Diagnosis, fact *event.Match) bool {
	return slices.ContainsFunc(rule.When, func(v rules.Variant) bool {
		return slices.ContainsFunc(v.Steps, func(st rules.Step) bool { return slices.Contains(st.See, fact.Signature) })
	})
}

// memberSubject returns a subject of c with those of some lines that are not taken yet.
func memberSubject(c *finding.Linked, name string, own []*event.Match, taken map[*event.Match]bool) Subject {
	subject := Subject{Name: name, Lines: map[*event.Match]bool{}, Shared: map[*event.Match]bool{}}
	for _, solved := range c.Subjects {
		for _, m := range solved.Recoveries {
			subject.Shared[m] = true
		}
	}
	subject.take(own, taken)
	return subject
}
