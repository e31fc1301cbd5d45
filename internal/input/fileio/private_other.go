//go:build !unix

package fileio

import "io/fs"

// IsPrivate reports true, because Windows restricts a user's cache directory to that user.
func IsPrivate(fs.FileInfo) bool { return true }
