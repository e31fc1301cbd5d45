package follow

import (
	"cmp"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// The reasons to take a finding for the current form of an incident. The weights of those that hold are added up.
const (
	byCluster = 1 << iota
	byStart
	byPlace
	byRule
	bySubject
)

// resemblance returns how surely d continues the incident that was last reported as was, or 0 if it does not. The rule
// that explains an outage best changes as lines arrive, and one rule can report several outages.
func resemblance(was, d *diagnosis.Diagnosis) int {
	if was.ID == d.ID && slices.ContainsFunc(was.Nodes, diagnosis.IsRunID) {
		return 1 + byRule // an earlier version named the controller after one run, and dated the finding by that run
	}

	apart := d.From.Sub(was.From.Time).Abs()
	before, now := was.Identity(), d.Identity()
	samePlace := textutil.Intersect(before.Places, now.Places)
	// Subjects that differ from the start are one: the blame has moved, or a service's name has become known.
	sameStart := apart <= event.Simultaneous || apart <= event.Related && shareLine(was, d)
	if len(before.Places) > 0 && len(now.Places) > 0 {
		if !samePlace && apart > event.Related {
			return 0
		}
	} else if before.Differs(now) && !sameStart {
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
	return 1 + weigh(bySubject, before.Intersects(now)) + weigh(byPlace, samePlace) + weigh(byRule, sameRule) +
		weigh(byStart, apart <= event.Nearby) + weigh(byCluster, was.Cluster == d.Cluster)
}

// succeeds reports whether a finding of another rule can have taken the place of was: one of its services still
// fails, or the finding began with or during it and has one of its subjects, consequences or lines.
func succeeds(was, d *diagnosis.Diagnosis) bool {
	if !d.Alarming() {
		return false
	}
	includesIt := d.From.Before(was.From.Time) && d.Last.After(was.From.Time) // it is a relapse
	stillFails := was.Status == diagnosis.Ongoing && d.Status == diagnosis.Ongoing
	if shareService(was, d) && (includesIt || stillFails) {
		return true
	}

	beganWithin := d.From.After(was.From.Time) && d.From.Before(was.Last.Time)
	beganTogether := d.From.Sub(was.From.Time).Abs() <= event.Related
	if !beganWithin && !beganTogether {
		return false
	}

	isNowBlamed := len(was.Place) == 0 && textutil.Intersect(was.Nodes, d.Place)
	return was.Identity().Intersects(d.Identity()) || slices.Contains(was.Explains, d.ID) || isNowBlamed ||
		shareLine(was, d)
}

func shareLine(a, b *diagnosis.Diagnosis) bool {
	return slices.ContainsFunc(a.Evidence, func(x diagnosis.Evidence) bool {
		return slices.ContainsFunc(b.Evidence, func(y diagnosis.Evidence) bool {
			return x.Text != "" && x.Text == y.Text && x.Time.Equal(y.Time.Time)
		})
	})
}

func shareService(a, b *diagnosis.Diagnosis) bool {
	return textutil.Intersect(a.Identity().Services, b.Identity().Services)
}

// prolongs reports whether d keeps a service failing, without a pause, after the cause in ended is over.
func prolongs(ended, d *diagnosis.Diagnosis) bool {
	isCurrent := d.Status == diagnosis.Ongoing && d.Alarming() && d.Role != diagnosis.Consequence
	return isCurrent && ended.Status == diagnosis.Resolved && d.From.Sub(ended.Until.Time) <= event.Simultaneous &&
		shareService(ended, d)
}

// isOutgrownBy reports whether d is another problem than inc, and more severe than inc was when it was opened. Hooks
// decide whom to page by the ID and the severity of an opening, so d needs one of its own. Unless it is critical, a
// finding with the same place and start is the same problem, of which the logs now show more effects.
//
//	member-down (warning)  O────────────────────R
//	quorum-loss (critical)         O──────R
func (inc *Incident) isOutgrownBy(d *diagnosis.Diagnosis) bool {
	places := d.Identity().Places
	isSameFault := len(places) > 0 && slices.Equal(places, inc.Last.Identity().Places) &&
		d.From.Sub(inc.Last.From.Time).Abs() <= event.Nearby
	if isSameFault && d.Severity != diagnosis.Critical {
		return false
	}
	return d.ID != inc.Last.ID && d.ID != inc.OpenedAs && d.Severity.Rank() > inc.OpenedWith.Rank()
}

// A pairing is an incident and a finding that may continue it.
type pairing struct {
	incident    *Incident
	finding     *diagnosis.Diagnosis
	resemblance int
}

// pairings returns the ways to pair some incidents with findings, the surest first.
func pairings(incidents []*Incident, findings []diagnosis.Diagnosis) (all []pairing) {
	for _, incident := range incidents {
		for i := range findings {
			if r := resemblance(&incident.Last, &findings[i]); r > 0 {
				all = append(all, pairing{incident, &findings[i], r})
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
func (l *Ledger) assign(findings []diagnosis.Diagnosis) assignment {
	a := assignment{map[*diagnosis.Diagnosis]*Incident{}, map[*diagnosis.Diagnosis][]*Incident{}}
	findingOf := map[*Incident]*diagnosis.Diagnosis{}
	claim := func(incident *Incident, d *diagnosis.Diagnosis) {
		delete(a.owner, findingOf[incident])
		a.owner[d] = incident
		findingOf[incident] = d
	}

	open := l.list(true)
	closed := l.list(false)
	ongoing := pairings(open, findings)
	past := pairings(closed, findings)

	for _, p := range ongoing {
		if findingOf[p.incident] == nil && a.owner[p.finding] == nil && !p.incident.isOutgrownBy(p.finding) {
			claim(p.incident, p.finding)
		}
	}

	for _, incident := range open {
		lead := leadOf(findingOf[incident], findings)
		if lead != nil && lead.Alarming() && a.owner[lead] == nil && !incident.isOutgrownBy(lead) {
			claim(incident, lead)
		}
	}

	for _, p := range ongoing {
		if findingOf[p.incident] == nil {
			findingOf[p.incident] = p.finding
			a.merged[p.finding] = append(a.merged[p.finding], p.incident)
		}
	}

	for _, p := range past {
		if findingOf[p.incident] == nil && a.owner[p.finding] == nil && p.incident.Last.ID == p.finding.ID {
			claim(p.incident, p.finding)
		}
	}

	for _, p := range past { // an incident that was resolved under another rule is no news
		lead := leadOf(p.finding, findings)
		incident := a.owner[lead]
		if !p.incident.endedAfter(lead) || incident.accountsFor(lead) {
			continue
		}
		if incident == nil {
			incident = l.add(lead.ID)
			a.owner[lead] = incident
		}
		incident.Last = *lead
		incident.Newest = p.incident.Newest
		incident.logTimeAtEnd = p.incident.logTimeAtEnd
	}

	l.noteParts(a, findings)
	l.carryOver(a, findings)
	return a
}

// carryOver moves each open incident whose cause is over to the unreported finding that keeps its services failing. A
// closed incident takes its place, so that the former cause is no news.
func (l *Ledger) carryOver(a assignment, findings []diagnosis.Diagnosis) {
	for i := range findings {
		ended := &findings[i]
		incident := a.owner[&findings[i]]
		for k := 0; incident != nil && incident.Open && k < len(findings); k++ {
			next := &findings[k]
			tracked := a.owner[&findings[k]]
			takesOver := tracked == nil && prolongs(ended, next)
			if tracked != nil && tracked.partOf == incident {
				takesOver = ended.Status == diagnosis.Resolved && next.Status != diagnosis.Resolved
			}
			if takesOver && !incident.isOutgrownBy(next) {
				former := l.add(ended.ID)
				former.Last = *ended
				former.Newest.Time = latestEvidenceTime(ended)
				a.owner[ended] = former
				a.owner[next] = incident
				break
			}
		}
	}
}

// leadOf returns the finding that leads the incident of d, which may be nil.
func leadOf(d *diagnosis.Diagnosis, findings []diagnosis.Diagnosis) *diagnosis.Diagnosis {
	for range findings { // bounded, in case rules explain each other
		cause := causeOf(d, findings)
		if cause == nil {
			break
		}
		d = cause
	}
	return d
}

// causeOf returns the finding of which d is a consequence, or nil.
func causeOf(d *diagnosis.Diagnosis, findings []diagnosis.Diagnosis) (cause *diagnosis.Diagnosis) {
	for i := 0; d != nil && d.Role == diagnosis.Consequence && i < len(findings); i++ {
		// Matching by the ID alone covers a finding that spans several clusters.
		if d.IsExplainedBy(&findings[i]) || cause == nil && d.ExplainedBy == findings[i].ID {
			cause = &findings[i]
		}
	}
	return cause
}
