package link

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/logic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/inventory"
	"zlog/internal/model/change"
	"zlog/internal/model/dial"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

const (
	// signBurst is how far apart the lines of one event can be, in any logs.
	signBurst = 10 * time.Second
	// maxRebind is how long a host that has restarted takes to have its terminators again.
	maxRebind = 5 * time.Minute
	// maxRelatedAge is how long before the failures a line about their service counts. A service may be dialed rarely.
	maxRelatedAge = 2 * time.Hour
	// maxSignLines is how many lines of a signature are tested, on each side of the onset.
	maxSignLines = 300
)

// A signSearch looks for the signs that bear on one incident.
type signSearch struct {
	*network
	g        *group
	services inventory.Set  // those that fail
	logs     *finding.Scope // of all subjects
}

// findSigns records in g the causes whose signs are in the logs. A line is related to the failure, unrelated, or not
// known to be either, and only an unrelated one is dropped. A signature that produces the failure is its cause.
func (n *network) findSigns(g *group) {
	if g.start.IsZero() {
		return
	}

	s := &signSearch{network: n, g: g, services: g.Services, logs: n.Whole()}
	var found []finding.SignedCause
	for _, cause := range n.Rules.SignedCauses() {
		if !s.mayExplain(cause) {
			continue
		}
		g.AwaitsSigns = g.AwaitsSigns || cause.Producer == nil

		one, ok := s.signsOf(cause)
		isSameEvent := func(o finding.SignedCause) bool { return o.Seen[0].At.Sub(one.Seen[0].At).Abs() <= signBurst }
		if ok && !slices.ContainsFunc(found, isSameEvent) {
			found = append(found, one)
		}
	}

	rank := func(c finding.SignedCause) int { return generic.Btoi(c.Producer != nil) + generic.Btoi(c.IsRelated) }
	slices.SortStableFunc(found, func(a, b finding.SignedCause) int {
		return cmp.Or(rank(b)-rank(a), b.Seen[0].At.Compare(a.Seen[0].At))
	})
	if len(found) > 0 && found[0].Producer != nil {
		g.Cause = found[0].Seen[0].Lines[0]
		g.CauseOn = n.namedIn(g.Cause)
		return
	}
	g.Signed = found
}

// mayExplain reports whether the incident is a symptom of a cause, and has no better explanation.
func (s *signSearch) mayExplain(cause rules.SignedCause) bool {
	lead := s.g.finding()
	if cause.Producer != nil {
		return !s.g.Lead().Of.Signature.StandsAlone() || !cause.Producer.IsBuiltin()
	}

	hasReason := lead.Kind == finding.Signature && lead.Reason != nil && slices.Contains(cause.Reasons, lead.Reason.ID)
	if !hasReason && !slices.Contains(cause.Symptoms, lead.ID) {
		return false
	}

	isNamedEdit := func(c finding.Change) bool {
		return c.Related && c.Line.Capture(capture.Did) != "" && c.Line.Capture(capture.Anonymous) == ""
	}
	return s.g.Fault == nil && event.HasDate(s.g.From.Time) && !slices.ContainsFunc(s.g.Changes, isNamedEdit)
}

// signsOf returns a cause with its signs. It reports false if one that the cause needs is missing.
func (s *signSearch) signsOf(cause rules.SignedCause) (found finding.SignedCause, ok bool) {
	found.SignedCause = cause
	anchor := s.g.start
	for i := range cause.Signs {
		sign := &cause.Signs[i]
		seen, related := s.sight(cause, sign, anchor)
		switch {
		case len(seen.Lines) > 0 || seen.State != "":
			found.Seen = append(found.Seen, seen)
			found.IsRelated = found.IsRelated || i == 0 && related == logic.Yes
			anchor = found.Seen[0].At
		case !sign.Optional || i == 0:
			return found, false
		case related == logic.No && !found.IsRelated: // the event of the first sign was about other services
			return found, false
		}
	}
	return found, true
}

