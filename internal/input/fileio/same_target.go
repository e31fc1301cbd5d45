package fileio

import (
	"os"
	"path/filepath"
)

// SameTarget reports whether two paths name one file, or will once a file is written to either of them.
func SameTarget(a, b string) bool {
	infoA, errA := os.Stat(a)
	infoB, errB := os.Stat(b)
	if errA == nil && errB == nil {
		return os.SameFile(infoA, infoB)
	}
	return resolve(a, maxLinks) == resolve(b, maxLinks)
}

// maxLinks ends a cycle of symbolic links.
const maxLinks = 16

// resolve returns the absolute form of a path without symbolic links, even if its last elements do not exist yet.
func resolve(path string, links int) string {
	path, _ = filepath.Abs(path) // fails only without a working directory, as writing the file will
	dir := filepath.Dir(path)
	if dir == path {
		return path
	}

	dir = resolve(dir, links)
	target, err := os.Readlink(path)
	if err != nil || links == 0 {
		return filepath.Join(dir, filepath.Base(path))
	}
	if !filepath.IsAbs(target) {
		target = filepath.Join(dir, target)
	}
	return resolve(target, links-1)
}
