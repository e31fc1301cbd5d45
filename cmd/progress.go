package cmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"zlog/internal/base/progress"
	"zlog/internal/base/textutil"
	"zlog/internal/input/fileio"
	"zlog/internal/report/summary"
	"zlog/parser"
)

// progressMeter shows on a terminal what a command is doing, once it has taken more than a second. It is redrawn by a
// timer, so it does not stand still in a phase that reports nothing.
type progressMeter struct {
	mu       sync.Mutex // the timer and the readers draw concurrently
	timer    *time.Timer
	stopped  bool
	w        io.Writer
	width    int           // terminal width in columns
	start    time.Time     // of this meter
	earlier  time.Duration // how long the command had run when the meter started
	lastDraw time.Time

	phases progress.Tracker // if it has a phase, the fields below are not shown

	size     int64 // total size of the sources, or 0 if unknown
	hasPipe  bool
	name     string
	read     map[string]int64 // bytes read so far, by source
	total    int64
	lastRead time.Time
}

// Timing of the progress meter: the delay before it first appears, the interval between updates, the delay before it
// notes that a pipe is still open, and the pause after which reading is taken to be over.
const (
	meterDelay    = time.Second
	meterInterval = 150 * time.Millisecond
	openPipeDelay = 2 * time.Second
	readingPause  = 500 * time.Millisecond
)

// newProgressMeter returns a running meter that draws on standard error, or nil if that is not a terminal. pipe is the
// input pipe, if there is one.
func (e *env) newProgressMeter(sources []*parser.Source, pipe *fileio.Pipe) *progressMeter {
	if !isTTY(e.err) || os.Getenv("TERM") == "dumb" {
		return nil
	}

	m := &progressMeter{
		w: unwrapEscapingWriter(e.err), width: terminalWidth(e.err), hasPipe: pipe != nil,
		start: time.Now(), earlier: time.Since(e.started),
	}
	for _, s := range sources {
		if s.Size() <= 0 {
			m.size = 0
			break
		}
		m.size += s.Size()
	}

	m.mu.Lock()
	defer m.mu.Unlock()
	m.timer = time.AfterFunc(meterInterval, func() { m.tick(time.Now()) })
	return m
}

// showPhases starts a meter for the phases that are reported to the returned context, beginning with first. Stop the
// meter before printing anything. It is nil if standard error is not a terminal.
func (e *env) showPhases(ctx context.Context, first string) (context.Context, *progressMeter) {
	m := e.newProgressMeter(nil, nil)
	if m != nil {
		ctx = progress.With(ctx, &m.phases)
		progress.Start(ctx, first, 0)
		context.AfterFunc(ctx, m.stop)
	}
	return ctx, m
}

// tick redraws the meter if it is due, and sets the timer again.
func (m *progressMeter) tick(now time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.stopped {
		m.drawIfDue(now)
		m.timer.Reset(meterInterval)
	}
}

func (m *progressMeter) drawIfDue(now time.Time) {
	if m.earlier+now.Sub(m.start) >= meterDelay && now.Sub(m.lastDraw) >= meterInterval {
		m.draw(now)
	}
}

// update records that bytes of the named source have been read in total.
func (m *progressMeter) update(name string, bytes int64) { m.updateAt(time.Now(), name, bytes) }

func (m *progressMeter) updateAt(now time.Time, name string, bytes int64) {
	m.mu.Lock()
	defer m.mu.Unlock()

	if m.read == nil {
		m.read = map[string]int64{}
	}
	m.total += bytes - m.read[name]
	m.name = name
	m.read[name] = bytes
	m.lastRead = now
	m.drawIfDue(now)
}

// printAbove writes lines in place of the meter, and draws it again below them.
func (m *progressMeter) printAbove(lines string) {
	m.mu.Lock()
	defer m.mu.Unlock()

	fmt.Fprint(m.w, "\r\x1b[K", lines)
	if !m.stopped {
		m.draw(time.Now())
	}
}

func (m *progressMeter) draw(now time.Time) {
	m.lastDraw = now
	fmt.Fprintf(m.w, "\r%s\x1b[K", textutil.Clip(m.statusLine(now), m.width-1))
}

// updateDownload shows how many lines and bytes have been downloaded from a log store.
func (m *progressMeter) updateDownload(done, all, wire int64) {
	rate := summary.FormatBytes(int64(float64(wire) / time.Since(m.start).Seconds()))
	m.phases.Start(fmt.Sprintf("downloading %d of %d lines  %s, %s/s", done, all, summary.FormatBytes(wire), rate), 0)
}

// statusLine returns the meter's text, such as "reading 1.2 GB of 3.0 GB  410.0 MB/s  ctrl1.log" or
// "compressing 40%  12s".
func (m *progressMeter) statusLine(now time.Time) string {
	done := m.total
	took := now.Sub(m.start)
	elapsed := fmt.Sprintf("  %ds", int((m.earlier + took).Seconds()))
	switch phase := m.phases.String(); {
	case phase != "":
		return phase + elapsed
	case m.hasPipe && cmp.Or(m.name, "-") == "-" && took >= openPipeDelay:
		return fmt.Sprintf("still reading, %s so far; press Ctrl-C to diagnose, or use -f%s",
			summary.FormatBytes(done), elapsed)
	case m.name == "":
		return "waiting for input" + elapsed
	case !m.hasPipe && done >= m.size && now.Sub(m.lastRead) >= readingPause:
		return "analyzing " + summary.FormatBytes(done) + elapsed
	}

	s := "reading " + summary.FormatBytes(done)
	if m.size >= done && m.size > 0 {
		s += " of " + summary.FormatBytes(m.size)
	}
	s += fmt.Sprintf("  %s/s  ", summary.FormatBytes(int64(float64(done)/took.Seconds())))
	name := m.name
	if name == "-" {
		name = "standard input"
	}
	return s + textutil.Escape(name)
}

// stop stops the meter and clears its line. It does nothing if m is nil or stopped.
func (m *progressMeter) stop() {
	if m == nil {
		return
	}

	m.mu.Lock()
	defer m.mu.Unlock()

	if m.timer != nil {
		m.timer.Stop()
	}
	if !m.lastDraw.IsZero() {
		fmt.Fprint(m.w, "\r\x1b[K")
	}
	m.stopped = true
	m.lastDraw = time.Time{}
}

// stoppingWriter stops a meter before it writes, for output that may reach the same terminal.
type stoppingWriter struct {
	meter *progressMeter
	w     io.Writer
}

func (s stoppingWriter) Write(p []byte) (int, error) {
	s.meter.stop()
	return s.w.Write(p)
}
