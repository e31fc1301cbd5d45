package report

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// story is the course of one incident: what came before it, when it began, and how it ended.
type story struct {
	span    diagnosis.Occurrence          // the occurrence that the finding reports
	roles   map[string]diagnosis.MapState // the part that each involved node has in it
	steps   []storyStep                   // in time order
	changed bool                          // a process started or exited shortly before it
}

// storyStep is one lettered entry in a story.
type storyStep struct {
	Letter, Phase, Clock, Node, What, At string

	time time.Time
}

// The phases of a story, which are also its CSS classes.
const (
	phaseBefore   = "before"
	phaseStart    = "start"
	phaseDuring   = "during"
	phaseRecovery = "recovery"
	phaseAfter    = "after"
)

const (
	// precedingEventWindow is how long before the start of an incident an event belongs to its story.
	precedingEventWindow = 15 * time.Minute
	followingEventWindow = 15 * time.Second // how long after the recovery an event still belongs to the story
	maxEventsPerPhase    = 3
)

// newStory returns the story of the incident that d leads, or nil if d is nil or has no time within the logs.
func newStory(r *diagnosis.Result, d *diagnosis.Diagnosis, cite *summary.Citer) *story {
	if d == nil || !d.Alarming() {
		return nil
	}

	spans := summary.Spans(r, d)
	i := slices.IndexFunc(spans, func(o diagnosis.Occurrence) bool { return o.From.Equal(d.From.Time) })
	if i < 0 {
		i = len(spans) - 1
	}
	if i < 0 || spans[i].From.IsZero() || spans[i].From.After(r.Timeline.To.Time) ||
		spans[i].Until.Before(r.Timeline.From.Time) {
		return nil
	}

	s := &story{span: spans[i], roles: involvedNodes(r, d)}
	from, until := s.span.From.Time, s.span.Until.Time
	s.addEvents(r, cite, phaseBefore, from.Add(-precedingEventWindow), from)
	s.steps = append(s.steps, storyStep{Phase: phaseStart, What: "The incident began", time: from})
	s.addEvents(r, cite, phaseDuring, from, until)
	if s.span.Status == diagnosis.Resolved {
		what := "Resolved after "
		if r.EndsAtLastFailure(d, &s.span) {
			what = "Last failure, after "
		}
		s.steps = append(s.steps,
			storyStep{Phase: phaseRecovery, What: what + textutil.Duration(until.Sub(from)), time: until})
		s.addEvents(r, cite, phaseAfter, until, until.Add(followingEventWindow))
	}

	for i := range s.steps {
		s.steps[i].Letter = string(rune('A' + i))
		s.steps[i].Clock = cite.Clock.At(diagnosis.Time{Time: s.steps[i].time})
	}
	return s
}

// involvedNodes returns the part that each node has in the incident that d leads.
func involvedNodes(r *diagnosis.Result, d *diagnosis.Diagnosis) map[string]diagnosis.MapState {
	roles := map[string]diagnosis.MapState{}
	for _, name := range slices.Concat(d.Nodes, d.Place) {
		roles[name] = diagnosis.MapRelated
	}
	if m := mapOf(r, d); m != nil {
		for _, e := range m.Elements {
			if e.Role.IsNode() {
				roles[e.Name] = e.State
			}
		}
	}
	return roles
}

// addEvents adds a few events of the involved nodes in [from, to). It prefers the starts and exits of processes, and
// then the events that are closest to the start of the incident.
func (s *story) addEvents(r *diagnosis.Result, cite *summary.Citer, phase string, from, to time.Time) {
	var events []diagnosis.Moment
	for _, m := range r.Events {
		involved := slices.ContainsFunc(strings.Split(m.Node, ", "), func(n string) bool { return s.roles[n] != "" })
		if involved && !m.Time.Before(from) && m.Time.Before(to) && m.Kind != diagnosis.LogBoundary && !m.IsIncident() {
			events = append(events, m)
		}
	}

	isChange := func(m diagnosis.Moment) bool {
		isStartOrExit := m.Kind == diagnosis.ProcessStarted || m.Kind == diagnosis.ProcessExited
		// Many logs begin with a start, which is no change.
		beginsLogs := m.Time.Sub(r.Timeline.From.Time) <= time.Second
		return phase == phaseBefore && isStartOrExit && !beginsLogs
	}
	s.changed = s.changed || slices.ContainsFunc(events, isChange)

	rank := func(m diagnosis.Moment) time.Duration {
		distance := m.Time.Sub(s.span.From.Time).Abs()
		if isChange(m) {
			return distance - precedingEventWindow
		}
		return distance
	}
	chosen := slices.SortedStableFunc(slices.Values(events),
		func(a, b diagnosis.Moment) int { return cmp.Compare(rank(a), rank(b)) })
	chosen = chosen[:min(len(chosen), maxEventsPerPhase)]
	if n := len(events); phase == phaseDuring && n > maxEventsPerPhase && s.span.Status == diagnosis.Resolved {
		chosen[maxEventsPerPhase-1] = events[n-1] // it may be what ended the incident
	}

	for _, m := range events {
		if !slices.Contains(chosen, m) {
			continue
		}
		step := storyStep{Phase: phase, Node: m.Node, What: m.What, time: m.Time.Time}
		const maxNames = 4
		if nodes := strings.Split(m.Node, ", "); len(nodes) > maxNames {
			step.Node = textutil.AndAtMost(nodes, maxNames-1, "more")
		}
		step.At = cite.Location(m.Source, m.Line)
		s.steps = append(s.steps, step)
	}
}

// window returns the part of the logs that has the whole story, with a margin. fold is set if a change before the
// incident is too close to its start to be told apart on a linear axis.
func (s *story) window(t *diagnosis.Timeline) (from, to time.Time, fold bool) {
	from, to = s.steps[0].time, s.steps[len(s.steps)-1].time
	if s.span.Until.After(to) {
		to = s.span.Until.Time
	}

	margin := max(to.Sub(from)/12, 2*time.Second)
	leadIn := s.span.From.Sub(from)
	fold = s.changed && leadIn >= time.Second && leadIn < margin/2
	if fold {
		margin = max(leadIn/3, 2*time.Second)
	}

	from = from.Add(-margin)
	if from.Before(t.From.Time) {
		from = t.From.Time
	}
	to = to.Add(margin)
	if to.After(t.To.Time) {
		to = t.To.Time
	}
	return from, to, fold
}
