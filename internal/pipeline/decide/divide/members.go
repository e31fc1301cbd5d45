package divide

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

// byDisruption divides the findings that report several kinds of disruption in a cluster.
func (d *division) byDisruption() (all []Subject) {
	for _, c := range finding.OfKind(d.found, finding.Rule) {
		all = append(all, disruptionSubjects(c, d.found)...)
	}
	return all
}

// byRecoveredMembers divides the findings about controllers that crashed, of which only some have come back.
func (d *division) byRecoveredMembers() (all []Subject) {
	for _, c := range finding.OfKind(d.found, finding.Rule) {
		all = append(all, recoveredSubjects(c)...)
	}
	return all
}

// disruptionSubjects returns a subject for each kind of disruption that c reports, except the one that lasts longest
// into the logs. A finding has one headline and one member table.
func disruptionSubjects(c *finding.Linked, found []*finding.Linked) (all []Subject) {
	disruptions := c.Disruptions()
	var kinds []*cluster.Disruption // the last of each kind
	for _, d := range disruptions {
		kinds = append(slices.DeleteFunc(kinds, d.IsRelapseOf), d)
	}
	if !isDivisible(len(kinds)) {
		return nil
	}

	for _, kind := range kinds[:len(kinds)-1] {
		if kind.Subject != nil && kind.End().After(kinds[len(kinds)-1].From) {
			continue // members that fail together are told together
		}
		own := withoutOtherDisruptions(c, found, linesDuring(c, generic.Filter(disruptions, kind.IsRelapseOf)))
		name := textutil.And(cluster.Names(kind.Members)) + " from " + kind.From.UTC().Format(time.RFC3339)
		all = append(all, memberSubject(c, name, own))
	}
	return all
}

// recoveredSubjects returns a subject for the controllers of c that crashed and have come back, if another is still
// down. The headline of an ongoing finding must not name a node that is running.
func recoveredSubjects(c *finding.Linked) []Subject {
	back := generic.Filter(c.Subjects, (*solve.Subject).Recovered)
	isAboutCrashes := c.Rule.Layer == diagnosis.ProcessLayer && c.Rule.Program != "any"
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
	return []Subject{memberSubject(c, textutil.And(slices.Compact(names)), lines)}
}

// linesDuring returns the facts that report some disruptions of c, and the warnings and errors during them. It includes
// the facts of the rules that c includes, such as the crash behind a loss of quorum. Unlike assignLines, it goes by
// time alone, because a disruption in a cluster can affect every node and service.
func linesDuring(c *finding.Linked, disruptions []*cluster.Disruption) []*event.Match {
	s := c.Scope
	lines := failureLines(s)
	for _, id := range c.Rule.Includes {
		if included := s.Rules.Diagnosis(id); included != nil {
			isSeen := func(fact *event.Match) bool { return sees(included, fact) }
			lines = append(lines, generic.Filter(s.Facts, isSeen)...)
		}
	}

	lines = generic.Filter(lines, func(m *event.Match) bool {
		i := sort.Search(len(disruptions), func(i int) bool {
			return m.LastAt.Sub(disruptions[i].End()) <= event.Nearby
		})
		return i < len(disruptions) && disruptions[i].From.Sub(m.At) <= event.Nearby
	})

	return append(lines, generic.Filter(c.Facts(), func(fact *event.Match) bool {
		d := s.History.DisruptionOf(fact)
		return d != nil && d.IsRelapseOf(disruptions[0])
	})...)
}

// withoutOtherDisruptions returns lines without those that only the finding of another disruption accounts for. A
// member is away for an hour, and meanwhile quorum is lost for a minute: the leader's stepping down belongs to that
// loss.
func withoutOtherDisruptions(c *finding.Linked, found []*finding.Linked, lines []*event.Match) []*event.Match {
	others := generic.Filter(found, func(o *finding.Linked) bool {
		return o.Kind == finding.Rule && o.Disruption() != nil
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
		return slices.ContainsFunc(v.Clauses, func(clause rules.Clause) bool {
			return slices.Contains(clause.See, fact.Signature)
		})
	})
}

// memberSubject returns a subject of c with some lines.
func memberSubject(c *finding.Linked, name string, lines []*event.Match) Subject {
	subject := Subject{Name: name, Lines: lines}
	for _, solved := range c.Subjects {
		subject.Shared = append(subject.Shared, solved.Recoveries...)
	}
	return subject
}
