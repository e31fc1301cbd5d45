package divide

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
)

// maxSubjects limits the outages into which one incident is split. If there are more at once, they have a common cause.
const maxSubjects = 8

// A Subject is an outage that must be judged again, apart from the rest of its cluster.
type Subject struct {
	Name  string
	Lines []*event.Match // the matches and the facts of this outage
	// Shared holds the recoveries that it needs, which the rest of the cluster keeps too.
	Shared []*event.Match
	Phase  finding.Phase
}

// A division is the findings of one cluster while its subjects are found.
type division struct {
	*finding.Scope
	found []*finding.Linked
	whole []*finding.Incident // those that have not been divided into outages
}

// finders return the subjects of a cluster. Of the parts of an incident, they leave the last to the rest of the
// cluster. A line belongs to the first subject that has it.
var finders = []func(*division) []Subject{
	// ctrl2 is away from 09:00 to 09:10, and ctrl3 from 11:00 on.
	(*division).byDisruption,
	// ctrl2 and ctrl3 crash, and only ctrl2 comes back.
	(*division).byRecoveredMembers,
	// A host is stopped at 09:00 and started at 09:30, and from then on its backend refuses every dial.
	// Or the backends of wiki and crm refuse connections at the same time.
	(*division).byOutage,
	// A laptop's dials get no answer until 09:05, and from then on the host rejects them.
	(*division).byEndedError,
	// A laptop's dials get no answer until it reconnects to its router at 09:05. At 09:06 its identity is disabled.
	(*division).byReconnect,
	// wiki has no terminators from 09:00, and the laptop that dials it goes offline at 09:04.
	(*division).byAnsweredDials,
	// er1 refuses connections from 09:00, and er2 from 09:40.
	(*division).byRouter,
}

// Subjects returns the outages that the findings of a cluster have merged with an unrelated outage.
func Subjects(s *finding.Scope, found []*finding.Linked) (all []Subject) {
	d := &division{Scope: s, found: generic.Filter(found, func(c *finding.Linked) bool { return c.Scope == s })}
	for _, c := range d.found {
		d.whole = append(d.whole, c.Led...)
	}

	taken := map[*event.Match]bool{}
	for _, find := range finders {
		for _, subject := range find(d) {
			subject.Lines = generic.Filter(subject.Lines, func(m *event.Match) bool { return !taken[m] })
			for _, m := range subject.Lines {
				taken[m] = true
			}
			all = append(all, subject)
		}
	}
	return all
}

// isDivisible reports whether an incident with so many parts is to be told as several.
func isDivisible(parts int) bool { return parts >= 2 && parts <= maxSubjects }

// RepeatsFault reports whether two subjects of a cluster have the same fault in the same place without a break. They
// were then divided by mistake, as at a futile restart, or when only some services were dialed between a fault and its
// relapse. Only the second pass can show that, because package link finds the fault of each part.
func RepeatsFault(found []*finding.Linked) bool {
	placed := generic.Filter(found, func(c *finding.Linked) bool {
		return c.Incident != nil && c.Incident.Fault != nil && len(c.Incident.Fault.Place) > 0
	})
	return slices.ContainsFunc(placed, func(a *finding.Linked) bool {
		return slices.ContainsFunc(placed, func(b *finding.Linked) bool {
			wereDivided := a.Scope != b.Scope && a.Scope.Whole() == b.Scope.Whole()
			isUnbroken := a.Incident.Overlaps(b.Incident.From.Add(-event.Nearby), b.Incident.Last.Time)
			return wereDivided && isUnbroken && a.Incident.Fault.Equal(b.Incident.Fault)
		})
	})
}
