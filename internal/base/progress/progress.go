// Package progress lets a long operation say which phase it is in, and lets a display ask. The two share a Tracker
// through a context.
package progress

import (
	"context"
	"fmt"
	"sync/atomic"
)

// Tracker holds the current phase of an operation. It is safe for concurrent use, and its zero value is ready.
type Tracker struct{ current atomic.Pointer[Phase] }

// Phase is a part of an operation.
type Phase struct {
	name  string
	total int64
	done  atomic.Int64
}

type contextKey struct{}

// With returns a context in which Start reports to t.
func With(ctx context.Context, t *Tracker) context.Context {
	return context.WithValue(ctx, contextKey{}, t)
}

// Start is Tracker.Start for the tracker of ctx, if it has one.
func Start(ctx context.Context, name string, total int64) *Phase {
	if t, ok := ctx.Value(contextKey{}).(*Tracker); ok {
		return t.Start(name, total)
	}
	return &Phase{}
}

// Start begins a phase, such as "compressing", which ends the previous one. total is its amount of work, or 0 if that
// is unknown.
func (t *Tracker) Start(name string, total int64) *Phase {
	p := &Phase{name: name, total: total}
	t.current.Store(p)
	return p
}

// Add records that n more units of work are done.
func (p *Phase) Add(n int) { p.done.Add(int64(n)) }

// Write counts the bytes of b as work that is done.
func (p *Phase) Write(b []byte) (int, error) {
	p.Add(len(b))
	return len(b), nil
}

// String returns the current phase, such as "compressing 40%", or "" before the first.
func (t *Tracker) String() string {
	switch p := t.current.Load(); {
	case p == nil:
		return ""
	case p.total <= 0:
		return p.name
	default:
		return fmt.Sprintf("%s %d%%", p.name, min(100, 100*p.done.Load()/p.total))
	}
}
