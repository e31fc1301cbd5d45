package logstore

import (
	"context"
	"io"
	"sync/atomic"
	"time"
)

const (
	pollInterval = 2 * time.Second
	maxLateness  = 30 * time.Second // allows for collector batching and indexing delay
	maxClockLead = time.Minute
)

// Stream delivers the existing and future lines of a store, through one pipe per node.
type Stream struct {
	// Pipes has an entry for each node that had logs when the stream was opened.
	Pipes []NodePipe

	query    *Query
	writers  map[string]*io.PipeWriter
	ignored  map[string]bool // nodes that appeared later
	lost     atomic.Bool
	caughtUp atomic.Bool
}

// NodePipe is the log of one node in a Stream.
type NodePipe struct {
	Node   string
	Reader io.Reader
}

// OpenStream lists the nodes that q selects. No lines arrive until Run is called.
func OpenStream(ctx context.Context, q *Query) (*Stream, error) {
	var buckets []Bucket
	err := q.TryWithLabelFallback(ctx, func(sel Selection) (n int, err error) {
		buckets, err = q.Store.Histogram(ctx, sel, max(2*time.Second, sel.Span.To.Sub(sel.Span.From)))
		return len(buckets), err
	})
	if err != nil {
		return nil, err
	}

	s := &Stream{query: q, writers: map[string]*io.PipeWriter{}, ignored: map[string]bool{}}
	for _, b := range buckets {
		if s.writers[b.Node] != nil {
			continue
		}
		r, w := io.Pipe()
		s.writers[b.Node] = w
		s.Pipes = append(s.Pipes, NodePipe{b.Node, r})
		context.AfterFunc(ctx, func() { _ = r.CloseWithError(io.EOF) }) // unblocks a pending write
	}
	return s, q.checkNodeCount(len(s.Pipes))
}

// Run polls the store until ctx is done, and then closes the pipes.
func (s *Stream) Run(ctx context.Context) {
	tail := &Tail{
		Store:        s.query.Store,
		Sel:          s.query.Selection,
		Interval:     pollInterval,
		MaxDelay:     maxLateness,
		MaxClockLead: maxClockLead,
		Now:          time.Now,
		Sleep:        Sleep,
		Emit:         s.write,
		OnError:      s.reportError,
		OnCaughtUp:   func() { s.caughtUp.Store(true) },
		OnDuplicates: func(node string) { s.query.warnf("%s: ignoring duplicate lines in the store", node) },
	}
	err := tail.Run(ctx)
	for _, w := range s.writers {
		_ = w.CloseWithError(err)
	}
}

// CaughtUp reports whether the lines that existed at the start have all been written to the pipes.
func (s *Stream) CaughtUp() bool { return s.caughtUp.Load() }

// LostLines reports whether a time range had to be skipped.
func (s *Stream) LostLines() bool { return s.lost.Load() }

func (s *Stream) reportError(err error, lost bool) {
	if !lost {
		s.query.warnf("store query failed and will be retried: %v", err)
		return
	}
	s.lost.Store(true)
	s.query.warnf("could not fetch %v", err)
}

func (s *Stream) write(l Line) error {
	if w := s.writers[countedName(s.writers, l.Node)]; w != nil {
		_, err := io.WriteString(w, l.Text+"\n")
		return err
	}
	if !s.ignored[l.Node] && len(s.ignored) < MaxNodes {
		s.ignored[l.Node] = true
		s.query.warnf("ignoring %s, which had no logs when zlog started; restart zlog to include it", l.Node)
	}
	return nil
}
