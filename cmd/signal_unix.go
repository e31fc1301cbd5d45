//go:build unix

package cmd

import (
	"os"
	"os/signal"
	"syscall"
)

// stopSignals returns the signals on which a command cleans up and exits. Under nohup, SIGHUP stays ignored.
func stopSignals() []os.Signal {
	if signal.Ignored(syscall.SIGHUP) {
		return []os.Signal{os.Interrupt, syscall.SIGTERM}
	}
	return []os.Signal{os.Interrupt, syscall.SIGTERM, syscall.SIGHUP}
}

// catchBrokenPipe makes a write to a closed standard output return an error until stop is called. Otherwise SIGPIPE
// kills zlog before it can clean up.
func catchBrokenPipe() (stop func()) {
	caught := make(chan os.Signal, 1)
	signal.Notify(caught, syscall.SIGPIPE)
	return func() { signal.Stop(caught) }
}

// ignoreFileSizeSignal ignores SIGXFSZ, so that a write beyond "ulimit -f" returns an error instead of killing zlog.
func ignoreFileSizeSignal() { signal.Ignore(syscall.SIGXFSZ) }
