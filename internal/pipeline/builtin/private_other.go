//go:build !unix

package builtin

import "io/fs"

// isPrivate reports true, because Windows restricts a user's cache directory to that user.
func isPrivate(fs.FileInfo) bool { return true }
