package compare

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/model/status"
	"zlog/internal/model/subject"
	"zlog/internal/report/summary"
)

// ending gathers what the current logs show about the incident, and lets package health decide whether it is over.
func (in *incident) ending() fate {
	proof, failure, last := in.proof(), in.recentFailure(), in.lastFailedAt()
	s := health.Subject{
		Failed: last, WatchedUntil: last.Add(in.loggedAfter(last)), ShowsReturn: in.mayPersistInSilence(),
		Pace: health.ReportedPace(in.was.Count, lastSeen(in.was).Sub(in.was.From.Time)),
	}
	if proof != nil {
		s.Record = subject.NewRecord(subject.Sign{Condition: subject.Working, At: last})
	} else if failure != nil {
		s.Record = subject.NewRecord(subject.Sign{Condition: subject.Failing, At: last})
	}

	switch decided := s.Fate(); decided.Status() {
	case diagnosis.Ongoing:
		return *failure
	case diagnosis.Resolved:
		basis := fmt.Sprintf("The error repeated steadily, and these logs continue for more than %s without it.",
			textutil.Duration(s.Pace.Overdue()))
		return *cmp.Or(proof, &fate{Status: diagnosis.Fixed, Basis: basis})
	}
	return fate{Status: diagnosis.TooEarly, Wait: in.advice()}
}

// proof cites the line that shows the subjects to work, or else the one that the rule asks for. It may return nil.
func (in *incident) proof() *fate {
	if in.subjectsWork() {
		return &fate{Status: diagnosis.Fixed, Line: in.cite(in.state.Line, in.state.Says)}
	}
	isPending := func(s status.Subject) bool { return status.Of(in.current.History, s, in.since).IsPending() }
	isOpen := in.state.Condition == subject.Failing || slices.ContainsFunc(in.processes(), isPending)
	if isOpen && in.refutation() == nil {
		return nil
	}
	return in.repairProof()
}

// subjectsWork reports whether, for example, the service that failed until 09:10 is dialed at 09:11. A good start does
// not count if the new process logs the same error.
func (in *incident) subjectsWork() bool {
	if in.state.Condition != subject.Working {
		return false
	}
	return len(in.processes()) == 0 || in.repeat == nil || in.repeat.LastAt.Before(in.state.Line.At)
}

// isSuccessAmbiguous reports whether the success line of a signature may be about another connection or service.
func (in *incident) isSuccessAmbiguous() bool {
	if in.rules.Diagnosis(in.was.ID) != nil || in.needsOwnSuccess() {
		return false
	}
	return len(in.identity.Connections)+len(in.identity.Services) > 0 || in.isAboutOneLink()
}

// isAboutOneLink reports whether each line of the incident is about one of the many links that a router has.
func (in *incident) isAboutOneLink() bool {
	sig := in.rules.Signature(in.was.ID)
	if sig == nil || in.rules.LayerOf(sig) != diagnosis.LinkLayer {
		return false
	}
	retry := in.rules.RetrySettings(sig)
	return retry != nil && len(retry.Subject) > 0
}

// recentFailure cites a failure of the incident with which the logs end, however few there are, or returns nil.
func (in *incident) recentFailure() *fate {
	if in.endsFailing() {
		f := &fate{Status: diagnosis.StillPresent, Line: in.cite(in.state.Line, in.state.Says)}
		if len(in.tally(in.connections()).Working) > 0 { // the earlier headline may no longer be true
			f.Title = in.state.Says
		}
		return f
	}

	if d := in.lastFinding(); d != nil {
		return &fate{Status: diagnosis.StillPresent, Title: summary.Title(d), Line: in.lastFailure(d)}
	}

	// A message says nothing about the time after it, unless its connection is known to stay down between retries.
	period := event.Nearby
	if len(status.OfAll(in.current.History, in.connections(), time.Time{}).Failing) > 0 {
		period = health.DefaultLimit
	}
	if in.repeat != nil && in.isInLast(period, in.repeat.LastAt) {
		return &fate{Status: diagnosis.StillPresent, Line: in.cite(in.repeat, "")}
	}
	return nil
}

// lastFinding returns a current finding that continues the incident into the last minute of the logs, or nil. It may
// be the consequence of an error that has ended, or too brief to be an outage on its own.
func (in *incident) lastFinding() *diagnosis.Diagnosis {
	endsLogs := func(d *diagnosis.Diagnosis) bool {
		return isOpen(d) && (!event.HasDate(d.Last.Time) || in.isInLast(event.Nearby, lastSeen(d)))
	}
	if d := in.sequel(endsLogs); d != nil {
		return d
	}

	r := in.current.Result
	for i := range r.Diagnoses {
		if d := &r.Diagnoses[i]; endsLogs(d) && in.sequel(d.IsExplainedBy) != nil {
			return d
		}
	}
	for i := range r.Inconclusive {
		if d := &r.Inconclusive[i]; r.Reason == diagnosis.EndsFailing && endsLogs(d) && in.isAtSamePlace(d) {
			return d
		}
	}
	return nil
}

// isAtSamePlace reports whether a node at fault logged d, in the layer in which the incident began.
func (in *incident) isAtSamePlace(d *diagnosis.Diagnosis) bool {
	sig := in.rules.Signature(d.ID)
	if sig == nil || in.rules.LayerOf(sig) != in.was.Layer {
		return false
	}
	return textutil.Intersect(d.Nodes, in.identity.Places)
}

// endsFailing reports whether a subject failed in the last minutes of the logs, and has not worked since.
func (in *incident) endsFailing() bool {
	return in.state.Condition == subject.Failing && in.isInLast(health.DefaultLimit, in.state.Line.LastAt)
}

// isInLast reports whether a time is after the earlier report, and within a period of the end of the logs.
func (in *incident) isInLast(period time.Duration, at time.Time) bool {
	return at.After(in.earlierEnd) && in.currentEnd.Sub(at) <= period
}

// lastFailedAt returns the time of the last failure of the incident, whether or not a finding reports it.
func (in *incident) lastFailedAt() time.Time {
	last := in.since
	if in.repeat != nil {
		last = event.Later(last, in.repeat.LastAt)
	}
	if in.state.Condition == subject.Failing {
		last = event.Later(last, in.state.Line.LastAt)
	}
	if d := in.lastFinding(); d != nil {
		last = event.Later(last, lastSeen(d))
	}
	return last
}

// loggedAfter returns for how long all nodes of the incident have logged since a time.
func (in *incident) loggedAfter(at time.Time) time.Duration {
	if len(in.nodes) == 0 {
		return 0
	}

	var periods []time.Duration
	for _, name := range in.nodes {
		first, last := in.spanOf(name)
		periods = append(periods, last.Sub(event.Later(first, at)))
	}
	return max(0, slices.Min(periods))
}

// mayPersistInSilence reports whether the errors may have stopped without a repair, as when users give up dialing.
func (in *incident) mayPersistInSilence() bool {
	if in.hasLastingClaim() || in.needsOwnSuccess() || in.sequel(isOpen) != nil ||
		in.state.Condition == subject.Failing {
		return true
	}
	if in.rules.Diagnosis(in.was.ID) != nil && in.outlastsActivity() {
		return true
	}
	if len(in.identity.Members) > 0 && len(in.lacking) > 0 { // a follower logs nothing about a member that is down
		return true
	}
	return len(in.identity.Services) > 0 || in.lacksLogs() || in.blamesRouter()
}
