package judge

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
)

// limitToInput lowers the confidence and the status of a candidate to what the quality of the input supports. In an
// excerpt, neither a single line nor messages that healthy systems log too can show that a problem is ongoing.
func (j *judge) limitToInput(c *finding.Judged) {
	if slices.ContainsFunc(c.Lines, func(m *event.Match) bool { return j.Pasted[m.Position()] }) {
		c.Confidence = diagnosis.Possible
	}
	if j.Excerpt == nil {
		return
	}
	lines := c.AllLines()
	brief := c.Last.Sub(c.First.Time) <= health.DefaultLimit // as long as a restart may take
	conclusive := slices.ContainsFunc(lines, func(m *event.Match) bool { return !j.Rules.CanBeHarmless(m.Signature) })
	// A critical finding combines messages in a way that no restart does, even if each one is harmless alone.
	mayBeHarmless := c.Severity != diagnosis.Critical && brief && !conclusive
	if c.IsProblem() && mayBeHarmless {
		c.Confidence = diagnosis.Possible
		c.Unconfirmed = true
	}
	seenOnce := c.Count == 1 && len(event.Logged(lines...)) == 1
	if seenOnce || brief && c.Confidence == diagnosis.Possible {
		c.Doubt()
	}
}

// judgeDoubt keeps the lines of c that the excerpt does not show to be harmless, and reports whether there are any.
func (j *judge) judgeDoubt(c *finding.Judged, found []*finding.Judged) bool {
	c.Lines = slices.DeleteFunc(c.Lines, func(m *event.Match) bool {
		_, end := j.Span(m.Node)
		isPast := !m.At.IsZero() && (end.Sub(m.LastAt) >= event.Related || m.LastAt.Before(j.Since))
		return isPast || slices.ContainsFunc(found, func(f *finding.Judged) bool { return isResolvedWith(m, f) })
	})
	c.Severity = c.Signature.Severity
	c.Confidence = diagnosis.Possible
	c.Course = health.Undated()
	c.Nodes = c.SummarizeLines()
	return len(c.Lines) > 0
}

// isResolvedWith reports whether m belongs to a resolved finding, such as a completed restart.
func isResolvedWith(m *event.Match, c *finding.Judged) bool {
	return c.Status == diagnosis.Resolved && !m.LastAt.After(c.Until.Time) &&
		slices.ContainsFunc(c.AllLines(), func(l *event.Match) bool {
			return l.Signature == m.Signature && l.Node == m.Node
		})
}
