package compare

import (
	"fmt"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/model/status"
	"zlog/internal/report/summary"
	"zlog/rules"
)

type fate = diagnosis.FollowUpFinding

// fates decide what became of an incident. The first that returns a fate applies.
var fates = []func(*incident) *fate{
	(*incident).checkRanAgain,
	(*incident).nothingIsNewer,
	(*incident).stillDiagnosed,
	(*incident).wasOver,
	(*incident).subjectsWork,
	(*incident).diagnosedAsOver,
	(*incident).ruleIsSatisfied,
	(*incident).stillFailing,
	(*incident).attemptsStopped,
}

func (in *incident) fate() fate {
	for _, try := range fates {
		if f := try(in); f != nil {
			return *f
		}
	}
	return fate{Status: diagnosis.TooEarly, Wait: in.advice()}
}

// nothingIsNewer applies if the same logs are given again.
func (in *incident) nothingIsNewer() *fate {
	isDated := event.HasDate(in.currentEnd) && event.HasDate(in.earlierEnd)
	if !isDated || in.currentEnd.After(in.earlierEnd) || !isOpen(in.was) || isFromEvidence(in.was) {
		return nil
	}
	return &fate{
		Status: diagnosis.TooEarly, Wait: "These logs end no later than the earlier report. Export the current logs.",
	}
}

// stillDiagnosed applies if the current logs alone show an ongoing incident. Their diagnosis has weighed every success,
// such as one between two crashes. Only a few late failures that end in a proven recovery are overruled.
func (in *incident) stillDiagnosed() *fate {
	d := in.sequel(func(d *diagnosis.Diagnosis) bool {
		isBrief := lastSeen(d).Sub(d.From.Time) <= health.LateFailure
		isConcluded := in.rules.Diagnosis(d.ID) != nil || d.Severity == diagnosis.Critical
		isFault := (isConcluded || d.ID == in.was.ID) && d.ProvisionalAt.IsZero()
		hasLapsed := d.Members == nil && !in.isInLast(health.DefaultLimit, lastSeen(d))
		isAftermath := isBrief && (!isFault || hasLapsed) && in.subjectsWork() != nil
		return d.Status == diagnosis.Ongoing && !isAftermath
	})
	if d == nil {
		return nil
	}
	// The subjects may now fail for another cause, so the earlier headline may no longer be true.
	return &fate{Status: diagnosis.StillPresent, Title: summary.Title(d), Line: in.lastFailure(d)}
}

// wasOver applies to an incident that had ended before the earlier report, and has not recurred.
func (in *incident) wasOver() *fate {
	recurrence := in.sequel(func(d *diagnosis.Diagnosis) bool { return lastSeen(d).After(in.earlierEnd) })
	if in.was.Status != diagnosis.Resolved || recurrence != nil {
		return nil
	}
	return &fate{Status: diagnosis.AlreadyResolved}
}

// subjectsWork applies if, for example, the service that failed until 09:10 is dialed at 09:11.
func (in *incident) subjectsWork() *fate {
	if in.state.Condition != status.Working || in.repeatsAfterStart() {
		return nil
	}
	return &fate{Status: diagnosis.Fixed, Line: in.cite(in.state.Line, in.state.Says)}
}

// repeatsAfterStart reports whether the proof is a good start, and the new process logs the same error.
func (in *incident) repeatsAfterStart() bool {
	return len(in.processes()) > 0 && in.repeat != nil && !in.repeat.LastAt.Before(in.state.Line.At)
}

// diagnosedAsOver applies if the current logs include the failures, and their diagnosis shows the end of all of them.
func (in *incident) diagnosedAsOver() *fate {
	if in.sequel(isOpen) != nil {
		return nil
	}
	d := in.sequel(func(d *diagnosis.Diagnosis) bool {
		// The return of one member, in its own log, does not show that the cluster is whole.
		isOtherMembersView := in.was.Members != nil && len(in.nodes) == 0 && len(in.current.Result.Nodes) == 1
		isProof := d.ID == in.was.ID || !in.outlastsActivity() && !isOtherMembersView
		hasFailedSince := in.endsFailing() && in.state.Line.LastAt.After(d.Until.Time)
		return isProof && !hasFailedSince && lastSeen(in.was).Sub(d.Until.Time) <= event.Simultaneous
	})
	if d == nil || in.lacksLogs() && len(in.current.Result.Nodes) < len(in.earlier.Nodes) {
		return nil
	}
	for _, name := range d.Identity().Services { // the earlier report may have aliases
		state := status.Of(in.current.History, status.Service{Name: name}, lastSeen(d))
		if state.Condition == status.Working && !in.outlastsActivity() {
			return &fate{Status: diagnosis.Fixed, Line: in.cite(state.Line, state.Says)}
		}
	}
	if line := in.declaredRecovery(); line != nil && len(in.identity.Connections) == 0 {
		return &fate{Status: diagnosis.Fixed, Line: in.cite(line, rules.Capitalize(in.recoveryLabel()))}
	}
	return &fate{Status: diagnosis.Fixed, Basis: "The diagnosis of these logs shows that it has ended."}
}

// ruleIsSatisfied applies if the logs have the line that the rule asks for. The success line of a signature does not
// say which connection or service it is about, so it counts only if the incident names none.
func (in *incident) ruleIsSatisfied() *fate {
	hasSubjects := len(in.identity.Connections)+len(in.identity.Services) > 0
	isWeak := in.rules.Diagnosis(in.was.ID) == nil && hasSubjects || in.state.Condition == status.Failing
	if isWeak {
		return nil
	}
	line := in.declaredRecovery()
	if line == nil {
		return nil
	}
	return &fate{Status: diagnosis.Fixed, Line: in.cite(line, rules.Capitalize(in.recoveryLabel()))}
}

