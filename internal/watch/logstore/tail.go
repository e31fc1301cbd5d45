package logstore

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"zlog/internal/data/event"
)

// Tail reads a selection from its start and then polls for new lines.
//
//	     ├────────── one request ──────────┤
//	from ├─ MaxDelay ─┤ new lines           ► later requests start MaxDelay before the last line
//	     └ already emitted, except for lines that reached the store late
//
// It polls rather than using the store's streaming API. A stream silently loses lines if it is interrupted or the
// client is slow, whereas a failed request can be repeated. A poll has no count to reveal a short response, so every
// line is requested by at least two polls.
type Tail struct {
	Store        Store
	Sel          Selection // Span.To is ignored
	Interval     time.Duration
	MaxDelay     time.Duration // how long a line may take to reach the store
	MaxClockLead time.Duration // how far a node's clock may be ahead of the local one

	Now          func() time.Time
	Sleep        func(context.Context, time.Duration) error
	Emit         func(Line) error
	OnError      func(err error, lost bool) // a request failed; it is retried unless lost is set
	OnDuplicates func(node string)          // called once for a node whose lines are stored repeatedly
	OnCaughtUp   func()                     // called once the existing lines have been emitted

	copies map[string]int // by node, how many times each line is stored
}

// Run emits lines until ctx is done or Emit fails.
func (t *Tail) Run(ctx context.Context) error {
	t.copies = map[string]int{}
	from, emitted, err := t.readBacklog(ctx)
	if err != nil {
		return err
	}
	t.OnCaughtUp()

	next := from // where polling starts once the following poll has repeated this one
	for t.Sleep(ctx, t.Interval) == nil {
		lines, err := t.poll(ctx, Span{from, t.Now().Add(t.MaxClockLead)})
		if err != nil {
			if ctx.Err() == nil {
				t.OnError(err, false)
			}
			continue
		}

		lines = t.dedupe(lines)
		received := map[Line]int{}
		for _, l := range lines {
			received[l]++
			if received[l] <= emitted[l] {
				continue
			}
			emitted[l]++
			if err := t.Emit(l); err != nil {
				return err
			}
		}

		from = next
		if len(lines) > 0 {
			next = event.Later(from, event.Earlier(time.Unix(0, lines[len(lines)-1].Time), t.Now()).Add(-t.MaxDelay))
		}
		maps.DeleteFunc(emitted, func(l Line, _ int) bool { return l.Time < from.UnixNano() })
	}
	return ctx.Err()
}

// readBacklog emits the lines that are already in the store. It returns the time at which polling must start, and the
// lines since then that were emitted.
func (t *Tail) readBacklog(ctx context.Context) (time.Time, map[Line]int, error) {
	now := t.Now()
	from := event.Later(t.Sel.Span.From, now.Add(-t.MaxDelay))
	emitted := map[Line]int{}
	f := &Fetch{Store: t.Store, Sel: t.Sel, Emit: func(l Line) error {
		if l.Time >= from.UnixNano() {
			emitted[l]++
		}
		return t.Emit(l)
	}}

	f.Sel.Span.To = now.Add(t.MaxClockLead)
	_, missing, err := f.Run(ctx)

	for _, node := range slices.Sorted(maps.Keys(f.duplicates)) {
		t.recordDuplicates(node, f.duplicates[node])
	}
	for _, m := range missing {
		t.OnError(fmt.Errorf("%s: %w", m.Span, m.Why), true)
	}
	return from, emitted, err
}

// dedupe removes the extra copies of lines that the store holds more than once. Once a node's lines have been found
// stored n times, every later n identical lines count as one. Deciding again for each response would be inconsistent,
// because the polled range keeps moving.
func (t *Tail) dedupe(lines []Line) []Line {
	return transformPerNode(lines, func(node string, own []Line) []Line {
		if t.copies[node] == 0 {
			t.recordDuplicates(node, findDuplicateRanges(own))
		}
		if n := t.copies[node]; n > 0 {
			span := Span{time.Unix(0, own[0].Time), time.Unix(0, own[len(own)-1].Time+1)}
			own, _ = removeDuplicates(own, []duplicateRange{{span, n}})
		}
		return own
	})
}

// recordDuplicates remembers that the lines of node are stored more than once, and reports it the first time.
func (t *Tail) recordDuplicates(node string, found []duplicateRange) {
	if len(found) == 0 || t.copies[node] > 0 {
		return
	}
	t.copies[node] = found[0].copies
	t.OnDuplicates(node)
}

// poll returns the lines in s in time order. A partial response is an error.
func (t *Tail) poll(ctx context.Context, s Span) ([]Line, error) {
	sel := t.Sel
	sel.Span = s
	out, err := t.Store.Lines(ctx, sel)
	sortByTime(out)
	return out, err
}
