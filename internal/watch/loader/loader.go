// Package loader reads logs for the TUI and zlog search. One goroutine analyzes them exactly as zlog diagnose does,
// another indexes every record, and both publish their progress as Updates.
//
//	paths ─► Open ─┬─► analysis (prefiltered; a preview first if the input is large) ─┬─► Updates
//	               └─► index (every record) ─────────────────────────────────────────┘
//	pipe or followed file ─► spool file ─► the same, repeated as the spool grows
//
// The TUI can go back to any line, so its spools keep everything. A Batch that follows keeps only a window in memory.
package loader

import (
	"context"
	"errors"
	"io"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"zlog/internal/base/panics"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/fileio"
	"zlog/internal/input/survey"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/search/index"
	"zlog/parser"
)

// Options says what to load.
type Options struct {
	// ListsChanges makes a Batch keep the events and the types of message, for a Survey. A Loader always does.
	ListsChanges bool

	Paths []string // files, directories and patterns; "-" is Stdin
	Stdin io.Reader

	// Open loads the rules and resolves Paths. It runs in the background, so that the TUI appears immediately.
	Open func() (run *analysis.Analyzer, sources []*parser.Source, unreadable []diagnosis.Source, err error)
	// FillCommands adds private paths and names to the steps on the screen, but not to a Snapshot. It may be nil.
	FillCommands func(*analysis.Outcome)

	Follow     bool   // keep reading files as they grow, rotate and appear
	IgnoreFile string // where Accept records patterns

	// WhilePipeIsOpen runs beside Load for as long as that waits for the end of a pipe. It must return once done is
	// closed. It may be nil.
	WhilePipeIsOpen func(done <-chan struct{})
}

// Loader loads logs in the background. Its methods are safe for concurrent use.
type Loader struct {
	opt     Options
	index   *index.Index
	updates chan Update
	wg      sync.WaitGroup
	ignored ignoreList

	analysis  *analysis.Analyzer
	ready     chan struct{} // closed once analysis is set
	following atomic.Bool   // files are being followed, so sources may still appear or grow
	spool     *os.File      // holds the records of archives
	batch     *Batch        // set if the loader is part of one
	throttle  *throttle     // set if that Batch follows its input
	err       error

	analyzing sync.Mutex // held for a whole analysis, so that an older result never replaces a newer one

	inputMu     sync.Mutex // guards inputs, inputByName and unreadable
	inputs      []*input
	inputByName map[string]*input
	unreadable  []diagnosis.Source

	mu           sync.Mutex // guards latest, loaded and indexedBytes
	latest       Update
	loaded       bool             // updates is closed
	indexedBytes map[string]int64 // bytes indexed, by source; -1 when complete
}

// input is a source and the means of reading its lines back.
type input struct {
	src       *parser.Source
	container bool     // compressed or an archive: its records are spooled as text
	spooler   *spooler // set for a pipe or a followed file
}

// Start begins loading. The caller must cancel ctx and then call Close.
func Start(ctx context.Context, opt Options) *Loader {
	l := newLoader(opt)
	l.index.Types = &survey.Types{}
	l.wg.Go(func() {
		defer l.closeUpdates()
		if err := l.run(ctx); err != nil && ctx.Err() == nil {
			l.err = err
			l.publish(ctx, func(u *Update) { u.Err, u.Loading = err, nil })
		}
	})
	return l
}

func newLoader(opt Options) *Loader {
	l := &Loader{
		opt:          opt,
		updates:      make(chan Update, 1),
		ignored:      ignoreList{file: opt.IgnoreFile},
		ready:        make(chan struct{}),
		indexedBytes: map[string]int64{},
		inputByName:  map[string]*input{},
	}
	l.index = l.newIndex()
	return l
}

func (l *Loader) newIndex() *index.Index {
	return index.New(func(chunk io.Reader, emit func(*event.Event)) {
		opt := l.indexOptions()
		opt.KeepLayout = true
		l.read(context.Background(), "", chunk, opt, emit)
	})
}

// indexOptions returns how to parse the records of the index. Text between records is included, because it may be
// evidence.
func (l *Loader) indexOptions() parser.Options {
	return parser.Options{Limits: l.analysis.Limits, IncludeUnstructured: true, IncludeUnrelated: l.batch != nil}
}