// stillFailing applies if the logs end with a failure of the incident, however few there are.
func (in *incident) stillFailing() *fate {
	if in.endsFailing() {
		f := &fate{Status: diagnosis.StillPresent, Line: in.cite(in.state.Line, in.state.Says)}
		if len(in.tally(in.connections()).working) > 0 { // the earlier headline may no longer be true
			f.Title = in.state.Says
		}
		return f
	}
	// The other lines say nothing about the time after them, so they must be the last of the logs.
	d := in.sequel(func(d *diagnosis.Diagnosis) bool {
		isUndated := !event.HasDate(d.Last.Time)
		return isOpen(d) && (isUndated || in.isInLast(event.Nearby, lastSeen(d)))
	})
	if d != nil {
		return &fate{Status: diagnosis.StillPresent, Line: in.lastFailure(d)}
	}
	if in.repeat != nil && in.isInLast(event.Nearby, in.repeat.LastAt) {
		return &fate{Status: diagnosis.StillPresent, Line: in.cite(in.repeat, "")}
	}
	return nil
}

// endsFailing reports whether a subject failed in the last minutes of the logs, and has not worked since.
func (in *incident) endsFailing() bool {
	return in.state.Condition == status.Failing && in.isInLast(health.DefaultLimit, in.state.Line.LastAt)
}

// isInLast reports whether a time is after the earlier report, and within a period of the end of the logs.
func (in *incident) isInLast(period time.Duration, at time.Time) bool {
	return at.After(in.earlierEnd) && in.currentEnd.Sub(at) <= period
}

func isOpen(d *diagnosis.Diagnosis) bool { return d.Status != diagnosis.Resolved }

// attemptsStopped applies if an error came every 30 seconds, and the same nodes have now logged for an hour without it.
// It does not apply to dials, because users may have given up.
func (in *incident) attemptsStopped() *fate {
	mayPersist := in.sequel(isOpen) != nil || in.state.Condition == status.Failing
	outlastsItsErrors := in.rules.Diagnosis(in.was.ID) != nil && in.outlastsActivity()
	if mayPersist || outlastsItsErrors || len(in.identity.Services) > 0 {
		return nil
	}
	overdue, isSteady := health.Overdue(in.was.Count, lastSeen(in.was).Sub(in.was.From.Time))
	if !isSteady || len(in.nodes) == 0 || in.lacksLogs() || in.blamesRouter() {
		return nil
	}
	since := in.since
	if in.repeat != nil {
		since = event.Later(since, in.repeat.LastAt)
	}
	isSilent := func(name string) bool {
		first, last := in.spanOf(name)
		return last.Sub(event.Later(first, since)) > overdue
	}
	if !generic.Every(in.nodes, isSilent) {
		return nil
	}
	const basis = "The error repeated steadily, and these logs continue for more than %s without it."
	return &fate{Status: diagnosis.Fixed, Basis: fmt.Sprintf(basis, textutil.Duration(overdue))}
}

// advice names the proof that is lacking, and how to get it.
func (in *incident) advice() string {
	missing := slices.DeleteFunc(slices.Clone(in.was.Nodes), func(n string) bool { return in.nodeNames[n] != "" })
	isUnnamed := slices.Contains(missing, diagnosis.ThisNode)
	needsMissing := len(missing) > 0 && (len(in.nodes) == 0 || !in.canResolveFromAnyNode())
	switch {
	case isFromEvidence(in.was):
		return "Include current copies of the configurations, certificates and lists that the earlier report used."
	case isUnnamed && len(in.identity.Services) == 0:
		return "The earlier report does not name its node. Give only the current log of that node."
	case needsMissing && !isUnnamed:
		logs := textutil.Plural(len(missing), "log", "logs")
		return fmt.Sprintf("Include the %s from %s.", logs, textutil.And(missing))
	case in.recoveryLabel() != "":
		return "No line shows the recovery yet: " + in.recoveryLabel() + "."
	case len(in.lacking) > 0:
		return "No line shows the recovery yet: " + awaited(in.lacking[0])
	case len(in.was.Confirm) > 0:
		check := in.was.Confirm[0]
		return fmt.Sprintf("No line shows a recovery. Run `%s`. If the problem persists, expect: %s",
			check.Command, check.Expect)
	}
	return "No line shows a recovery. Retry the operation that failed, then check again."
}

// awaited describes the line that would show a subject to work.
func awaited(subject status.Subject) string {
	switch s := subject.(type) {
	case status.Service:
		by := ""
		if len(s.Clients) > 0 {
			by = " from " + s.Clients[0]
		}
		return "a successful dial to " + s.Name + ". Dial it" + by + ", and include the log of its host."
	case status.Connection:
		return "a connection from " + s.From + " to " + s.To + ". Include logs that begin before the repair."
	case status.Member:
		if s.NeedsPeer {
			return "a connection between " + s.Name + " and another controller, and a Raft entry that it applies. " +
				"Make a change, and include every controller's log from before the repair."
		}
		return "a Raft entry that " + s.Name + " applies. Make a change, and include the log of every controller."
	case status.Process:
		return "a start of " + s.Node + " after which it connects and stays up for a minute."
	}
	return ""
}
