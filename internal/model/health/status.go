package health

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/table"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/subject"
)

// A Subject is a process, a member, a connection, a host, a service or an operation that has failed.
type Subject struct {
	Name         string // of the node or service
	Record       subject.Record
	Failed       time.Time // its last failure in the incident
	WatchedUntil time.Time // the end of the logs that would show another failure
	Pace         Pace      // of the failures, if they repeat

	IsRequested bool // it fails only when a user makes a request
	ShowsReturn bool // a log would show that it works again
	Lasts       bool // its failure is a state, and a log that would show its end goes on

	outlastsCause bool // the fault that it is blamed on has ended

	// IsNeeded is set for a part of the network itself, whose absence keeps an incident open. Clients come and go.
	IsNeeded bool
	// IsPrerequisite is set if the other failures of the incident may be over once it works.
	IsPrerequisite bool
}

// IsBack reports whether a line shows s to work after its failure.
func (s Subject) IsBack() bool { return s.Record.After(s.Failed).Condition == subject.Working }

// IsOpen reports whether s is neither back nor retired.
func (s Subject) IsOpen() bool {
	return !s.IsBack() && s.Record.After(s.Failed).Condition != subject.Retired
}

// A Fate is what became of a subject. Only Subject.Fate makes one.
type Fate struct {
	Subject
	subject.Sign // what its record shows after the failure
	status       diagnosis.Status
	decidedBy    table.Rule
}

// statuses decides whether a subject still fails, for a diagnosis and for --after alike. docs/design/outages.md
// explains its rows.
var statuses = table.New([]table.Row[*Fate, diagnosis.Status]{
	// Dials to a service fail until 09:10, and one succeeds at 09:11.
	{Name: "works-again", Says: "It ended, because a line shows that what had failed works again.",
		Try: func(f *Fate) (diagnosis.Status, bool) { return diagnosis.Resolved, f.Condition == subject.Working }},
	// A router is lost at 09:00, and deleted at 09:25.
	{Name: "retired", Says: "It ended, because what had failed was deleted or retired.",
		Try: func(f *Fate) (diagnosis.Status, bool) { return diagnosis.Resolved, f.Condition == subject.Retired }},
	// A router is back at 09:20, and dials to its service fail until the logs end at 09:21.
	{Name: "outlasts-cause", Says: "Its cause has ended, so the later requests may fail for another.",
		Try: func(f *Fate) (diagnosis.Status, bool) {
			return diagnosis.UnknownStatus, f.IsRequested && f.outlastsCause
		}},
	// Dials find no terminator until users give up at 09:30, and the controller has created none by 11:00.
	{Name: "state-lasts", Says: "It is ongoing, because the logs would show its end, and show none.",
		Try: func(f *Fate) (diagnosis.Status, bool) {
			return diagnosis.Ongoing, f.Condition == subject.Failing && f.Lasts
		}},
	// A retry fails every 30 seconds until 09:10, and its log, which has no successes, continues until 09:20.
	{Name: "retries-stopped", Says: "It ended, because the node stopped retrying, and would not log a success.",
		Try: func(f *Fate) (diagnosis.Status, bool) {
			return diagnosis.Resolved, f.HasOnlyStopped() && f.needsNoProof()
		}},
	// A retry fails every 30 seconds until the logs end.
	{Name: "still-failing", Says: "Nothing shows an end, and the logs stop before another failure is overdue.",
		Try: func(f *Fate) (diagnosis.Status, bool) {
			isOverdue := f.HasOnlyStopped() || f.Pace.hasPaused(f.Failed, f.WatchedUntil)
			return diagnosis.Ongoing, f.Condition == subject.Failing && f.Pace.isSet && !isOverdue
		}},
})

// unproven stands for the row of a subject to which none applies.
var unproven = table.Rule{
	Name: "unproven",
	Says: "Its status is unknown: no line shows that it still fails, and none that it works again.",
}

// Fate decides whether s still fails.
func (s Subject) Fate() Fate {
	f := Fate{Subject: s, Sign: s.Record.After(s.Failed)}
	status, rule := statuses.Decide(&f)
	f.status, f.decidedBy = cmp.Or(status, diagnosis.UnknownStatus), cmp.Or(rule, unproven)
	return f
}

// Settled returns an occurrence as it stands after one more sign of its subject.
func Settled(o diagnosis.Occurrence, sign subject.Sign) diagnosis.Occurrence {
	if o.Status == diagnosis.Resolved {
		return o
	}
	return withFate(o, Subject{Lasts: o.Status == diagnosis.Ongoing}, sign)
}

// withFate gives o the status of s after one sign. A sign without a later time stands at the last failure.
func withFate(o diagnosis.Occurrence, s Subject, sign subject.Sign) diagnosis.Occurrence {
	sign.At = event.Later(sign.At, o.Last.Time)
	s.Record, s.Failed = subject.NewRecord(sign), o.Last.Time
	f := s.Fate()
	if o.Status = f.status; o.Status == diagnosis.Resolved {
		o.Until.Time = f.At
	}
	return o
}

// Status returns whether the subject still fails.
func (f *Fate) Status() diagnosis.Status { return f.status }

// HasOnlyStopped reports whether the failures are long overdue, and no line shows why.
func (f *Fate) HasOnlyStopped() bool {
	isOpen := f.Condition == subject.Failing && !f.Lasts || f.Condition == subject.Unknown && !f.IsPending()
	return isOpen && f.Pace.hasStopped(f.Failed, f.WatchedUntil)
}

// needsNoProof reports whether silence is the only form that a recovery can take.
func (f *Fate) needsNoProof() bool { return !f.IsRequested && !f.ShowsReturn }

// Fates lists what failed in an incident. The status, the quoted proof and the sentences about what is left all follow
// from it, so that the return of one subject never stands for the others.
type Fates []Fate

// With returns the entries whose signs have a condition.
func (all Fates) With(c subject.Condition) Fates {
	return generic.Filter(all, func(f Fate) bool { return f.Condition == c })
}

// Open returns the entries that neither work nor were retired.
func (all Fates) Open() Fates { return generic.Filter(all, Fate.IsOpen) }

// Names returns the sorted names of the entries, once each.
func (all Fates) Names() []string {
	return slices.Compact(slices.Sorted(slices.Values(generic.Map(all, func(f Fate) string { return f.Name }))))
}

// Latest returns the entry with the last sign. There must be one.
func (all Fates) Latest() Fate {
	return slices.MaxFunc(all, func(a, b Fate) int { return a.At.Compare(b.At) })
}
