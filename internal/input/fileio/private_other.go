//go:build !unix

package fileio

import "io/fs"

// noFollow is the flag that makes opening a link fail. Windows has none.
const noFollow = 0

// IsPrivate reports true, because Windows restricts a user's cache directory to that user.
func IsPrivate(fs.FileInfo) bool { return true }

// IsOwnedByOtherUser reports false, because a new file on Windows inherits the permissions of its directory.
func IsOwnedByOtherUser(fs.FileInfo) bool { return false }
