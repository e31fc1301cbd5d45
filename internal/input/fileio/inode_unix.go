//go:build unix

package fileio

import (
	"os"
	"syscall"
)

// Inode returns the device and inode numbers of a file, or zeros if they are unavailable.
func Inode(info os.FileInfo) (device, inode uint64) {
	if st, ok := info.Sys().(*syscall.Stat_t); ok && st != nil {
		return uint64(st.Dev), uint64(st.Ino) //nolint:unconvert // other systems have other integers here
	}
	return 0, 0
}
