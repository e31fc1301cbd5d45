package summary

import (
	"fmt"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// MissingData returns the diagnoses that the logs can neither confirm nor rule out, and the input that would help.
func MissingData(r *diagnosis.Result) []Section {
	undecided := Section{Kind: KindList, Title: "Not enough data to rule out"}
	for _, u := range r.NotAssessable {
		if !u.IsLimitation() {
			undecided.add(Item{Text: u.ID + ": " + EnsurePeriod(u.Reason)})
		}
	}
	wanted := Section{Kind: KindList, Title: "Input that would help"}
	for _, w := range r.Wanted {
		wanted.add(Item{Text: w.What + ": " + EnsurePeriod(w.Why)})
	}
	return nonEmpty(undecided, wanted)
}

// SourceFormat names the format of s, with its collector's wrapper if it has one.
func SourceFormat(s *diagnosis.Source) string { return join(" in ", s.Format, s.Wrapper) }

// SourceLines accounts for every line of s.
func SourceLines(s *diagnosis.Source) string {
	return fmt.Sprintf("%s = %s + %s continued + %s blank + %s unparsed",
		textutil.Count(s.Lines, "line", "lines"), textutil.Count(s.Events, "event", "events"),
		textutil.Thousands(s.Continuation), textutil.Thousands(s.Blank), textutil.Thousands(s.Unparsed))
}

// SourceLosses describes the parts of s that were skipped or never recorded. at formats a time.
func SourceLosses(s *diagnosis.Source, at func(diagnosis.Time) string) []string {
	var out []string
	if s.CutBytes > 0 {
		out = append(out, "skipped "+textutil.Size(s.CutBytes)+" of overlong lines")
	}
	for _, g := range s.Gaps {
		out = append(out, fmt.Sprintf("gap from %s to %s: %s", at(g.From), at(g.To), g.Reason))
	}
	return out
}

// DescribeEvent says what happened at m, and how often.
func DescribeEvent(m *diagnosis.Moment) string {
	if m.Count > 1 {
		return fmt.Sprintf("%s ×%d", m.What, m.Count)
	}
	return m.What
}
