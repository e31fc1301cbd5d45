package link

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/cluster"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/decide/judge"
)

// blocksAttempt holds if effect is a failed operation, and cause is why it fails: the cluster has no leader, the
// subject is down, or another line says more about each attempt than the operation's own error.
func blocksAttempt(cause, effect *finding.Linked) bool {
	attempt := effect.Attempt()
	if attempt == nil || !effect.IsProblem() || cause.Attempt() != nil || !cause.IsProblem() || cause.Conditional {
		return false
	}

	isOngoing := cause.Status() != diagnosis.Resolved
	switch {
	case attempt.Capture(capture.NeedsLeader) != "":
		return isOngoing && cause.Disruption() != nil &&
			cause.Severity == diagnosis.Critical
	case isDuringAttemptsOf(cause, effect):
		return saysMoreThanAttempt(cause, effect)
	}
	if !isOngoing || !hasVagueError(effect) {
		return false
	}
	return keepsSubjectDown(cause, attempt) || missesSubject(cause, attempt)
}

// rejectsUndatedWrite holds if write is the undated error of a command, such as an enrollment, and a controller has
// logged the same error during cause, a loss of the leader that has not ended.
func rejectsUndatedWrite(cause, write *finding.Linked) bool {
	isUndated := write.Kind == finding.Signature && !event.HasDate(write.Last.Time)
	if !isUndated || write.Signature.Effect != effect.WriteFailed {
		return false
	}

	lacksLeader := cause.Status() == diagnosis.Ongoing && cause.Disruption() != nil &&
		cause.Severity == diagnosis.Critical
	return lacksLeader &&
		slices.ContainsFunc(cause.AllLines(), func(m *event.Match) bool { return m.Signature == write.ID })
}

// outdatesAttempt holds if an enrollment first could not reach its controller, and retry then got further and failed
// for another reason. Only the later error still applies.
func outdatesAttempt(retry, first *finding.Linked) bool {
	if !retry.Follows(first) || !retry.IsProblem() || retry.Symptom || retry.Operation() != first.Operation() {
		return false
	}

	op := retry.Scope.Rules.Operation(retry.Operation())
	if op == nil || op.Subject == "" || retry.Status() == diagnosis.Resolved {
		return false
	}

	gotFurther := isUnreachable(first) && !isUnreachable(retry)
	return gotFurther && retriesAll(retry, first, op.Subject)
}

// isUnreachable reports whether an attempt failed before it reached its server.
func isUnreachable(c *finding.Linked) bool { return c.Reason != nil && c.Reason.Class != "" }

// retriesAll reports whether retry has every value that first has for the capture subject. In a terminal session the
// command lines name the subject instead, and package judge has already ended the attempts that were repeated.
func retriesAll(retry, first *finding.Linked, subject string) bool {
	retried := map[string]bool{"": true}
	for _, m := range retry.AllLines() {
		retried[m.Capture(subject)] = true
	}
	return !isTyped(first) &&
		generic.Every(first.AllLines(), func(m *event.Match) bool { return retried[m.Capture(subject)] })
}

// areSeparateAttempts reports whether a and b are different errors that one node logged in independent attempts.
func areSeparateAttempts(a, b *finding.Failure) bool {
	if isUnspoiled(a.Of, b.Of) || isUnspoiled(b.Of, a.Of) {
		return true
	}
	if a.Of == b.Of || !isIndependentAttempt(a.Of) || !isIndependentAttempt(b.Of) {
		return false
	}

	// An attempt that has been repeated is over, however soon the next one followed.
	isOneResolved := (a.Of.Status() == diagnosis.Resolved) != (b.Of.Status() == diagnosis.Resolved)
	if isOneResolved && isTyped(a.Of) && isTyped(b.Of) {
		return true
	}
	coincide := slices.ContainsFunc(a.Lines, finding.During(b.Lines)) ||
		slices.ContainsFunc(b.Lines, finding.During(a.Lines))
	return a.Observers.Intersects(b.Observers) && !coincide
}

// isUnspoiled reports whether spoiler spent a token, which cannot be why another attempt did not reach its server.
func isUnspoiled(attempt, spoiler *finding.Linked) bool {
	return isIndependentAttempt(attempt) && isUnreachable(attempt) &&
		spoiler.Scope.Rules.SpoilsRetries(spoiler.Signature)
}

