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
)

// Fetch is one reading of a span of a store, from its beginning to its end.
//
//	span ─► Presence ─► chunks of a bounded number of stored lines ─► workers ─► in order ─► Emit
//	                       ▲                                             │
//	                       └── halved: the answer is too large, or slow ─┘
type Fetch struct {
	Store Store
	Sel   Selection

	Chunk int64 // stored lines that one question may be about; 10,000 if it is not set
	Keep  *Keep // what an interrupted run left behind, and leaves; may be nil

	// Emit takes the lines in the order of time, those of one node and one time as the store has them.
	Emit func(Line) error
	// Progress is told what is done, in stored lines; may be nil.
	Progress func(done, all int64)

	Written []Bucket           // when lines were written, in the order of time; after Run
	twice   map[string][]twice // by node, in order; after Run
}

// Node is what is known of one node after a Fetch.
type Node struct {
	Name   string
	Stored int64 // lines in the span
	Bytes  int64 // of their texts, 0 if the store does not count them
	Copies int64 // lines that were fetched besides others which are the same; see twice
}

// Missing is a stretch that could not be fetched, and why.
type Missing struct {
	Span Span
	Why  error
}

const (
	workers      = 4               // questions at a time
	defaultChunk = 10_000          // some 3 MB, and several are in memory at a time
	fewLines     = 1               // stored lines that a question is about when it is not halved any more
	longSilence  = 5 * time.Minute // from which on both its ends are fetched; see parser's gaps
	mostLate     = 6               // questions in a row that are not answered in time, after which no more are asked for lines
)

// run is the state of a Fetch.
type run struct {
	*Fetch
	nodes   map[string]*Node
	missing []Missing
	small   atomic.Bool  // not even the smallest question was answered
	late    atomic.Int32 // questions in a row that were not answered in time
}

// Run reads. What could not be fetched comes as Missing; an error means that nothing could be.
func (f *Fetch) Run(ctx context.Context) ([]Node, []Missing, error) {
	f.Chunk = cmp.Or(f.Chunk, defaultChunk)
	f.twice = map[string][]twice{}
	r := &run{Fetch: f, nodes: map[string]*Node{}}
	first := max(2*time.Second, (f.Sel.Span.To.Sub(f.Sel.Span.From) / 600).Truncate(time.Second))
	all, err := r.presence(ctx, f.Sel, first)
	if err != nil {
		return nil, nil, err
	}
	// The first look may have been at years; the second is at where lines are.
	if len(all) > 0 {
		narrow := f.Sel
		narrow.Span = Span{all[0].First, all[0].Last}
		for _, b := range all {
			narrow.Span.From, narrow.Span.To = earlier(narrow.Span.From, b.First), later(narrow.Span.To, b.Last)
		}
		narrow.Span.From, narrow.Span.To = later(narrow.Span.From.Add(-time.Microsecond), f.Sel.Span.From), earlier(narrow.Span.To.Add(time.Microsecond), f.Sel.Span.To)
		if w := width(narrow.Span); w < first {
			if all, err = r.presence(ctx, narrow, w); err != nil {
				return nil, nil, err
			}
		}
		f.Sel = narrow
	}
	f.Written = all
	var stored int64
	for _, b := range all {
		n := r.nodes[b.Node]
		if n == nil {
			n = &Node{Name: b.Node}
			r.nodes[b.Node] = n
		}
		n.Stored, n.Bytes = n.Stored+b.Count, n.Bytes+b.Bytes
		stored += b.Count
	}
	if err := f.Keep.begin(f.Sel, all); err != nil {
		return nil, nil, err
	}
	err = r.chunks(ctx, chunks(f.Sel.Span, all, f.Chunk), stored)
	if err == nil && len(r.missing) == 0 {
		f.Keep.done()
	}
	var nodes []Node
	for _, n := range r.nodes {
		nodes = append(nodes, *n)
	}
	slices.SortFunc(nodes, func(a, b Node) int { return cmp.Compare(a.Name, b.Name) })
	return nodes, r.missing, err
}

// presence counts the lines of a span, in halves if the store cannot count them at once. Buckets are cut at multiples of their width.
func (r *run) presence(ctx context.Context, sel Selection, width time.Duration) ([]Bucket, error) {
	all, err := r.Store.Presence(ctx, sel, width)
	mid := sel.Span.From.Add(sel.Span.To.Sub(sel.Span.From) / 2).Truncate(width)
	if r.isLate(err) > 1 || !halve(err) || !mid.After(sel.Span.From) {
		return all, err
	}
	a, b := sel, sel
	a.Span.To, b.Span.From = mid, mid
	if all, err = r.presence(ctx, a, width); err != nil {
		return nil, err
	}
	rest, err := r.presence(ctx, b, width)
	return append(all, rest...), err
}

// isLate counts the questions in a row that were not answered in time: each takes minutes, and halves of a span hardly less.
func (r *run) isLate(err error) int32 {
	if !errors.Is(err, context.DeadlineExceeded) {
		r.late.Store(0)
		return 0
	}
	return r.late.Add(1)
}

// width is how long the buckets of a span are: at most 600 of them, unless they were longer than what is a gap.
func width(s Span) time.Duration {
	d := s.To.Sub(s.From) / 600
	return max(2*time.Second, min(d.Truncate(time.Second), longSilence))
}

