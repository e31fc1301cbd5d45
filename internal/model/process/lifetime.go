package process

import (
	"time"

	"zlog/internal/data/event"
)

// Lifetime is the period from one start of a node's process to its exit. Its methods describe most of its fields.
type Lifetime struct {
	from, to time.Time
	exit     ExitKind
	version  string
	failed   bool

	start, end, blank, firstLine, lastStartupLine, shutdown *event.Match

	firstCrashLine *event.Match // of the lines that report its crash
	lastSnapshot   *event.Match // the last snapshot that it installed or restored
	predatesLog    bool         // it had finished starting when the log begins

	supervision

	// These need the other logs, and are set during nodes.Set.FindPeriods.
	ended    Ending
	loop     *CrashLoop
	neverRan bool
	ran      time.Duration
	follows  *CrashLoop // the loop that was open when it started, or nil
	// endsOtherwise is set if it got past its startup, and did not log the crash of the process before it.
	endsOtherwise bool
	isLost        bool // only its peers show that it has exited
}

// From returns the time of its first line.
func (l *Lifetime) From() time.Time { return l.from }

// To returns the time of its last line.
func (l *Lifetime) To() time.Time { return l.to }

// Start returns the startup line with its ID, or nil.
func (l *Lifetime) Start() *event.Match { return l.start }

// FirstLine returns its very first line, if the log includes that.
func (l *Lifetime) FirstLine() *event.Match { return l.firstLine }

// LastStartupLine returns its last startup line, or nil.
func (l *Lifetime) LastStartupLine() *event.Match { return l.lastStartupLine }

// Blank returns the line that shows that it started without Raft state, or nil.
func (l *Lifetime) Blank() *event.Match { return l.blank }

// Version returns its version, or "".
func (l *Lifetime) Version() string { return l.version }

// Shutdown returns the first line of its orderly shutdown, or nil.
func (l *Lifetime) Shutdown() *event.Match { return l.shutdown }

// Exit returns how it exited, according to its own log.
func (l *Lifetime) Exit() ExitKind { return l.exit }

// End returns the line that shows how it exited, or nil.
func (l *Lifetime) End() *event.Match { return l.end }

// Ended returns when and how it ended, according to all logs.
func (l *Lifetime) Ended() Ending { return l.ended }

// Failed reports whether it logged a failure to start.
func (l *Lifetime) Failed() bool { return l.failed }

// NeverRan reports whether it was over before it had finished starting.
func (l *Lifetime) NeverRan() bool { return l.neverRan }

// Loop returns the crash loop that it is part of, or nil.
func (l *Lifetime) Loop() *CrashLoop { return l.loop }

// Launch returns its supervisor's start, if it logged no startup and is not the first; see Split.
func (l *Lifetime) Launch() *event.Match { return l.launch }

// StopRequest returns its supervisor's last request to stop it, or nil.
func (l *Lifetime) StopRequest() *event.Match { return l.stopRequest }

// ExitReport returns its supervisor's last report of its exit, or nil.
func (l *Lifetime) ExitReport() *event.Match { return l.exitReport }

// FinalStop returns the stop of its unit after it had exited, with which the log ends, or nil.
func (l *Lifetime) FinalStop() *event.Match { return l.finalStop }

// StoppedSilently reports whether only its supervisor logged its shutdown.
func (l *Lifetime) StoppedSilently() bool { return l.stoppedSilently }

// IsGivenUp reports whether its supervisor has refused to start another process.
func (l *Lifetime) IsGivenUp() bool { return l.isGivenUp }

// SeenAt notes a sign of life.
func (l *Lifetime) SeenAt(at time.Time) { l.to = event.Later(l.to, at) }

// SetVersion sets a version that only other logs show.
func (l *Lifetime) SetVersion(version string) { l.version = version }

// SetExitInGap notes that the lines about its exit are missing.
func (l *Lifetime) SetExitInGap() { l.exit = ExitInGap }

// SetNeverRan notes that it was over before it had finished starting.
func (l *Lifetime) SetNeverRan() { l.neverRan = true }

// SetEnding notes how it ended, which cannot be before its start.
func (l *Lifetime) SetEnding(e Ending) {
	e.At = event.Later(e.At, l.from)
	l.ended = e
}
