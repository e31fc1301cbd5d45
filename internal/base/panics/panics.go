// Package panics turns a panic into an error that a user can report, and carries panics out of goroutines.
package panics

import (
	"fmt"
	"path"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
)

// Error is a recovered panic.
type Error struct {
	Value any
	Site  string // where it happened, such as cluster/clock.go:30
}

func (e *Error) Error() string {
	what, _, _ := strings.Cut(fmt.Sprint(e.Value), "\n")
	return fmt.Sprintf("internal error at %s: %s; this is a bug in zlog, so the logs were not assessed; "+
		"please send its maintainers this line and the output of \"zlog version\"", e.Site, what)
}

// Catch calls f and returns its error or, if it panics, an *Error.
func Catch(f func() error) (err error) {
	defer func() {
		switch v := recover().(type) {
		case nil:
		case *Error: // passed on from another goroutine
			err = v
		default:
			err = &Error{Value: v, Site: panicSite()}
		}
	}()
	return f()
}

// panicSite returns the position of the innermost frame that is in zlog's own code, apart from this package.
func panicSite() string {
	pcs := make([]uintptr, 32)
	frames := runtime.CallersFrames(pcs[:runtime.Callers(3, pcs)])
	for {
		f, more := frames.Next()
		if strings.HasPrefix(f.Function, "zlog/") || !more {
			return fmt.Sprintf("%s/%s:%d", path.Base(path.Dir(f.File)), path.Base(f.File), f.Line)
		}
	}
}

// Group is like sync.WaitGroup, except that a panic in one of its goroutines continues in the caller of Wait.
type Group struct {
	wg    sync.WaitGroup
	once  sync.Once
	first error
}

// Go calls f in a new goroutine.
func (g *Group) Go(f func()) {
	g.wg.Go(func() {
		if err := Catch(func() error { f(); return nil }); err != nil {
			g.once.Do(func() { g.first = err })
		}
	})
}

// Wait waits for all goroutines, and panics if one of them did.
func (g *Group) Wait() {
	g.wg.Wait()
	if g.first != nil {
		panic(g.first)
	}
}

// Each calls work(i) for every i below n, on up to limit goroutines, and waits for all calls. newWorker is called once
// in each goroutine, so that its work function can have state of its own.
func Each(n, limit int, newWorker func() (work func(i int))) {
	var taken atomic.Int64
	var g Group
	for range min(runtime.GOMAXPROCS(0), limit, n) {
		g.Go(func() {
			work := newWorker()
			for i := int(taken.Add(1)) - 1; i < n; i = int(taken.Add(1)) - 1 {
				work(i)
			}
		})
	}
	g.Wait()
}
