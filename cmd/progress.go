package cmd

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/input/fileio"
	"zlog/internal/report/summary"
	"zlog/parser"
)

// progressMeter shows reading progress on a terminal, once reading has taken more than a second.
type progressMeter struct {
	mu        sync.Mutex  // the pipe timer and the readers draw concurrently
	pipeTimer *time.Timer // redraws the meter if an open pipe delivers nothing
	stopped   bool
	w         io.Writer
	size      int64 // total size of the sources, or 0 if unknown
	width     int   // terminal width in columns
	start     time.Time
	lastDraw  time.Time
	name      string
	read      map[string]int64 // bytes read so far, by source
	total     int64
}

// Timing of the progress meter: the delay before it first appears, the interval between updates, and the delay before
// it notes that a pipe is still open.
const (
	meterDelay    = time.Second
	meterInterval = 150 * time.Millisecond
	openPipeDelay = 2 * time.Second
)

// newProgressMeter returns a meter that draws on w, or nil if w is not a terminal. pipe is the input pipe, if there is
// one.
func newProgressMeter(w io.Writer, sources []*parser.Source, pipe *fileio.Pipe) *progressMeter {
	if !isTTY(w) || os.Getenv("TERM") == "dumb" {
		return nil
	}
	m := &progressMeter{w: unwrapEscapingWriter(w), width: terminalWidth(w), start: time.Now()}
	for _, s := range sources {
		if s.Size() <= 0 {
			m.size = 0
			break
		}
		m.size += s.Size()
	}
	if pipe != nil {
		m.mu.Lock()
		m.pipeTimer = time.AfterFunc(openPipeDelay, m.showOpenPipe)
		m.mu.Unlock()
	}
	return m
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
	m.name, m.read[name] = name, bytes
	if now.Sub(m.start) >= meterDelay && now.Sub(m.lastDraw) >= meterInterval {
		m.draw(now)
	}
}

// showOpenPipe tells the user that zlog is still waiting for the input pipe to close.
func (m *progressMeter) showOpenPipe() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.name = cmp.Or(m.name, "-"); !m.stopped {
		m.draw(time.Now())
	}
}

// printAbove writes lines in place of the meter, and draws it again below them.
func (m *progressMeter) printAbove(lines string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	fmt.Fprint(m.w, "\r\x1b[K", lines)
	m.draw(time.Now())
}

func (m *progressMeter) draw(now time.Time) { m.show(now, m.statusLine(now.Sub(m.start))) }

func (m *progressMeter) show(now time.Time, text string) {
	m.lastDraw = now
	fmt.Fprintf(m.w, "\r%s\x1b[K", textutil.Clip(text, m.width-1))
}

// updateDownload shows how many lines and bytes have been downloaded from a log store.
func (m *progressMeter) updateDownload(done, all, wire int64) {
	if took := time.Since(m.start); took >= meterDelay {
		m.show(time.Now(), fmt.Sprintf("downloading %d of %d lines  %s, %s/s",
			done, all, summary.FormatBytes(wire), summary.FormatBytes(int64(float64(wire)/took.Seconds()))))
	}
}

// statusLine returns the meter's text, such as "reading 1.2 GB of 3.0 GB 410.0 MB/s ctrl1.log".
func (m *progressMeter) statusLine(took time.Duration) string {
	done := m.total
	if m.pipeTimer != nil && m.name == "-" && took >= openPipeDelay {
		return fmt.Sprintf("still reading, %s so far; press Ctrl-C to diagnose, or use -f", summary.FormatBytes(done))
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

// stop stops the meter and clears its line. It does nothing if m is nil.
func (m *progressMeter) stop() {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.stopped = true; m.pipeTimer != nil {
		m.pipeTimer.Stop()
	}
	if !m.lastDraw.IsZero() {
		fmt.Fprint(m.w, "\r\x1b[K")
	}
}