// sight returns the lines of the best event that shows a sign: a related one before any other, and then the latest.
// Without any, it returns logic.No if the window has an unrelated line.
func (s *signSearch) sight(
	cause rules.SignedCause, sign *rules.Sign, anchor time.Time,
) (seen finding.Sighting, best logic.Truth) {
	seen.Sign = sign
	from, to := anchor.Add(sign.From.Duration), anchor.Add(sign.To.Duration)
	if sign.Listed != "" {
		seen.State = s.listedState(sign.Listed)
		return seen, logic.Unknown
	}

	best = logic.Unknown
	var lines []*event.Match
	for _, m := range s.linesAround(sign.See, to) {
		isEarly := m.LastAt.Before(from)
		mayBeEarly := sign.IsAboutService() && !sign.OnlyRelated && anchor.Sub(m.LastAt) <= maxRelatedAge
		if m.At.After(to) || isEarly && !mayBeEarly {
			continue
		}

		related := s.relate(cause, sign, m)
		if related == logic.No && len(lines) == 0 && !isEarly {
			best = related
		}
		lacksTie := (isEarly || sign.OnlyRelated) && related != logic.Yes
		if related == logic.No || lacksTie || s.isRuledOut(sign, m, related) {
			continue
		}

		if sign.IsAboutService() && anchor.Sub(m.LastAt) > event.Related { // much else can have happened since
			related = logic.Unknown
		}

		lines = append(lines, m)
		isLater := m.At.After(seen.At) && sign.About != rules.RunningPeer // attempts repeat, so the first counts
		isBetter := related > best || related == best && isLater
		if len(lines) == 1 || isBetter {
			seen.At, best = m.At, related
		}
	}

	isState := sign.By == rules.ByAffected || sign.About != "" // which need not begin everywhere at once
	burst := signBurst
	if cause.Producer != nil {
		burst = event.Nearby
	}
	isOfEvent := func(m *event.Match) bool { return m.At.Sub(seen.At).Abs() <= burst }
	seen.Lines = generic.Filter(lines, func(m *event.Match) bool { return isState || isOfEvent(m) })
	slices.SortStableFunc(seen.Lines, func(a, b *event.Match) int {
		return cmp.Or(generic.Btoi(isOfEvent(b))-generic.Btoi(isOfEvent(a)), event.ByTime(a, b))
	})
	seen.Undo = s.lastUndo(sign, seen.Lines)
	if best == logic.Yes && sign.IsAboutService() && !s.coversEveryService(cause, seen) {
		best = logic.Unknown
	}
	return seen, best
}

// coversEveryService reports whether each failing service has a related line. A verdict is about all of them.
func (s *signSearch) coversEveryService(cause rules.SignedCause, seen finding.Sighting) bool {
	return generic.Every(s.services.Sorted(), func(service *inventory.Entity) bool {
		one := *s
		one.services = inventory.NewSet(service)
		return slices.ContainsFunc(seen.Lines, func(m *event.Match) bool {
			return one.relate(cause, seen.Sign, m) == logic.Yes
		})
	})
}

// upOrLongAgo matches the state of a container that runs, or that is a leftover.
//
//	Exited (137) 8 months ago
var upOrLongAgo = textutil.LazyRegexp(`^Up |(?:day|week|month|year)s? ago`)

// listedState returns the state of the first program of some kind that a pasted list shows not to work, or "". A list
// has no time, so it says nothing about an incident that is over.
func (s *signSearch) listedState(kind diagnosis.Kind) string {
	var rows, units []diagnosis.ListedProgram
	for i := 0; s.g.Status != diagnosis.Resolved && i < len(s.logs.Sources); i++ {
		units = append(units, s.logs.Sources[i].Units...)
		for _, list := range s.logs.Sources[i].Listings {
			rows = append(rows, slices.DeleteFunc(slices.Clone(list.Rows), list.IsReplaced)...)
		}
	}

	runs := map[string]bool{} // any status may be the later one
	for _, unit := range units {
		runs[unit.Name] = runs[unit.Name] || unit.IsHealthy
	}
	rows = append(rows, slices.DeleteFunc(units, func(unit diagnosis.ListedProgram) bool { return runs[unit.Name] })...)

	for _, row := range rows {
		isBroken := !row.IsHealthy && !row.HasEnded && !upOrLongAgo().MatchString(row.State)
		if isBroken && row.IsOpenZiti && !row.IsUncertain && slices.Contains(row.Kinds, kind) {
			return row.State
		}
	}
	return ""
}

// linesAround returns the lines of some signatures that are closest to a time.
func (s *signSearch) linesAround(signatures []string, at time.Time) (lines []*event.Match) {
	for _, id := range signatures {
		all := s.logs.Of(id)
		i := sort.Search(len(all), func(i int) bool { return all[i].At.After(at) })
		lines = append(lines, all[max(0, i-maxSignLines):min(len(all), i+maxSignLines)]...)
	}
	return lines
}

