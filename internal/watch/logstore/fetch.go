package logstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"zlog/internal/data/event"
)

// Fetch downloads all lines of a selection.
//
//	span ─► Histogram ─► chunks with a bounded number of lines ─► workers ─► in order ─► Emit
//	                        ▲                                        │
//	                        └─ split if too large, slow or short ────┘
type Fetch struct {
	Store Store
	Sel   Selection

	ChunkLines int64       // lines per request; defaults to 10,000
	Cache      *ChunkCache // lets an interrupted run resume; may be nil

	// Emit receives the lines in time order. Lines with the same node and time keep the store's order.
	Emit func(Line) error
	// Progress receives the number of lines done and the total. It may be nil.
	Progress func(done, all int64)

	Buckets    []Bucket                    // the histogram of the selection, in time order; set by Run
	duplicates map[string][]duplicateRange // by node, in time order; set by Run
}

// NodeStats holds the statistics of one node after a Fetch.
type NodeStats struct {
	Name       string
	Stored     int64 // number of lines that the store has in the span
	Bytes      int64 // their total size; 0 if the store does not report it
	Duplicates int64 // number of duplicate lines dropped; see duplicateRange
}

// MissingRange is a time range that could not be fetched, with the reason.
type MissingRange struct {
	Span Span
	Why  error
}

const (
	workers           = 4               // concurrent requests
	defaultChunkLines = 10_000          // about 3 MB; several chunks are in memory at once
	minChunkLines     = 1               // a chunk this small is not split
	maxBucketWidth    = 5 * time.Minute // keeps long gaps visible in the histogram
	maxTimeouts       = 6               // after this many in a row, remaining chunks are skipped
)

// fetchRun is the state of one call to Fetch.Run.
type fetchRun struct {
	*Fetch
	nodes         map[string]*NodeStats
	missing       []MissingRange
	stopSplitting atomic.Bool  // even the smallest chunk failed
	staysShort    atomic.Bool  // even the smallest chunk had fewer lines than the store counted
	timeouts      atomic.Int32 // consecutive requests that timed out
}

// Run downloads the lines and passes them to Emit. It returns statistics for each node and the time ranges that could
// not be fetched. It fails if the lines cannot be counted, Emit fails or ctx is done.
func (f *Fetch) Run(ctx context.Context) ([]NodeStats, []MissingRange, error) {
	f.ChunkLines = cmp.Or(f.ChunkLines, defaultChunkLines)
	f.duplicates = map[string][]duplicateRange{}
	run := &fetchRun{Fetch: f, nodes: map[string]*NodeStats{}}

	firstWidth := max(2*time.Second, (f.Sel.Span.To.Sub(f.Sel.Span.From) / 600).Truncate(time.Second))
	buckets, err := run.histogram(ctx, f.Sel, firstWidth)
	if err != nil {
		return nil, nil, err
	}

	// The span may cover years, so repeat the histogram for the range that actually has lines.
	if len(buckets) > 0 {
		narrow := f.Sel
		narrow.Span = Span{buckets[0].First, buckets[0].Last}
		for _, b := range buckets {
			narrow.Span.From = event.Earlier(narrow.Span.From, b.First)
			narrow.Span.To = event.Later(narrow.Span.To, b.Last)
		}
		narrow.Span.From = event.Later(narrow.Span.From.Add(-time.Microsecond), f.Sel.Span.From)
		narrow.Span.To = event.Earlier(narrow.Span.To.Add(time.Microsecond), f.Sel.Span.To)
		if w := bucketWidth(narrow.Span); w < firstWidth {
			if buckets, err = run.histogram(ctx, narrow, w); err != nil {
				return nil, nil, err
			}
		}
		f.Sel = narrow
	}
	f.Buckets = buckets

	var stored int64
	for _, b := range buckets {
		n := run.nodes[b.Node]
		if n == nil {
			n = &NodeStats{Name: b.Node}
			run.nodes[b.Node] = n
		}
		n.Stored = n.Stored + b.Count
		n.Bytes = n.Bytes + b.Bytes
		stored += b.Count
	}

	if err := f.Cache.begin(f.Sel, buckets); err != nil {
		return nil, nil, err
	}
	err = run.fetchAll(ctx, splitIntoChunks(f.Sel.Span, buckets, f.ChunkLines), stored)
	if err == nil && len(run.missing) == 0 {
		f.Cache.removeAll()
	}

	var nodes []NodeStats
	for _, n := range run.nodes {
		nodes = append(nodes, *n)
	}
	slices.SortFunc(nodes, func(a, b NodeStats) int { return cmp.Compare(a.Name, b.Name) })
	return nodes, run.missing, err
}

