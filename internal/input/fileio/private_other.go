//go:build !unix

package fileio

import "io/fs"

// IsPrivate reports true, because Windows restricts a user's cache directory to that user.
func IsPrivate(fs.FileInfo) bool { return true }

// IsOwnedByOtherUser reports false, because a new file on Windows inherits the permissions of its directory.
func IsOwnedByOtherUser(fs.FileInfo) bool { return false }
