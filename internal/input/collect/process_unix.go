//go:build unix

package collect

import (
	"os/exec"
	"syscall"
	"time"
)

// killDelay is shorter than the time that zlog waits for a command after Ctrl-C.
const killDelay = 200 * time.Millisecond

// killWithChildren makes cancellation kill the command's descendants too. The command gets its own session, so it
// also cannot block on a terminal prompt.
func killWithChildren(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	cmd.Cancel = func() error {
		// SIGTERM first, because sudo relays it to a command that this user may not signal.
		group := -cmd.Process.Pid
		time.AfterFunc(killDelay, func() { _ = syscall.Kill(group, syscall.SIGKILL) })
		return syscall.Kill(group, syscall.SIGTERM)
	}
}
