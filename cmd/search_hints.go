package cmd

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
	"zlog/internal/search/query"
	"zlog/parser"
)

// explainWait says why nothing is printed, if the input has not ended when patience runs out.
func (s *search) explainWait(patience <-chan time.Time, ended <-chan struct{}) {
	select {
	case <-ended:
	case <-patience:
		if s.flags.isCounting() {
			s.warn("still reading, because a count needs the end of the input; " +
				"to print matches as they arrive, use -f instead")
		} else {
			s.warn("still reading; to print matches as they arrive, add -f")
		}
	}
}

// warnUnparsed warns of the logs with many lines that were not parsed. It does so once, even if they grow.
func (s *search) warnUnparsed(r *diagnosis.Result) {
	if s.hasUnparsed == nil {
		s.hasUnparsed = map[string]bool{}
	}
	warnings := summary.UnparsedWarnings(r)
	for i := range r.Sources {
		if name := r.Sources[i].Name; slices.Contains(r.Sources[i].Lost, parser.UnsplitList) {
			warnings = append(warnings, summary.UnparsedWarning{Text: name + ": " + parser.UnsplitList, Logs: name})
		}
	}

	for _, warning := range warnings {
		if !s.hasUnparsed[warning.Logs] {
			s.hasUnparsed[warning.Logs] = true
			s.warn(warning.Text + "; the search may miss matches there")
		}
	}
}

// explainNoMatch says on standard error why no record matches q, and which similar filters would match some.
func (s *search) explainNoMatch(ctx context.Context, q *query.Query) error {
	result := s.logs.Latest().Result
	hasLines := func(source diagnosis.Source) bool { return !source.Evidence && source.Lines > source.Blank }
	if len(q.Terms) == 0 || !slices.ContainsFunc(result.Sources, hasLines) {
		s.warn("no record matches, because the input has no log lines")
		return nil
	}

	if s.logs.HasDropped() { // the counts below would cover only the end of the logs
		s.warn("no record matches")
		return nil
	}

	suggestions := q.Suggestions()
	if len(q.Terms) > 1 || len(suggestions) > 0 {
		if err := s.logs.Complete(ctx); err != nil {
			return err
		}
	}
	if err := s.explainTerms(ctx, q); err != nil {
		return err
	}

	if slices.ContainsFunc(q.Terms, func(t query.Term) bool { return t.TestsTime() }) {
		if period := summary.LogRange(result.In(s.zone)); period != "" {
			s.warn("the logs cover " + period + dayHint(result.In(s.zone)))
		} else {
			s.warn("the logs have no timestamps")
		}
	}
	if warning := q.Warning(s.names); warning != "" {
		s.warn(warning)
	}
	return s.suggest(ctx, suggestions)
}

// dayHint says how to select another day, if the logs have several.
func dayHint(r *diagnosis.Result) string {
	if r.Zone.SameDay(summary.LogTimeRange(r)) {
		return ""
	}
	return "; for an earlier day, give the date, as in since:2026-11-22T19:40"
}

// explainTerms names the only term of q, or says how many records each term matches alone.
func (s *search) explainTerms(ctx context.Context, q *query.Query) error {
	if len(q.Terms) == 1 {
		s.warn(fmt.Sprintf("no record matches %s (%s)", q.Terms[0].Text, describeTerm(q.Terms[0])))
		return nil
	}

	counts := make([]string, len(q.Terms))
	countWidth, textWidth := 0, 0
	for i, t := range q.Terms {
		ids, err := s.find(ctx, q.With(t), nil)
		if err != nil {
			return err
		}
		counts[i] = textutil.Thousands(len(ids))
		countWidth = max(countWidth, len(counts[i]))
		textWidth = max(textWidth, textutil.Width(textutil.Escape(t.Text)))
	}

	s.warn("no record matches all terms; each of them alone matches:")
	for i, t := range q.Terms {
		fmt.Fprintf(s.err, "  %*s  %s  (%s)\n", countWidth, counts[i],
			textutil.Pad(textutil.Escape(t.Text), textWidth), textutil.Escape(describeTerm(t)))
	}
	return nil
}

func describeTerm(t query.Term) string {
	if t.Negated {
		return "exclude: " + t.Description
	}
	return t.Description
}

// suggest prints the first suggestion that matches something.
func (s *search) suggest(ctx context.Context, suggestions []query.Suggestion) error {
	for _, suggestion := range suggestions {
		n, err := s.count(ctx, suggestion.Filter)
		if err != nil {
			return err
		}
		if n > 0 {
			s.printSuggestion(suggestion, n)
			return nil
		}
	}
	return nil
}

// suggestPhrases offers the filter that keeps the words of q together, if the logs have them together and the result
// would differ. A user of grep would take the n matches for those.
func (s *search) suggestPhrases(ctx context.Context, q *query.Query, n int) error {
	together, phrases := q.AsInGrep()
	if together == "" || q.OperatorNote() != "" {
		return nil
	}
	if strings.Contains(together, "|") {
		if err := s.logs.Complete(ctx); err != nil {
			return err
		}
	}

	count := 0
	for _, filter := range slices.Compact(append(phrases, together)) {
		var err error
		if count, err = s.count(ctx, filter); err != nil || count == 0 {
			return err
		}
	}
	if count != n {
		s.printSuggestion(query.Suggestion{Reason: query.WordsApart, Filter: together}, count)
	}
	return nil
}

// count returns the number of records that match a filter, which is 0 if the filter is invalid.
func (s *search) count(ctx context.Context, filter string) (int, error) {
	q, err := s.parse(filter)
	if err != nil {
		return 0, nil //nolint:nilerr // zlog made the filter up, so the user cannot correct it
	}
	ids, err := s.find(ctx, q, nil)
	return len(ids), err
}

func (s *search) printSuggestion(suggestion query.Suggestion, matches int) {
	s.warn(fmt.Sprintf("%s; this filter matches %s:", suggestion.Reason, textutil.Count(matches, "record", "records")))
	fmt.Fprintf(s.err, "  %s\n", textutil.Escape(suggestion.Filter))
}
