//go:build unix

package builtin

import (
	"io/fs"
	"os"
	"syscall"
)

// isPrivate reports whether a file belongs to the current user, and no other user can write to it.
func isPrivate(info fs.FileInfo) bool {
	stat, ok := info.Sys().(*syscall.Stat_t)
	return ok && int(stat.Uid) == os.Geteuid() && info.Mode().Perm()&0o022 == 0
}
