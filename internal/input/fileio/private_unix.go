//go:build unix

package fileio

import (
	"io/fs"
	"os"
	"syscall"
)

// noFollow is the flag that makes opening a link fail.
const noFollow = syscall.O_NOFOLLOW

// IsPrivate reports whether a file belongs to the current user, and no other user can write to it.
func IsPrivate(info fs.FileInfo) bool {
	stat, ok := info.Sys().(*syscall.Stat_t)
	return ok && int(stat.Uid) == os.Geteuid() && info.Mode().Perm()&0o022 == 0
}

// IsOwnedByOtherUser reports whether a file belongs to neither the current user nor root.
func IsOwnedByOtherUser(info fs.FileInfo) bool {
	stat, ok := info.Sys().(*syscall.Stat_t)
	return ok && stat.Uid != 0 && int(stat.Uid) != os.Geteuid()
}
