package follow

import (
	"context"
	"fmt"
	"io"
	"sync"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timespec"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/watch/logstore"
)

const (
	maxStaleness    = 250 * time.Millisecond // of the diagnosis, while input arrives faster than it can be read
	stackTraceWait  = 50 * time.Millisecond  // a crashing process writes its stack trace in many pieces
	backlogPoll     = 50 * time.Millisecond  // while a store's existing lines are being read
	maxThrottle     = time.Second
	saveInterval    = 5 * time.Second
	refreshInterval = 15 * time.Second
)

// Config configures a Session.
type Config struct {
	Analysis *analysis.Analyzer
	Paths    []string // files, directories, patterns and named pipes; "-" is Stdin
	Stdin    io.Reader
	Store    *logstore.Query // read instead of Paths if not nil

	// IsOutput reports whether zlog itself writes the named file, which must then not be followed.
	IsOutput func(name string) bool
	// StateFile holds read positions, reported incidents and undelivered events between runs. It is optional.
	StateFile string
	// Settle is how long to wait for related lines from the other sources before a diagnosis.
	Settle time.Duration

	// Print outputs an event. An error ends the session and leaves the event undelivered.
	Print func(Event) error
	// Hook also receives each event, and is retried until it succeeds. It may be nil.
	Hook *Hook
	// Observe receives every intermediate result. It may be nil.
	Observe func(*diagnosis.Result)
	// Refresh receives the result after each event, and every 15 seconds even if no lines arrive. It may be nil.
	Refresh func(*diagnosis.Result) error
	// Warn receives problems that do not end the session. Calls are serialized.
	Warn func(string)
}

// Session diagnoses logs as they grow and reports each change as an Event.
//
//	files, pipes ─► Follower ─► parser.Live ─► analysis ─► Ledger ─► Print, Hook
//
// Delivery is at least once. The state file stores the ledger together with the events that Print and Hook have not
// yet accepted, so after a restart each event is either still pending or derived again from the logs.
type Session struct {
	cfg      Config
	reading  *analysis.Session
	follower *Follower
	stream   *logstore.Stream // nil unless a store is read
	sources  *sourceSet
	ledger   *Ledger

	unprinted []Event
	printErr  error
	hookQueue *queue  // nil without a hook
	heldBack  []Event // an earlier run's hook events, if this run has no hook

	newMatches int       // since the last evaluation
	caughtUp   bool      // the lines that existed at the start have been read
	stopping   bool      // this run waits for no more input
	finished   bool      // no more input will arrive
	logTime    time.Time // the latest timestamp in the logs

	evaluatedLogTime time.Time
	evaluatedAt      time.Time
	throttledUntil   time.Time
	recheckAfter     time.Duration // requested by the ledger; zero if not needed
	refreshedAt      time.Time
	savedAt          time.Time
	saved            state // as last written

	warnMu    sync.Mutex
	lastError map[string]string // by operation, for warnOnChange
}

// NewSession restores the saved state, if any, and opens the inputs. The caller must call Close.
func NewSession(ctx context.Context, cfg Config) (*Session, error) {
	s := &Session{cfg: cfg, ledger: NewLedger(), lastError: map[string]string{}}
	if cfg.Store != nil {
		// The store applies the time range.
		cfg.Analysis.Since = timespec.Spec{}
		cfg.Analysis.Until = timespec.Spec{}
	}
	s.reading = cfg.Analysis.NewSession()
	s.sources = newSourceSet(cfg, s.reading, s.addEvent, s.warn)

	if cfg.StateFile != "" {
		if err := s.restore(); err != nil {
			return nil, fmt.Errorf("--resume: %w", err)
		}
	}
	if cfg.Store != nil {
		if err := s.openStore(ctx); err != nil {
			return nil, err
		}
	}

	s.follower = s.sources.follow(ctx)
	if reason := s.follower.PollingReason(); reason != "" {
		s.warn("file notifications are unavailable, so zlog will poll four times a second: " + reason)
	}

	if cfg.Hook != nil {
		s.hookQueue = newQueue(cfg.Hook.Run, s.warn)
		for _, ev := range s.heldBack {
			s.hookQueue.add(ev)
		}
		s.heldBack = nil
	}
	return s, nil
}

// Run follows the inputs until ctx is done, all pipes have ended or Print fails. It returns the final diagnosis and
// the error from Print, if any.
func (s *Session) Run(ctx context.Context) (*analysis.Outcome, error) {
	s.printPendingEvents()
	s.loop(ctx)

	s.stopping = true
	s.follower.Rescan()
	for s.printErr == nil && s.follower.Read() { // include lines written before the signal
	}
	for _, src := range s.sources.active {
		if ctx.Err() == nil || !src.file.Pipe {
			src.parser.Flush(true)
		}
		s.logTime = event.Later(s.logTime, src.parser.LastTime())
	}

	s.sources.drainUnfollowedFiles()
	s.finished = ctx.Err() == nil || s.cfg.StateFile == "" // or else the next run decides what is provisional
	if s.printErr == nil {
		s.evaluate()
	}

	s.finished = true
	s.save()
	s.sources.endAll()

	outcome := s.diagnose()
	outcome.ReadFailed = outcome.ReadFailed || s.stream != nil && s.stream.LostLines()
	return outcome, s.printErr
}

// Close waits for the hook, saves the events that remain undelivered and releases the inputs. If ctx is done, it
// waits for no more than two seconds.
func (s *Session) Close(ctx context.Context) {
	s.follower.Close()
	if s.hookQueue != nil {
		s.hookQueue.close(ctx)
		s.saveUndeliveredEvents()
	}

	n := len(s.undeliveredHookEvents())
	if n == 0 {
		return
	}
	advice := "use --resume to keep undelivered events for the next run"
	if s.cfg.StateFile != "" {
		advice = "the next run with --on-finding and --resume " + s.cfg.StateFile + " will retry"
	}
	s.warn(fmt.Sprintf("--on-finding: %s not delivered; %s", textutil.Count(n, "event was", "events were"), advice))
}