// Updates returns the channel of updates. It is closed when all input has been loaded.
func (l *Loader) Updates() <-chan Update { return l.updates }

// Log returns the records loaded so far.
func (l *Loader) Log() *index.Index { return l.index }

// Snapshot analyzes the input loaded so far. It also returns that input, without the lines that it gains later, whose
// names redaction would not know. It must not be called before the first result.
func (l *Loader) Snapshot(ctx context.Context, pins *parser.Pins) (*analysis.Outcome, []*parser.Source, error) {
	l.analyzing.Lock()
	defer l.analyzing.Unlock()
	sources, err := pins.Pin(l.freezeInput()())
	if err != nil {
		return nil, nil, err
	}
	o, err := l.diagnose(ctx, sources)
	return o, sources, err
}

// freezeInput returns a function that opens the input loaded so far from its start.
func (l *Loader) freezeInput() func() []*parser.Source {
	inputs := l.allInputs()
	sizes := make([]int64, len(inputs))
	for i, in := range inputs {
		if in.spooler != nil {
			sizes[i] = in.spooler.completeLineBytes()
		}
	}
	return func() (sources []*parser.Source) {
		for i, in := range inputs {
			src := in.src
			if in.spooler != nil {
				src = l.newSource(src.Name, io.NewSectionReader(in.spooler, 0, sizes[i]))
			}
			sources = append(sources, src)
		}
		return sources
	}
}

// Reanalyze analyzes the input loaded so far again, and returns the latest update. It must not be called before the
// first result.
func (l *Loader) Reanalyze(ctx context.Context) (Update, error) {
	err := panics.Catch(func() error { return l.analyze(ctx, 0, 1) })
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.latest, err
}

// Close waits for loading to stop and removes the temporary files. It returns the last result, which may be nil, and
// the error that stopped loading, if any.
func (l *Loader) Close() (*diagnosis.Result, error) {
	l.wg.Wait()
	l.analyzing.Lock()
	defer l.analyzing.Unlock()
	_ = l.index.Close()
	for _, s := range l.allInputs() {
		if s.spooler != nil {
			s.spooler.close()
		}
	}
	fileio.RemoveTemp(l.spool)
	return l.latest.Result, l.err
}

// read parses r as the named source.
func (l *Loader) read(
	ctx context.Context, name string, r io.Reader, opt parser.Options, emit func(*event.Event),
) []diagnosis.Source {
	return l.newSource(name, r).Read(ctx, opt, emit)
}

// newSource returns a source with the given name that reads from r.
func (l *Loader) newSource(name string, r io.Reader) *parser.Source {
	src, _ := parser.Expand([]string{"-"}, r, l.analysis.Limits)
	src[0].Name = name
	return src[0]
}

// publish applies change to the latest update and sends it, replacing one that has not been received yet.
func (l *Loader) publish(ctx context.Context, change func(*Update)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	change(&l.latest)
	l.latest.Serial++
	if l.loaded {
		return
	}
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

func (l *Loader) closeUpdates() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.loaded = true
	close(l.updates)
}

// open resolves the paths, and reports whether some input is still arriving.
func (l *Loader) open() (live bool, err error) {
	a, sources, bad, err := l.opt.Open()
	if err != nil {
		return false, err
	}

	l.analysis = a
	l.unreadable = bad
	for _, s := range sources {
		in, err := l.newInput(s)
		if err != nil {
			return false, err
		}
		if in.spooler != nil && !in.spooler.ended() {
			live = true
		}
		l.addInput(in)
	}
	close(l.ready)
	return live || l.FollowsFiles(), nil
}

// FollowsFiles reports whether the input has files that are read as they grow.
func (l *Loader) FollowsFiles() bool { return l.opt.Follow && len(l.filePaths()) > 0 }

