//go:build unix

package cmd

import (
	"os/signal"
	"syscall"
)

// ignoreFileSizeSignal ignores SIGXFSZ, so that a write beyond "ulimit -f" returns an error instead of killing zlog.
func ignoreFileSizeSignal() { signal.Ignore(syscall.SIGXFSZ) }
