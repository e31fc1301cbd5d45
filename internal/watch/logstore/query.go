package logstore

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"zlog/internal/base/timespec"
	"zlog/internal/pipeline/analysis"
)

const (
	// MaxNodes limits the nodes of one diagnosis. More than that suggests a query that matches several clusters.
	MaxNodes = 64

	defaultSpan = 24 * time.Hour
)

// Query identifies the logs to read from a store.
type Query struct {
	Selection
	Store Store
	URL   string       // as the user wrote it, for messages
	Warn  func(string) // receives problems that do not stop the query; may be nil
}

// SpanOf returns the time range to request for an analysis. Until defaults to now, and a Since that is a duration
// counts back from Until.
func SpanOf(a *analysis.Analyzer, now time.Time) (Span, error) {
	asked := timespec.Range{Since: a.Since, Until: cmp.Or(a.Until, timespec.At(now))}
	if a.Since.IsDuration() || a.Since == (timespec.Spec{}) {
		to := asked.Until.Resolve(time.Time{}, now)
		return Span{From: cmp.Or(a.Since.Resolve(time.Time{}, to), to.Add(-defaultSpan)), To: to}, nil
	}

	from, to, err := asked.Resolve(time.Time{}, now)
	return Span{From: from, To: to}, err
}

// String formats the span in UTC.
func (s Span) String() string {
	return s.From.UTC().Format(time.RFC3339) + " to " + s.To.UTC().Format(time.RFC3339)
}

// TryWithLabelFallback calls request, which returns its number of results. If the default node label yields none, it
// looks for a label that a common collector uses for the node, stores that in q.Label and calls request once more.
func (q *Query) TryWithLabelFallback(ctx context.Context, request func(Selection) (int, error)) error {
	if n, err := request(q.Selection); err != nil || n > 0 || q.Label != DefaultLabel {
		return err
	}

	label, values, err := NodeLabel(ctx, q.Store, q.Selection)
	if err != nil || label == "" {
		return err
	}
	q.warnf("no logs have the label %q; identifying nodes by %s instead (%s)", q.Label, label, JoinFirst(values, 5))
	q.Label = label
	_, err = request(q.Selection)
	return err
}

// checkNodeCount returns an error if the query matched no nodes or too many.
func (q *Query) checkNodeCount(n int) error {
	switch {
	case n == 0 && q.Query != "":
		return fmt.Errorf(
			"%s has no logs matching %s with the label %q from %s; check --query, --node-label and --since",
			q.URL,
			q.Query,
			q.Label,
			q.Span,
		)
	case n == 0:
		return fmt.Errorf("%s has no logs with the label %q from %s; check --node-label and --since",
			q.URL, q.Label, q.Span)
	case n > MaxNodes:
		return fmt.Errorf("the query matches %d nodes, and the limit is %d; "+
			"select one cluster with --query, or use zlog fleet", n, MaxNodes)
	}
	return nil
}

func (q *Query) warnf(format string, args ...any) {
	if q.Warn != nil {
		q.Warn(fmt.Sprintf(format, args...))
	}
}
