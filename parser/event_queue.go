package parser

import (
	"unsafe"

	"zlog/internal/base/panics"
	"zlog/internal/data/event"
)

// An eventQueue emits events on a goroutine of its own, one at a time and in order, so that a log is parsed while the
// earlier events are matched. Events travel in batches, which are reused.
type eventQueue struct {
	emit        func(*event.Event)
	borrowed    bool // the strings of an event are valid only while it is added
	batch       *eventBatch
	full, empty chan *eventBatch
	emitter     panics.Group
}

// An eventBatch holds copies of events, and the memory that they refer to.
type eventBatch struct {
	events []event.Event
	fields []event.Field
	marks  []int
	text   []byte
}

const (
	queuedBatches  = 4
	maxBatchEvents = 2048 // more than a block of ordinary lines yields
)

func newEventQueue(emit func(*event.Event), borrowed bool) *eventQueue {
	q := &eventQueue{
		emit:     emit,
		borrowed: borrowed,
		batch:    new(eventBatch),
		full:     make(chan *eventBatch, queuedBatches),
		empty:    make(chan *eventBatch, queuedBatches),
	}
	for range queuedBatches - 1 {
		q.empty <- new(eventBatch)
	}

	q.emitter.Go(func() {
		defer func() { // after a panic, the parser must not block
			for b := range q.full {
				q.empty <- b
			}
		}()

		for b := range q.full {
			events := b.events // read once, because b may share a cache line with the batch being filled
			for i := range events {
				emit(&events[i])
			}
			q.empty <- b
		}
	})
	return q
}

// add queues a copy of e.
func (q *eventQueue) add(e *event.Event) {
	batch := q.batch
	batch.events = append(batch.events, *e)
	queued := &batch.events[len(batch.events)-1]
	batch.fields, queued.Fields = appendPart(batch.fields, e.Fields)
	batch.marks, queued.Marks = appendPart(batch.marks, e.Marks)

	if q.borrowed {
		queued.Text = batch.keep(e.Text)
		keep := func(s string) string {
			if at, ok := offsetIn(e.Text, s); ok {
				return queued.Text[at : at+len(s)]
			}
			return batch.keep(s)
		}
		queued.Msg = keep(e.Msg)
		queued.Func = keep(e.Func)
		queued.File = keep(e.File)
		for i, f := range queued.Fields {
			queued.Fields[i] = event.Field{Key: keep(f.Key), Value: keep(f.Value)}
		}
	}

	if len(batch.events) == maxBatchEvents {
		q.flush()
	}
}

// flush hands over the events that have been added.
func (q *eventQueue) flush() {
	if len(q.batch.events) == 0 {
		return
	}

	q.full <- q.batch
	b := <-q.empty
	b.events = b.events[:0]
	b.fields = b.fields[:0]
	b.marks = b.marks[:0]
	b.text = b.text[:0]
	q.batch = b
}

// close waits until all events have been emitted. It panics if emit did.
func (q *eventQueue) close() {
	q.flush()
	close(q.full)
	q.emitter.Wait()
}

// keep returns a copy of s that is valid until the batch is reused.
func (b *eventBatch) keep(s string) string {
	b.text = append(b.text, s...)
	return unsafeString(b.text[len(b.text)-len(s):])
}

// offsetIn returns the offset of part in text, and whether part was sliced from text.
func offsetIn(text, part string) (int, bool) {
	at := uintptr(unsafe.Pointer(unsafe.StringData(part))) - //nolint:gosec // only compares addresses
		uintptr(unsafe.Pointer(unsafe.StringData(text))) //nolint:gosec // only compares addresses
	return int(at), at <= uintptr(len(text)) && len(part) <= len(text)-int(at)
}

// appendPart appends part to all, and also returns the copy.
func appendPart[T any](all, part []T) (longer, copied []T) {
	longer = append(all, part...)
	return longer, longer[len(all):len(longer):len(longer)]
}
