// Package loader reads logs for the TUI. One goroutine analyzes them exactly as zlog diagnose does, another indexes
// every record, and both publish their progress as tui.Updates.
//
//	paths ─► Open ─┬─► analysis (prefiltered; a preview first if the input is large) ─┬─► Updates
//	               └─► index (every record) ─────────────────────────────────────────┘
//	pipe or followed file ─► spool file ─► the same, repeated as the spool grows
package loader

import (
	"context"
	"errors"
	"io"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"zlog/internal/analysis"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/fileio"
	"zlog/parser"
	"zlog/tui"
	"zlog/tui/index"
)

// Options says what to load.
type Options struct {
	Paths []string // files, directories and patterns; "-" is Stdin
	Stdin io.Reader

	// Open loads the rules and resolves Paths. It runs in the background, so that the TUI appears immediately.
	Open func() (run *analysis.Run, sources []*parser.Source, unreadable []diagnosis.Source, err error)

	Follow     bool   // keep reading files as they grow, rotate and appear
	IgnoreFile string // where Accept records patterns
}

// Loader loads logs in the background. Its methods are safe for concurrent use.
type Loader struct {
	opt      Options
	index    *index.Index
	updates  chan tui.Update
	wg       sync.WaitGroup
	accepted ignoreList

	analysis  *analysis.Run
	ready     chan struct{} // closed once analysis is set
	following atomic.Bool   // files are being followed, so sources may still appear or grow
	spool     *os.File      // holds the records of archives
	err       error

	feedMu  sync.Mutex // guards inputs and unreadable
	sources []*feed
	bad     []diagnosis.Source

	mu     sync.Mutex // guards latest and indexedBytes
	latest tui.Update
	done   map[string]int64 // bytes indexed, by source; -1 when complete
}

// input is a source and the means of reading its lines back.
type feed struct {
	src       *parser.Source
	container bool  // compressed or an archive: its records are spooled as text
	pump      *pump // set for a pipe or a followed file
}

// Start begins loading. The caller must cancel ctx and then call Close.
func Start(ctx context.Context, opt Options) *Loader {
	l := &Loader{
		opt:      opt,
		updates:  make(chan tui.Update, 1),
		accepted: ignoreList{file: opt.IgnoreFile},
		ready:    make(chan struct{}),
		done:     map[string]int64{},
	}
	l.index = index.New(func(chunk io.Reader, emit func(*event.Event)) {
		l.read(context.Background(), "", chunk, parser.Options{}, emit)
	})
	l.wg.Go(func() {
		defer close(l.updates)
		if err := l.run(ctx); err != nil && ctx.Err() == nil {
			l.err = err
			l.publish(ctx, func(u *tui.Update) { u.Err, u.Loading = err, nil })
		}
	})
	return l
}

// Updates returns the channel of updates. It is closed when all input has been loaded.
func (l *Loader) Updates() <-chan tui.Update { return l.updates }

// Log returns the records loaded so far.
func (l *Loader) Log() tui.Log { return l.index }

// Sources returns the input loaded so far, to be read again from the start.
func (l *Loader) Sources() []*parser.Source {
	var out []*parser.Source
	for _, f := range l.feeds() {
		if f.pump != nil {
			out = append(out, l.source(f.src.Name, f.pump.whole()))
		} else {
			out = append(out, f.src)
		}
	}
	return out
}

// Close waits for loading to stop and removes the temporary files. It returns the last result, which may be nil, and
// the error that stopped loading, if any.
func (l *Loader) Close() (*diagnosis.Result, error) {
	l.wg.Wait()
	_ = l.index.Close()
	for _, s := range l.feeds() {
		if s.pump != nil {
			s.pump.close()
		}
	}
	fileio.RemoveTemp(l.spool)
	return l.latest.Result, l.err
}

// read parses r as the named source. Text between records is included, because it may be evidence.
func (l *Loader) read(ctx context.Context, name string, r io.Reader, opt parser.Options, emit func(*event.Event)) {
	opt.Limits, opt.Loose = l.analysis.Limits, true
	l.source(name, r).Read(ctx, opt, emit)
}

// source returns a source with the given name that reads from r.
func (l *Loader) source(name string, r io.Reader) *parser.Source {
	src, _ := parser.Expand([]string{"-"}, r, l.analysis.Limits)
	src[0].Name = name
	return src[0]
}

// publish applies change to the latest update and sends it, replacing one that has not been received yet.
func (l *Loader) publish(ctx context.Context, change func(*tui.Update)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	change(&l.latest)
	u := l.latest
	select {
	case <-l.updates:
	default:
	}
	select {
	case l.updates <- u:
	case <-ctx.Done():
	}
}

