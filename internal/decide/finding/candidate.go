// Package finding defines what the stages of a decision exchange: the logs of one cluster, and the candidates for
// findings in them.
package finding

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/evidence"
	"zlog/internal/textutil"
	"zlog/rules"
	"zlog/rules/solve"
)

// Kind is the origin of a candidate.
type Kind int

// The kinds.
const (
	Rule      Kind = iota // a diagnosis rule holds; failed dials arrive this way, as facts
	Signature             // lines match one signature
	Unknown               // a warning or error matches no rule
	Check                 // a check on a configuration, certificate or list failed
	Doubt                 // lines of an excerpt that are no finding, but may be symptoms of one
)

// A Candidate is something that may become a finding. Each stage fills in its own fields and only reads those of the
// stages before it. Of the embedded Diagnosis, judge sets the severity, confidence, status, nodes and times, link sets
// the role and widens the times to those of the incident, and describe sets the rest.
type Candidate struct {
	diagnosis.Diagnosis

	// Set by candidates.
	Kind      Kind
	Scope     *Scope
	Rule      *rules.Diagnosis    // for a Rule or a Check; for a Doubt, the fault that requires its lines, if any
	Subjects  []*solve.Subject    // the solutions of Rule
	Signature *rules.Signature    // for a Signature or a Doubt
	Stack     *event.Match        // the stack trace that follows the last line, if any
	Unknown   *rules.UnknownGroup // for an Unknown
	Outcome   *evidence.Outcome   // for a Check
	Others    []*Candidate        // for a Check, its failures for other subjects
	Symptom   bool                // its rule says that something failed, but not why
	DependsOn []string            // the operations whose failure can cause it
	// Lines are the log lines that show it, in order. judge narrows them down to those that are a problem.
	Lines []*event.Match

	// Set by judge.
	Best        *solve.Solution // the solution that the finding describes
	Recoveries  []*event.Match  // the lines that ended its occurrences
	Supporting  []*event.Match  // the lines that its rule lists as evidence
	Reason      *rules.Reason   // the known error, such as "connection refused", in its last line
	Transient   bool            // it is a routine event, not a problem
	Retried     bool            // its lines were judged by episode
	Recurrence  *Recurrence     // set if it consists of many brief failures
	Periodic    bool            // on some node, it is a chain of brief failures on a schedule
	Exits       bool            // for an Unknown: the process exited with this error
	Conditional bool            // it is a finding only if it explains another one
	Unconfirmed bool            // the input is too short to tell it from a brief disruption
	// it ended a command in a terminal session, which makes it a problem whatever its severity
	FailedCommand bool
	Preceding     *event.Match // an unknown line with a known error, directly before its first line; may be nil
	Bugs          Bugs

	// Set by link.
	Origin   *Candidate  // the finding that explains it
	Incident *Incident   // the incident that it leads and is reported with; nil if it leads none
	Led      []*Incident // all that it leads, in order
	// AlsoFollows is set if it leads some incidents and is a consequence in others, which its occurrences leave out.
	AlsoFollows bool
}

// Recurrence describes how brief failures add up to a problem.
type Recurrence struct {
	Count    int // of episodes
	From     time.Time
	Last     time.Time
	Period   time.Duration // of a periodic failure
	Subject  string        // the values of Captures
	Captures []string
	// NextSuccess is set if it came so long after Last that the time of the recovery is unknown.
	NextSuccess time.Time
}

// Bugs relates a candidate's lines to the known bugs that log the same.
type Bugs struct {
	Confirmed *rules.Signature   // the logged version has this bug
	Possible  []*rules.Signature // the version is unknown
	Likely    *rules.Signature   // the one of Possible whose text is the innermost error; may be nil
	RuledOut  bool               // only a bug's rule matches the lines, and the version does not have that bug
}

// LastLine returns the last of the candidate's lines, of which there must be one.
func (c *Candidate) LastLine() *event.Match { return c.Lines[len(c.Lines)-1] }

// AllLines returns every line that the candidate accounts for.
func (c *Candidate) AllLines() []*event.Match {
	return slices.Concat(c.Lines, c.Recoveries, c.Supporting)
}

// Facts returns the facts on which any solution of a Rule rests.
func (c *Candidate) Facts() []*event.Match {
	var facts []*event.Match
	for _, subject := range c.Subjects {
		for _, solution := range subject.Solutions {
			for _, m := range solution.Evidence {
				if _, isFact := m.Fact(); isFact {
					facts = append(facts, m)
				}
			}
		}
	}
	return facts
}

// Operation returns the operation that fails, or "" if it is unknown.
func (c *Candidate) Operation() string {
	if c.Signature == nil {
		return ""
	}
	return c.Signature.Operation
}

// IsConclusiveBug reports whether c is a known bug whose lines have no other cause, whatever else is found.
func (c *Candidate) IsConclusiveBug() bool {
	return c.Signature != nil && c.Signature.Bug != nil && c.Signature.Bug.IsConclusive() && !c.Bugs.RuledOut
}

// IsProblem reports whether c is a problem, as opposed to information or a routine event.
func (c *Candidate) IsProblem() bool {
	return !c.Transient && c.Severity.Rank() >= diagnosis.Warning.Rank()
}

// IsControllerSideOf reports whether c is a controller's message about the operation that fails in another program's
// candidate, or about a more general or more specific form of that operation.
func (c *Candidate) IsControllerSideOf(o *Candidate) bool {
	ours, theirs := c.Operation(), o.Operation()
	return ours != "" && theirs != "" && c.Signature.Program == string(diagnosis.Controller) &&
		o.Signature.Program != c.Signature.Program &&
		(strings.HasPrefix(ours, theirs) || strings.HasPrefix(theirs, ours))
}

// OfKind returns the candidates of one kind.
func OfKind(all []*Candidate, kind Kind) []*Candidate {
	return slices.DeleteFunc(slices.Clone(all), func(c *Candidate) bool { return c.Kind != kind })
}

// Outcomes returns every failure of a Check.
func (c *Candidate) Outcomes() []*evidence.Outcome {
	all := []*evidence.Outcome{c.Outcome}
	for _, o := range c.Others {
		all = append(all, o.Outcome)
	}
	return all
}

// Examined reports whether a line was logged by, or mentions, something for which a Check failed.
func (c *Candidate) Examined(m *event.Match) bool {
	return slices.ContainsFunc(c.Outcomes(), func(o *evidence.Outcome) bool {
		return slices.Contains(o.Nodes, m.Node) ||
			slices.ContainsFunc(o.Mentions, func(word string) bool { return evidence.ContainsWord(m.Text, word) })
	})
}

// SummarizeLines sets the count and the first and last times of c, and returns the nodes that logged its lines.
func (c *Candidate) SummarizeLines() []string {
	c.First, c.Last, c.Count = diagnosis.Time{}, diagnosis.Time{}, 0
	nodes := map[string]bool{}
	for _, m := range c.Lines {
		if !m.At.IsZero() && c.First.IsZero() {
			c.First.Time = m.At
		}
		c.Last.Time = event.Later(c.Last.Time, m.LastAt)
		c.Count += m.Count
		nodes[m.Node] = true
	}
	return textutil.SortedKeys(nodes)
}

// ReasonIn returns the known error that a line of c's signature reports, or nil.
func (c *Candidate) ReasonIn(m *event.Match) *rules.Reason {
	return c.Scope.Rules.ReasonFor(c.Signature, cmp.Or(m.Capture("error"), m.Text))
}