func (s *Session) openStore(ctx context.Context) (err error) {
	s.cfg.Store.Warn = s.warn
	if s.stream, err = logstore.OpenStream(ctx, s.cfg.Store); err != nil {
		return err
	}
	for _, p := range s.stream.Pipes {
		s.sources.pipes = append(s.sources.pipes, Pipe{Name: p.Node, Reader: p.Reader})
	}
	go s.stream.Run(ctx)
	return nil
}

func (s *Session) addEvent(ev *event.Event) {
	s.newMatches++
	s.reading.AddEvent(ev)
}

// loop alternates between reading and evaluating. It does not evaluate until it has read the existing lines, so that
// an incident is not reported from half of its evidence.
func (s *Session) loop(ctx context.Context) {
	s.caughtUp = len(s.sources.paths) == 0 && s.stream == nil
	wait := time.Millisecond // evaluate once even if no input arrives
	for ctx.Err() == nil && !s.follower.Ended() && s.printErr == nil {
		backlog := s.stream != nil && !s.stream.CaughtUp()
		lastData := s.sources.lastData
		s.follower.Wait(ctx, wait)
		more := s.read()
		wait = 0

		awaitsStream := !s.caughtUp && s.stream != nil
		gotData := s.sources.lastData != lastData
		if awaitsStream && (backlog || gotData) {
			wait = backlogPoll
			continue
		}
		if more && (!s.caughtUp || time.Since(s.evaluatedAt) < maxStaleness) {
			continue
		}

		if !s.caughtUp {
			s.caughtUp = true
			s.sources.drainUnfollowedFiles()
			if err := s.reading.SettleTimeRange(s.sources.summaries()); err != nil {
				s.warn(err.Error())
			}
		}

		if s.evaluationDue() {
			wait = time.Until(s.throttledUntil)
			if wait > 0 {
				continue
			}
			s.waitForRelatedLines(ctx)
			s.evaluate()
		}

		if s.needsSave() && time.Since(s.savedAt) >= saveInterval {
			s.save()
		}
		wait = s.idleTimeout()
	}
}

// read parses new input and reports whether more is available immediately.
func (s *Session) read() bool {
	more := s.follower.Read()
	quiet := !s.sources.lastData.IsZero() && time.Since(s.sources.lastData) >= stackTraceWait
	for _, src := range s.sources.active {
		if !more {
			src.parser.Flush(quiet)
		}
		s.logTime = event.Later(s.logTime, src.parser.LastTime())
	}
	return more
}

// waitForRelatedLines reads on briefly, because other nodes may have logged the same incident at the same moment.
func (s *Session) waitForRelatedLines(ctx context.Context) {
	if len(s.sources.active) < 2 || s.cfg.Settle <= 0 {
		return
	}
	for deadline := time.Now().Add(10 * s.cfg.Settle); time.Now().Before(deadline) && ctx.Err() == nil; {
		before := s.newMatches
		s.follower.Wait(ctx, s.cfg.Settle)
		s.read()
		if s.newMatches == before {
			return
		}
	}
}

// evaluationDue reports whether the diagnosis may have changed or must be refreshed. The first evaluation is always
// due, because a restored state can hold matches that the previous run never evaluated.
func (s *Session) evaluationDue() bool {
	if s.newMatches > 0 || s.evaluatedAt.IsZero() || s.refreshDue() {
		return true
	}
	if s.recheckAfter > 0 && time.Since(s.evaluatedAt) >= s.recheckAfter {
		return true
	}
	// Even lines that match no rule advance the time, which can end an incident or settle a provisional finding.
	dependsOnTime := s.ledger.AnyOpen() || s.ledger.hasWithheldDiagnosis()
	return dependsOnTime && s.logTime.Sub(s.evaluatedLogTime) >= time.Second
}

func (s *Session) refreshDue() bool {
	return s.cfg.Refresh != nil && time.Since(s.refreshedAt) >= refreshInterval
}

// idleTimeout returns how long the loop may wait for input, or 0 if it may wait indefinitely.
func (s *Session) idleTimeout() time.Duration {
	var timeout time.Duration
	wakeIn := func(d time.Duration) {
		d = max(d, time.Millisecond)
		if timeout == 0 || d < timeout {
			timeout = d
		}
	}

	if s.recheckAfter > 0 {
		wakeIn(time.Until(s.evaluatedAt.Add(s.recheckAfter)))
	}
	if s.newMatches > 0 {
		wakeIn(time.Until(s.throttledUntil))
	}
	if s.cfg.Refresh != nil {
		wakeIn(time.Until(s.refreshedAt.Add(refreshInterval)))
	}
	if s.needsSave() {
		wakeIn(time.Until(s.savedAt.Add(saveInterval)))
	} else if len(s.saved.HookEvents) > 0 && s.hookQueue != nil {
		wakeIn(saveInterval) // to record deliveries
	}
	for _, src := range s.sources.active {
		if src.parser.HasPendingRecord() {
			wakeIn(stackTraceWait)
		}
	}
	return timeout
}

func (s *Session) warn(message string) {
	s.warnMu.Lock()
	defer s.warnMu.Unlock()
	s.cfg.Warn(message)
}

// warnOnChange reports the error of a recurring operation, unless the previous attempt failed in the same way.
func (s *Session) warnOnChange(operation string, err error) {
	message := ""
	if err != nil {
		message = err.Error()
	}
	if message != "" && message != s.lastError[operation] {
		s.warn(operation + ": " + message)
	}
	s.lastError[operation] = message
}