// startSpooling starts to copy the pipes and the followed files. The channel is closed once the files have been copied
// up to their ends.
func (l *Loader) startSpooling(ctx context.Context, wg *sync.WaitGroup) <-chan struct{} {
	for _, s := range l.allInputs() {
		if s.spooler != nil && !s.spooler.followed && !s.spooler.ended() {
			wg.Go(func() { s.spooler.run(ctx) })
		}
	}

	caughtUp := make(chan struct{})
	if !l.FollowsFiles() {
		close(caughtUp)
		return caughtUp
	}
	l.following.Store(true)
	wg.Go(func() { l.followFiles(ctx, sync.OnceFunc(func() { close(caughtUp) })) })
	return caughtUp
}

func (l *Loader) run(ctx context.Context) error {
	live, err := l.open()
	if err != nil {
		return err
	}

	var wg sync.WaitGroup
	errs := make([]error, 2)
	l.startSpooling(ctx, &wg)
	l.publish(ctx, func(u *Update) {
		u.Live = live
		u.Loading = l.progress()
	})

	wg.Go(func() { errs[0] = panics.Catch(func() error { return l.runAnalysisLoop(ctx, live) }) })
	wg.Go(func() { errs[1] = panics.Catch(func() error { return l.indexAll(ctx) }) })
	wg.Wait()

	if l.analysis.Limits.Calendar.HasLearned() {
		errs = append(errs, panics.Catch(func() error { return l.redate(ctx) }))
	}
	l.publish(ctx, func(u *Update) {
		u.Live = false
		u.Loading = nil
	})
	return errors.Join(errs...)
}

// newInput decides how the lines of s are read back.
func (l *Loader) newInput(s *parser.Source) (*input, error) {
	if spool, ok := s.Spool().(*os.File); ok { // already fetched in full from a log store
		fetched := &spooler{name: s.Name, spool: spool, n: s.Size(), lineEnd: s.Size(), finished: true}
		return &input{src: s, spooler: fetched}, nil
	}
	if !l.canGrow(s) {
		return &input{src: s, container: isArchiveOrCompressed(s.Name) || !s.IsPlainText()}, nil
	}
	growing, err := l.newSpooler(s.Name)
	if err != nil {
		return nil, err
	}
	growing.followed = s.Name != "-" && !fileio.IsPipe(s.Name)
	return &input{src: s, spooler: growing}, nil
}

// newSpooler returns a spooler for a pipe or a followed file.
func (l *Loader) newSpooler(name string) (s *spooler, err error) {
	if l.throttle != nil {
		s = &spooler{name: name, window: &window{}, throttle: l.throttle}
	} else if s, err = newFileSpooler(name); err != nil {
		return nil, err
	}

	if name == "-" {
		s.in = l.opt.Stdin
	}
	return s, nil
}

// canGrow reports whether s is standard input, another pipe or a followed file.
func (l *Loader) canGrow(s *parser.Source) bool {
	if s.Name == "-" {
		return true
	}
	if s.Size() == 0 && fileio.IsPipe(s.Name) {
		return true
	}
	if l.batch != nil { // it must miss no line, and a growing file is parsed only as plain text
		canFollow, _ := s.CanFollow()
		return l.opt.Follow && canFollow
	}
	return l.opt.Follow && !isArchiveOrCompressed(s.Name)
}

// progress reports how much of each file has been indexed. Indexing is slower than analysis.
func (l *Loader) progress() []Progress {
	var out []Progress
	for _, s := range l.allInputs() {
		n := l.indexedBytes[s.src.Name]
		if s.spooler != nil || n < 0 {
			continue
		}
		out = append(out, Progress{Source: s.src.Name, Done: n, Total: s.src.Size()})
	}
	return out
}

// previewBytes is how much of each source is analyzed for a first result when the input is large.
const previewBytes = 16 << 20

// runAnalysisLoop analyzes the input, and again whenever it has grown. Repeated analysis takes at most a third of one
// CPU.
func (l *Loader) runAnalysisLoop(ctx context.Context, live bool) error {
	var total, part int64
	for _, s := range l.allInputs() {
		total += s.src.Size()
		part += min(s.src.Size(), previewBytes)
	}

	if !live && part < total/2 {
		if err := l.analyze(ctx, previewBytes, float64(part)/float64(total)); err != nil {
			return err
		}
	}

	for {
		began := time.Now()
		seen := l.spooledBytes()
		ended := l.spoolersDone()
		if err := l.analyze(ctx, 0, 1); err != nil || ended {
			return err
		}
		took := time.Since(began)
		if !l.waitForGrowth(ctx, seen, max(2*took, 300*time.Millisecond)) {
			return ctx.Err()
		}
	}
}

