package logstore

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// A response can be well formed and still lack lines: a connection may end after a whole row, and a proxy may limit the
// number of rows. Only the histogram reveals that. Each bucket is checked separately, so that lines which arrived after
// the count cannot make up for missing ones elsewhere.

// fetchCounted fetches the lines of c in time order. If fewer arrive than the store counted, even on retrying, the
// result has an error, and its span is narrowed to the time from which lines are missing.
func (r *fetchRun) fetchCounted(ctx context.Context, c chunk) chunkResult {
	result := r.fetchRetryingShort(ctx, c)
	if missing, span := c.shortfall(result.lines); result.err == nil && missing > 0 {
		result.span = span
		result.err = fmt.Errorf("%w: the store did not return %s that it had counted; "+
			"retry, and check whether a proxy limits its responses",
			errIncomplete, textutil.Count(int(missing), "line", "lines"))
	}
	return result
}

// fetchRetryingShort fetches c, and fetches it again if lines are missing: in smaller chunks, until that has failed
// once.
func (r *fetchRun) fetchRetryingShort(ctx context.Context, c chunk) chunkResult {
	first := r.fetchChunk(ctx, c)
	if missing, _ := c.shortfall(first.lines); first.err != nil || missing == 0 {
		return first
	}

	again := chunkResult{chunk: c}
	if parts := splitIntoChunks(c.span, c.buckets, (c.lines+1)/2); len(parts) > 1 && !r.staysShort.Load() {
		for _, part := range parts {
			result := r.fetchRetryingShort(ctx, part)
			again.lines = append(again.lines, result.lines...)
			again.err = cmp.Or(again.err, result.err)
		}
	} else {
		again = r.fetchChunk(ctx, c)
		if missing, _ := c.shortfall(again.lines); missing > 0 {
			r.staysShort.Store(true)
		}
	}

	if len(again.lines) < len(first.lines) {
		return first
	}
	return again
}

// shortfall returns how many of the lines that the store counted in c are not among lines, which must be in time order.
// It also returns the span from the first to the last bucket that lacks any.
func (c chunk) shortfall(lines []Line) (missing int64, span Span) {
	times := map[string][]int64{} // by node
	for _, l := range lines {
		times[l.Node] = append(times[l.Node], l.Time)
	}

	span = Span{From: c.span.To, To: c.span.From}
	for _, b := range c.buckets {
		whole := Span{b.First.Add(-b.Margin), b.Last.Add(b.Margin + time.Nanosecond)}
		checked := whole
		want := b.Count
		if b.BeyondSpan { // only its last line is certain
			checked.From = b.Last.Add(-b.Margin)
			want = 1
			if checked.From.Before(c.span.From) {
				continue
			}
		}

		from, _ := slices.BinarySearch(times[b.Node], checked.From.UnixNano())
		to, _ := slices.BinarySearch(times[b.Node], checked.To.UnixNano())
		if got := int64(to - from); got < want {
			missing += want - got
			span = Span{event.Earlier(span.From, whole.From), event.Later(span.To, whole.To)}
		}
	}
	return missing, Span{event.Later(span.From, c.span.From), event.Earlier(span.To, c.span.To)}
}

// useCountedNames gives each line the node name under which the store counted it.
func (c chunk) useCountedNames(lines []Line) {
	counted := map[string]bool{}
	for _, b := range c.buckets {
		counted[b.Node] = true
	}
	for i := range lines {
		lines[i].Node = countedName(counted, lines[i].Node)
	}
}

// countedName returns the key of a line's node. An Elasticsearch normalizer lowercases the name in counts, but not in
// documents.
func countedName[T any](counted map[string]T, node string) string {
	if _, ok := counted[node]; ok {
		return node
	}
	if _, ok := counted[strings.ToLower(node)]; ok {
		return strings.ToLower(node)
	}
	return node
}
