package bundle

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/survey"
)

// changeWindow is how long before an incident a new message counts as a change.
const changeWindow = 30 * time.Minute

// newMessages returns the types of message below warning level that were first logged shortly before the incident,
// the latest first. At a startup every message is new, so those are left out.
func (s *ranking) newMessages() (lines []diagnosis.Unknown) {
	for _, a := range slices.Backward(s.firstAppearances(false)) {
		m := a.Line
		isNear := s.incident.Sub(m.At) < changeWindow && m.At.Sub(s.incident) <= time.Second
		node := s.outcome.History.NodeOf(m.Source, m.Stream)
		isNews := isNear && !s.followsStart(node, m.At, event.Nearby)
		if isNews && m.Level < event.LevelWarning && len(lines) < sectionLimits[changes] {
			lines = append(lines, s.lineOf(m))
		}
	}
	return lines
}

// firstAppearances returns, in order, the first appearance on any node of each type of log record or of plain text.
func (s *ranking) firstAppearances(ofText bool) (all []*survey.Appearance) {
	surveyed := map[string]bool{}
	for _, src := range s.outcome.Result.Sources {
		for _, stream := range src.Streams { // a log in which no rule matched has no node in the result
			node := s.outcome.History.NodeOf(src.Name, stream.ID)
			if log := s.outcome.Survey(node); !surveyed[node] && ofText {
				all = append(all, log.Texts...)
			} else if !surveyed[node] {
				all = append(all, log.Appearances...)
			}
			surveyed[node] = true
		}
	}

	slices.SortStableFunc(all, func(a, b *survey.Appearance) int { return a.Line.At.Compare(b.Line.At) })
	seen := map[string]bool{}
	return slices.DeleteFunc(all, func(a *survey.Appearance) bool {
		if seen[a.Type] || !s.isAsked(a.Line) {
			return true
		}
		seen[a.Type] = true
		return !s.mayQuote(a.Line.Source, a.Line.Line)
	})
}

// lineOf returns one line in the form in which a brief lists it.
func (s *ranking) lineOf(m *event.Match) diagnosis.Unknown {
	at := diagnosis.Time{Time: m.At}
	return diagnosis.Unknown{
		Source: m.Source, Line: s.lineInFile(m.Source, m.Line), Level: m.Level.String(), Text: m.Text,
		Count: 1, First: at, Last: at,
	}
}

// lineInFile returns the number that a line has in its source, which may have been read from its end.
func (s *ranking) lineInFile(source string, line int) int {
	if src := s.outcome.History.Source(source); src != nil && src.ReversedLines > 0 {
		return src.ReversedLines + 1 - line
	}
	return line
}
