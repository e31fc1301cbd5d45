package collect

import (
	"context"
	"os"
	"path/filepath"
	"runtime"
	"slices"
)

const controlPathOption, socketPlaceholder = "ControlPath=", "SOCKET"

// sshArgs returns the ssh command line up to and including the destination.
func (h *host) sshArgs(extra ...string) []string {
	// At the default log level, ssh prints the server's banner on standard error.
	ssh := []string{"ssh", "-T", "-o", "BatchMode=yes", "-o", "ConnectTimeout=10", "-o", "LogLevel=ERROR"}
	if h.SSHConfig != "" {
		ssh = append(ssh, "-F", h.SSHConfig)
	}
	return slices.Concat(ssh, h.sshOptions, extra, []string{"--", h.destination})
}

// shareConnection makes the host's commands use one SSH connection, and returns the function that closes it.
func (h *host) shareConnection(ctx context.Context) (disconnect func()) {
	disconnect = func() {}
	if runtime.GOOS == "windows" { // its OpenSSH cannot share connections
		return disconnect
	}
	// The user may have opened a shared connection already, with a second factor that BatchMode cannot supply.
	if _, err := h.output(ctx, &command{args: h.sshArgs("-O", "check")}, 1<<10); err == nil && h.plan == nil {
		return disconnect
	}
	socket, remove := socketPlaceholder, func() {}
	if h.plan == nil {
		dir, err := os.MkdirTemp(socketParent(), "zlog-")
		if err != nil {
			return disconnect
		}
		socket, remove = filepath.Join(dir, "ssh"), func() { _ = os.RemoveAll(dir) }
	}
	// ControlPersist also closes the connection if zlog is killed.
	h.sshOptions = []string{"-o", "ControlMaster=auto", "-o", "ControlPersist=60", "-o", controlPathOption + socket}
	return func() {
		_, _ = h.output(context.WithoutCancel(ctx), &command{args: h.sshArgs("-O", "exit")}, 1<<10)
		remove()
	}
}

// socketParent returns the directory for control sockets. Their paths are limited to 104 bytes, of which ssh needs 17
// for a suffix, and ssh expands % and splits at spaces.
func socketParent() string {
	const maxBytes = 60
	if dir := os.TempDir(); len(dir) <= maxBytes && plainPath.MatchString(dir) {
		return dir
	}
	return "/tmp"
}
