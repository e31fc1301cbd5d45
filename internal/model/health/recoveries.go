package health

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
)

// A Status is what became of something that failed in an incident.
type Status int

// The statuses.
const (
	Unseen   Status = iota // no line shows a return, and none may have been due
	Back                   // a line shows that it works again
	Relapsed               // it was back and then failed again, too briefly to be part of the incident
	Missing                // the last word about it is a failure, in a log that would show its return
	Untried                // nobody has dialed it again, but something that failed with it has worked since
	Retired                // it was deleted, removed or stopped, so no return is due
)

// A Recovery is the status of one connection, process, member, host or service of an incident.
type Recovery struct {
	Name string // of the node or service
	Status
	// Line shows the return or the retirement. Its text may not have been kept.
	Line *event.Match
	Says string // what Line shows, as a sentence without its period; empty for a connection or a process
	// Repair is the new terminator that a service had lacked, or nil.
	Repair *event.Match
	// Relapse is when it last failed again, and RelapseSays how, as a sentence without its time and period.
	Relapse     time.Time
	RelapseSays string
	Regained    time.Time // when it was back after that, if it was
	// Drops has the times at which its connection dropped soon after its return, even for a redial. BriefDrop is the
	// last that was more than a redial, but no relapse by itself.
	Drops     []time.Time
	BriefDrop *Span
	// IdleSince is its last failed dial, if a log continues without another.
	IdleSince time.Time
	Server    string // the address of its backend server, if other hosts can share that
	// IsNeeded is set for a part of the network itself, whose absence keeps the incident open. Clients come and go.
	IsNeeded bool
	// MayBeReplaced is set if it was deleted, which is also the first step of enrolling it again.
	MayBeReplaced bool
}

// NoteRelapse records that e, which was back, failed again at a time.
func (e *Recovery) NoteRelapse(at time.Time, says string) {
	e.Status = Relapsed
	e.Relapse = at
	e.RelapseSays = says
}

// NoteLoss records that e, which was back, lost its connection again.
func (e *Recovery) NoteLoss(down *Span) {
	e.NoteRelapse(down.Time, e.Name+" lost its connection again")
	e.Regained = time.Time{}
	if down.Recovery != nil {
		e.Regained = down.Until
	}
}

// Recoveries lists everything that failed in an incident. The status, the quoted proof and the sentences about what is
// left all follow from it, so that the return of one never stands for the others.
type Recoveries []Recovery

// With returns the entries that have one of some statuses.
func (r Recoveries) With(statuses ...Status) Recoveries {
	return generic.Filter(r, func(e Recovery) bool { return slices.Contains(statuses, e.Status) })
}

// IfAnyBack returns r if one of its entries is back, and otherwise nil, because the logs may not show such returns.
func (r Recoveries) IfAnyBack() Recoveries {
	if len(r.With(Back, Relapsed)) == 0 {
		return nil
	}
	return r
}

// WithUntried marks the missing services and hosts of r that only lack a dial, as a rare service or a standby does.
// Another one must have reached the same server, or have come back after their last failure.
func (r Recoveries) WithUntried() Recoveries {
	back := r.With(Back)
	for i := range r {
		e := &r[i]
		vouches := func(other Recovery) bool {
			isLater := !e.IdleSince.IsZero() && e.IdleSince.Sub(other.Line.At) <= LateFailure
			return isLater || e.Server != "" && e.Server == other.Server
		}
		if e.Status == Missing && slices.ContainsFunc(back, vouches) {
			e.Status = Untried
		}
	}
	return r
}

// WithRepeatedDrops takes the brief drops in r for relapses if they came at different times, or if one of its
// connections dropped more than once.
func (r Recoveries) WithRepeatedDrops() Recoveries {
	var drops []time.Time
	for _, e := range r {
		if e.BriefDrop != nil || len(e.Drops) > 1 {
			drops = append(drops, e.Drops...)
		}
	}
	slices.SortFunc(drops, time.Time.Compare)

	for i, e := range r {
		isLatest := e.BriefDrop != nil && e.BriefDrop.Time.After(e.Relapse)
		if isLatest && drops[len(drops)-1].Sub(drops[0]) > event.Nearby {
			r[i].NoteLoss(e.BriefDrop)
		}
	}
	return r
}

// Names returns the sorted names in r, once each.
func (r Recoveries) Names() []string {
	return slices.Compact(slices.Sorted(slices.Values(generic.Map(r, func(e Recovery) string { return e.Name }))))
}

// IsComplete reports whether r has entries, and each is back for good or retired.
func (r Recoveries) IsComplete() bool { return len(r) > 0 && len(r.With(Back, Retired)) == len(r) }

// Latest returns the entry with the last line. r must have entries, each with a line.
func (r Recoveries) Latest() Recovery {
	return slices.MaxFunc(r, func(a, b Recovery) int { return a.Line.At.Compare(b.Line.At) })
}

// LacksNeeded reports whether a part of the network is missing.
func (r Recoveries) LacksNeeded() bool {
	return slices.ContainsFunc(r.With(Missing), func(e Recovery) bool { return e.IsNeeded })
}

// isPartlyBack reports whether a part of the network is missing although others have returned. If everything is
// missing, the table of endings knows when silence is enough.
func (in *Incident) isPartlyBack() bool {
	if in.ClockCorrected || in.GaveWay || !in.Recoveries.LacksNeeded() {
		return false
	}
	return len(in.Recoveries.With(Back, Relapsed)) > 0 || in.Lead.OnDemand
}

// retiredAt returns when the last subject was accounted for, if some were retired and the failures then stopped.
// Stopping a client repairs nothing, so another subject must be back, or else no request may have failed. A router may
// be deleted only to be created again, so the logs must then continue for a while.
func (in *Incident) retiredAt() time.Time {
	r := in.Recoveries
	if len(r.With(Retired)) == 0 || !r.IsComplete() || in.Last.Sub(r.Latest().Line.At) > event.Nearby {
		return time.Time{}
	}

	at := event.Later(in.Last, r.Latest().Line.At)
	isHarmless := r.Latest().IsNeeded && !in.any(func(s Symptom) bool { return s.OnDemand })
	if len(r.With(Back)) == 0 && !isHarmless {
		return time.Time{}
	}

	mustWait := len(r.With(Back)) == 0 || slices.ContainsFunc(r, func(e Recovery) bool { return e.MayBeReplaced })
	if mustWait && in.ObservedUntil.Sub(at) < event.Settled {
		return time.Time{}
	}
	return at
}