// isIndependentAttempt reports whether c is the error of an attempt that does not affect the next one.
func isIndependentAttempt(c *finding.Linked) bool {
	return c.Operation() != "" && c.Scope.Rules.IsIndependentAttempt(c.Signature)
}

// isTyped reports whether a command in a terminal session printed the last line of c.
func isTyped(c *finding.Linked) bool { return judge.IsCommandOutput(c.Scope, c.LastLine()) }

// coversAttemptLines holds if cause is a failed operation, and effect is only how the same attempts appear in other
// lines.
func coversAttemptLines(cause, effect *finding.Linked) bool {
	if cause.Attempt() == nil || effect.Attempt() != nil || !isDuringAttemptsOf(effect, cause) {
		return false
	}
	return !slices.Contains(effect.Explains, cause.ID) && !isBroaderThan(effect, cause)
}

// isDuringAttemptsOf reports whether every line of c was logged during one of the attempts that another finding
// reports.
func isDuringAttemptsOf(c, attempts *finding.Linked) bool {
	if len(c.Lines) == 0 || c.Kind == finding.Check {
		return false
	}
	return generic.Every(c.Lines, func(m *event.Match) bool { return slices.ContainsFunc(attempts.Lines, m.Coincides) })
}

// saysMoreThanAttempt reports whether echo, whose lines coincide with the attempts of an operation, has their reason.
func saysMoreThanAttempt(echo, operation *finding.Linked) bool {
	if isBroaderThan(echo, operation) {
		return true
	}

	isTransient := echo.Reason != nil && echo.Reason.Transient
	namesCause := echo.Kind != finding.Unknown && !echo.Symptom && !isTransient
	return namesCause && hasOwnLine(echo, operation) && hasVagueError(operation)
}

// isBroaderThan reports whether echo matters beyond the operation with which it coincides: it is a known bug, a
// diagnosis with evidence of its own, or one that takes the operation's place. The rules for operations know the
// certificate errors of a join themselves, and which controller is at fault.
func isBroaderThan(echo, operation *finding.Linked) bool {
	if echo.Kind != finding.Rule {
		return echo.IsConclusiveBug()
	}

	hasOwnEvidence := echo.Rule.Layer != diagnosis.TrustLayer && hasOwnLine(echo, operation)
	return echo.IsProblem() && (hasOwnEvidence || slices.Contains(echo.Rule.Suppresses, operation.ID))
}

// hasOwnLine reports whether c has a line that another finding lacks.
func hasOwnLine(c, other *finding.Linked) bool {
	return slices.ContainsFunc(c.Lines, func(m *event.Match) bool {
		return !slices.ContainsFunc(other.Lines, func(o *event.Match) bool { return o.Position() == m.Position() })
	})
}

// hasVagueError reports whether the error of a failed operation leaves open what is wrong with the other controller.
func hasVagueError(operation *finding.Linked) bool {
	reason := operation.Scope.Rules.InnermostReason(operation.Attempt().Capture(capture.Error))
	return reason == nil || reason.Transient
}

// keepsSubjectDown reports whether c is about the subject of an attempt, whose log ends with an exit.
func keepsSubjectDown(c *finding.Linked, attempt *event.Match) bool {
	subject := c.Scope.History.Node(attempt.Capture(capture.Subject))
	if subject == nil || !subject.LastPeriod().State.IsDown() || !slices.Contains(c.Nodes, subject.Name) {
		return false
	}
	return c.Severity.Rank() >= diagnosis.Error.Rank() && c.Last.After(subject.LastPeriod().Since.Add(-event.Nearby))
}

// missesSubject reports whether c is the absence of the member that an attempt is about. The error of a transfer names
// no member, so any missing one may be meant.
func missesSubject(c *finding.Linked, attempt *event.Match) bool {
	disruption := c.Disruption()
	if disruption == nil || disruption.From.After(attempt.LastAt) {
		return false
	}

	subject := attempt.Capture(capture.Subject)
	if subject == "" {
		return attempt.Capture(capture.Action) == "transfer"
	}
	return slices.Contains(cluster.Names(disruption.Members), subject)
}
