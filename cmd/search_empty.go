package cmd

import (
	"context"
	"fmt"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
	"zlog/internal/search/query"
)

// explainNoMatch says on standard error why no record matches q, and which similar filters would match some.
func (s *search) explainNoMatch(ctx context.Context, q *query.Query) error {
	result := s.logs.Latest().Result
	hasLines := func(source diagnosis.Source) bool { return !source.Evidence && source.Lines > source.Blank }
	if len(q.Terms) == 0 || !slices.ContainsFunc(result.Sources, hasLines) {
		s.warn("no record matches, because the input has no log lines")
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
		if period := summary.LogRange(result); period != "" {
			s.warn("the logs cover " + period)
		} else {
			s.warn("the logs have no timestamps")
		}
	}
	if warning := q.Warning(s.names); warning != "" {
		s.warn(warning)
	}
	return s.suggest(ctx, suggestions)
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
		q, err := s.parse(suggestion.Filter)
		if err != nil {
			continue
		}
		ids, err := s.find(ctx, q, nil)
		if err != nil {
			return err
		}
		if len(ids) > 0 {
			s.warn(fmt.Sprintf("%s; this filter matches %s:", suggestion.Reason,
				textutil.Count(len(ids), "record", "records")))
			fmt.Fprintf(s.err, "  %s\n", textutil.Escape(suggestion.Filter))
			return nil
		}
	}
	return nil
}
