package fileio

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/gofrs/flock"
)

// lockRetryInterval is how often Lock tries again. A blocking system call could not be canceled.
const lockRetryInterval = 50 * time.Millisecond

var errLocked = errors.New("locked by another process")

// Lock creates and locks the named file. If another process holds it, Lock calls onWait once and waits. unlock removes
// the file, and may be called more than once. The system releases the lock of a process that is killed.
func Lock(ctx context.Context, name string, onWait func()) (unlock func(), err error) {
	for waited := false; ; waited = true {
		if unlock, err := tryLock(name); !errors.Is(err, errLocked) {
			return unlock, StripPathError(err)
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

// Claim reserves a file for this process until release is called, or returns an error that names the process that has
// it. The lock is on a hidden file beside it, because saving replaces the file itself.
func Claim(name string) (release func(), err error) {
	target := name
	if resolved, err := filepath.EvalSymlinks(name); err == nil {
		target = resolved
	}
	lockFile := filepath.Join(filepath.Dir(target), ".zlog-lock-"+filepath.Base(target))

	release, err = tryLock(lockFile)
	if errors.Is(err, errLocked) {
		return nil, fmt.Errorf("%s is in use by %s; stop that process, or use another file", name, holderOf(lockFile))
	}
	if err != nil {
		return func() {}, nil //nolint:nilerr // the file cannot be saved there either, which is reported then
	}

	if f, err := os.OpenFile(lockFile, os.O_WRONLY|noFollow, 0); err == nil {
		host, _ := os.Hostname()
		_, _ = f.WriteAt(fmt.Appendf(nil, "PID %d on %s\n", os.Getpid(), host), holderOffset)
		f.Close()
	}
	return release, nil
}

// holderOffset is where a lock file names its holder. On Windows, the first byte is locked against reading.
const holderOffset = 1

func holderOf(lockFile string) string {
	text := make([]byte, 300)
	if f, err := os.Open(lockFile); err == nil {
		defer f.Close()
		n, _ := f.ReadAt(text, holderOffset)
		if holder, _, isWhole := strings.Cut(string(text[:n]), "\n"); isWhole {
			return "another zlog (" + holder + ")"
		}
	}
	return "another zlog"
}

// tryLock locks the named file, or returns errLocked. On a file system without locks, it succeeds.
func tryLock(name string) (unlock func(), err error) {
	for {
		lock := flock.New(name, flock.SetFlag(os.O_RDWR|os.O_CREATE|noFollow))
		isLocked, err := lock.TryLock()
		if _, cannotOpen := errors.AsType[*fs.PathError](err); cannotOpen {
			return nil, err
		}
		if err == nil && !isLocked {
			return nil, errLocked
		}
		if isLocked && !isStillNamed(lock) { // the previous holder removed the file after it was opened
			_ = lock.Unlock()
			continue
		}

		unfinished.Store(name, true)
		return sync.OnceFunc(func() {
			unfinished.Delete(name)
			err := os.Remove(name)
			_ = lock.Unlock()
			if err != nil { // Windows removes no open file
				_ = os.Remove(name)
			}
		}), nil
	}
}

func isStillNamed(lock *flock.Flock) bool {
	opened, err := lock.Stat()
	current, _ := os.Stat(lock.Path())
	return err != nil || current != nil && os.SameFile(opened, current)
}