// isRuledOut reports whether a line cannot bear on the failures, because it is routine, refuted, or was over by then.
func (s *signSearch) isRuledOut(sign *rules.Sign, m *event.Match, related logic.Truth) bool {
	precedes := func(o *event.Match) bool {
		return o.Node == m.Node && o.At.Sub(m.At) <= event.Simultaneous && m.At.Sub(o.LastAt) <= event.Nearby
	}
	refutes := func(o *event.Match) bool { return o.At.Before(s.g.start) && s.namesService(o) == logic.Yes }
	if slices.ContainsFunc(s.linesAround(sign.NotAfter, m.At), precedes) ||
		slices.ContainsFunc(s.linesAround(sign.Unless, m.At), refutes) {
		return true
	}

	if sign.By == rules.BySuspect {
		return s.isRoutine(m)
	}
	if undo := s.undoOf(sign, m); undo != nil && !undo.At.After(s.g.start) || s.workedSince(m.LastAt) {
		return true
	}
	isEarlyAndUntied := related != logic.Yes && s.g.start.Sub(m.At) > event.Nearby
	return s.isRebound(sign, m, related) || isEarlyAndUntied && s.isRoutine(m)
}

// isRoutine reports whether the node of m logged such lines throughout the preceding day.
func (s *signSearch) isRoutine(m *event.Match) bool {
	alike := generic.Map(s.linesAround([]string{m.Signature}, m.At),
		func(o *event.Match) change.Change { return change.Change{Line: o} })
	return slices.ContainsFunc(change.NewList(alike).Between(m.At, m.At),
		func(c change.Change) bool { return c.Line == m && c.IsRoutine })
}

// undoOf returns the first line that ends what m shows, or nil.
func (s *signSearch) undoOf(sign *rules.Sign, m *event.Match) (first *event.Match) {
	undoes := func(o *event.Match) bool {
		switch sign.Same {
		case "":
			return s.namesService(o) == logic.Yes
		case "node":
			return o.Node == m.Node
		}
		return o.Capture(sign.Same) == m.Capture(sign.Same) && (sign.About != "" || o.Node == m.Node)
	}

	for _, o := range s.linesAround(sign.UndoneBy, m.LastAt) {
		isEarliest := first == nil || o.At.Before(first.At)
		if o.LastAt.After(m.LastAt) && isEarliest && undoes(o) {
			first = o
		}
	}
	return first
}

// lastUndo returns the line that undoes the last of some lines, or nil if one of them was never undone.
func (s *signSearch) lastUndo(sign *rules.Sign, lines []*event.Match) (last *event.Match) {
	for _, m := range lines {
		undo := s.undoOf(sign, m)
		if undo == nil {
			return nil
		}
		if last == nil || undo.At.After(last.At) {
			last = undo
		}
	}
	return last
}

// isRebound reports whether m removes a terminator, and one that may be its replacement is created within minutes and
// before the next removal. That is how the restart of a host looks.
func (s *signSearch) isRebound(sign *rules.Sign, m *event.Match, related logic.Truth) bool {
	if len(dial.TerminatorsIn(m)) == 0 {
		return false
	}

	end := m.LastAt.Add(maxRebind)
	for _, next := range s.linesAround([]string{m.Signature}, m.LastAt) {
		if next.At.Sub(m.LastAt) > signBurst {
			end = event.Earlier(end, next.At)
		}
	}
	return slices.ContainsFunc(s.linesAround(sign.UndoneBy, m.LastAt), func(o *event.Match) bool {
		mayReplace := s.namesService(o) != logic.Yes // otherwise it is the recovery; see undoOf
		if related == logic.Yes {
			mayReplace = s.namesService(o) == logic.Unknown && o.At.Before(s.g.start)
		}
		return o.At.After(m.LastAt) && !o.At.After(end) && mayReplace
	})
}

// workedSince reports whether a dial of each failing service succeeded between an event and the first failure.
func (s *signSearch) workedSince(at time.Time) bool {
	from := at.Add(signBurst)
	isBetween := func(success time.Time) bool { return success.After(from) && success.Before(s.g.start) }
	return len(s.g.Services) > 0 && generic.Every(s.g.Services.Names(), func(service string) bool {
		return slices.ContainsFunc(s.logs.Dials.Successes(service, from, s.g.start), isBetween)
	})
}
