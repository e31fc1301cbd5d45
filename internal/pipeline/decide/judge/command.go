package judge

import (
	"slices"
	"strconv"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/model/subject"
	"zlog/internal/pipeline/decide/finding"
)

// A CommandFact is one run of a command in a terminal session. Its text is the same for all runs of that command.
const (
	CommandFact = "fact:command"

	CommandEnd     = "end"     // captures the last line of its output
	CommandPlace   = "place"   // captures where it ran, if that matters
	CommandOutcome = "outcome" // captures one of the following, or "" if the command did not run to its end

	CommandFailed    = "failed"
	CommandReturned  = "returned"
	CommandSucceeded = "succeeded"
)

// IsCommandOutput reports whether a command in a terminal session printed m.
func IsCommandOutput(s *finding.Scope, m *event.Match) bool {
	return slices.ContainsFunc(s.Of(CommandFact), func(run *event.Match) bool { return printed(run, m) })
}

// resolveByLaterRun applies to a pasted terminal session. What c is about works if all its lines are the output of
// commands that were later run again without those lines. If the commands succeeded despite the lines, c is no problem.
func (j *judge) resolveByLaterRun(c *finding.Judged) {
	runs := j.Of(CommandFact)
	if len(c.Lines) == 0 {
		return
	}

	hasAllLines := c.Kind == finding.Signature && c.Count <= len(c.Lines) // repetitions have no line numbers
	switch {
	case hasAllLines && generic.Every(c.Lines, func(m *event.Match) bool { return precedesSuccess(m, runs) }):
		excuse(c)
	case generic.Every(c.Lines, func(m *event.Match) bool { return isSuperseded(m, c, runs) }):
		c.Settle(subject.Sign{Condition: subject.Working})
	}
}

// precedesSuccess reports whether the command that printed m went on to succeed.
func precedesSuccess(m *event.Match, runs []*event.Match) bool {
	return slices.ContainsFunc(runs, func(run *event.Match) bool {
		end, _ := strconv.Atoi(run.Capture(CommandEnd))
		return printed(run, m) && m.Line < end && run.Capture(CommandOutcome) == CommandSucceeded
	})
}

// isSuperseded reports whether the command that printed m was run again, and its last run printed no line of c.
func isSuperseded(m *event.Match, c *finding.Judged, runs []*event.Match) bool {
	i := slices.IndexFunc(runs, func(run *event.Match) bool { return printed(run, m) })
	if i < 0 {
		return false
	}

	last := lastRun(runs[i], runs)
	if slices.ContainsFunc(c.Lines, func(l *event.Match) bool { return printed(last, l) }) {
		return false
	}
	if c.Scope.Rules.SpoilsRetries(c.Signature) && last.Capture(CommandOutcome) != CommandSucceeded {
		return false
	}

	// Repetitions are kept without their line numbers, so any later failure may be one.
	return c.Count <= len(c.Lines) || !slices.ContainsFunc(runs[i:], func(run *event.Match) bool {
		return run.Source == m.Source && lastRun(run, runs).Capture(CommandOutcome) == CommandFailed
	})
}

// ranApart reports whether a and b are the output of one command in different places, such as two hosts.
func (j *judge) ranApart(a, b *event.Match) bool {
	runs := j.Of(CommandFact)
	x := slices.IndexFunc(runs, func(run *event.Match) bool { return printed(run, a) })
	y := slices.IndexFunc(runs, func(run *event.Match) bool { return printed(run, b) })
	if x < 0 || y < 0 || a.Source != b.Source {
		return false
	}
	return runs[x].Text == runs[y].Text && runs[x].Capture(CommandPlace) != runs[y].Capture(CommandPlace)
}

// withoutSuccessesElsewhere returns the times of the signatures with some IDs, except those at which the command that
// printed failure succeeded in another place.
func (j *judge) withoutSuccessesElsewhere(ids []string, times []time.Time, failure *event.Match) []time.Time {
	if !IsCommandOutput(j.Scope, failure) {
		return times
	}

	for _, m := range j.linesOn(failure.Node, ids) {
		if j.ranApart(m, failure) {
			times = slices.DeleteFunc(slices.Clone(times), m.At.Equal)
		}
	}
	return times
}

// lastRun returns the last completed run of the same command as run, which may be run itself.
func lastRun(run *event.Match, runs []*event.Match) *event.Match {
	for _, r := range runs {
		isRerun := r.Source == run.Source && r.Text == run.Text && r.Line > run.Line
		if isRerun && r.Capture(CommandPlace) == run.Capture(CommandPlace) && r.Capture(CommandOutcome) != "" {
			run = r
		}
	}
	return run
}

// printed reports whether m is in the output of the given run of a command.
func printed(run, m *event.Match) bool {
	end, _ := strconv.Atoi(run.Capture(CommandEnd))
	return run.Source == m.Source && run.Line < m.Line && m.Line <= end
}
