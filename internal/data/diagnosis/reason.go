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
	EndsFailing   Reason = "ends-failing" // the logs end during failures that are not yet an outage
	UnknownErrors Reason = "unknown-errors"
	FilesSkipped  Reason = "files-skipped"
	NodeCrashed   Reason = "node-crashed" // a node crashed or kept exiting, and no finding reports it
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
func (r Reason) Inconclusive() bool {
	return r == TooShort || r == EndsFailing || r == UnknownErrors || r == FilesSkipped || r == NodeCrashed
}

// HasLimitation reports whether the input has the limitation with the given ID.
func (r *Result) HasLimitation(id string) bool {
	return slices.ContainsFunc(r.Limitations, func(u Limitation) bool { return u.ID == id })
}

// A Disposition says why a type of warning or error is no finding.
type Disposition string

// The dispositions. Only the last keeps the verdict from being healthy.
const (
	Harmless    Disposition = "harmless"    // its rule says so, for the circumstances in which it was logged
	Recovered   Disposition = "recovered"   // a success or a restart ended each of its brief runs
	Isolated    Disposition = "isolated"    // it was logged only briefly, but nothing shows a recovery
	Unexplained Disposition = "unexplained" // it may be a problem, and no rule says whether it is
)

// CountUnexplained returns how many types of warning or error may be a problem.
func (r *Result) CountUnexplained() (n int) {
	for i := range r.Signatures {
		if r.Signatures[i].Disposition == Unexplained {
			n++
		}
	}
	for i := range r.Unrecognized {
		if r.Unrecognized[i].Disposition == Unexplained {
			n++
		}
	}
	return n
}

// A Stop is an orderly shutdown after which a node's log shows no start.
type Stop struct {
	Node string `json:"node" text:"node"`
	At   Time   `json:"at"`
	// Silent is set if only the node's supervisor logged it.
	Silent bool `json:"-" clone:"keep"`
}
