package follow

import (
	"cmp"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// The reasons to take a finding for the current form of an incident. Those that hold are added up.
const (
	byCluster = 1 << iota
	byStart
	byRule
	bySubject
)

// resemblance returns how surely d continues the incident that was last reported as was, or 0 if it does not. The rule
// that explains an outage best changes as lines arrive, and one rule can report several outages.
func resemblance(was, d *diagnosis.Diagnosis) int {
	apart := d.From.Sub(was.From.Time).Abs()
	sameServices, otherServices := compareNames(was.FailingServices(), d.FailingServices())
	samePlace, otherPlace := compareNames(was.Place, d.Place)
	// Subjects that differ from the start are one: a service's name has become known, or the blame has moved.
	if otherServices && apart > event.Simultaneous || otherPlace && apart > event.Related {
		return 0
	}
	sameRule := was.ID == d.ID
	if !sameRule && !succeeds(was, d) {
		return 0
	}
	weigh := func(weight int, holds bool) int {
		if holds {
			return weight
		}
		return 0
	}
	return 1 + weigh(bySubject, sameServices || samePlace && sameRule) + weigh(byRule, sameRule) +
		weigh(byStart, apart <= event.Nearby) + weigh(byCluster, was.Cluster == d.Cluster)
}

// compareNames reports whether two lists have a name in common, or have none although neither is empty.
func compareNames(a, b []string) (same, differ bool) {
	same = textutil.Intersect(a, b)
	return same, !same && len(a) > 0 && len(b) > 0
}

// succeeds reports whether a finding of another rule can have taken the place of was: it is one of its former
// consequences or has the same place, services or lines, and began with or during it.
func succeeds(was, d *diagnosis.Diagnosis) bool {
	isNowBlamed := len(was.Place) == 0 && textutil.Intersect(was.Nodes, d.Place)
	sameLine := slices.ContainsFunc(was.Evidence, func(old diagnosis.Evidence) bool {
		return slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool {
			return e.Text != "" && e.Text == old.Text && e.Time.Equal(old.Time.Time)
		})
	})
	related := was.Identity().Meets(d.Identity()) || slices.Contains(was.Explains, d.ID) || isNowBlamed || sameLine
	beganWithin := d.From.After(was.From.Time) && d.From.Before(was.Last.Time)
	includesIt := d.From.Before(was.From.Time) && d.Last.After(was.From.Time) &&
		textutil.Intersect(was.FailingServices(), d.FailingServices()) // it is a relapse
	return related && d.Alarming() && (beganWithin || includesIt || d.From.Sub(was.From.Time).Abs() <= event.Related)
}

// isOutgrownBy reports whether d is another problem than inc, and more severe than inc was when it was opened. Hooks
// decide whom to page by the ID and the severity of an opening, so d needs one of its own.
//
//	member-down (warning)  O────────────────────R
//	quorum-loss (critical)         O──────R
func (inc *Incident) isOutgrownBy(d *diagnosis.Diagnosis) bool {
	return d.ID != inc.Last.ID && d.ID != inc.OpenedAs && d.Severity.Rank() > inc.OpenedWith.Rank()
}

// A pairing is an incident and a finding that may continue it.
type pairing struct {
	incident    *Incident
	finding     *diagnosis.Diagnosis
	resemblance int
}

// pairings returns the ways to pair some incidents with findings, the surest first.
func pairings(incidents []*Incident, ds []diagnosis.Diagnosis) (all []pairing) {
	for _, x := range incidents {
		for i := range ds {
			if r := resemblance(&x.Last, &ds[i]); r > 0 {
				all = append(all, pairing{x, &ds[i], r})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b pairing) int { return cmp.Compare(b.resemblance, a.resemblance) })
	return all
}

// An assignment says which incident each finding of one evaluation belongs to.
type assignment struct {
	owner  map[*diagnosis.Diagnosis]*Incident
	merged map[*diagnosis.Diagnosis][]*Incident // open incidents that have become part of it
}

// assign pairs the findings with the incidents that they continue, the open ones first.
func (l *Ledger) assign(ds []diagnosis.Diagnosis) assignment {
	a := assignment{map[*diagnosis.Diagnosis]*Incident{}, map[*diagnosis.Diagnosis][]*Incident{}}
	own := map[*Incident]*diagnosis.Diagnosis{}
	claim := func(x *Incident, d *diagnosis.Diagnosis) {
		delete(a.owner, own[x])
		a.owner[d], own[x] = x, d
	}
	open, closed := l.list(true), l.list(false)
	ongoing, past := pairings(open, ds), pairings(closed, ds)
	for _, p := range ongoing {
		if own[p.incident] == nil && a.owner[p.finding] == nil && !p.incident.isOutgrownBy(p.finding) {
			claim(p.incident, p.finding)
		}
	}
	for _, x := range open {
		if lead := leadOf(own[x], ds); lead != nil && lead.Alarming() && a.owner[lead] == nil && !x.isOutgrownBy(lead) {
			claim(x, lead)
		}
	}
	for _, p := range ongoing {
		if own[p.incident] == nil {
			own[p.incident] = p.finding
			a.merged[p.finding] = append(a.merged[p.finding], p.incident)
		}
	}
	for _, p := range past {
		if own[p.incident] == nil && a.owner[p.finding] == nil && p.incident.Last.ID == p.finding.ID {
			claim(p.incident, p.finding)
		}
	}
	for _, p := range past { // an incident that was resolved under another rule is no news
		lead := leadOf(p.finding, ds)
		x := a.owner[lead]
		if !p.incident.endedAfter(lead) || x != nil && (x.Open || x.endedAfter(lead)) {
			continue
		}
		if x == nil {
			x = l.add(lead.ID)
			a.owner[lead] = x
		}
		x.Last, x.Newest = *lead, p.incident.Newest
	}
	return a
}

// leadOf returns the finding that leads the incident of d, which may be nil.
func leadOf(d *diagnosis.Diagnosis, ds []diagnosis.Diagnosis) *diagnosis.Diagnosis {
	for range ds { // bounded, in case rules explain each other
		cause := causeOf(d, ds)
		if cause == nil {
			break
		}
		d = cause
	}
	return d
}

// causeOf returns the finding of which d is a consequence, or nil.
func causeOf(d *diagnosis.Diagnosis, ds []diagnosis.Diagnosis) (cause *diagnosis.Diagnosis) {
	for i := 0; d != nil && d.Role == diagnosis.Consequence && i < len(ds); i++ {
		if d.IsExplainedBy(&ds[i]) || cause == nil && d.ExplainedBy == ds[i].ID { // or it spans several clusters
			cause = &ds[i]
		}
	}
	return cause
}
