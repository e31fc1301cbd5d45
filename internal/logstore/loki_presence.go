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

// lokiPieces is how many pieces of a long span are counted at a time: most are empty, and yet take a server seconds.
const lokiPieces = 4

// counted is a bucket's node and end.
type counted struct {
	node string
	at   int64
}

// Presence implements Store. Loki looks back from each point in time: at T it counts from after T-width to T. Times of first
// and last lines come as numbers of 53 bits, that is to a quarter of a microsecond.
func (k *loki) Presence(ctx context.Context, sel Selection, width time.Duration) ([]Bucket, error) {
	// Points stand at whole multiples of the step, where Loki moves them to anyway. A bucket at an edge may hold lines from beyond it.
	step := max(1, int64(width/time.Second))
	wide := step * int64(time.Second)
	end := upTo(sel.Span.To.UnixNano()-1, wide)
	length := max(1, min(lokiPoints, int64(lokiLength)/wide-1)) * wide // the first point's look back counts, too
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var wg sync.WaitGroup
	var mu sync.Mutex
	found := map[counted]*Bucket{}
	slots := make(chan struct{}, lokiPieces)
	for from := upTo(sel.Span.From.UnixNano(), wide); from <= end; from += length + wide {
		to := max(min(from+length, end), from+wide) // two points at least: a span of no length is not answered
		wg.Go(func() {
			slots <- struct{}{}
			defer func() { <-slots }()
			some, err := k.counts(ctx, sel, step, from, to)
			if err != nil {
				cancel(err) // the first counts
			}
			mu.Lock()
			defer mu.Unlock()
			maps.Copy(found, some) // where a span of one point was asked for two, the next piece has the second, too
		})
	}
	if wg.Wait(); ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	var out []Bucket
	for _, b := range found {
		if b.Count > 0 {
			out = append(out, *b)
		}
	}
	slices.SortFunc(out, func(a, b Bucket) int { return cmp.Or(a.First.Compare(b.First), cmp.Compare(a.Node, b.Node)) })
	return k.clip(ctx, sel, out)
}

// counts asks what lines there are up to each point of a piece: how many first, and if there are any, how long they are and when.
func (k *loki) counts(ctx context.Context, sel Selection, step, from, to int64) (map[counted]*Bucket, error) {
	found := map[counted]*Bucket{}
	base, span, by := k.stream(sel), fmt.Sprintf("%ds", step), " by ("+sel.Label+") ("
	stamp := ` | label_format zlog_ts="{{ __timestamp__ | unixEpochNanos }}" | keep ` + sel.Label + `, zlog_ts | unwrap zlog_ts [`
	for _, ask := range []struct {
		q   string
		set func(*Bucket, float64)
	}{
		{"sum" + by + "count_over_time(" + base + " [" + span + "]))", func(b *Bucket, n float64) { b.Count = int64(n) }},
		{"sum" + by + "bytes_over_time(" + base + " [" + span + "]))", func(b *Bucket, n float64) { b.Bytes = int64(n) }},
		{"min" + by + "min_over_time(" + base + stamp + span + "]))", func(b *Bucket, n float64) { b.First = time.Unix(0, int64(n)).Round(time.Microsecond) }},
		{"max" + by + "max_over_time(" + base + stamp + span + "]))", func(b *Bucket, n float64) { b.Last = time.Unix(0, int64(n)).Round(time.Microsecond) }},
	} {
		err := k.points(ctx, sel, ask.q, step, from, to, func(at counted, n float64) {
			b := found[at]
			if b == nil {
				b = &Bucket{Node: at.node}
				found[at] = b
			}
			ask.set(b, n)
		})
		if err != nil || len(found) == 0 {
			return nil, err
		}
	}
	return found, nil
}

// points asks a metric query.
func (k *loki) points(ctx context.Context, sel Selection, q string, step, from, to int64, set func(counted, float64)) error {
	form := url.Values{"query": {q}, "start": {strconv.FormatInt(from, 10)}, "end": {strconv.FormatInt(to, 10)}, "step": {strconv.FormatInt(step, 10)}}
	return k.each(ctx, sel, form, func() {}, func(node string, at gjson.Result, text string) error {
		n, err := strconv.ParseFloat(text, 64)
		if err == nil {
			set(counted{node, int64(math.Round(at.Float() * 1000))}, n)
		}
		return err
	})
}

// clip sets right what buckets say beyond the end of the span.
func (k *loki) clip(ctx context.Context, sel Selection, all []Bucket) ([]Bucket, error) {
	out := all[:0]
	for _, b := range all {
		if !b.First.Before(sel.Span.To) {
			continue
		}
		if !b.Last.Before(sel.Span.To) {
			sel.Node = b.Node
			var last []Line
			for _, p := range slices.Backward(pieces(Span{b.First.Add(-time.Microsecond), sel.Span.To}, lokiLength)) {
				var err error
				if last, _, err = k.some(ctx, sel, p.From.UnixNano(), p.To.UnixNano(), 1, "backward"); err != nil {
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

// upTo gives the multiple of a width that is no less than a time.
func upTo(at, width int64) int64 { return (at + width - 1) / width * width }
