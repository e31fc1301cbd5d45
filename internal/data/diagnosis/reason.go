package diagnosis

import "slices"

// Reason says why a result has its verdict.
type Reason string

// The reasons for the verdicts problem and healthy.
const (
	ProblemFound Reason = "problem-found"
	NothingFound Reason = "nothing-found"
)

// The reasons for which input is unusable.
const (
	Unreadable       Reason = "unreadable" // a source could not be read completely
	EmptyInput       Reason = "empty-input"
	EmptyRange       Reason = "empty-range" // no line falls between --since and --until
	NoRecords        Reason = "no-records"
	PoorlyParsed     Reason = "poorly-parsed" // most lines of a source were not parsed, or one was incomplete
	MemberLogMissing Reason = "member-log-missing"
	OnlyEvents       Reason = "only-events"
	OnlyWarnings     Reason = "only-warnings"
	Incomplete       Reason = "incomplete" // a log could not be collected, or mixes several nodes
)

// The reasons for which usable input is inconclusive.
const (
	TooShort      Reason = "too-short"
	UnknownErrors Reason = "unknown-errors"
	FilesSkipped  Reason = "files-skipped"
)

// Verdict returns the verdict that follows from the reason.
func (r Reason) Verdict() Verdict {
	switch r {
	case ProblemFound:
		return Problem
	case NothingFound:
		return Healthy
	}
	return NotAssessable
}

// Inconclusive reports whether the input was usable and nothing was found, but a problem cannot be ruled out.
func (r Reason) Inconclusive() bool { return r == TooShort || r == UnknownErrors || r == FilesSkipped }

// HasLimitation reports whether the input has the limitation with the given ID.
func (r *Result) HasLimitation(id string) bool {
	return slices.ContainsFunc(r.NotAssessable, func(u Unassessed) bool { return u.ID == id })
}