func (l *Loader) run(ctx context.Context) error {
	a, sources, bad, err := l.opt.Open()
	if err != nil {
		return err
	}
	l.analysis, l.bad = a, bad
	live := false
	for _, s := range sources {
		i := &feed{src: s}
		if spool, ok := s.Spool().(*os.File); ok { // already fetched in full from a log store
			i.pump = &pump{name: s.Name, spool: spool, n: s.Size(), line: s.Size(), end: true}
		} else if s.Name == "-" || s.Size() == 0 && fileio.IsPipe(s.Name) || l.opt.Follow && !isContainer(s.Name) {
			if i.pump, err = newPump(s.Name, l.opt.Stdin); err != nil {
				return err
			}
			i.pump.followed = s.Name != "-" && !fileio.IsPipe(s.Name)
			live = true
		} else {
			i.container = isContainer(s.Name) || !s.Plain()
		}
		l.sources = append(l.sources, i)
	}
	close(l.ready)
	var wg sync.WaitGroup
	errs := make([]error, 2)
	for _, s := range l.feeds() {
		if s.pump != nil && !s.pump.followed && !s.pump.ended() {
			wg.Go(func() { s.pump.run(ctx) })
		}
	}
	if l.opt.Follow && len(l.filePaths()) > 0 {
		live = true
		l.following.Store(true)
		wg.Go(func() { l.followFiles(ctx) })
	}
	l.publish(ctx, func(u *tui.Update) { u.Live = live; u.Loading = l.progress() })
	wg.Go(func() { errs[0] = l.analyzeAll(ctx, live) })
	wg.Go(func() { errs[1] = l.fill(ctx) })
	wg.Wait()
	l.publish(ctx, func(u *tui.Update) { u.Live, u.Loading = false, nil })
	return errors.Join(errs...)
}

// progress reports how much of each file has been indexed. Indexing is slower than analysis.
func (l *Loader) progress() []tui.Progress {
	var out []tui.Progress
	for _, s := range l.feeds() {
		n := l.done[s.src.Name]
		if s.pump != nil || n < 0 {
			continue
		}
		out = append(out, tui.Progress{Source: s.src.Name, Done: n, Total: s.src.Size()})
	}
	return out
}

// previewBytes is how much of each source is analyzed for a first result when the input is large.
const previewBytes = 16 << 20

// analyzeAll analyzes the input, and again whenever it has grown. Repeated analysis takes at most a third of one
// CPU.
func (l *Loader) analyzeAll(ctx context.Context, live bool) error {
	var total, part int64
	for _, s := range l.feeds() {
		total += s.src.Size()
		part += min(s.src.Size(), previewBytes)
	}
	if !live && part < total/2 {
		if err := l.analyze(ctx, previewBytes, float64(part)/float64(total)); err != nil {
			return err
		}
	}
	for {
		began, seen := time.Now(), l.bytes()
		ended := l.pumpsDone()
		if err := l.analyze(ctx, 0, 1); err != nil || ended {
			return err
		}
		took := time.Since(began)
		if !l.grown(ctx, seen, max(2*took, 300*time.Millisecond)) {
			return ctx.Err()
		}
	}
}

// spoolersDone reports whether every source has stopped growing.
func (l *Loader) pumpsDone() bool {
	if l.following.Load() {
		return false
	}
	for _, s := range l.feeds() {
		if s.pump != nil && !s.pump.ended() {
			return false
		}
	}
	return true
}

// waitForGrowth waits for at least pause, until the spooled size differs from seen or all input has ended. It returns
// false if ctx is done first.
func (l *Loader) grown(ctx context.Context, seen int64, pause time.Duration) bool {
	for {
		select {
		case <-ctx.Done():
			return false
		case <-time.After(pause):
		}
		if l.bytes() != seen || l.pumpsDone() {
			return true
		}
		pause = 100 * time.Millisecond
	}
}

func (l *Loader) bytes() int64 {
	var n int64
	for _, s := range l.feeds() {
		if s.pump != nil {
			n += s.pump.size()
		}
	}
	return n
}

// analyze publishes a result for the input so far or, if limit is positive, for the first limit bytes of each source.
func (l *Loader) analyze(ctx context.Context, limit int64, share float64) error {
	var sources []*parser.Source
	for _, s := range l.feeds() {
		var r io.Reader
		switch {
		case s.pump != nil:
			if s.pump.packed() && !s.pump.ended() {
				continue // a piped archive cannot be read until it is complete
			}
			r = s.pump.whole()
		case limit > 0 && s.container:
			continue
		case limit > 0 && s.src.Size() > limit:
			f, err := os.Open(s.src.Name)
			if err != nil {
				continue
			}
			defer f.Close()
			r = io.NewSectionReader(f, 0, lastLine(f, limit))
		default:
			sources = append(sources, s.src)
			continue
		}
		sources = append(sources, l.source(s.src.Name, r))
	}
	o, err := l.analysis.Read(ctx, sources, l.unread())
	if err != nil {
		return err
	}
	st, result := o.Story, l.accepted.hide(o.Result)
	nodeOf, moments := nodeNames(st), o.Timeline()
	l.index.SetClock(offsets(st))
	if limit == 0 {
		l.index.Order()
	}
	l.publish(ctx, func(u *tui.Update) {
		u.Result, u.Share, u.Story, u.States, u.NodeOf = result, share, moments, st.At, nodeOf
	})
	return nil
}
