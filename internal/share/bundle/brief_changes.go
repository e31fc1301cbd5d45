package bundle

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/survey"
	"zlog/internal/model/process"
	"zlog/internal/pipeline/analysis"
)

// newMessages returns the types of message below warning level that were first logged shortly before the incident,
// the latest first.
func (s *messageSurvey) newMessages() (lines []diagnosis.Unknown) {
	first := map[string]*survey.Appearance{} // by type
	var all []*survey.Appearance
	seen := map[string]bool{}
	for _, src := range s.outcome.Result.Sources {
		for _, stream := range src.Streams { // a log in which no rule matched has no node in the result
			node, asked := s.outcome.History.NodeOf(src.Name, stream.ID), s.outcome.Result.Filters.Node
			if !seen[node] && (asked == "" || asked == node) {
				seen[node], all = true, append(all, s.outcome.Survey(node).Appearances...)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b *survey.Appearance) int { return b.Line.At.Compare(a.Line.At) })
	for _, a := range all {
		first[a.Type] = a
	}
	for _, a := range all {
		m := a.Line
		isNear := s.incident.Sub(m.At) < changeWindow && m.At.Sub(s.incident) <= time.Second
		isListed := !isProblem(m.Level) && !s.unknown.omitsLine(m.Source, m.Line)
		if first[a.Type] == a && isNear && isListed && len(lines) < sectionLimits[changes] {
			at := diagnosis.Time{Time: m.At}
			lines = append(lines, diagnosis.Unknown{
				Source: m.Source, Line: s.lineInFile(m.Source, m.Line), Level: m.Level.String(), Text: m.Text,
				Count: 1, First: at, Last: at,
			})
		}
	}
	return lines
}

// lineInFile returns the number that a line has in its source, which may have been read from its end.
func (s *messageSurvey) lineInFile(source string, line int) int {
	if src := s.outcome.History.Source(source); src != nil && src.ReversedLines > 0 {
		return src.ReversedLines + 1 - line
	}
	return line
}

var exitWords = map[process.ExitKind]string{
	process.ExitClean: "stopped", process.ExitPanic: "panicked", process.ExitAborted: "aborted",
	process.ExitSnapshot: "exited to load a snapshot", process.ExitSilent: "exited without a shutdown, after",
}

// stopsAndStarts returns the last few exits and starts of each node.
func stopsAndStarts(o *analysis.Outcome) (all []diagnosis.Moment) {
	const maxPerNode = 4
	for _, n := range o.History.Nodes {
		var own []diagnosis.Moment
		add := func(what string, at time.Time) {
			own = append(own, diagnosis.Moment{Node: n.Name, What: what, Time: diagnosis.Time{Time: at}})
		}
		for _, l := range n.Lifetimes {
			if l.FirstLine != nil || l.Start != nil {
				add("started", l.From)
			}
			if words := exitWords[l.Exit]; words != "" && l.End != nil {
				add(words, l.End.At)
			} else if words != "" {
				add(words, l.To)
			}
		}
		all = append(all, own[max(0, len(own)-maxPerNode):]...)
	}
	return all
}