// Histogram calls store.Histogram, in several requests if the span is too large for the store.
func Histogram(ctx context.Context, store Store, sel Selection, width time.Duration) ([]Bucket, error) {
	return (&fetchRun{Fetch: &Fetch{Store: store}}).histogram(ctx, sel, width)
}

// histogram calls Store.Histogram, and splits the span at a bucket boundary if it is too large for the store.
func (r *fetchRun) histogram(ctx context.Context, sel Selection, width time.Duration) ([]Bucket, error) {
	buckets, err := r.Store.Histogram(ctx, sel, width)
	mid := sel.Span.From.Add(sel.Span.To.Sub(sel.Span.From) / 2).Truncate(width)
	if r.trackConsecutiveTimeouts(err) > 1 || !shouldSplit(err) || !mid.After(sel.Span.From) {
		return buckets, err
	}

	before := sel
	after := sel
	before.Span.To = mid
	after.Span.From = mid
	if buckets, err = r.histogram(ctx, before, width); err != nil {
		return nil, err
	}
	rest, err := r.histogram(ctx, after, width)
	return append(buckets, rest...), err
}

// trackConsecutiveTimeouts records the outcome of a request and returns the number of consecutive timeouts. Each
// timeout takes minutes, and splitting the span rarely helps, so callers give up early.
func (r *fetchRun) trackConsecutiveTimeouts(err error) int32 {
	if !errors.Is(err, context.DeadlineExceeded) {
		r.timeouts.Store(0)
		return 0
	}
	return r.timeouts.Add(1)
}

// bucketWidth returns the width that divides s into 600 buckets, limited to between two seconds and maxBucketWidth.
func bucketWidth(s Span) time.Duration {
	d := s.To.Sub(s.From) / 600
	return max(2*time.Second, min(d.Truncate(time.Second), maxBucketWidth))
}

// chunk is the time range of one request, with the number of lines expected in it.
type chunk struct {
	span    Span
	lines   int64
	buckets []Bucket // those within span or, if a chunk was split by time alone, within the whole chunk
}

// splitIntoChunks divides s into chunks of about maxLines lines each, according to the histogram. It never divides
// a bucket, so that the lines of each chunk can be compared with its counts.
func splitIntoChunks(s Span, buckets []Bucket, maxLines int64) []chunk {
	var out []chunk
	c := chunk{span: Span{From: s.From}}
	for len(buckets) > 0 {
		n, lines := leadingOverlap(buckets)
		start := buckets[0].First.Add(-buckets[0].Margin)
		if c.lines > 0 && c.lines+lines > maxLines && start.After(c.span.From) {
			c.span.To = start
			out = append(out, c)
			c = chunk{span: Span{From: start}}
		}
		c.lines = c.lines + lines
		c.buckets = append(c.buckets, buckets[:n]...)
		buckets = buckets[n:]
	}

	if c.lines == 0 {
		return out
	}
	c.span.To = s.To
	return append(out, c)
}

// leadingOverlap returns how many of the first buckets overlap in time, as those of several nodes do, and their number
// of lines.
func leadingOverlap(buckets []Bucket) (n int, lines int64) {
	var end time.Time
	for _, b := range buckets {
		if n > 0 && b.First.Add(-b.Margin).After(end) {
			break
		}
		n = n + 1
		lines = lines + b.Count
		end = event.Later(end, b.Last.Add(b.Margin))
	}
	return n, lines
}

// chunkResult is the outcome of fetching a chunk.
type chunkResult struct {
	chunk
	lines []Line
	err   error
}