func earlier(a, b time.Time) time.Time { return slices.MinFunc([]time.Time{a, b}, time.Time.Compare) }

func later(a, b time.Time) time.Time { return slices.MaxFunc([]time.Time{a, b}, time.Time.Compare) }

// chunk is a stretch that one question is about.
type chunk struct {
	span  Span
	lines int64
}

// chunks cuts a span so that each part has about so many stored lines.
func chunks(s Span, all []Bucket, most int64) []chunk {
	var out []chunk
	c := chunk{span: Span{From: s.From}}
	for _, b := range all {
		if c.lines > 0 && c.lines+b.Count > most && b.First.After(c.span.From) {
			c.span.To = b.First
			out = append(out, c)
			c = chunk{span: Span{From: b.First}}
		}
		c.lines += b.Count
	}
	if c.lines == 0 {
		return out
	}
	c.span.To = s.To
	return append(out, c)
}

// got is the answer about a chunk.
type got struct {
	chunk
	lines []Line
	err   error
}

// chunks fetches the chunks, some at a time, and hands them on in order.
func (r *run) chunks(ctx context.Context, cs []chunk, stored int64) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	queue := make(chan chan got, workers)
	go func() {
		defer close(queue)
		for _, c := range cs {
			answer := make(chan got, 1)
			select {
			case queue <- answer: // at most as many as there are workers are under way, or wait to be taken
			case <-ctx.Done():
				return
			}
			go func() { answer <- r.kept(ctx, c) }()
		}
	}()
	var done int64
	for answer := range queue {
		g := <-answer
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if g.err != nil {
			r.miss(g.span, g.err)
		}
		g.lines = r.once(g.lines)
		for _, l := range g.lines {
			if err := r.Emit(l); err != nil {
				return err
			}
		}
		done += g.chunk.lines
		if r.Progress != nil {
			r.Progress(done, stored)
		}
	}
	return ctx.Err()
}

// miss notes what was not fetched; of spans that touch, and for one reason, as one.
func (r *run) miss(s Span, why error) {
	if n := len(r.missing); n > 0 && !s.From.After(r.missing[n-1].Span.To) && r.missing[n-1].Why.Error() == why.Error() {
		r.missing[n-1].Span.To = s.To
		return
	}
	r.missing = append(r.missing, Missing{s, why})
}

// kept gives one chunk: what was kept of it, or else what is fetched, which is kept if it is whole.
func (r *run) kept(ctx context.Context, c chunk) got {
	if ls, ok := r.Keep.load(c.span); ok {
		return got{chunk: c, lines: ls}
	}
	g := r.chunk(ctx, c)
	if g.err == nil {
		r.Keep.save(c.span, g.lines)
	}
	return g
}

// chunk fetches one chunk: what is wanted, the ends of long silences, and what stands before text that goes on over lines.
// One that is too much for the store is halved.
func (r *run) chunk(ctx context.Context, c chunk) got {
	g := got{chunk: c}
	sel := r.Sel
	sel.Span = c.span
	if r.late.Load() >= mostLate {
		g.err = fmt.Errorf("skipped after %d consecutive requests timed out", mostLate)
		return g
	}
	g.lines, g.err = r.Store.Lines(ctx, sel)
	r.isLate(g.err)
	if halve(g.err) && !r.small.Load() {
		if c.lines > fewLines && c.span.To.Sub(c.span.From) > time.Second {
			return r.halves(ctx, c)
		}
		r.small.Store(true)
	}
	order(g.lines)
	return g
}

// halve says whether a smaller question may be answered. VictoriaLogs says 503 of one that took too long, as of a full queue.
func halve(err error) bool {
	var no *refused
	if errors.As(err, &no) {
		switch no.status {
		case http.StatusRequestEntityTooLarge, http.StatusUnprocessableEntity, http.StatusGatewayTimeout:
			return true
		case http.StatusServiceUnavailable:
			return strings.Contains(no.text, "couldn't be executed in") || strings.Contains(no.text, "too_many_buckets")
		case http.StatusBadRequest:
			return tooLarge.MatchString(no.text)
		}
		return false
	}
	return errors.Is(err, errTooMuch) || errors.Is(err, errTorn) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, context.DeadlineExceeded)
}

// tooLarge is how Loki, Elasticsearch and VictoriaLogs (-search.maxQueryTimeRange) refuse a question for being about too much.
var tooLarge = regexp.MustCompile(`limit|[Tt]oo many buckets|too big time range`)

func (r *run) halves(ctx context.Context, c chunk) got {
	mid := c.span.From.Add(c.span.To.Sub(c.span.From) / 2)
	a := r.chunk(ctx, chunk{Span{c.span.From, mid}, c.lines / 2})
	b := r.chunk(ctx, chunk{Span{mid, c.span.To}, c.lines / 2})
	return got{chunk: c, lines: append(a.lines, b.lines...), err: cmp.Or(a.err, b.err)}
}

// order sorts lines by time; those of one time stay as they are.
func order(ls []Line) {
	slices.SortStableFunc(ls, func(a, b Line) int { return cmp.Compare(a.Time, b.Time) })
}
