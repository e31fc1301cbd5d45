package cmd

import (
	"fmt"
	"os"
	"sync/atomic"
	"syscall"
	"time"

	"zlog/internal/input/fileio"
)

// runState is the state that the running command shares with the signal handler.
type runState struct {
	slowShutdown atomic.Bool                 // the command is normally stopped by a signal, and needs time to finish
	paging       atomic.Bool                 // a pager is running, and Ctrl-C belongs to it
	pipe         atomic.Pointer[fileio.Pipe] // the input pipe; a signal closes it instead of canceling the command
}

// How long a command has to exit after a signal. The short period covers commands that are blocked on standard input;
// the long one lets follow mode write its report. A second signal exits immediately.
const (
	shutdownGrace         = 500 * time.Millisecond
	slowShutdownGrace     = 10 * time.Second
	duplicateSignalWindow = 200 * time.Millisecond // timeout(1) and some shells signal both the process and its group
)

// handleInterrupt stops the command after a signal and returns the exit code. If the command is reading an open pipe,
// the input received so far is still diagnosed.
func (e *env) handleInterrupt(sig os.Signal, signals <-chan os.Signal, done <-chan int, cancel func()) int {
	deadline := time.After(shutdownGrace)
	switch {
	case e.state.pipe.Load().ForceEOF():
		deadline = nil // wait for the report, or for a second signal
	case e.state.slowShutdown.Load():
		deadline = time.After(slowShutdownGrace)
		fallthrough
	default:
		cancel()
	}

	debounce := time.NewTimer(duplicateSignalWindow)
	secondSignal := (<-chan os.Signal)(nil)
waiting:
	for {
		select {
		case <-done:
			break waiting
		case <-debounce.C:
			for len(signals) > 0 { // duplicates of the first signal
				<-signals
			}
			secondSignal = signals
		case <-secondSignal:
			if !e.state.paging.Load() {
				break waiting
			}
		case <-deadline:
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
	return exitError
}
