//go:build unix

package fileio

import (
	"errors"
	"os"
	"syscall"
)

// tryLock locks the named file, or returns errLocked. On a file system without locks, it succeeds.
func tryLock(name string) (release func(), err error) {
	for {
		f, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE|syscall.O_NOFOLLOW, 0o600)
		if err != nil {
			return nil, err
		}
		if errors.Is(syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB), syscall.EWOULDBLOCK) {
			f.Close()
			return nil, errLocked
		}
		opened, err := f.Stat()
		if err != nil {
			f.Close()
			return nil, err
		}
		if current, err := os.Stat(name); err == nil && os.SameFile(opened, current) {
			return func() {
				_ = os.Remove(name)
				f.Close()
			}, nil
		}
		f.Close() // the previous holder removed the file after it was opened
	}
}
