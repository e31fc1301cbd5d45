package link

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/model/dial"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// phaseSubjects returns a subject for each phase of the incidents that have several, except for the last phase. It also
// returns the incidents that have only one. The lines of each subject are added to taken.
func phaseSubjects(
	s *finding.Scope, incidents []*finding.Incident, taken map[*event.Match]bool,
) (all []Subject, whole []*finding.Incident) {
	var phases []dial.Outage
	for _, inc := range incidents {
		own := phasesOf(s, inc)
		if len(own) < 2 {
			whole = append(whole, inc)
			continue
		}
		for _, o := range own {
			isSame := func(p dial.Outage) bool { return p.Overlaps(o) && textutil.Intersect(p.Services, o.Services) }
			if !slices.ContainsFunc(phases, isSame) {
				phases = append(phases, o)
			}
		}
	}
	if len(phases) < 2 || len(phases) > maxSubjects {
		return nil, incidents
	}
	slices.SortStableFunc(phases, func(a, b dial.Outage) int { return a.Last.Compare(b.Last) })
	return outageSubjects(s, phases, taken), whole
}

// outageSubjects returns a subject for each outage but the last, which keeps the remaining lines. It adds their lines
// to taken.
func outageSubjects(s *finding.Scope, outages []dial.Outage, taken map[*event.Match]bool) (all []Subject) {
	if len(outages) < 2 {
		return nil
	}
	lines := assignLines(s, outages)
	for i, o := range outages[:len(outages)-1] {
		subject := Subject{Name: listed(o.Services), Lines: map[*event.Match]bool{}}
		subject.Phase = finding.Phase{Closes: o.Closes, Ended: o.Ended}
		if !o.Closes.IsZero() {
			subject.Name += " from " + o.From.UTC().Format(time.RFC3339)
		}
		subject.take(lines[i], taken)
		all = append(all, subject)
	}
	return all
}

// phasesOf returns the outages within inc, if one follows another or begins with the loss of a node of its own.
func phasesOf(s *finding.Scope, inc *finding.Incident) (phases []dial.Outage) {
	if inc.Schedule != nil || inc.Lead().Displaced {
		return nil
	}
	end := inc.Last.Time
	if inc.Status != diagnosis.Resolved { // the outage that follows may show that it is over
		end = end.Add(event.Related)
	}
	if !s.Dials.HasBoundary(inc.Services.Names(), inc.From.Time, end) {
		return nil
	}
	for _, o := range s.Dials.SeparateOutages(inc.From.Time, end) {
		if !textutil.Intersect(inc.Services.Names(), o.Services) {
			continue
		}
		// One fault in the network reaches each service in its own time.
		i := slices.IndexFunc(phases, func(p dial.Outage) bool {
			coincides := p.Overlaps(o) || p.From.Sub(o.From).Abs() <= minRecovery
			return coincides && !p.AtBackend && !o.AtBackend && (o.Down == "" || o.Down == p.Down) &&
				(p.Down == "" || slices.Contains(o.Nodes, p.Down))
		})
		if i >= 0 {
			phases[i] = phases[i].Join(o)
		} else {
			phases = append(phases, o)
		}
	}
	return phases
}

// assignLines returns, for each phase, the warnings, errors and facts that are about it.
func assignLines(s *finding.Scope, phases []dial.Outage) [][]*event.Match {
	own := make([][]*event.Match, len(phases))
	failures := generic.Filter(s.Matches, func(m *event.Match) bool { return isFailureLine(s, m) })
	for _, m := range slices.Concat(failures, s.Facts) {
		var open []int
		for i, o := range phases {
			if isOpenAt(o, m.At) {
				open = append(open, i)
			}
		}
		if len(open) == 0 {
			continue
		}
		if i, ok := phaseOf(m, namedIn(s, m), phases, open); ok {
			own[i] = append(own[i], m)
		}
	}
	return own
}

// isOpenAt reports whether a line of that time can be about o.
func isOpenAt(o dial.Outage, at time.Time) bool {
	opens, closes := o.From.Add(-lag), o.Last.Add(event.Related)
	if !o.Opens.IsZero() {
		opens = o.Opens
	}
	if !o.Closes.IsZero() {
		closes = o.Closes
	}
	return !at.Before(opens) && at.Before(closes)
}

// namedIn returns the nodes that logged a line or the lines of a fact, and the entities that those lines name.
func namedIn(s *finding.Scope, m *event.Match) inventory.Set {
	named := inventory.Set{}
	lines := event.Logged(m)
	if d := s.Dials.Incident(m); d != nil {
		for _, name := range d.Services {
			named.Add(s.Inventory.Add(rules.Reference{Kind: string(inventory.Service), ID: name}, ""))
		}
		return named
	}
	for i, text := range s.Read(lines...) {
		named.Add(s.Inventory.Node(lines[i].Node))
		for _, ref := range text.References {
			named.Add(s.Inventory.Add(ref, lines[i].Node))
		}
	}
	return named
}

// phaseOf returns which of the open phases the line m is about. Its services decide, then its nodes, and then whether
// it was logged together with a failed dial.
func phaseOf(m *event.Match, named inventory.Set, phases []dial.Outage, open []int) (int, bool) {
	narrow := func(holds func(dial.Outage) bool) bool {
		kept := generic.Filter(open, func(i int) bool { return holds(phases[i]) })
		if len(kept) > 0 {
			open = kept
		}
		return len(kept) > 0
	}
	services, nodes := named.OfKind(inventory.Service).Names(), named.Names()
	if !narrow(func(o dial.Outage) bool { return textutil.Intersect(o.Services, services) }) && len(services) > 0 {
		return 0, false
	}
	isAbout := narrow(func(o dial.Outage) bool { return slices.Contains(nodes, o.Down) }) ||
		narrow(func(o dial.Outage) bool { return textutil.Intersect(o.Nodes, nodes) }) || len(services) > 0
	coincides := narrow(func(o dial.Outage) bool {
		next := sort.Search(len(o.Failures), func(k int) bool { return m.At.Sub(o.Failures[k]) <= event.Simultaneous })
		return next < len(o.Failures) && o.Failures[next].Sub(m.At) <= event.Simultaneous
	})
	isDuring := narrow(func(o dial.Outage) bool { return o.From.Sub(m.At) <= together && m.At.Sub(o.Last) <= together })
	return open[0], isAbout || coincides || isDuring && !phases[open[0]].AtBackend
}
