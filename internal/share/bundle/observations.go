package bundle

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/report"
)

// observe selects the facts with which a ticket and a brief let their reader check the diagnosis.
func (s *ranking) observe() *diagnosis.Observations {
	o := &diagnosis.Observations{Changes: s.observeChanges()}
	o.Messages = s.observeMessages(s.groups[recognized])
	o.States = s.observeStates(o) // a node that logged only echoes is involved too

	isEcho := newEchoes(s.outcome.Rules, report.OpeningQuotes(s.outcome.Result)).includes
	known := slices.DeleteFunc(slices.Clone(s.groups[recognized]), isEcho)
	o.Messages = s.observeMessages(known)
	withScanners := len(o.Messages.Entries) + o.Messages.Omitted
	o.Messages = s.observeMessages(slices.DeleteFunc(known, s.isFromScanners))
	o.Messages.Omitted = withScanners - len(o.Messages.Entries)
	return o
}

// observeMessages returns the unexplained warnings and errors since the onset, and those among known. There are more
// than a summary has room for, because it leaves out those that it quotes elsewhere.
func (s *ranking) observeMessages(known []*messageGroup) diagnosis.ObservationList {
	var all []diagnosis.Observation
	for _, g := range slices.SortedFunc(slices.Values(slices.Concat(s.groups[unexplained], known)), s.byScore) {
		if s.isSinceOnset(g) && !g.isChatter && s.mayQuote(g.Source, s.lineInFile(g.Source, g.Line)) {
			all = append(all, diagnosis.Observation{
				Time: diagnosis.Time{Time: g.at}, First: g.First, Last: g.Last, Count: g.Count,
				Node: strings.Join(g.Nodes, ", "), Source: g.Source, Line: g.Line,
				Level: levelName(g.Level), Text: g.Text,
			})
		}
	}
	return firstOf(all, diagnosis.MaxObservations)
}

func levelName(level string) string { return strings.TrimPrefix(level, event.LevelUnknown.String()) }

func firstOf(all []diagnosis.Observation, n int) diagnosis.ObservationList {
	n = min(n, len(all))
	return diagnosis.ObservationList{Entries: all[:n], Omitted: len(all) - n}
}

// mayQuote reports whether a bundle may contain a line, which is numbered in reading order.
func (s *ranking) mayQuote(source string, line int) bool {
	src := s.sources[source]
	return src != nil && !src.Evidence && !src.IgnoredLines.Has(line) && !s.unknown.omitsLine(source, line)
}

// dropUnsafeQuotes removes the redacted observations that may show more than a copy of their log does. Only the lines
// around plain text reveal that it is a row of a table, or the rest of a secret.
func dropUnsafeQuotes(o *diagnosis.Observations, contexts []diagnosis.Context) {
	copied := map[event.Position]string{}
	for _, c := range contexts {
		for _, l := range c.Lines {
			copied[event.Position{Source: c.Source, Line: l.Number}] = l.Text
		}
	}

	for _, list := range []*diagnosis.ObservationList{&o.Changes, &o.Messages} {
		var kept []diagnosis.Observation
		for _, e := range list.Entries {
			isQuote := e.Text != ""
			if e.Level == "" {
				e.Text, _, _ = strings.Cut(e.Text, "\n")
			}
			line := copied[event.Position{Source: e.Source, Line: e.Line}]
			isCopied := strings.TrimSpace(line) != "" && (e.Level != "" || strings.Contains(line, e.Text))
			if isQuote && !isCopied || cmp.Or(e.Text, e.What) == "" {
				list.Omitted++
				continue
			}
			kept = append(kept, e)
		}
		list.Entries = kept
	}
}
