package judge

import (
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// minRecurrences is how often an unknown error must be logged to count as recurring.
const minRecurrences = 10

// judgeUnknown judges a message that no rule matches. An error stands on its own if it ends the process, or begins
// during the log and recurs to its end.
func (j *judge) judgeUnknown(c *finding.Judged) {
	g := c.Unknown
	c.Severity = diagnosis.Warning
	c.Confidence = diagnosis.Possible
	c.Status = diagnosis.UnknownStatus
	c.Nodes = g.Nodes
	c.Count = g.Count
	c.First = g.First
	c.From = g.First
	c.Last = g.Last
	if g.Severity >= event.LevelError {
		c.Severity = diagnosis.Error
		c.Exits = c.FailedCommand || j.endsProcess(g)
		if j.recursToEnd(g) {
			c.Status = diagnosis.Ongoing
		}
	}
	c.Conditional = !c.Exits && c.Status != diagnosis.Ongoing
	if !g.First.IsZero() {
		c.Occurrences = []diagnosis.Occurrence{{From: g.First, Last: g.Last, Status: c.Status}}
	}
}

// endsProcess reports whether the error is fatal, or is the last thing that one of OpenZiti's commands printed.
func (j *judge) endsProcess(g *rules.UnknownGroup) bool {
	if g.Severity >= event.LevelFatal {
		return true
	}
	last := j.Source(g.End.Source)
	isOurPlainOutput := func() bool { return g.Loose && (last.UsableEvents() > 0 || j.Rules.ProgramIn(g.Text) != "") }
	ours := g.Program != "" || isOurPlainOutput()
	return ours && rules.HasErrorPrefix(g.Text) && g.End.Line >= last.Lines-last.Blank
}

// recursToEnd reports whether the error began well after the start of the log and was still recurring at its end.
func (j *judge) recursToEnd(g *rules.UnknownGroup) bool {
	begin, end := j.Source(g.Source).First, j.Source(g.End.Source).Last
	if j.History != nil && g.Node != "" { // its log may be in several sources, or share one
		begin.Time, end.Time = j.History.LoggedSpan(g.Node)
	}
	span := g.Last.Sub(g.First.Time)
	untimed := g.First.IsZero() || begin.IsZero()
	if untimed || g.Count < minRecurrences || span < defaultLimit {
		return false
	}
	// An error that has always occurred at this rate leaves gaps of a few intervals at either end of the log.
	const startIntervals, endIntervals = 10, 3
	interval := span / time.Duration(g.Count-1)
	return g.First.Sub(begin.Time) >= max(event.Related, startIntervals*interval) &&
		end.Sub(g.Last.Time) <= max(event.Nearby, endIntervals*interval)
}
