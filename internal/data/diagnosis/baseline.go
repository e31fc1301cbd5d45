package diagnosis

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
)

// Logs answers the questions about the current logs that their findings cannot.
type Logs interface {
	// ServiceName returns the name that findings have for a service, given its name or its ID.
	ServiceName(nameOrID string) string
	// ServiceIDs returns the IDs of the services that any log line mentions.
	ServiceIDs(line string) []string
	// EvidenceFiles returns the lists, configurations and certificates, which a result gets only after it is filtered.
	EvidenceFiles() []Source
	// Worked reports whether a line between two times shows that what fails in d was working.
	Worked(d *Diagnosis, after, before time.Time) bool
}

// ForLogs returns a copy of a whose baselines know each service under the name that it has in logs, and accept no
// outage that follows a recovery in them.
func (a *Accepted) ForLogs(logs Logs) *Accepted {
	c := Accepted{lists: slices.Clone(a.lists), logs: logs}
	for i := range c.lists {
		l := &c.lists[i]
		l.fails = maps.Clone(l.fails)
		for id, services := range l.fails {
			renamed := map[string]bool{}
			for service, isOpen := range services {
				for _, word := range append(quotedIDs(l.found[id], service, logs), service) {
					name := logs.ServiceName(word)
					renamed[name] = renamed[name] || isOpen
				}
			}
			l.fails[id] = renamed
		}
	}
	return &c
}

// quotedIDs returns the IDs under which the evidence of some findings has a service.
func quotedIDs(found []*Diagnosis, service string, logs Logs) (ids []string) {
	name := regexp.MustCompile(`(?:^|[^\w.-])` + regexp.QuoteMeta(strings.ToValidUTF8(service, "")) + `(?:$|[^\w.-])`)
	for _, d := range found {
		for _, e := range d.Evidence {
			if own := logs.ServiceIDs(e.Text); len(own) == 1 && name.MatchString(e.Names+" "+e.Text) {
				ids = append(ids, own[0])
			}
		}
	}
	return ids
}

// A comparison holds a current finding, and the baseline that may have it under one of its IDs.
type comparison struct {
	baseline *acceptedList
	id       string
	d        *Diagnosis
	result   *Result // that has d
	logs     Logs    // may be nil
}

// isInBaseline reports whether the baseline accepts the finding. The nodes may differ if it has the same lines, because
// they may have been redacted, or another version of zlog may have attributed the incident differently.
func (c comparison) isInBaseline() bool {
	nodes := c.baseline.nodes[c.id]
	if nodes == nil {
		return false
	}
	if c.hasSameLines() {
		return true
	}
	if c.isRelapse() || c.hasSpread() {
		return false
	}

	isListed := func(name string) bool {
		_, ok := nodes[name]
		return ok
	}
	return generic.Every(c.d.Nodes, isListed)
}

// hasSameLines reports whether the finding shares a line with the baseline, and has no newer ones.
func (c comparison) hasSameLines() bool {
	l := c.baseline
	if c.d.Last.IsZero() && !l.isRedacted || c.isLater(c.d.Last.Time) {
		return false
	}

	sources := c.result.Sources
	if c.logs != nil {
		sources = slices.Concat(sources, c.logs.EvidenceFiles())
	}
	return slices.ContainsFunc(c.d.Evidence, func(e Evidence) bool { return l.lines[l.identify(sources, e)] })
}

// isLater reports whether a time is after the end of the baseline's logs.
func (c comparison) isLater(at time.Time) bool { return at.UnixMilli() > c.baseline.end.UnixMilli() }

// hasSpread reports whether the finding affects a service that the baseline lacks for it, although it lists others.
func (c comparison) hasSpread() bool {
	listed := c.baseline.fails[c.id]
	return len(listed) > 0 && slices.ContainsFunc(c.d.Identity().Services, func(service string) bool {
		_, isListed := listed[service]
		return !isListed
	})
}

// isRelapse reports whether the finding has an outage that followed a recovery from the accepted one. Times that count
// from the start of a process do not show which of two logs is the later one.
func (c comparison) isRelapse() bool {
	d := c.d
	isEarlier := event.HasDate(d.Last.Time) && !c.isLater(d.Last.Time)
	if isEarlier || d.Status == Resolved && d.Severity == Info {
		return false
	}

	all := d.Occurrences
	if len(all) == 0 {
		all = []Occurrence{{From: d.Last, Last: d.Last, Status: d.Status}}
	}
	for i := range all {
		o := &all[i]
		isNew := event.HasDate(o.From.Time) && c.isLater(o.From.Time)
		isOpen := d.Status != Resolved && (o.Status != Resolved || i == len(all)-1)
		if !isNew && !isOpen || c.recursAsBefore(o) {
			continue
		}
		if c.hadEnded(o) || isNew && c.followsRecovery(o, all[:i]) {
			return true
		}
	}
	return false
}

// hadEnded reports whether the baseline has the finding as resolved, on a node of o or for one of its services.
func (c comparison) hadEnded(o *Occurrence) bool {
	endedFor := func(subjects map[string]bool, names []string) bool {
		return slices.ContainsFunc(names, func(name string) bool {
			isOpen, isListed := subjects[name]
			return isListed && !isOpen
		})
	}

	l, nodes := c.baseline, o.Nodes
	if len(nodes) == 0 {
		nodes = c.d.Nodes
	}
	return !l.open[c.id] || endedFor(l.nodes[c.id], nodes) || endedFor(l.fails[c.id], c.d.Identity().Services)
}

// followsRecovery reports whether the current logs show a recovery before o that the baseline's logs do not reach.
// Successes are no recovery from a fault that has always come and gone.
func (c comparison) followsRecovery(o *Occurrence, earlier []Occurrence) bool {
	if c.d.isIntermittent() && slices.ContainsFunc(c.baseline.found[c.id], (*Diagnosis).isIntermittent) {
		return false
	}

	isRepaired := func(e Occurrence) bool {
		isProven := e.Status == Resolved && !c.result.EndsAtLastFailure(c.d, &e)
		return isProven && c.isLater(e.End()) && slices.Equal(e.Nodes, o.Nodes)
	}
	return slices.ContainsFunc(earlier, isRepaired) || c.logs != nil && c.logs.Worked(c.d, c.baseline.end, o.From.Time)
}

// recursAsBefore reports whether the fault had already returned in the baseline's own logs, and o has lasted at most
// twice as long as any occurrence that ended there.
func (c comparison) recursAsBefore(o *Occurrence) bool {
	count, longest := 0, event.Nearby
	for _, d := range c.baseline.found[c.id] {
		for _, e := range d.Occurrences {
			if !slices.Equal(e.Nodes, o.Nodes) {
				continue
			}
			count++
			if e.Status == Resolved {
				longest = max(longest, e.End().Sub(e.From.Time))
			}
		}
	}

	end := o.End()
	if o.Status == Ongoing {
		end = event.Later(end, c.result.End())
	}
	return count > 1 && end.Sub(o.From.Time) <= 2*longest
}

// isIntermittent reports whether the failures of d alternate with successes.
func (d *Diagnosis) isIntermittent() bool {
	isPartial := func(t DialTally) bool { return t.Dials > t.Failed }
	hasPattern := d.Pattern != "" && d.Pattern != Persistent
	return hasPattern || d.Impact != nil && slices.ContainsFunc(d.Impact.Dials, isPartial)
}
