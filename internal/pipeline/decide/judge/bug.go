package judge

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// maxPossibleBugs limits the bugs that are suggested when the version is unknown.
const maxPossibleBugs = 3

// A bugMatch is a match of a known bug's signature on a line that may also have an ordinary cause.
type bugMatch struct {
	*event.Match
	sig *rules.Signature
}

// bugMatches returns the matches of known bugs by line.
func (j *judge) bugMatches() map[event.Position][]bugMatch {
	if j.bugs == nil {
		j.bugs = map[event.Position][]bugMatch{}
		for _, m := range j.Matches {
			if sig := j.Rules.Signature(m.Signature); sig != nil && sig.Bug != nil {
				j.bugs[m.Position()] = append(j.bugs[m.Position()], bugMatch{m, sig})
			}
		}
	}
	return j.bugs
}

// judgeBugs compares the logged version with the known bugs that can cause the lines of c, and lowers the confidence of
// c unless the version is known to have the bug or the lines alone prove it.
func (j *judge) judgeBugs(c *finding.Judged) {
	version := j.Node(c.LastLine().Node).Version
	bug := c.Signature.Bug
	if bug == nil {
		j.findBugs(c)
		if c.Bugs.Confirmed == nil {
			return
		}
		bug = c.Bugs.Confirmed.Bug
	} else {
		c.Bugs.RuledOut = j.RulesOutBug(c.Signature, cmp.Or(c.Stack, c.LastLine()))
		if c.Bugs.RuledOut {
			c.Severity = diagnosis.Warning
		}
	}

	if c.Bugs.RuledOut || !bug.Explains(version) {
		c.Confidence = diagnosis.Possible
	}
}

// findBugsInStack records in the diagnosis rule c the known bugs whose frames are in the crash that it describes.
// They are only possible: a bug that its frames prove is a finding of its own.
func (j *judge) findBugsInStack(c *finding.Judged) {
	for _, m := range c.Best.Evidence {
		for _, match := range j.bugMatches()[m.Position()] {
			// A rule that knows the value of a panic explains it better than a function that the stack passes through.
			if !c.Rule.Symptom && match.sig.Panic == "" && strings.HasPrefix(match.Text, "panic: ") {
				continue
			}

			isPossible := len(match.sig.Frames) > 0 && !j.RulesOutBug(match.sig, match.Match)
			if isPossible && len(c.Bugs.Possible) < maxPossibleBugs && !slices.Contains(c.Bugs.Possible, match.sig) {
				c.Bugs.Possible = append(c.Bugs.Possible, match.sig)
			}
		}
	}
}

// findBugs records in c the known bugs that log the same lines as its ordinary signature. An affected version alone
// never proves a bug. The bug's lines must also be conclusive, or its text must be the innermost recognized error.
func (j *judge) findBugs(c *finding.Judged) {
	var all []bugMatch
	for _, m := range c.Lines {
		all = append(all, j.bugMatches()[m.Position()]...)
	}
	slices.SortStableFunc(all, func(a, b bugMatch) int { return cmp.Compare(a.sig.ID, b.sig.ID) })

	for _, match := range slices.CompactFunc(all, func(a, b bugMatch) bool { return a.sig == b.sig }) {
		if len(match.sig.Frames) == 0 && !strings.Contains(match.Text, match.sig.Panic) {
			// Text outside a log record can match without the words that distinguish the bug from the ordinary error.
			continue
		}
		if j.RulesOutBug(match.sig, match.Match) {
			continue
		}

		has, known := match.sig.Bug.Affects(j.Node(match.Node).Version)
		reason := j.Rules.InnermostReason(match.Text)
		innermost := match.Capture(rules.InnermostCapture) != ""
		sufficient := reason != nil && reason.Class.Layer() != "" // such as an expired certificate, which needs no bug
		hasNoOtherCause := match.sig.Bug.IsConclusive() || innermost && !sufficient
		if has && known && hasNoOtherCause {
			c.Bugs.Confirmed = match.sig
			return
		}

		if len(c.Bugs.Possible) < maxPossibleBugs {
			if !known && c.Reason == nil && innermost {
				c.Bugs.Likely = cmp.Or(c.Bugs.Likely, match.sig)
			}
			c.Bugs.Possible = append(c.Bugs.Possible, match.sig)
		}
	}
}
