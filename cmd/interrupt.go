package cmd

import (
	"fmt"
	"os"
	"sync/atomic"
	"syscall"
	"time"

	"zlog/internal/fileio"
)

// running is what a signal must know of the command that runs.
type running struct {
	patient atomic.Bool                 // a signal is the way to end it, and it has something to say then
	paging  atomic.Bool                 // a pager has the terminal, and Ctrl-C is for that
	pipe    atomic.Pointer[fileio.Pipe] // what is read as long as somebody writes; a signal ends that first
}

// grace is what a command has after a signal to end by itself. One that waits for standard input cannot; one that
// follows has a report to write, and ends at once at the second signal.
const (
	grace     = 500 * time.Millisecond
	longGrace = 10 * time.Second
	samePress = 200 * time.Millisecond // timeout(1) and some shells send a signal to the process and to its group
)

// interrupt ends a command after a signal and gives the exit code. Of a pipe that is still open, what came so far is judged.
func (e *env) interrupt(sig os.Signal, signals <-chan os.Signal, done <-chan int, cancel func()) int {
	over := time.After(grace)
	switch {
	case e.running.pipe.Load().End():
		over = nil // until it has said what it has to say, or the second signal
	case e.running.patient.Load():
		over = time.After(longGrace)
		fallthrough
	default:
		cancel()
	}
	again := time.NewTimer(samePress)
	impatient := (<-chan os.Signal)(nil)
waiting:
	for {
		select {
		case <-done:
			break waiting
		case <-again.C:
			for len(signals) > 0 { // of the same press
				<-signals
			}
			impatient = signals
		case <-impatient:
			if !e.running.paging.Load() {
				break waiting
			}
		case <-over:
			if isTTY(e.err) {
				fmt.Fprintln(e.err)
			}
			break waiting
		}
	}
	fileio.RemoveUnfinished()
	if s, ok := sig.(syscall.Signal); ok {
		return 128 + int(s)
	}
	return exitTrouble
}