// fetchAll fetches the chunks concurrently and emits their lines in order.
func (r *fetchRun) fetchAll(ctx context.Context, chunks []chunk, stored int64) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	queue := make(chan chan chunkResult, workers)
	go func() {
		defer close(queue)
		for _, c := range chunks {
			result := make(chan chunkResult, 1)
			select {
			case queue <- result: // bounds the chunks that are in flight or waiting to be emitted
			case <-ctx.Done():
				return
			}
			go func() { result <- r.fetchCached(ctx, c) }()
		}
	}()

	var done int64
	for result := range queue {
		fetched := <-result
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if fetched.err != nil {
			r.addMissing(fetched.span, fetched.err)
		}

		fetched.lines = r.dedupe(fetched.lines)
		for _, l := range fetched.lines {
			if err := r.Emit(l); err != nil {
				return err
			}
		}

		done += fetched.chunk.lines
		if r.Progress != nil {
			r.Progress(done, stored)
		}
	}
	return ctx.Err()
}

// addMissing records a range that was not fetched, merging it with an adjacent one that failed for the same reason.
func (r *fetchRun) addMissing(s Span, why error) {
	n := len(r.missing)
	if n > 0 && !s.From.After(r.missing[n-1].Span.To) && r.missing[n-1].Why.Error() == why.Error() {
		r.missing[n-1].Span.To = s.To
		return
	}
	r.missing = append(r.missing, MissingRange{s, why})
}

// fetchCached returns a chunk from the cache if possible. Otherwise it fetches the chunk, and caches it if it is
// complete.
func (r *fetchRun) fetchCached(ctx context.Context, c chunk) chunkResult {
	if lines, ok := r.Cache.load(c.span); ok {
		return chunkResult{chunk: c, lines: lines}
	}
	result := r.fetchCounted(ctx, c)
	if result.err == nil {
		r.Cache.save(c.span, result.lines)
	}
	return result
}

// fetchChunk fetches the lines of c in time order. If c is too large for the store, it is split in half.
func (r *fetchRun) fetchChunk(ctx context.Context, c chunk) chunkResult {
	result := chunkResult{chunk: c}
	sel := r.Sel
	sel.Span = c.span
	sel.counted = c.buckets
	if r.timeouts.Load() >= maxTimeouts {
		result.err = fmt.Errorf("skipped after %d consecutive requests timed out", maxTimeouts)
		return result
	}

	result.lines, result.err = r.Store.Lines(ctx, sel)
	r.trackConsecutiveTimeouts(result.err)
	if shouldSplit(result.err) && !r.stopSplitting.Load() {
		if c.lines > minChunkLines && c.span.To.Sub(c.span.From) > time.Second {
			return r.fetchHalves(ctx, c)
		}
		r.stopSplitting.Store(true)
	}

	c.useCountedNames(result.lines)
	sortByTime(result.lines)
	return result
}

// shouldSplit reports whether a request for a shorter time range might avoid err. VictoriaLogs returns status 503 both
// for a slow query and for a full queue, so the message decides.
func shouldSplit(err error) bool {
	if rejected, ok := errors.AsType[*statusError](err); ok {
		switch rejected.status {
		case http.StatusRequestEntityTooLarge, http.StatusUnprocessableEntity, http.StatusGatewayTimeout:
			return true
		case http.StatusServiceUnavailable:
			return strings.Contains(rejected.text, "couldn't be executed in") || rejected.exceedsBucketLimit()
		case http.StatusBadRequest:
			return queryTooLarge.MatchString(rejected.text)
		}
		return rejected.exceedsMessageSize()
	}
	return errors.Is(err, errResponseTooLarge) || errors.Is(err, errIncomplete) ||
		errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, context.DeadlineExceeded)
}

// queryTooLarge matches the errors with which Loki, Elasticsearch and VictoriaLogs (-search.maxQueryTimeRange) reject a
// query that covers too much data.
var queryTooLarge = regexp.MustCompile(`limit|[Tt]oo many buckets|too big time range`)

func (r *fetchRun) fetchHalves(ctx context.Context, c chunk) chunkResult {
	mid := c.span.From.Add(c.span.To.Sub(c.span.From) / 2)
	a := r.fetchChunk(ctx, chunk{span: Span{c.span.From, mid}, lines: c.lines / 2, buckets: c.buckets})
	b := r.fetchChunk(ctx, chunk{span: Span{mid, c.span.To}, lines: c.lines / 2, buckets: c.buckets})
	return chunkResult{chunk: c, lines: append(a.lines, b.lines...), err: cmp.Or(a.err, b.err)}
}

// sortByTime sorts lines by time, keeping the order of lines with the same time.
func sortByTime(lines []Line) {
	slices.SortStableFunc(lines, func(a, b Line) int { return cmp.Compare(a.Time, b.Time) })
}
