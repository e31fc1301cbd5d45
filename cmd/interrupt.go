package cmd

import (
	"fmt"
	"os"
	"sync/atomic"
	"syscall"
	"time"

	"zlog/internal/fileio"
)

// runState is the state that the running command shares with the signal handler.
type running struct {
	patient atomic.Bool                 // the command is normally stopped by a signal, and needs time to finish
	paging  atomic.Bool                 // a pager is running, and Ctrl-C belongs to it
	pipe    atomic.Pointer[fileio.Pipe] // the input pipe; a signal closes it instead of canceling the command
}

// How long a command has to exit after a signal. The short period covers commands that are blocked on standard input;
// the long one lets follow mode write its report. A second signal exits immediately.
const (
	grace     = 500 * time.Millisecond
	longGrace = 10 * time.Second
	samePress = 200 * time.Millisecond // timeout(1) and some shells signal both the process and its group
)

// handleInterrupt stops the command after a signal and returns the exit code. If the command is reading an open pipe,
// the input received so far is still diagnosed.
func (e *env) interrupt(sig os.Signal, signals <-chan os.Signal, done <-chan int, cancel func()) int {
	over := time.After(grace)
	switch {
	case e.running.pipe.Load().End():
		over = nil // wait for the report, or for a second signal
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
			for len(signals) > 0 { // duplicates of the first signal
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
