package health

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/subject"
)

// A Share is the part that a finding has in one incident.
type Share struct {
	Incident diagnosis.Occurrence
	Own      []diagnosis.Occurrence // as far as the finding's own lines show, in order
	// Conclusive means that no other failure can date it better: it is alone in the incident, or the history of the
	// cluster has weighed all logs.
	Conclusive bool
}

// Leading returns the course of a finding that leads some incidents, which must be in order, and is reported with one
// of them. If they return on a schedule, since is the start of the first.
func (c Course) Leading(led []Share, reported Outcome, since time.Time) Course {
	out := Course{status: reported.Decisive.status, From: reported.From, Until: reported.Until, Pattern: c.Pattern}
	for _, s := range led {
		if s.keepsOwnOccurrences() {
			out.Occurrences = append(out.Occurrences, s.Own...)
		} else {
			s.Incident.Nodes = s.Own[len(s.Own)-1].Nodes
			out.Occurrences = append(out.Occurrences, s.Incident)
		}
	}

	if !since.IsZero() && out.status == diagnosis.Ongoing {
		out.Pattern = diagnosis.Periodic
		out.From.Time = since
	}
	out.stale = (c.stale || reported.Stale) && out.status == diagnosis.UnknownStatus
	out.Silence = reported.Silence()
	return out
}

// keepsOwnOccurrences reports whether the finding's own occurrences can stand for the incident. They must end with its
// status, and either be conclusive or have exactly its times.
func (s Share) keepsOwnOccurrences() bool {
	last := s.Own[len(s.Own)-1]
	if s.Incident.Status != last.Status {
		return false
	}
	if s.Conclusive {
		return true
	}
	return len(s.Own) == 1 && s.Incident.From.Equal(last.From.Time) && s.Incident.Until.Equal(last.Until.Time)
}

// During returns c with the status of one of its incidents.
func (c Course) During(o Outcome) Course {
	c.status, c.Silence = o.Decisive.status, o.Silence()
	return c
}

// Following returns the course of a finding that is only a consequence in some incidents, and is reported with one of
// them. It cannot outlast them.
func (c Course) Following(shares []Share, reported Outcome) Course {
	var all []diagnosis.Occurrence
	for _, s := range shares {
		for _, o := range s.Own {
			if !s.Conclusive {
				o = Settled(o, signOf(s.Incident))
			}
			all = append(all, o)
		}
	}

	slices.SortStableFunc(all, func(a, b diagnosis.Occurrence) int { return a.From.Compare(b.From.Time) })
	if !slices.EqualFunc(all, c.Occurrences, func(a, b diagnosis.Occurrence) bool { return a.Status == b.Status }) {
		c.setOccurrences(relapseWindow, all)
	}
	c.stale = (c.stale || reported.Stale) && c.status == diagnosis.UnknownStatus
	if c.status == diagnosis.UnknownStatus {
		c.Silence = reported.Silence()
	}
	return c
}

// signOf returns what the end of an incident shows about its symptoms.
func signOf(incident diagnosis.Occurrence) subject.Sign {
	conditions := map[diagnosis.Status]subject.Condition{
		diagnosis.Ongoing: subject.Failing, diagnosis.Resolved: subject.Working,
	}
	return subject.Sign{Condition: conditions[incident.Status], At: incident.Until.Time}
}
