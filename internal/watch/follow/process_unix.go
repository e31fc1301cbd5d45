//go:build unix

package follow

import (
	"os/exec"
	"syscall"
)

// useProcessGroup runs c in its own process group, so that Ctrl-C reaches only zlog and a timeout also kills the
// command's children.
func useProcessGroup(c *exec.Cmd) {
	c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	c.Cancel = func() error { return syscall.Kill(-c.Process.Pid, syscall.SIGKILL) }
}
