package fileio

import (
	"context"
	"errors"
	"sync"
	"time"
)

// lockRetryInterval is how often Lock tries again. A blocking system call could not be canceled.
const lockRetryInterval = 50 * time.Millisecond

var errLocked = errors.New("locked by another process")

// Lock creates and locks the named file. If another process holds it, Lock calls onWait once and waits. unlock removes
// the file, and may be called more than once. The system releases the lock of a process that is killed.
func Lock(ctx context.Context, name string, onWait func()) (unlock func(), err error) {
	for waited := false; ; waited = true {
		release, err := tryLock(name)
		if err == nil {
			unfinished.Store(name, true)
			return sync.OnceFunc(func() {
				unfinished.Delete(name)
				release()
			}), nil
		}
		if !errors.Is(err, errLocked) {
			return nil, StripPathError(err)
		}
		if !waited {
			onWait()
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(lockRetryInterval):
		}
	}
}
