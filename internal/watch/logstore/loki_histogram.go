package logstore

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"net/url"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/tidwall/gjson"
)

// lokiHistogramWorkers is the number of parts of a long span that are counted concurrently. Most parts are empty, but
// each still takes the server seconds.
const lokiHistogramWorkers = 4

// bucketKey identifies a histogram bucket by its node and end time.
type bucketKey struct {
	node string
	at   int64
}

// Histogram implements Store. A Loki data point at time T covers the range (T-width, T]. The times of the first and
// last lines are returned as float64 values, which are accurate to a quarter of a microsecond.
func (lo *loki) Histogram(ctx context.Context, sel Selection, width time.Duration) ([]Bucket, error) {
	// Align the points to multiples of the step, as Loki does. The outermost buckets may include lines beyond the span.
	step := max(1, int64(width/time.Second))
	stepNanos := step * int64(time.Second)
	end := roundUp(sel.Span.To.UnixNano()-1, stepNanos)
	// Leave room for the first point's range.
	length := max(1, min(lokiMaxPoints, int64(lokiMaxSpan)/stepNanos-1)) * stepNanos

	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var wg sync.WaitGroup
	var mu sync.Mutex
	found := map[bucketKey]*Bucket{}
	slots := make(chan struct{}, lokiHistogramWorkers)
	for from := roundUp(sel.Span.From.UnixNano(), stepNanos); from <= end; from += length + stepNanos {
		to := max(min(from+length, end), from+stepNanos) // at least two points, because Loki rejects an empty range
		wg.Go(func() {
			slots <- struct{}{}
			defer func() { <-slots }()
			buckets, err := lo.queryBuckets(ctx, sel, step, from, to)
			if err != nil {
				cancel(err) // the first error wins
			}
			mu.Lock()
			defer mu.Unlock()
			maps.Copy(found, buckets) // a part that was extended to two points overlaps the next one
		})
	}

	wg.Wait()
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}

	var out []Bucket
	for _, b := range found {
		if b.Count > 0 {
			out = append(out, *b)
		}
	}
	slices.SortFunc(out, func(a, b Bucket) int { return cmp.Or(a.First.Compare(b.First), cmp.Compare(a.Node, b.Node)) })
	return lo.clipToSpan(ctx, sel, out)
}

// queryBuckets returns the buckets between from and to. It requests line counts first, and sizes and times only if
// there are lines.
func (lo *loki) queryBuckets(ctx context.Context, sel Selection, step, from, to int64) (map[bucketKey]*Bucket, error) {
	found := map[bucketKey]*Bucket{}
	base := lo.logQuery(sel)
	span := fmt.Sprintf("%ds", step)
	by := " by (" + sel.Label + ") ("
	stamp := streamPerTimestamp(sel) + " | unwrap zlog_ts ["
	toTime := func(nanos float64) time.Time { return time.Unix(0, int64(nanos)).Round(time.Microsecond) }

	queries := []struct {
		q   string
		set func(*Bucket, float64)
	}{
		{
			"sum" + by + "count_over_time(" + base + " [" + span + "]))",
			func(b *Bucket, n float64) { b.Count = int64(n) },
		},
		{
			"sum" + by + "bytes_over_time(" + base + " [" + span + "]))",
			func(b *Bucket, n float64) { b.Bytes = int64(n) },
		},
		{
			"min" + by + "min_over_time(" + base + stamp + span + "]))",
			func(b *Bucket, n float64) { b.First = toTime(n) },
		},
		{
			"max" + by + "max_over_time(" + base + stamp + span + "]))",
			func(b *Bucket, n float64) { b.Last = toTime(n) },
		},
	}

	for _, query := range queries {
		err := lo.queryMetric(ctx, sel, query.q, step, from, to, func(at bucketKey, n float64) {
			b := found[at]
			if b == nil {
				b = &Bucket{Node: at.node, Margin: time.Microsecond}
				found[at] = b
			}
			query.set(b, n)
		})
		if err != nil || len(found) == 0 {
			return nil, err
		}
	}
	return found, nil
}

// queryMetric runs a metric query and calls set for each data point.
func (lo *loki) queryMetric(
	ctx context.Context,
	sel Selection,
	q string,
	step, from, to int64,
	set func(bucketKey, float64),
) error {
	form := url.Values{
		"query": {q},
		"start": {strconv.FormatInt(from, 10)},
		"end":   {strconv.FormatInt(to, 10)},
		"step":  {strconv.FormatInt(step, 10)},
	}
	return lo.queryRange(ctx, sel, form, func() {}, func(node string, at gjson.Result, text string) error {
		n, err := strconv.ParseFloat(text, 64)
		if err == nil {
			set(bucketKey{node, int64(math.Round(at.Float() * 1000))}, n)
		}
		return err
	})
}

// clipToSpan removes the buckets that start after the end of the span, and corrects Last in those that cross it. It
// marks the buckets that cross either end.
func (lo *loki) clipToSpan(ctx context.Context, sel Selection, all []Bucket) ([]Bucket, error) {
	out := all[:0]
	for _, b := range all {
		if !b.First.Before(sel.Span.To) {
			continue
		}

		b.BeyondSpan = b.First.Add(-b.Margin).Before(sel.Span.From) || b.Last.Add(b.Margin).After(sel.Span.To)
		if !b.Last.Before(sel.Span.To) {
			sel.Node = b.Node
			var last []Line
			within := Span{b.First.Add(-time.Microsecond), sel.Span.To}
			for _, p := range slices.Backward(splitSpan(within, lokiMaxSpan)) {
				var err error
				last, _, err = lo.fetchPage(ctx, sel, p.From.UnixNano(), p.To.UnixNano(), 1, "backward")
				if err != nil {
					return nil, err
				}
				if len(last) > 0 {
					break
				}
			}

			if len(last) == 0 {
				continue
			}
			b.Last = time.Unix(0, last[0].Time)
		}
		out = append(out, b)
	}
	return out, nil
}

// roundUp rounds at up to a multiple of width.
func roundUp(at, width int64) int64 { return (at + width - 1) / width * width }