// spoolersDone reports whether every source has stopped growing.
func (l *Loader) spoolersDone() bool {
	if l.following.Load() {
		return false
	}
	for _, s := range l.allInputs() {
		if s.spooler != nil && !s.spooler.ended() {
			return false
		}
	}
	return true
}

// waitForGrowth waits for at least pause, until the spooled size differs from seen or all input has ended. It returns
// false if ctx is done first.
func (l *Loader) waitForGrowth(ctx context.Context, seen int64, pause time.Duration) bool {
	for {
		select {
		case <-ctx.Done():
			return false
		case <-time.After(pause):
		}
		if l.spooledBytes() != seen || l.spoolersDone() {
			return true
		}
		pause = 100 * time.Millisecond
	}
}

func (l *Loader) spooledBytes() int64 {
	var n int64
	for _, s := range l.allInputs() {
		if s.spooler != nil {
			n += s.spooler.size()
		}
	}
	return n
}

// analyze publishes a result for the input so far or, if limit is positive, for the first limit bytes of each source.
// share is the fraction of the input that the result covers.
func (l *Loader) analyze(ctx context.Context, limit int64, share float64) error {
	l.analyzing.Lock()
	defer l.analyzing.Unlock()

	var sources []*parser.Source
	for _, s := range l.allInputs() {
		var r io.Reader
		switch {
		case s.spooler != nil:
			if s.spooler.isArchiveOrCompressed() && !s.spooler.ended() {
				continue // a piped archive cannot be read until it is complete
			}
			r = s.spooler.newReader()
		case limit > 0 && s.container:
			continue
		case limit > 0 && s.src.Size() > limit:
			f, err := os.Open(s.src.Name)
			if err != nil {
				continue
			}
			defer f.Close()
			r = io.NewSectionReader(f, 0, lastLineEnd(f, limit))
		default:
			sources = append(sources, s.src)
			continue
		}
		sources = append(sources, l.newSource(s.src.Name, r))
	}

	o, err := l.diagnose(ctx, sources)
	if err != nil {
		return err
	}
	l.adopt(ctx, o, share, limit == 0)
	return nil
}

// adopt publishes an outcome, and gives its clocks to the index, which it also sorts if merge is set.
func (l *Loader) adopt(ctx context.Context, o *analysis.Outcome, share float64, merge bool) {
	if l.opt.FillCommands != nil {
		l.opt.FillCommands(o)
	}

	nodeOf := cachedNodeNames(o.History.Set)
	var moments []diagnosis.Moment
	if l.batch == nil || l.opt.ListsChanges {
		moments = o.Timeline()
	}
	if l.batch != nil {
		l.batch.overlaps = o.Overlaps
		l.batch.offsetOf = o.History.OffsetOf
	}
	subjects := o.Subjects()
	l.index.SetClock(o.History.OffsetOf)
	if merge {
		l.index.Merge()
	}

	l.publish(ctx, func(u *Update) {
		u.Result = o.Result
		u.Share = share
		u.Events = moments
		u.States = o.Views.StatesAt
		u.NodeOf = nodeOf
		u.CircuitIn = o.Rules.CircuitIn
		u.Subjects = subjects
		u.Rules = o.Rules
		u.Dials = o.Network.Runs
		u.Changes = o.Changes
		u.Overview = sync.OnceValue(o.Overview)
	})
}

// diagnose analyzes sources with the findings accepted so far. The caller must hold l.analyzing.
func (l *Loader) diagnose(ctx context.Context, sources []*parser.Source) (*analysis.Outcome, error) {
	accepted, err := l.ignored.addedTo(l.analysis.Accepted)
	if err != nil {
		return nil, err
	}
	analyzer := *l.analysis
	analyzer.Accepted = accepted
	return analyzer.Analyze(ctx, sources, l.unreadableSources())
}
