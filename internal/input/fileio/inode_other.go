//go:build !unix

package fileio

import "os"

// Inode returns zeros. On this platform, a file is identified by its name and first bytes.
func Inode(os.FileInfo) (device, inode uint64) { return 0, 0 }
