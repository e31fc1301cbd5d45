package fileio

import (
	"fmt"
	"os"
)

// CreateAtomicAs starts writing the private file target under the name temp, which must not exist. A caller that holds
// a lock on its temporary names can remove those that a killed process left behind.
func CreateAtomicAs(temp, target string) (*AtomicFile, error) {
	f, err := os.OpenFile(temp, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return nil, fmt.Errorf("write %s: %w", target, StripPathError(err))
	}
	unfinished.Store(temp, true)
	return &AtomicFile{File: f, Target: target, mode: 0o600}, nil
}
